"""A test cell in a database, with helpers to edit its roster and store sessions."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from server.store.accounts import permissions
from server.store.caller import Principal
from server.store.database import Connection
from server.store.meeting import events
from server.store.tables.meeting import session, summons
from tests.support.desk import Desk
from tests.support.hall import Hall
from tests.support.meeting import START

TODAY = START + timedelta(days=10)
DOCUMENT = {"issuer": "Đảng ủy xã Thử", "number": "12-QĐ/ĐU", "date": f"{TODAY:%Y-%m-%d}"}


@dataclass
class Cell:
    """A test cell: `member1` is secretary, `member2` deputy and `member10` probationary."""

    desk: Desk

    async def sign_in(self, n: int) -> None:
        roles = await self.desk.services.database.read(permissions.roles_held, f"account{n}")
        self.desk.principal = Principal(
            "account", f"account{n}", roles=frozenset(roles), stepped_up_at=self.desk.now
        )

    async def __call__(self, method: str, part: str, body: Any = None, **path: str) -> Any:
        return await self.desk(
            method, "/api/cells/{cell_id}/" + part, body, cell_id="cell1", **path
        )

    async def member(self, n: int) -> Any:
        listed = await self("GET", "members")
        return next(row for row in listed.members if row.id == f"member{n}")

    async def save(self, n: int, **fields: Any) -> Any:
        """Updates member n, sending only `fields` and the fields that every release knows."""
        now = await self.member(n)
        body = now.model_dump(include={"name", "phone", "kind", "revision"}) | fields
        return await self.desk("PUT", "/api/members/{member_id}", body, member_id=now.id)

    async def held(self, meeting: Hall) -> None:
        state = meeting.closed().state

        def write(conn: Connection) -> None:
            row = {"id": "s1", "cell_id": "cell1", "stage": "draft", "head_seq": 0}
            row |= {"starts_at": START, "created_at": START, "mode": "hybrid"}
            conn.execute(session.insert().values(**row, kind=state.convened.kind))
            for person, member in state.members.items():
                values = {"session_id": "s1", "member_id": member.line.member_id, "person": person}
                conn.execute(summons.insert().values(**values, sent_at=START))
            events.append(conn, "s1", meeting.entries, "closed", state.opened_at, state.ended_at)

        await self.desk.services.database.write(write)

    async def decide(self, n: int, approve: bool = True) -> None:
        """Approves or rejects the pending approval request as member n."""
        await self.sign_in(n)
        (request,) = (await self.desk("GET", "/api/me/approvals")).approvals
        path = "/api/me/approvals/{approval_id}"
        await self.desk("POST", path, {"approve": approve}, approval_id=request.id)

    async def leaders(self) -> dict[str, list[str]]:
        return {row.id: row.roles for row in (await self("GET", "members")).members if row.roles}
