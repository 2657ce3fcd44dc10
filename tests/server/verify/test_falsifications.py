"""The threat model's list of what remains possible, with the third answer that each entry gets.

Each session is played twice: as it happened, and as the operator logs it. A member notices a
falsification only if their page differs between the two.
"""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

import pytest

from server.oversight.confirmations.statement import MemberStatement
from server.oversight.register.grounds import permit_grounds
from server.oversight.register.session_claims import read_claims
from server.verify.answers import Outside, Statement, ground
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.verify.answering import (
    ALL,
    NO,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    seven,
    split,
)
from tests.support.ballot_box import APPROVE, DISAPPROVE, disciplined
from tests.support.confirming import one_press, pages
from tests.support.drafting import LABOUR, at_draft, decide, edited, seen
from tests.support.evidence import lines
from tests.support.hall import hall
from tests.support.meeting import AGENDA, Meeting, at_vote

ADMISSION = (AGENDA[0], replace(AGENDA[1], decision="admit_member"), AGENDA[2])


def ended(m: Meeting) -> Meeting:
    return m.give("p01", "abandon", reason="Mất điện cả bản")


def ballot_for_silent_member(false: bool, yes: int = 3) -> Meeting:
    return seven().voted(**split(yes, 6), **({"p07": YES} if false else {})).to_close()


def swapped_admission_ballots(false: bool) -> Meeting:
    swap = {"p05": NO, "p06": YES} if false else {}
    return seven(items=ADMISSION).voted(**split(5) | swap).to_close()


def state_secret_ballots(false: bool) -> Meeting:
    m = hall("ordinary", 5, contents=("state_secret",), mode="in_room").press()
    cast(m, split(3, 5) | ({"p03": NO, "p04": YES} if false else {}))
    return m.press().press().closed()


def paper_count(false: bool) -> Meeting:
    m = hall("elect_committee", 7).propose("secretary", "p03", "p04").board()
    m.on_paper(*(([2], [5]) if false else ([5], [2])))
    return ended(m)


def secret_ballots(false: bool) -> Meeting:
    m = disciplined()
    m.on_devices(*[APPROVE if false else DISAPPROVE] * 5)
    return ended(m)


def other_text(false: bool, passes: bool) -> Meeting:
    m = at_draft()
    m.give("p01", "edit-draft", **edited(m, "levy", "Mỗi hộ nộp 5 triệu." if false else LABOUR))
    return ended(decide(m.give("p01", "put-draft", **seen(m)), passes))


def reasons_for_meeting_online(false: bool) -> Meeting:
    return seven(hindered=7 if false else 4).voted(**dict.fromkeys(ALL, YES)).to_close()


def words(false: bool, dropped: bool = False, person: str | None = "p07") -> Meeting:
    m = seven()
    if false != dropped:
        m.give("p03", "note", item="i2", person=person, text="Nên lùi một tháng.")
    return m.voted(**split(5)).to_close()


def known_to_member(page: MemberStatement) -> Any:
    """Nobody remembers seconds, and the announced results were the operator's."""
    votes = [(vote.title, vote.own, vote.adopted, vote.rejected, vote.count) for vote in page.votes]
    return page.part, page.record, votes


def third(m: Meeting, replies: dict[str, Statement]) -> str:
    verdict = answers(m, Outside(statements=replies, asked=True))
    assert verdict.intact.tone != "bad"
    return verdict.witnesses.tone


# The answer if all are truthful, and if those who would notice stay silent.
FALSIFICATIONS: dict[str, tuple[Callable[[bool], Meeting], str, str]] = {
    "deciding ballot": (ballot_for_silent_member, "doubt", "open"),
    "ballot that decides nothing": (partial(ballot_for_silent_member, yes=5), "doubt", "good"),
    "swapped admission ballots": (swapped_admission_ballots, "doubt", "open"),
    "ballots on a state secret": (state_secret_ballots, "open", "open"),
    "paper count": (paper_count, "doubt", "open"),
    "secret ballots on devices": (secret_ballots, "open", "open"),
    "adopted text": (partial(other_text, passes=True), "doubt", "open"),
    "rejected text": (partial(other_text, passes=False), "doubt", "open"),
    "reasons for meeting online": (reasons_for_meeting_online, "doubt", "good"),
    "invented words": (words, "doubt", "good"),
    "dropped words": (partial(words, dropped=True), "doubt", "good"),
    "rewritten entry on no page": (partial(words, person=None), "good", "good"),
}


@pytest.mark.parametrize("name", FALSIFICATIONS)
def test_falsified_log(name: str):
    play, *expected = FALSIFICATIONS[name]
    true, logged = pages(play(False)), play(True)
    content = {
        person: one_press(page)
        for person, page in pages(logged).items()
        if known_to_member(page) == known_to_member(true[person])
    }
    everybody = dict.fromkeys(true, Statement("disputed", "device")) | content
    assert [third(logged, everybody), third(logged, content)] == expected


def supporters_cut_off(_: bool) -> Meeting:
    return announced(cast(seven().open_vote().drop("p06", "p07"), split(3, 5)))


def opponents_off_the_register(_: bool) -> Meeting:
    return at_vote().voted(**split(3, 5)).to_close()  # of a cell of seven


# Whose devices confirm the false log. The operator answers the links of all others.
ANSWERED: dict[str, tuple[Callable[[bool], Meeting], list[str], str]] = {
    "invented session": (ballot_for_silent_member, [], "open"),
    "link of a member without a device": (ballot_for_silent_member, ALL[:6], "open"),
    "supporters cut off": (supporters_cut_off, ALL, "open"),
    "supporters cut off, and silent": (supporters_cut_off, ALL[:5], "open"),
    "false register": (opponents_off_the_register, ALL[:5], "good"),
    "two counters agree": (paper_count, ALL, "good"),
    # The verdict gets the same input in these three cases.
    "others' cards, coercion, committee's database": (ballot_for_silent_member, ALL, "good"),
}


@pytest.mark.parametrize("name", ANSWERED)
def test_false_log_that_nobody_disputes(name: str):
    play, devices, expected = ANSWERED[name]
    shown = pages(m := play(True))
    links = dict.fromkeys(shown, Statement("confirmed", "cell_contact"))
    assert third(m, links | {person: one_press(shown[person]) for person in devices}) == expected


def test_invented_authorisation_leaves_the_first_answer_open_but_a_restore_does_not():
    m = seven().voted(**split(5)).to_close()
    claims = read_claims(read_log(lines(m.entries).splitlines(), Findings()))
    permit = Outside(grounds=list(permit_grounds(claims, [])))
    restore = Outside(grounds=[ground("committee_database.restored", backup="1", restored="2")])
    for evidence, first in ((permit, "open"), (restore, "good")):
        verdict = answers(m, confirmed(*ALL) | evidence)
        tones = verdict.lawful.tone, verdict.intact.tone, verdict.witnesses.tone
        assert tones == (first, "good", "good")
