"""Runs an installation's whole outbox."""

from datetime import UTC, datetime

from sqlalchemy import select

from server.federation.cell.app_client import AppClient
from server.federation.cell.reports import ReportPreparer
from server.store.database import Connection
from server.store.tables.federation import changed_subject, outbox
from server.store.tables.recordings import handover
from tests.support.installations import Installation, outbox_of


def _waiting(conn: Connection) -> list[object]:
    """Ends every retry backoff and returns the rows that still wait to be sent."""
    conn.execute(outbox.update().filter_by(state="waiting").values(next_try_at=datetime.now(UTC)))
    queries = (
        select(outbox.c.kind, outbox.c.error).where(outbox.c.state != "acknowledged"),
        select(handover).filter_by(state="waiting"),
        select(changed_subject),
    )
    return [row for query in queries for row in conn.execute(query)]


async def settle(below: Installation) -> None:
    """Runs the outbox until everything is sent; fails if something remains after 12 passes."""
    services = below.services
    app = AppClient(services.config, services.keys)
    async with outbox_of(services) as every_kind:
        for _ in range(12):
            await every_kind.send_due()
            await ReportPreparer(services, app).advance_all()
            if not (waiting := await services.database.write(_waiting)):
                break
    await app.close()
    assert waiting == [], waiting
