"""A cell of nine whose November session is held in several sittings, through the handlers."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any

from server.documents.issuing.search_passages import lines_of
from server.session.log.state import State
from server.session.minutes.facts import fold_ended_entries
from server.session.minutes.minutes import minutes_document, report_document
from server.store.meeting.events import entries_after
from tests.support.desk import Desk
from tests.support.rounds import EVENING, WATER, GroupedCell, grouped_cell

AGENDA = [
    {"kind": "discussion", "title": "Tình hình bản", "minutes": 40},
    {"kind": "vote", "title": "Đường nước", "minutes": 30, "motion": WATER},
]
EVERYBODY = range(9)


@dataclass
class Sittings:
    """Member n is named "Lò A " and the n-th letter of ABCDEGHKL. Commands go to the last id."""

    cell: GroupedCell
    ids: list[str] = field(default_factory=list)
    people: dict[int, str] = field(default_factory=dict)

    async def draft(self, **more: Any) -> str:
        settings = {"mode": "in_room", "starts_at": EVENING, "items": AGENDA} | more
        self.ids.append((await self.cell.draft(**settings)).id)
        return self.ids[-1]

    async def copy(self, days: float = 1) -> Any:
        """Copies the last session for that many days after it."""
        starts_at = (await self.state()).starts_at + timedelta(days=days)
        detail = await self.cell.at(self.ids[-1], "POST", "/copy", {"starts_at": starts_at})
        self.ids.append(detail.id)
        return detail

    async def prepare_month(self) -> Any:
        """Prepares the month's session again, for the day after the last one."""
        body = {"starts_at": (await self.state()).starts_at + timedelta(days=1)}
        path = "/api/cells/{cell_id}/month/prepare"
        detail = await self.cell.desk("POST", path, body, cell_id=self.cell.id)
        self.ids.append(detail.id)
        return detail

    async def state(self) -> State:
        return await self.cell.state(self.ids[-1])

    async def give(self, command: str, **body: Any) -> State:
        return await self.cell.give(self.ids[-1], command, **body)

    def wait(self, minutes: int) -> None:
        self.cell.desk.now += timedelta(minutes=minutes)

    async def convene(self) -> Any:
        return await self.cell.at(self.ids[-1], "POST", "/convene")

    async def begin(self, present: Iterable[int] = EVERYBODY, excused: Iterable[int] = ()) -> None:
        """Convenes and opens the last draft, and approves its agenda."""
        await self.convene()
        state = await self.state()
        self.cell.desk.now = state.starts_at
        self.people = {n: str(state.person_of(m.id)) for n, m in enumerate(self.cell.members)}
        await self.give("open")
        await self.give("name-secretary", person=self.people[2])
        await self.give("start-roll-call")
        await self.give("mark-all-in-room", people=[self.people[n] for n in present])
        for n in excused:
            await self.give("mark-absent", person=self.people[n], with_reason=True, reason="Ốm")
        await self.give("finish-roll-call")
        await self.give("approve-agenda")

    async def start_item(self, number: int = 1) -> str:
        item = list((await self.state()).items)[number - 1]
        await self.give("start-item", item=item)
        return item

    async def speak(self, *members: int) -> None:
        for n in members:
            await self.give("give-floor", person=self.people[n])
            await self.give("end-floor")

    async def carry(self) -> None:
        """Members 0 to 4 approve the open motion."""
        pending = (await self.state()).pending
        assert pending is not None
        hands = [{"person": self.people[n], "choice": "approve"} for n in range(5)]
        await self.give("enter-hands", motion=pending.id, hands=hands)
        await self.give("close-vote", motion=pending.id)
        await self.give("announce", motion=pending.id)

    async def adjourn(self) -> None:
        await self.give("adjourn", reason="Mất điện", until=self.cell.desk.now + timedelta(days=1))

    async def finish(self) -> None:
        """Goes through the whole agenda, carries each motion, and closes after 95 minutes."""
        for number in range(1, len((await self.state()).items) + 1):
            item = await self.start_item(number)
            await self.speak(3)
            for motion in (await self.state()).motions_on(item):
                await self.give("open-vote", motion=motion.id)
                await self.carry()
            await self.give("finish-item", item=item)
        self.wait(95)
        await self.give("conclude", text="Xong.")
        await self.close()

    async def close(self) -> None:
        state = await self.give("read-minutes")
        await self.give("agree-minutes", minutes_hash=state.minutes_hash)
        await self.give("close")

    async def documents(self) -> tuple[str, str]:
        """Returns the text of the last sitting's minutes and report."""
        entries = await self.cell.desk.services.database.read(entries_after, self.ids[-1], 0)
        log = fold_ended_entries(self.ids[-1], tuple(entries))
        minutes = "\n".join(lines_of(minutes_document(log.ended, log.read)))
        return minutes, "\n".join(lines_of(report_document(log.ended)))


async def cell_of_nine(desk: Desk) -> Sittings:
    return Sittings(await grouped_cell(desk, 9))
