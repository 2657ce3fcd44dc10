"""What a session accepts fits in its report, and a full session can still finish."""

from collections.abc import Iterable
from itertools import count

import pytest

from server.documents.render.html import render_html
from server.documents.reports import bundle
from server.session.law.capacity import LIMITS, require_room
from server.session.law.refusal import Unlawful
from server.session.log.events import Event
from server.session.log.stages import Stage
from server.session.log.usage import Account, Size
from server.session.minutes.facts import fold_ended_entries
from server.session.minutes.minutes import minutes_document
from tests.support.meeting import Meeting, convened

NOTE = "Đề nghị sửa đường liên bản trước Tết. " * 100
OPINION = NOTE[:1000]


class LimitedMeeting(Meeting):
    """Applies the limits to each command, as the log's writer does."""

    def append(self, events: Iterable[Event], actor: str, command: str | None = None) -> None:
        before = self.state
        super().append(events, actor, command)
        added = [entry.logged() for entry in self.entries[before.seq :]]
        try:
            if added:
                require_room(before.usage, self.state.usage, added)
        except Unlawful:
            self.state = before
            del self.entries[before.seq :]
            raise

    def fill(self, actor: str, command: str, **body: object) -> tuple[int, str]:
        """Repeats a command. Returns how often it was accepted, and the code of its refusal."""
        for accepted in count():
            try:
                self.give(actor, command, **body)
            except Unlawful as refusal:
                return accepted, refusal.code
            assert accepted < 2000
        raise AssertionError


def at_vote() -> LimitedMeeting:
    m = LimitedMeeting(convened())
    m.gather().open().roll_call().to_items().to_vote()
    return m


def full(text: str) -> LimitedMeeting:
    m = at_vote()
    assert m.fill("p03", "note", text=text)[1] == "full_share"
    assert m.fill("p01", "note", text=text)[1] == "full_discussion"
    return m


def test_limits_leave_room_in_the_package():
    log = sum(limit.log for limit in LIMITS.values())
    documents = sum(limit.documents for limit in LIMITS.values())
    assert log + (10 << 20) <= bundle.MAX_BYTES_BY_FILE[bundle.LOG]
    assert documents <= bundle.MAX_OTHER_FILE_BYTES
    assert log + 3 * documents <= bundle.MAX_PACKAGE_BYTES


@pytest.mark.parametrize(
    "text", [NOTE, "&'<\"" * 1000, "a\n" * 2000], ids=["words", "signs", "lines"]
)
def test_full_session_votes_and_closes_with_minutes_within_the_estimate(text):
    m = full(text)
    m.fill("p01", "note", text="a" * 100)
    m.voted(p01="approve", p02="approve", p03="approve", p04="disapprove")
    assert m.refused("p01", "finish-item", item="i2", conclusion=NOTE).code == "full_discussion"
    m.to_close()
    assert m.state.stage is Stage.CLOSED
    folded = fold_ended_entries("s1", tuple(m.entries))
    estimate = sum(size.documents for size in m.state.usage.totals.values())
    assert len(render_html(minutes_document(folded.ended, folded.read))) < estimate


@pytest.mark.parametrize(("command", "least"), [("reserve-opinion", 20), ("say", 200)])
def test_one_member_uses_up_only_their_own_share_and_keeps_their_vote(command, least):
    m = at_vote()
    m.give("p01", "allow-chat", allowed=True)
    accepted, code = m.fill("p04", command, text=OPINION)
    assert (accepted >= least, code) == (True, "full_share")
    m.give("p05", command, text=OPINION).give("p03", "note", text=NOTE)
    m.open_vote().cast("p04", "approve")


def test_vote_opens_only_with_room_for_its_ballots(monkeypatch):
    voting = at_vote()
    voting.open_vote()
    monkeypatch.setitem(LIMITS, Account.DECISIONS, Size(log=1 << 20, documents=4 << 20))
    voting.cast("p04", "approve")
    assert at_vote().refused("p01", "open-vote", motion="m1").code == "full_decisions"


def test_session_secretary_has_room_for_a_hundred_long_notes():
    assert at_vote().fill("p03", "note", text=NOTE)[0] >= 100
