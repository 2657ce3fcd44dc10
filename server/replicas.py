"""Lists every kind of data that is kept in sync with a paired installation.

A prerequisite kind holds back those after it, so a lost report and its destructions come first.
"""

from server.archive import replicas as archive
from server.federation.cell.access_heads import ACCESS_HEADS
from server.federation.cell.attachments import ATTACHMENTS
from server.federation.cell.dispatches import DISPATCHES
from server.federation.cell.documents import DOCUMENTS
from server.federation.cell.lost_reports import LOST_REPORTS, LOST_SCHEDULES
from server.federation.cell.reviews import LOST_REVIEWS, REVIEWS
from server.federation.committee.comparison import answer_comparison
from server.federation.protocol.comparison import ComparisonAnswer, ComparisonRequest
from server.http.call import Call
from server.notebook.notices import replicas as notices
from server.ops.recovery.attachments import LOST_ATTACHMENTS
from server.ops.recovery.outbox import RESTORE_STATEMENTS
from server.ops.recovery.recordings import LOST_RECORDINGS
from server.ops.recovery.revocations import REVOCATIONS
from server.oversight.exchange import replicas as exchange
from server.oversight.monthly_summaries import replicas as monthly_summaries
from server.recordings.cell.handover import RECORDING_OFFERS
from server.recordings.cell.key_escrow import SESSION_KEYS
from server.recordings.transcription import replicas as transcription
from server.secret_ballots import replicas as secret_ballots

REPLICAS = (
    RESTORE_STATEMENTS,
    LOST_REPORTS,
    REVOCATIONS,
    *archive.REPLICAS,
    DISPATCHES,
    *exchange.REPLICAS,
    *notices.REPLICAS,
    REVIEWS,
    LOST_REVIEWS,
    LOST_SCHEDULES,
    ACCESS_HEADS,
    *secret_ballots.REPLICAS,
    DOCUMENTS,
    *monthly_summaries.REPLICAS,
    ATTACHMENTS,
    LOST_ATTACHMENTS,
    SESSION_KEYS,
    *transcription.REPLICAS,
    RECORDING_OFFERS,
    LOST_RECORDINGS,
)


async def compare(call: Call[ComparisonRequest]) -> ComparisonAnswer:
    """Lists the replicated data that this committee holds for the calling installation."""
    return await answer_comparison(call, REPLICAS)
