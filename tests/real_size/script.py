"""What happens in the generated session: its people, agenda, speeches, votes and incidents."""

from dataclasses import dataclass
from datetime import timedelta
from itertools import cycle

from server.demo.people import PEOPLE
from server.session.log.events import AgendaLine
from tests.honest.world import TICK, World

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


@dataclass(frozen=True, slots=True)
class Size:
    minutes: float = 120  # at least; the formalities alone take about ten with 30 members
    members: int = 30
    cameras: int = 25
    votes: int = len(MATTERS)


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

    def __init__(self, world: World, size: Size) -> None:
        self.world, self.m, self.recorder, self.size = world, world.m, world.recorder, size
        self.members = list(self.m.state.members)
        self.speakers = cycle(self.members[1:-1])

    async def hold(self) -> None:
        m, items = self.m, self.m.state.convened.items
        await self._open()
        end = m.state.opened_at + timedelta(minutes=self.size.minutes, seconds=-20)
        for done, item in enumerate(items):
            seconds = (end - m.now).total_seconds() / (len(items) - done)
            m.item(item.id)
            await self._discuss(seconds - (self.size.members + 25 if item.motion else 0))
            if item is items[-1]:
                self._remove(self.members[-1])
            if item.motion:
                await self._vote(item.id, cancelled=done == 1)
            m.give(CHAIR, "finish-item", item=item.id, conclusion="Chi bộ nhất trí.")
        m.give(CHAIR, "conclude", text="Tập trung thực hiện nghị quyết.")
        m.give(CHAIR, "read-minutes")
        await self.world.passes(15 + max(0, (end - m.now).total_seconds()))
        m.give(CHAIR, "agree-minutes", minutes_hash=m.state.minutes_hash).give(CHAIR, "close")

    async def _open(self) -> None:
        for person in self.members:
            self._join(person)
        self.recorder.switch_on(CHAIR, "microphone")
        self.m.open().give(CHAIR, "start-roll-call")
        for first in range(0, len(self.members), 10):
            await self.world.passes(TICK)
            for person in self.members[first : first + 10]:
                self.m.check_in(person)
        self.m.give(CHAIR, "finish-roll-call").to_items()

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
        m.give(SECRETARY, "note", item=m.state.current, person=person, text="Nhất trí với dự thảo.")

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
        m.give(CHAIR, "close-vote", motion=motion)
        await self.world.passes(TICK)
        m.give(CHAIR, "announce", motion=motion)
