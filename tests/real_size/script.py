"""What happens in the generated session: its people, agenda, speeches, votes and incidents."""

from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from itertools import cycle

from server.demo.people import PEOPLE
from server.session.law.context import ROOM
from server.session.log.events import AgendaLine
from tests.honest.world import TICK, World
from tests.real_size.recorder import DEVICE

CHAIR, SECRETARY = "p01", "p03"
NAMES = dict(enumerate((person.name for person in PEOPLE if person.kind != "outside"), 1))
MATTERS = (
    "Nghị quyết tháng tới",
    "Kế hoạch làm đường vào bản",
    "Kế hoạch sửa nhà văn hóa",
    "Phân công giúp các hộ nghèo",
    "Kế hoạch phòng cháy rừng mùa khô",
    "Chương trình sinh hoạt chuyên đề",
)


class Fault(StrEnum):
    """What an audit must find. It happens in one item, which the seed chooses."""

    SILENT_VOTE = "silent-vote"
    UNSPOKEN_OPINION = "unspoken-opinion"
    SITE_CUT_OFF = "site-cut-off"


@dataclass(frozen=True, slots=True)
class Size:
    minutes: float = 120  # at least; the formalities alone take about ten with 30 members
    members: int = 30
    cameras: int = 25
    votes: int = len(MATTERS)
    site_members: int = 0  # they share one device at a site


def agenda(size: Size) -> tuple[AgendaLine, ...]:
    report = AgendaLine(id="i1", number=1, kind="report", title="Kết quả tháng qua", minutes=15)
    vote = {"kind": "vote", "minutes": 15, "decision": "resolution"}
    return report, *(
        AgendaLine(id=f"i{n}", number=n, title=title, motion=f"Thông qua {title}", **vote)
        for n, title in enumerate(MATTERS[: size.votes], 2)
    )


