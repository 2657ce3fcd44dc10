"""An in-memory meeting that votes by paper ballot, with a counting board.

m = hall("elect_committee").propose("committee", *people(1, 4), seats=3).board()
m.on_paper([9], [8], [6], [4])
"""

import base64
import io
from dataclasses import asdict, replace
from typing import Any, Self

from PIL import Image

from server.session.law.context import CommandContext
from server.session.law.matters import next_to_put
from server.session.law.refusal import Unlawful
from server.session.law.replay import find_breaches
from server.session.log.decided import voters_now
from server.session.log.events import AgendaLine
from server.session.log.state import Motion
from server.session.view.next_step import next_step
from server.verify.chain import read_log
from server.verify.counting.recount import recount
from server.verify.findings import Findings
from tests.support.evidence import faults, lines
from tests.support.meeting import Meeting, convened


def people(first: int, last: int) -> list[str]:
    return [f"p{n:02}" for n in range(first, last + 1)]


def photo(number: int = 0, form: str = "JPEG") -> str:
    """Returns a base64-encoded image that differs for each `number`."""
    file = io.BytesIO()
    Image.new("L", (200 + number, 200), "white").save(file, form)
    return base64.b64encode(file.getvalue()).decode()


def confirmation(m: Meeting, person: str, **change: Any) -> dict[str, Any]:
    """Returns the member's signed confirmation of the pending paper count."""
    motion = m.state.pending
    assert motion
    assert motion.slip
    assert motion.counting.sheet
    statement = {
        "purpose": "count",
        "installation": "installation1",
        "session": m.session_id,
        "motion": motion.id,
        "names": motion.slip.names,
        "sheet": asdict(motion.counting.sheet),
        "photo": motion.counting.photo,
        "member": person,
        "device": m.keys[person].key_id,
        "seen_seq": m.state.seq,
        "seen_head": m.state.head,
        **change,
    }
    signature = m.keys[person].sign(statement)
    return {"motion": motion.id, "statement": statement, "signature": signature}


def recounted(m: Meeting) -> list[bool]:
    return [
        comparison.agrees
        for comparison in recount(read_log(lines(m.entries).splitlines(), Findings()))
    ]


class Hall(Meeting):
    @property
    def motion(self) -> Motion:
        """The motion that is being voted on, or else the next one."""
        motion = self.state.pending or next_to_put(self.state)
        assert motion
        return motion

    def press(self) -> Self:
        """Performs the next step that is offered to the chair."""
        step = next_step(CommandContext(self.state, None, "p01", self.now, self.facts())).act
        assert step
        self.give("p01", step.command, **step.body)
        return self

    def propose(self, purpose: str, *names: str, **more: Any) -> Self:
        self.give("p01", "propose-matter", item="i1", purpose=purpose, names=names, **more)
        return self

    def not_proposed(self, purpose: str, *names: str, **more: Any) -> Unlawful:
        body = {"item": "i1", "purpose": purpose, "names": names, **more}
        return self.refused("p01", "propose-matter", **body)

    def not_opened(self, **body: Any) -> Unlawful:
        return self.refused("p01", "open-vote", motion=self.motion.id, **body)

    def openly(self, approve: int | None = None) -> Motion:
        """Holds an open vote on the next motion, which `approve` voters (or all) approve."""
        motion = self.press().motion
        for person in voters_now(self.state, motion)[:approve]:
            self.cast(person, "approve", motion.id)
        return self.press().press().state.motions[motion.id]

    def board(self, *names: str) -> Self:
        self.propose("board", *(names or ("p06", "p07"))).openly()
        return self

    def collected(self) -> Self:
        return self.press().press()

    def sheet(self, *marks: list[int], invalid: int = 0, **change: Any) -> dict[str, Any]:
        issued = len(self.motion.counting.voters)
        papers = {
            "issued": issued,
            "returned": issued,
            "valid": issued - invalid,
            "invalid": invalid,
        }
        return {"motion": self.motion.id, "sheet": {**papers, "marks": marks, **change}}

    def entered(self, *marks: list[int], **change: Any) -> Self:
        first = self.motion.counting.board[0]
        self.give(first, "enter-count", **self.sheet(*marks, **change))
        self.give(first, "photograph-sheet", motion=self.motion.id, jpeg=photo(self.state.seq))
        return self

    def confirm(self, *names: str) -> Self:
        for person in names or self.motion.counting.board[:2]:
            self.give(person, "confirm-count", **confirmation(self, person))
        return self

    def on_paper(self, *marks: list[int], **change: Any) -> Any:
        """Runs the next motion's paper vote through to its announcement; returns the result."""
        motion = self.collected().motion
        return self.entered(*marks, **change).confirm().press().state.motions[motion.id].result

    def closed(self) -> Self:
        self.give("p01", "finish-item", item="i1").give("p01", "conclude", text="Xong.")
        self.give("p01", "read-minutes")
        self.give("p01", "agree-minutes", minutes_hash=self.state.minutes_hash).give("p01", "close")
        return self

    def holds(self) -> None:
        """Asserts that the verifier, a replay and the independent count all accept the log."""
        assert faults(self.entries) == []
        assert list(find_breaches("s1", [entry.logged() for entry in self.entries])) == []
        assert all(recounted(self))


def hall(
    decision: str,
    official: int = 9,
    afar: tuple[str, ...] = (),
    absent: tuple[str, ...] = (),
    excused: tuple[str, ...] = (),
    text: str = "Nội dung đã chuẩn bị",
    contents: tuple[str, ...] = (),
    of: type[Hall] = Hall,
    **settings: Any,
) -> Hall:
    """Returns a session at its only item, with all in the room unless listed as away."""
    item = AgendaLine(
        id="i1",
        number=1,
        kind="vote",
        title="Mục một",
        minutes=30,
        motion=text,
        decision=decision,
        contents=contents,
    )
    first = convened(official=official, items=(item,), **settings)
    active = sum(not line.exempt for line in first.roster)
    eligible = replace(first.eligibility, denominator=active, needed=active // 2 + 1)
    m = of(replace(first, eligibility=eligible))
    m.code_good, m.excuses = True, dict.fromkeys(excused, "Đi công tác")
    coming = [p for p in m.state.members if p not in (*absent, *excused)]
    m.gather(*coming).open().give("p01", "start-roll-call")
    for person in coming:
        if person in afar or m.state.convened.mode == "online":
            m.check_in(person)
        else:
            m.certify(person).give(person, "check-in-by-code", code="000000")
    m.give("p01", "finish-roll-call").to_items().item("i1")
    return m


def classified(**settings: Any) -> Hall:
    m = (
        hall("classify_member", 7, afar=("p05",), **settings)
        .propose("classify", "p01", "p02")
        .board()
    )
    m.on_paper([4, 2, 0, 0], [1, 4, 1, 0])
    return m
