"""Lists all kinds of outgoing messages to other installations, grouped into lanes.

Each lane is one background job, so that a long upload delays no report. A lane serves each of
several peers in a task of its own. Within a lane the order matters: a poll comes before the kinds
that act on its answer.
"""

from functools import partial
from typing import Any

from server.federation.cell.app_client import AppClient
from server.federation.cell.comparison import Comparison, after_replicas
from server.federation.cell.dispatches import cell_names_kind
from server.federation.cell.formats import formats_kind
from server.federation.cell.register import register_kinds
from server.federation.cell.report_delivery import report_kinds
from server.federation.cell.tree import tree_kind
from server.federation.outbox import Kind
from server.federation.peers.addresses import address_kind
from server.federation.peers.key_rotation import key_rotation_kind
from server.federation.protocol.client import PeerClient
from server.federation.replication import Link, outbox_kind
from server.ops.fleet.reporting import health_kind
from server.ops.recovery.outbox import Recovery
from server.ops.recovery.refetch_files import damaged_files_kind
from server.ops.recovery.revocations import access_check_kind
from server.ops.security_log.heads import heads_kind
from server.oversight.enrolment.recoveries import recoveries_kind
from server.recordings.cell.handover import RecordingSender
from server.recordings.cell.key_escrow import audit_key_kind
from server.replicas import REPLICAS
from server.secret_ballots.replicas import box_status_kind
from server.store.core import CoreServices


def lanes(services: CoreServices, client: PeerClient, app: AppClient) -> dict[str, list[Kind[Any]]]:
    link_to = partial(Link, services, client, app.append_event)
    recording_requests, recording = RecordingSender(services, client).kinds()

    def replicas(lane: str) -> list[Kind[Any]]:
        return [outbox_kind(replica, link_to) for replica in REPLICAS if replica.lane == lane]

    return {
        "reports": [*report_kinds(services, client), formats_kind(services, client)],
        "polls": [
            key_rotation_kind(services, client),
            address_kind(services, client),
            *Comparison(REPLICAS, link_to).kinds(),
            *replicas("polls"),
            health_kind(services, client, app),
            heads_kind(services, client),
        ],
        "register": [
            access_check_kind(link_to),
            tree_kind(services, client),
            cell_names_kind(services, client),
            *register_kinds(services, client),
            recoveries_kind(services, client),
        ],
        "documents": [
            Recovery(services, client).kind(),
            box_status_kind(services, client),
            *replicas("documents"),
        ],
        "recordings": [
            audit_key_kind(services, client),
            damaged_files_kind(link_to),
            *replicas("recordings"),
            recording_requests,
            # The key goes before the files, so that what arrives can be played.
            after_replicas(recording, ["lost_report", "destruction", "session_key"]),
        ],
    }
