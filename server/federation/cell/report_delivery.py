"""Outbox tasks that deliver a session's signed report and schedule to the committee."""

from collections.abc import Awaitable, Callable, Sequence

from server.base.model import Done
from server.base.texts import say
from server.federation.cell.formats import require_supported_formats
from server.federation.cell.tree import claim_first
from server.federation.outbox import (
    Kind,
    Message,
    Peer,
    PeerError,
    RetryLater,
    address,
    explain_error,
)
from server.federation.protocol import statements
from server.federation.protocol.client import (
    PeerClient,
    PeerRefused,
    PeerUnavailable,
    upload_resumable,
)
from server.federation.protocol.models import ReportReceipt, ScheduleBody
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox as store
from server.store.meeting.convening import session_by_id
from server.store.tables.federation import OutboxRow
from voting.signing import PublicKey

PATH = "/api/peer/reports"


def report_kinds(services: CoreServices, client: PeerClient) -> list[Kind[OutboxRow]]:
    async def send_schedule(to: Peer, row: OutboxRow) -> None:
        assert row.body is not None
        body = ScheduleBody.model_validate_json(row.body)
        await client.post_model(address(to), "/api/peer/schedule", body, Done)
        await services.database.write(store.acknowledge, row.id)

    async def send_report(to: Peer, row: OutboxRow) -> None:
        assert row.blob is not None
        data = await services.blobs.get(row.blob)
        again = row.attempts > 0
        await require_supported_formats(services, client, to, data)
        receipt = await upload_resumable(client, address(to), PATH, data, ReportReceipt, again)
        if not is_receipt_for(receipt, row.session_id, row.sha256, to.spki):
            raise RetryLater(say("submission.error.receipt"))
        await services.database.write(store.acknowledge, row.id, receipt.model_dump_json())

    def queued(name: str, send: Callable[[Peer, OutboxRow], Awaitable[None]]) -> Kind[OutboxRow]:
        def pending(conn: Connection, to: Peer) -> Sequence[Message[OutboxRow]]:
            rows = store.waiting(conn, to.id, name)
            return [Message(row.id, row, row.session_id) for row in rows]

        async def claim_and_send(to: Peer, row: OutboxRow) -> None:
            session = await services.database.read(session_by_id, row.session_id or "")
            if session:
                await claim_first(services, client, to, session.cell_id)
            await send(to, row)

        explain = explain_report_error if name == "report" else explain_error
        return Kind(name, pending, claim_and_send, explain)

    return [queued("schedule", send_schedule), queued("report", send_report)]


def is_receipt_for(receipt: ReportReceipt, session_id: str | None, sha256: str, spki: str) -> bool:
    """Returns whether the receipt is for exactly this report and signed with `spki`."""
    key = PublicKey.from_text(spki)
    if (receipt.session_id, receipt.sha256, receipt.key_id) != (session_id, sha256, key.key_id):
        return False
    statement = statements.receipt(
        receipt.session_id, sha256, receipt.number, receipt.committee, receipt.received_at
    )
    return key.verify(statement, receipt.signature)


def explain_report_error(error: PeerError) -> str:
    """Returns the text that tells the chair why the report has not been delivered."""
    match error:
        case PeerUnavailable(code="disk_full"):
            return say("submission.error.full")
        case PeerRefused(code="peer_removed"):
            return say("refused.peer_removed")
        case PeerUnavailable():
            return say("submission.error.away")
        case PeerRefused(code="report_differs"):
            return say("submission.error.differs")
        case PeerRefused(status=401):
            return say("submission.error.not_confirmed")
        case _:
            return say("submission.error.refused")