class Script:
    """Holds the session from the first arrival to the close.

    A member reconnects in every item. The first vote is cancelled and repeated, and the last
    member of the roster is removed before the last vote.
    """

    def __init__(self, world: World, size: Size, fault: Fault | None = None) -> None:
        self.world, self.m, self.recorder, self.size = world, world.m, world.recorder, size
        roster = list(self.m.state.members)
        self.at_site = roster[3 : 3 + size.site_members]
        self.members = [person for person in roster if person not in self.at_site]
        self.fault = fault
        self.faulty_item = fault and world.chance.choice(self.m.state.convened.items[1:]).id
        self.speakers = cycle(self.members[1:-1])

    async def hold(self) -> None:
        m, items = self.m, self.m.state.convened.items
        await self._open()
        end = m.state.opened_at + timedelta(minutes=self.size.minutes, seconds=-20)
        for done, item in enumerate(items):
            seconds = (end - m.now).total_seconds() / (len(items) - done)
            m.item(item.id)
            await self._discuss(seconds - (self.size.members + 25 if item.motion else 0))
            if self._has(Fault.UNSPOKEN_OPINION):
                self._note(self.members[-1])
            if item is items[-1]:
                self._remove(self.members[-1])
            if item.motion:
                await self._vote_with_fault(item.id, cancelled=done == 1)
            m.give(CHAIR, "finish-item", item=item.id, conclusion="Chi bộ nhất trí.")
        m.give(CHAIR, "conclude", text="Tập trung thực hiện nghị quyết.")
        m.give(CHAIR, "read-minutes")
        await self.world.passes(15 + max(0, (end - m.now).total_seconds()))
        m.give(CHAIR, "agree-minutes", minutes_hash=m.state.minutes_hash).give(CHAIR, "close")

    def _has(self, fault: Fault) -> bool:
        return self.fault is fault and self.m.state.current == self.faulty_item

    async def _open(self) -> None:
        if self.at_site:
            self.m.give(
                CHAIR, "name-site", name="Điểm trường", people=self.at_site, devices=[DEVICE]
            )
            self._connect_site()
        for person in self.members:
            self._join(person)
        self.recorder.switch_on(CHAIR, "microphone")
        self.m.open().give(CHAIR, "start-roll-call")
        for first in range(0, len(self.members), 10):
            await self.world.passes(TICK)
            for person in self.members[first : first + 10]:
                self.m.check_in(person)
        if self.at_site:
            self.m.give(SECRETARY, "mark-all-in-room", people=self.at_site)
        self.m.give(CHAIR, "finish-roll-call").to_items()

    def _connect_site(self) -> None:
        self.recorder.switch_on(ROOM, "microphone")
        self.recorder.switch_on(ROOM, "camera")

    def _join(self, person: str) -> None:
        self.m.connect(person)
        if person in self.members[: self.size.cameras]:
            self.recorder.switch_on(person, "camera")

    def _disconnect(self, person: str) -> None:
        self.recorder.disconnect(person)
        self.m.drop(person)

    def _remove(self, person: str) -> None:
        self.m.give(CHAIR, "remove", person=person, reason="Có người ngoài ngồi cùng phòng")
        self._disconnect(person)

    async def _discuss(self, seconds: float) -> None:
        m, chance = self.m, self.world.chance
        until = m.now + timedelta(seconds=seconds)
        self._disconnect(person := chance.choice(self.members[3:]))
        await self.world.passes(max(TICK, seconds / 25))
        self._join(person)
        while (left := (until - m.now).total_seconds()) > TICK:
            await self._speak(next(self.speakers), min(left - TICK, chance.uniform(60, 240)))

    async def _speak(self, person: str, seconds: float) -> None:
        m, recorder = self.m, self.recorder
        m.give(person, "ask-floor").give(CHAIR, "give-floor", person=person)
        recorder.switch_off(CHAIR, "microphone")
        recorder.switch_on(person, "microphone")
        await self.world.passes(seconds)
        recorder.switch_off(person, "microphone")
        recorder.switch_on(CHAIR, "microphone")
        m.give(CHAIR, "end-floor")
        self._note(person)

    def _note(self, person: str) -> None:
        item = self.m.state.current
        self.m.give(SECRETARY, "note", item=item, person=person, text="Nhất trí với dự thảo.")

    async def _vote_with_fault(self, item: str, cancelled: bool) -> None:
        if self._has(Fault.SILENT_VOTE):
            self.recorder.switch_off(CHAIR, "microphone")
            await self.world.passes(90)
            await self._vote(item, cancelled)
            await self.world.passes(90)
            self.recorder.switch_on(CHAIR, "microphone")
        elif self._has(Fault.SITE_CUT_OFF):
            self.recorder.disconnect(ROOM)
            await self.world.passes(90)
            await self._vote(item, cancelled)
            self._connect_site()
            await self.world.passes(TICK)
        else:
            await self._vote(item, cancelled)

    async def _vote(self, item: str, cancelled: bool) -> None:
        m = self.m
        motion = next(motion.id for motion in m.state.motions.values() if motion.item == item)
        m.open_vote(motion)
        if cancelled:
            await self.world.passes(TICK)
            m.give(CHAIR, "void-vote", motion=motion, reason="Có đồng chí chưa nghe rõ nội dung")
            m.give(CHAIR, "repeat-vote", motion=motion)
            motion = m.state.motions[motion].repeated_by
        voters = m.connected()
        against = self.world.chance.sample(voters, self.world.chance.randint(0, len(voters) // 6))
        for first in range(0, len(voters), 15):
            await self.world.passes(TICK)
            for person in voters[first : first + 15]:
                m.cast(person, "disapprove" if person in against else "approve", motion)
        is_site_cut_off = self._has(Fault.SITE_CUT_OFF)
        if self.at_site and not is_site_cut_off:
            hands = [{"person": person, "choice": "approve"} for person in self.at_site]
            m.give(SECRETARY, "enter-hands", motion=motion, hands=hands)
        m.give(CHAIR, "close-vote", motion=motion, despite_disconnected=is_site_cut_off)
        await self.world.passes(TICK)
        m.give(CHAIR, "announce", motion=motion)
