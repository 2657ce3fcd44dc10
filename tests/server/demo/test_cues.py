"""The script's lines follow the state of a real session."""

import pytest

from server.demo import script
from server.demo.cues import fits
from server.demo.people import TOUR_CAST, FictionalPerson
from tests.server.demo.short_meeting import CHAIR, IDS, in_discussion
from tests.support.meeting import Meeting


def fitting_cues(session: Meeting) -> set[str]:
    view = session.view(CHAIR).model_dump(mode="json")
    return {line.cue for line in script.LINES if fits(line, view)}


def amend(session: Meeting) -> None:
    amendment = {"action": "change", "part": "money", "text": script.AMENDED_POINT}
    session.give(IDS[script.OBJECTOR], "propose-amendment", item="i1", version=1, **amendment)
    assert "amended" not in fitting_cues(session)
    session.give(CHAIR, "take-amendment", amendment="a1")


def vote(session: Meeting, opponents: set[FictionalPerson]) -> None:
    motion = session.state.pending.id
    for person, person_id in IDS.items():
        session.cast(person_id, "disapprove" if person in opponents else "approve", motion)
    session.give(CHAIR, "close-vote", motion=motion).give(CHAIR, "announce", motion=motion)


def test_turn_fits_only_its_speaker_and_silences_the_chair() -> None:
    session = in_discussion()
    amend(session)
    assert fitting_cues(session) == {"item", "amended"}
    session.give(CHAIR, "give-floor", person=IDS[script.SUPPORTER])
    view = session.view(CHAIR).model_dump(mode="json")
    assert [line for line in script.LINES if fits(line, view)] == [script.REPORT, script.SUPPORT]


def test_ranger_says_that_he_is_back_only_after_he_was_away() -> None:
    session = in_discussion()
    amend(session)
    session.drop(IDS[script.RANGER])
    assert "returned" not in fitting_cues(session)
    session.wait(1).connect(IDS[script.RANGER])
    assert "returned" in fitting_cues(session)


@pytest.mark.parametrize(
    ("visitors_against", "cues"),
    [(set(), {"eleven_to_three", "adopted"}), ({TOUR_CAST[0]}, {"rejected"})],
)
def test_early_vote_skips_the_discussion_and_the_visitors_ballot_decides(
    visitors_against: set[FictionalPerson], cues: set[str]
) -> None:
    session = in_discussion().give(CHAIR, "put-draft", item="i1", version=1)
    assert fitting_cues(session) == {"vote"}
    assert session.state.pending.text in script.GLOSSES
    vote(session, {*script.OPPONENTS, *visitors_against})
    assert fitting_cues(session) == cues


def test_vote_on_the_amendment_is_not_announced_as_the_resolution() -> None:
    session = in_discussion()
    amend(session)
    session.give(CHAIR, "put-amendment", amendment="a1")
    assert "vote" not in fitting_cues(session)
    vote(session, set(script.OPPONENTS))
    assert fitting_cues(session).isdisjoint({"adopted", "eleven_to_three"})
