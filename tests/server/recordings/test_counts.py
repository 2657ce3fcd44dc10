"""The roll call and votes that player and film get, and whose choices they contain."""

from collections.abc import Callable
from datetime import timedelta

import pytest

from recording.playback import Timeline
from server.recordings.models import PeerRecording, RecordedCount, Recording
from server.recordings.timeline import recording_of
from tests.support import callers
from tests.support.ballot_box import disciplined
from tests.support.hall import classified, hall
from tests.support.meeting import GATHERING, START, Meeting, at_vote, meeting

ORIGIN = START - GATHERING
CHOICES = {"p01": "approve", "p02": "disapprove", "p03": "abstain"}


def recording(m: Meeting) -> Recording:
    start_ms = round(ORIGIN.timestamp() * 1000)
    return recording_of(m.state, Timeline(start_ms, start_ms + 3_600_000, (), (), (), False), "")


def now_ms(m: Meeting) -> int:
    return (m.now - ORIGIN) // timedelta(milliseconds=1)


def shown(count: RecordedCount) -> dict[str, str | None]:
    return {voter.person: voter.choice for voter in count.voters if voter.at_ms is not None}


def test_roll_call_counts_each_voter_at_their_check_in() -> None:
    m = meeting().gather("p03", "p04", "p06").open().give("p01", "start-roll-call")
    start = now_ms(m)
    for person in ("p03", "p01", "p06", "p04"):  # p06 is probationary
        m.wait(9).check_in(person)
    [roll] = recording(m.give("p01", "finish-roll-call")).counts
    assert (roll.kind, roll.base, roll.needed) == ("roll", 5, 3)
    assert (roll.at_ms, roll.end_ms) == (start, start + 41_000)
    assert {v.person: v.at_ms and v.at_ms - start for v in roll.voters if not v.absent} == {
        "p01": 20_000,
        "p03": 10_000,
        "p04": 40_000,
    }
    assert [voter.name for voter in roll.voters if voter.absent] == ["Đảng viên 02", "Đảng viên 05"]


def test_exempt_member_who_comes_later_was_not_absent_from_the_roll_call() -> None:
    m = meeting(official=3, probationary=0, exempt=1).gather("p02", "p03").open().roll_call()
    [roll] = recording(m.connect("p04").check_in("p04")).counts
    assert (roll.base, [voter.person for voter in roll.voters]) == (3, ["p01", "p02", "p03"])


def test_changed_ballot_appears_only_as_it_counted() -> None:
    m = hall("resolution", 5, absent=("p05",)).press()
    m.cast("p02", "disapprove").wait(20).cast("p02", "approve")
    changed_at = now_ms(m)
    m.give("p01", "enter-hand", motion="m1", person="p04", choice="abstain")
    m.press().wait(30).press()
    vote = recording(m).counts[-1]
    assert (vote.kind, vote.base, vote.needed, vote.end_ms) == ("named", 5, 3, now_ms(m))
    assert [(voter.at_ms, voter.choice, voter.absent) for voter in vote.voters] == [
        (None, None, False),
        (changed_at, "approve", False),
        (None, None, False),
        (changed_at + 1000, "abstain", False),
        (None, None, True),
    ]


def with_ballots(m: Meeting) -> Meeting:
    for person, choice in CHOICES.items():
        m.cast(person, choice)
    return m


def running() -> Meeting:
    return with_ballots(at_vote().open_vote())


def closed() -> Meeting:
    return running().give("p01", "close-vote", motion="m1")


def announced(decision: str, why_ordinary: str = "", **settings: str | tuple[str, ...]) -> Meeting:
    m = hall(decision, 5, **settings)
    with_ballots(m.give("p01", "open-vote", motion="m1", why_ordinary=why_ordinary))
    return m.press().press()


def by_telephone() -> Meeting:
    m = callers.called()
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    return m.give("p01", "announce", motion="m1")


def board_elected() -> Meeting:
    m = hall("elect_committee").propose("committee", "p01", "p02", "p03", "p04", seats=3)
    return m.board("p05", "p06")


def box_counted() -> Meeting:
    m = disciplined()
    m.on_devices([0], [1], [0], [0])
    return m


WHO_VOTED = dict.fromkeys(CHOICES)
VOTES: dict[str, tuple[Callable[[], Meeting], str, dict[str, str | None]]] = {
    "resolution": (lambda: announced("resolution"), "named", {**CHOICES}),
    "ordinary": (lambda: announced("ordinary"), "named", {**CHOICES}),
    "by telephone": (by_telephone, "named", {"p04": "approve"}),
    "still running": (running, "unnamed", {}),
    "not yet announced": (closed, "unnamed", WHO_VOTED),
    "voided": (
        lambda: closed().give("p01", "void-vote", motion="m1", reason="Nhầm nội dung"),
        "unnamed",
        WHO_VOTED,
    ),
    "admission": (lambda: announced("admit_member"), "unnamed", WHO_VOTED),
    "ordinary, naming a person": (
        lambda: announced("ordinary", "Chỉ phân công", text="Giao đồng chí An giữ quỹ"),
        "unnamed",
        WHO_VOTED,
    ),
    "state secret": (
        lambda: announced("ordinary", contents=("state_secret",), mode="in_room"),
        "unnamed",
        WHO_VOTED,
    ),
    "counting board": (board_elected, "unnamed", {f"p0{n}": None for n in range(1, 10)}),
    "on paper": (classified, "paper", {}),
    "on devices, still running": (lambda: disciplined().opened().marked([0]), "secret", {}),
    "on devices": (box_counted, "secret", {f"p0{n}": None for n in range(1, 5)}),
}


@pytest.mark.parametrize("name", VOTES)
def test_choices_are_given_only_for_an_announced_open_vote_on_a_matter(name: str) -> None:
    hold, kind, expected = VOTES[name]
    described = recording(hold())
    vote = described.counts[-1]
    assert (vote.kind, shown(vote)) == (kind, expected)
    if kind != "named":
        assert '"choice":"' not in described.model_dump_json()


def test_committee_of_an_earlier_release_gets_no_new_field() -> None:
    fields = PeerRecording.from_row(recording(announced("resolution"))).model_dump()
    assert set(fields) == {
        *("session_id", "title", "cell_name", "started_at", "duration_ms"),
        *("thumbnail", "tracks", "marks", "gaps"),
    }
