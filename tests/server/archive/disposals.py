"""The steps by which attachments and documents are lawfully destroyed."""

from datetime import UTC, datetime

from server.store.tables.meeting import session
from server.store.tables.oversight import followed

KINDS = ("documents", "papers")


async def do(ask, base: str, act: str, kind: str = "papers") -> str:
    body = {"act": act, "kind": kind, "reason": "Hết thời hạn"}
    answer = (await ask("POST", f"{base}/disposal", json=body)).json()
    return answer.get("state") or answer["code"]


async def aged(cell, committee) -> None:
    for site, table in ((cell, session), (committee, followed)):
        long_ago = table.update().values(starts_at=datetime(2000, 1, 3, tzinfo=UTC))
        await site.services.database.write(lambda conn, query: conn.execute(query), long_ago)
