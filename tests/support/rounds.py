"""A large cell that meets in three party groups, through the product's handlers."""

from dataclasses import dataclass, field, replace
from datetime import UTC, datetime, timedelta
from typing import Any

from server.session.log.state import State
from tests.support.convening import SESSION, Cell
from tests.support.desk import Desk

CELL = "/api/cells/{cell_id}"
EVENING = datetime(2026, 11, 5, 12, 30, tzinfo=UTC)
WATER = "Đề nghị xã sửa đường nước."
AGENDA = [{"kind": "vote", "title": "Đường nước", "minutes": 30, "motion": WATER}]


@dataclass
class GroupedCell(Cell):
    """Member n is in group n % 3. Member 0 is the secretary, and 3, 4 and 5 are the heads."""

    group_ids: dict[int, str] = field(default_factory=dict)

    async def add_member(self, kind: str = "official") -> None:
        n, letters = len(self.members), "ABCDEGHKLM"
        name = f"Lò {letters[n // 10]} {letters[n % 10]}"
        body = {
            "name": name,
            "phone": f"09120000{n:02d}",
            "kind": kind,
            "circumstance": "work_far_from_home",
        }
        self.members.append(await self.desk("POST", f"{CELL}/members", body, cell_id=self.id))

    async def set_group(self, group: int, head: int, *members: int) -> None:
        ids = [self.members[n].id for n in members]
        body = {"name": f"Tổ {group + 1}", "head_id": self.members[head].id, "member_ids": ids}
        if known := self.group_ids.get(group):
            await self.desk(
                "PUT", f"{CELL}/groups/{{group_id}}", body, cell_id=self.id, group_id=known
            )
        else:
            saved = await self.desk("POST", f"{CELL}/groups", body, cell_id=self.id)
            self.group_ids[group] = saved.groups[-1].id

    async def at(self, session: str, method: str, path: str = "", body: Any = None) -> Any:
        return await self.desk(method, SESSION + path, body, session_id=session)

    async def round_draft(self, starts_at: datetime = EVENING, mode: str = "in_room") -> Any:
        return await self.draft(kind="group", mode=mode, items=AGENDA, starts_at=starts_at)

    async def save_resolution(self, session: str, words: str) -> None:
        task = {"id": "t1", "person": self.members[7].id, "text": "Mua ống", "due": "2026-12-20"}
        parts = [{"id": "levy", "kind": "point", "text": words}]
        text = {"title": "Nghị quyết tháng 11", "parts": parts, "tasks": [task]}
        await self.at(session, "PUT", "/drafts", {"text": text})

    async def convene(self, draft: str) -> list[str]:
        """Returns the groups' sessions."""
        await self.at(draft, "POST", "/convene")
        return [group.session_id for group in (await self.summary(draft)).groups]

    async def summary(self, session: str) -> Any:
        self.desk.principal = replace(self.become(0), complete=True)
        return await self.at(session, "GET", "/round")

    async def choose_time(self, session: str, days: float) -> str:
        body = {"starts_at": EVENING + timedelta(days=days), "place": "Nhà tổ trưởng"}
        return str((await self.at(session, "POST", "/round/time", body)).id)

    async def state(self, session: str) -> State:
        return await self.desk.services.session.state(session)

    async def give(self, session: str, command: str, **body: Any) -> State:
        self.desk.now += timedelta(seconds=1)
        body["command_id"] = self.desk.services.new_id()
        await self.at(session, "POST", f"/commands/{command}", body)
        return await self.state(session)


async def grouped_cell(desk: Desk, size: int) -> GroupedCell:
    """The last member of each group is probationary."""
    made = await desk(
        "POST", "/api/cells", {"name": "Chi bộ bản Lớn", "committee": "Đảng ủy xã Thử"}
    )
    cell = GroupedCell(desk, made.id)
    for n in range(size):
        await cell.add_member("official" if n < size - 3 else "probationary")
    path, first = "/api/members/{member_id}/roles", cell.members[0].id
    cell.members[0] = await desk("PUT", path, {"roles": ["secretary"]}, member_id=first)
    cell.become(0)
    for group in range(3):
        await cell.set_group(group, 3 + group, *range(group, size, 3))
    return cell
