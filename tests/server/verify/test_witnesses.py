"""The third answer is green only if each result survives the unconfirmed ballots."""

from itertools import combinations, product

import pytest

from server.oversight.confirmations.testimony import direct_confirmation
from server.verify.answers import Outside, ground
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.log.vote_history import read_history
from server.verify.verdict.vote_witnesses import Recorded
from server.verify.verdict.witnesses import witnesses_answer
from tests.server.verify.answering import ALL, NO, YES, answers, confirmed, manifest, seven, split
from tests.support.confirming import one_press, pages
from tests.support.drafting import debated
from tests.support.evidence import lines, verified
from tests.support.hall import classified, hall, people
from tests.support.meeting import Meeting, meeting
from tests.support.sites import DEVICES, at_three_sites, raise_hands

FIVE = people(1, 5)


def pressed(m: Meeting, *who: str) -> Outside:
    shown = pages(m)
    return Outside(statements={person: one_press(shown[person]) for person in who or shown})


@pytest.mark.parametrize("of_present", [False, True])
@pytest.mark.parametrize("choices", [(YES, YES, YES), (YES, YES, NO), (YES, NO, NO)])
def test_missing_confirmations_agree_with_trying_every_other_ballot(choices, of_present: bool):
    cast = dict(zip(FIVE, choices, strict=False))
    m = meeting(rules={"base.clause_e_ordinary": of_present})  # the excused leave the base
    m.excuses = dict.fromkeys(("p04", "p05"), "Đi công tác")
    m.gather(*cast).open().roll_call().to_items().to_vote()
    history = read_history(read_log(lines(m.voted(**cast).entries).splitlines(), Findings()))

    def survives(sure: tuple[str, ...]) -> bool:
        ways = product(*([cast.get(who)] if who in sure else [YES, NO] for who in FIVE))
        return len({2 * w.count(YES) > 5 - of_present * w.count(None) for w in ways}) == 1

    groups = [group for size in range(6) for group in combinations(FIVE, size)]
    enough = [set(group) for group in groups if survives(group)]
    for group in groups:
        _, (vote,) = witnesses_answer(history, Recorded((), {}), confirmed(*group), ())
        assert vote.missing == min(len(needed - set(group)) for needed in enough), group


def test_four_facts_state_the_support_of_a_result_and_who_is_silent():
    m = seven().voted(**split(5)).to_close()
    third = answers(m, pressed(m, *people(2, 6))).witnesses
    assert (third.tone, third.headline) == ("good", "5/7 đã xác nhận")
    assert [(fact.label, fact.value) for fact in third.facts] == [
        ("Tán thành ở mục 2", "4/5 đã xác nhận, cần 4"),
        ("Có hình hoặc tiếng", "7/7"),
        ("Chưa xác nhận", "Đảng viên 01, Đảng viên 07"),
        ("Báo sai", "Không có"),
    ]
    over = Outside(awaited=ALL[3:], asked=True)  # four with a device, but not all in favour
    assert (answers(m).witnesses.pending, answers(m, over).witnesses.pending) == (True, False)


def test_many_votes_are_summed_up_with_the_weakest():
    facts = answers(debated(), confirmed("p01", "p04", "p05")).witnesses.facts
    values = ["1/3", "1/3 đã xác nhận, cần 3", "3 đồng chí", "Không có"]
    assert [fact.value for fact in facts] == values


@pytest.mark.parametrize(("yes", "tone"), [(3, "open"), (1, "good"), (4, "good")])
def test_members_who_could_not_vote_colour_only_a_result_that_they_could_change(yes, tone):
    m = seven().drop("p06", "p07").voted(**split(yes, 5)).to_close()
    verdict = answers(m, pressed(m))
    assert (verdict.witnesses.tone, verdict.votes[0].unable) == (tone, 2)
    assert "not_voted" not in [row.code for row in verdict.points]


@pytest.mark.parametrize(("unable", "tone"), [([], "good"), (["session"], "open"), (None, "open")])
def test_absent_member_says_whether_they_were_kept_away(unable, tone):
    m = meeting().gather(*people(1, 4)).open().roll_call().to_items().to_vote()
    m.voted(**split(2, 4)).to_close()
    absent = Outside(statements={"p05": direct_confirmation(pages(m)["p05"], unable)})
    assert answers(m, pressed(m) | absent).witnesses.tone == tone


def test_removed_member_confirms_no_vote_that_their_page_omits():
    m = seven().drop("p07").voted(**split(3, 6))
    m.give("p01", "remove", person="p07", reason="Gây mất trật tự").to_close()
    (vote,) = answers(m, pressed(m)).votes
    assert (vote.confirmed, vote.confirmable) == (3, False)


def test_paper_count_needs_both_counters_on_a_page_that_shows_it():
    m = classified().closed()
    vote = answers(m, pressed(m, *people(1, 6))).votes[-1]
    assert (vote.confirmed, vote.missing) == (1, 1)
    assert answers(m, pressed(m)).witnesses.tone == "good"
    released = Outside(statements={"p07": direct_confirmation(pages(m)["p07"], None)})
    assert answers(m, pressed(m) | released).witnesses.tone == "open"


def test_earlier_statement_stays_but_confirms_no_ballot_that_it_hid():
    m = hall("admit_member", 7)
    m.openly()
    new, replies = pages(m.closed()), {}
    for person in ALL:
        votes = (new[person].votes[0].model_copy(update={"own": "voted"}),)
        old = new[person].model_copy(update={"record": None, "votes": votes})
        assert new[person].only_adds_to(old)
        assert not new["p08"].only_adds_to(old)
        replies[person] = direct_confirmation(old, [])
    unanswered = Outside(asked=True, grounds=[ground("confirmations.earlier")])
    for outside in (unanswered, Outside(statements=replies)):
        third = answers(m, outside).witnesses
        assert (third.tone, third.pending) == ("open", False)
    assert answers(m, pressed(m)).witnesses.tone == "good"


@pytest.mark.parametrize(
    ("recorded", "is_seen"), [(DEVICES, True), (("main-device", "station-device"), False)]
)
def test_hands_of_a_site_are_seen_only_in_the_recording_of_that_site(recorded, is_seen: bool):
    m = raise_hands(at_three_sites(), "p03", people(1, 9)).give("p01", "close-vote", motion="m1")
    history = read_history(verified(m.give("p01", "announce", motion="m1").entries))
    [segment] = manifest(seen=["room"])
    segments = [{**segment, "participant": f"room.{device}"} for device in recorded]
    answer, _ = witnesses_answer(history, Recorded(segments, {}), Outside(), ())
    sentences = " ".join(ground.sentence for ground in answer.grounds)
    assert "giơ tay được ghi hộ" in sentences
    assert ("không được ghi lại" not in sentences) == is_seen
