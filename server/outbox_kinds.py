"""Every kind of message to peers, in lanes.

Each lane is one background job, so that a long upload delays no report. A lane serves each of
several peers in a task of its own. Within a lane the order matters: a poll comes before the kinds
that act on its answer.
"""

from typing import Any

from server.federation.cell.access_heads import access_heads_kind
from server.federation.cell.app_client import AppClient
from server.federation.cell.attachments import AttachmentSender
from server.federation.cell.box_status import box_status_kind
from server.federation.cell.dispatches import DispatchSync
from server.federation.cell.documents import document_kind
from server.federation.cell.formats import formats_kind
from server.federation.cell.member_notices import readers_kind
from server.federation.cell.register import register_kinds
from server.federation.cell.report_delivery import report_kinds
from server.federation.cell.resync import ReportReconciler
from server.federation.cell.reviews import ReviewPoller
from server.federation.cell.tree import tree_kind
from server.federation.outbox import Kind
from server.federation.peers.key_rotation import key_rotation_kind
from server.federation.protocol.client import PeerClient
from server.ops.fleet.reporting import health_kind
from server.ops.recovery.outbox import Recovery
from server.oversight.exchange.sync import HigherCommitteeSync
from server.oversight.monthly.sending import summary_kinds
from server.recordings.cell.handover import RecordingSender
from server.recordings.cell.key_escrow import KeyEscrowSender
from server.recordings.transcription.send import transcript_kind
from server.store.core import CoreServices


def lanes(services: CoreServices, client: PeerClient, app: AppClient) -> dict[str, list[Kind[Any]]]:
    return {
        "reports": [*report_kinds(services, client), formats_kind(services, client)],
        "polls": [
            key_rotation_kind(services, client),
            *DispatchSync(services, client).kinds(),
            *HigherCommitteeSync(services, client).kinds(),
            readers_kind(services, client),
            *ReviewPoller(services, client, app).kinds(),
            health_kind(services, client, app),
        ],
        "register": [
            tree_kind(services, client),
            *register_kinds(services, client),
        ],
        "documents": [
            Recovery(services, client).kind(),
            access_heads_kind(services, client),
            *ReportReconciler(services, client).kinds(),
            box_status_kind(services, client),
            document_kind(services, client),
            *summary_kinds(services, client),
            *AttachmentSender(services, client).kinds(),
        ],
        "recordings": [  # the key before the files, so that what arrives can be played
            *KeyEscrowSender(services, client).kinds(),
            transcript_kind(services, client),
            *RecordingSender(services, client).kinds(),
        ],
    }
