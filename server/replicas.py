"""The table of replicas: every kind of durable data that is compared with a peer.

A prerequisite holds back the replicas after it, so a lost report and its destructions come first.
"""

from server.archive.destruction_records import DESTRUCTIONS
from server.federation.cell.access_heads import ACCESS_HEADS
from server.federation.cell.attachments import ATTACHMENTS
from server.federation.cell.dispatches import DISPATCHES
from server.federation.cell.documents import DOCUMENTS
from server.federation.cell.lost_reports import LOST_REPORTS, LOST_SCHEDULES
from server.federation.cell.reviews import LOST_REVIEWS, REVIEWS
from server.federation.committee.comparison import answer_comparison
from server.federation.protocol.comparison import ComparisonAnswer, ComparisonRequest
from server.http.call import Call
from server.notebook.notices.replicas import NOTICE_READERS
from server.ops.recovery.attachments import LOST_ATTACHMENTS
from server.ops.recovery.outbox import RESTORE_STATEMENTS
from server.ops.recovery.recordings import LOST_RECORDINGS
from server.ops.recovery.revocations import REVOCATIONS
from server.oversight.exchange.sync import HIGHER_DISPATCHES
from server.oversight.monthly_summaries.sending import SUMMARIES
from server.recordings.cell.handover import RECORDING_OFFERS
from server.recordings.cell.key_escrow import SESSION_KEYS
from server.recordings.transcription.send import TRANSCRIPTS
from server.secret_ballots.replicas import LOST_BALLOTS

# Each replica with the lane of the outbox in which it is copied.
LANE_OF = {
    RESTORE_STATEMENTS: "documents",
    LOST_REPORTS: "documents",
    REVOCATIONS: "polls",
    DESTRUCTIONS: "polls",
    DISPATCHES: "polls",
    HIGHER_DISPATCHES: "polls",
    NOTICE_READERS: "polls",
    REVIEWS: "polls",
    LOST_REVIEWS: "polls",
    LOST_SCHEDULES: "documents",
    ACCESS_HEADS: "documents",
    LOST_BALLOTS: "documents",
    DOCUMENTS: "documents",
    SUMMARIES: "documents",
    ATTACHMENTS: "documents",
    LOST_ATTACHMENTS: "documents",
    SESSION_KEYS: "recordings",
    TRANSCRIPTS: "recordings",
    RECORDING_OFFERS: "recordings",
    LOST_RECORDINGS: "recordings",
}
REPLICAS = tuple(LANE_OF)


async def compare(call: Call[ComparisonRequest]) -> ComparisonAnswer:
    """Lists what this committee holds of the caller's subjects."""
    return await answer_comparison(call, REPLICAS)
