"""A vote that one sitting could not finish is judged over the whole session."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from server.base.times import to_text
from server.documents.reports.bundle import build_signed_report, pack_report
from server.oversight.desk.indexing import Indexer
from server.session.law.timeouts import timeout_events
from server.session.log.events import SYSTEM
from server.session.record.record import SessionRecord
from server.session.record.sittings import sitting_of
from tests.server.verify.answering import (
    CAMERA,
    MICROPHONE,
    answers,
    cast,
    ground_of,
    seven,
    split,
)
from tests.support.countersigning import say, told
from tests.support.installations import Pair, meeting_of, ok, signed_post
from tests.support.meeting import Meeting, convened
from tests.support.reported import delivered, get_verdict, issue_cited_permit

BY_OUTAGE = "vì máy chủ của chi bộ ngừng hoạt động"
MAJORITY = dict.fromkeys(("p01", "p02", "p03"), "approve")


def crash(meeting: Meeting) -> Meeting:
    """The server is down for an hour, and nobody returns."""
    back_at = meeting.server_down(3600).now
    meeting.now += timedelta(hours=3)
    meeting.append(timeout_events(meeting.state, back_at, meeting.now), SYSTEM)
    return meeting


def void(meeting: Meeting) -> Meeting:
    return meeting.give("p01", "void-vote", motion="m1", reason="Nhầm")


def abandon(meeting: Meeting) -> Meeting:
    return meeting.give("p01", "abandon", reason="Mất điện")


def void_and_adjourn(meeting: Meeting) -> Meeting:
    return void(meeting).give("p01", "adjourn", reason="Muộn", until=meeting.now + timedelta(1))


def void_and_crash(meeting: Meeting) -> Meeting:
    return crash(void(meeting))


@pytest.mark.parametrize(
    ("stop", "cause"),
    [
        (crash, BY_OUTAGE),
        (abandon, "“Mất điện”"),
        (void_and_adjourn, "“Nhầm”"),
        (void_and_crash, "“Nhầm”"),
    ],
)
def test_stopped_sitting_gives_the_cause_and_is_not_doubted(stop: Any, cause: str) -> None:
    lawful = answers(stop(cast(seven().open_vote(), split(4, of=4)))).lawful
    assert lawful.tone == "open"
    assert cause in ground_of(lawful, "voided").sentence


def test_sitting_of_law_4_stays_in_doubt() -> None:
    meeting = Meeting(replace(convened(), law=4)).gather().open().roll_call().to_items().to_vote()
    abandon(cast(meeting.open_vote(), MAJORITY))
    assert ground_of(answers(meeting).lawful, "voided_passed").tone == "doubt"


def vote_grounds(verdict: Any) -> list[tuple[str, str]]:
    grounds = verdict["answers"]["lawful"]["grounds"]
    keys = ("votes.voided", "votes.left", "sittings.vote", "sittings.doubt_lawful")
    return [(row["key"], row["tone"]) for row in grounds if row["key"].startswith(keys)]


@pytest.mark.parametrize(
    ("choice_in_repeat", "expected"),
    [
        ("approve", ("sittings.vote_repeated", "info")),
        ("disapprove", ("sittings.vote_reversed", "doubt")),
        (None, ("sittings.vote_not_repeated", "doubt")),
    ],
)
async def test_closing_sitting_doubts_the_vote_unless_a_repeat_confirms_it(
    pair: Pair, choice_in_repeat: str | None, expected: tuple[str, str]
) -> None:
    first = meeting_of(pair[0], mode="online").gather().open().confirm(MICROPHONE, CAMERA)
    first.roll_call().to_items().to_vote()
    crash(cast(first.open_vote(), MAJORITY))
    sitting = sitting_of(SessionRecord(first.state), [])
    starts_at = to_text(first.state.starts_at + timedelta(minutes=30))
    summons = replace(first.state.convened, starts_at=starts_at, sittings=(sitting,))
    later = Meeting(summons, "s2").gather().open().confirm(MICROPHONE, CAMERA).roll_call()
    later.to_items().to_vote()
    if choice_in_repeat:
        later.voted(**dict.fromkeys(MAJORITY, choice_in_repeat)).to_close()
    else:
        later.give("p01", "postpone-item", item="i2", reason="Để sau")
        later.give("p01", "postpone-item", item="i3", reason="Để sau")
        later.give("p01", "conclude", text="Xong.").give("p01", "read-minutes")
        later.give("p01", "agree-minutes", minutes_hash=later.state.minutes_hash)
        later.give("p01", "close")
    await issue_cited_permit(pair[1], first)
    await delivered(pair, first)
    ok(await say(*pair, told(later, 0).model_copy(update={"session_id": "s2"})))
    key = pair[0].services.keys.seal
    data = pack_report(build_signed_report("s2", later.entries, key), key.public.spki)
    ok(await signed_post(*pair, "/api/peer/reports", data))
    await Indexer(pair[1].services).index()
    assert vote_grounds(await get_verdict(pair[1])) == [("votes.left_to_next_sitting", "info")]
    async with await pair[1].officer() as officer:
        closing = ok(await officer.get("/api/officer/sessions/s2/verdict"))
    assert vote_grounds(closing) == [expected]
    assert BY_OUTAGE in str(closing)
