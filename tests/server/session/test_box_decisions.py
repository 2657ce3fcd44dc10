"""A test for each row of "Secret ballots on devices" in docs/reference/decisions.md."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from server.meeting.convening.agenda import item_bars
from server.session.law.convened import require_convenable
from server.session.law.refusal import Unlawful
from server.session.log.decided import elected, live_boxes
from server.session.view.paper_ballots import matter_offers
from tests.support.ballot_box import APPROVE, DISAPPROVE, RULING, BoxHall, disciplined, online
from tests.support.hall import hall, people
from tests.support.meeting import START, convened
from voting.matter import Purpose
from voting.rules import rules_at

pytestmark = pytest.mark.slow

ALLOWED = {"online.secret_ballot_allowed": True}
ELECTIONS = {"committee", "secretary", "deputy", "delegates"}
YES, NO = 0, 1  # the two boxes beside a name
KEPT, STRUCK = 0, None


def possible(**settings: Any) -> set[str]:
    offers = matter_offers(hall("ordinary", **{"mode": "online", **settings}).state)
    return {offer.purpose for offer in offers if not offer.refused}


def acts(m: BoxHall) -> list[str]:
    step = m.view("p01").next
    return [step.act.code, *(act.code for act in step.others)]


def blocked(m: BoxHall) -> str:
    refusal = m.view("p01").next.blocked
    return refusal.code if refusal else ""


def void(m: BoxHall) -> BoxHall:
    m.give("p01", "void-vote", motion=m.motion.id, reason="Phải làm lại")
    return m


def hybrid(**settings: Any) -> BoxHall:
    m = online("elect_committee", 7, mode="hybrid", **settings)
    return m.propose("secretary", "p01").board("p06", "p07")


def test_secret_ballots_on_devices_are_off_without_ruling():
    assert possible() == possible(rules=RULING | {"online.secret_ballot_allowed": False})
    assert possible(rules=ALLOWED) - possible() == {"board", "secret"}
    m = hall("elect_committee", 7).propose("secretary", "p01").board()
    assert m.refused("p01", "request-box", motion="m1").code == "box_not_allowed"
    assert m.not_opened(on_devices=True).code == "box_not_allowed"
    assert "request-box" not in m.view("p01").may


def test_lifting_one_online_restriction_allows_only_its_own_kinds_of_vote():
    def lifted(**rules: Any) -> set[str]:
        named = {f"online.{key}": value for key, value in rules.items()}
        return possible(rules=ALLOWED | named) - possible(rules=ALLOWED)

    assert lifted(paper_only=()) == {"classify"}
    assert lifted(barred_contents=("congress", "discipline", "personnel")) == ELECTIONS
    assert lifted(barred_contents=("congress", "discipline", "election")) == {"progress", "strike"}
    rules = rules_at(START.date()).adjusted(ALLOWED, "cấp ủy")
    for decision in ("classify_member", "elect_committee", "discipline"):
        assert item_bars(decision, (), "online", rules)
        assert not item_bars(decision, (), "online", rules.adjusted(RULING, "cấp ủy"))


def test_congress_votes_on_devices_only_if_allowed_online():
    no_congress = {"online.barred_contents": ("congress",)}
    with pytest.raises(Unlawful, match="barred_online"):
        require_convenable(
            convened(kind="congress", mode="online", rules=RULING | no_congress), START
        )
    m = hybrid(kind="congress", rules=no_congress)
    assert m.refused("p01", "request-box", motion="m1").code == "box_not_allowed"
    assert "request_box" in acts(hybrid(kind="congress"))


def test_in_room_session_holds_secret_votes_on_paper():
    m = online("discipline", mode="in_room", contents=("state_secret",)).press().board()
    assert m.refused("p01", "request-box", motion=m.motion.id).code == "box_not_allowed"
    assert m.on_paper([5, 4, 0]).passed
    assert "board" not in possible(kind="rehearsal", rules=RULING)
    items = m.state.convened.items
    with pytest.raises(Unlawful, match="barred_online"):
        require_convenable(convened(mode="online", items=items, rules=RULING), START)


def test_device_ballots_decide_elections_and_classifications_like_paper():
    m = online("elect_committee").propose("committee", *people(1, 4), seats=3).board()
    first, second = [KEPT, KEPT, KEPT, STRUCK], [KEPT, KEPT, STRUCK, KEPT]
    last_two = [KEPT, STRUCK, KEPT, KEPT]
    tied = m.on_devices(*[first] * 3, *[second] * 3, *[last_two] * 2, [STRUCK] * 4)
    assert (tied.sheet.marks, tied.sheet.invalid) == (((8,), (6,), (5,), (5,)), 1)
    assert tied.verdicts == ("elected", "elected", "tied", "tied")
    assert m.not_proposed("secretary", "p01").code == "committee_incomplete"
    m.press().openly()
    m.on_devices(*[[STRUCK, KEPT]] * 5)
    m.propose("secretary", "p04").on_devices(*[[YES]] * 5, [NO], [None])
    assert elected(m.state, Purpose.COMMITTEE, Purpose.SECRETARY) == ["p01", "p02", "p04", "p04"]
    m.closed().holds()

    m = online("classify_member", 5).propose("classify", "p01", "p02").board("p01", "p02")
    assert m.on_devices([0, 1], [0, 2], [0, None]).verdicts == ("excellent", "unclassed")
    m.holds()


def test_cell_can_choose_secret_device_vote_for_resolution():
    m = online("resolution", 5, rules={"online.barred_contents": ("election",)})
    m.propose("secret", of="m1").openly()
    assert acts(m)[0] == "propose_board"
    assert not m.board("p04", "p05").on_devices(APPROVE, APPROVE, DISAPPROVE).passed
    m.closed().holds()


def test_key_generation_restarts_automatically_when_candidates_or_board_change():
    m = online("elect_committee").propose("committee", *people(1, 4), seats=3)
    assert m.motion.box is None
    assert m.view("p09").motion.paper.method == "devices"
    first = m.board("p05", "p06", "p07").keyed().box
    assert (first.board, first.threshold, acts(m)[0]) == (("p05", "p06", "p07"), 2, "open_box")
    m.propose("nominate", "p05", of="m1").openly()
    assert (live_boxes(m.state), blocked(m)) == ([], "list_too_long")
    m.propose("withdraw", "p04", of="m1").openly()
    assert (m.box.slip.names[-1], m.box.board) == ("p05", ("p06", "p07"))
    assert (m.box.id != first.id, m.not_opened().code) == (True, "box_keying")
    assert m.board("p08", "p09").box.board == ("p08", "p09")
    m.holds()


def test_hybrid_session_lets_chair_choose_paper_or_devices():
    m = hybrid()
    assert acts(m)[:2] == ["open_paper", "request_box"]
    m = hybrid(afar=("p05",))
    assert acts(m)[:2] == ["request_box", "open_paper"]
    assert m.view("p02").motions[0].paper.method == "either"
    m.press().keyed()
    assert acts(m)[:2] == ["open_box", "open_paper"]
    m.give("p01", "open-vote", **m.view("p01").next.others[0].body)
    assert (m.motion.box, live_boxes(m.state)) == (None, [])
    assert m.view("p05").motion.paper.without == ["p05"]
    m.holds()
    assert hybrid(afar=("p02", "p03", "p04", "p05")).box
    m = hybrid(afar=("p06",))  # of the board
    assert acts(m)[:2] == ["request_box", "board_for_paper"]
    assert acts(m.board("p05", "p07"))[:2] == ["request_box", "open_paper"]
    assert acts(hybrid().drop("p07"))[:2] == ["open_paper", "board_for_devices"]


def test_ballot_key_generation_waits_until_counting_board_is_connected():
    m = online("discipline", 5).board("p03", "p04").drop("p04").propose("reprimand", "p02")
    act = m.view("p01").next.act
    assert (act.code, act.params) == ("board_lacks_devices", {"names": "Đảng viên 04"})
    assert m.connect("p04").box.board == ("p03", "p04")


@pytest.mark.parametrize(("names", "minutes"), [(2, 2), (5, 3), (12, 5), (14, 10)])
def test_voting_time_grows_with_names_on_ballot(names: int, minutes: int):
    m = online("classify_member", 14, probationary=0).propose("classify", *people(1, names))
    motion = m.board().keyed().press().view("p02").motion
    assert motion.closes_at - m.view("p02").now > timedelta(minutes=minutes, seconds=-10)
    assert motion.closes_at - m.view("p02").now <= timedelta(minutes=minutes)


def test_secret_device_vote_refuses_hands_open_ballots_and_paper():
    m = hybrid().opened()
    assert m.view("p02").next.act.code == "mark_slip"
    hand = {"motion": "m1", "person": "p02", "choice": "approve"}
    assert m.refused("p01", "enter-hand", **hand).code == "vote_on_devices"
    assert m.refused("p02", "cast-ballot", **m.ballot("p02", "approve")).code == "vote_on_devices"
    m.marked(*[[YES]] * 4).press()
    assert m.refused("p06", "enter-count", **m.sheet([7, 0])).code == "nothing_to_count"
    assert "enter-count" not in m.view("p06").may
    assert m.view("p05").next.blocked.code == "waiting_count"


def test_voters_without_device_are_named_and_may_borrow_one():
    m = hybrid(afar=("p05",)).press().keyed().drop("p04")
    assert "Đảng viên 04" in m.not_opened().reason
    assert m.view("p01").next.act.params["without_device"] == "Đảng viên 04"
    m.press().connect("p04")
    lent = m.keys["p04"] = m.keys["p03"]
    own = m.state.members["p03"].certificates[0]
    certified = next(x.logged().event for x in m.entries if x.seq == own.seq)
    m.append([replace(certified, person="p04", key_id=lent.key_id)], "p04")
    assert m.marked(*[[YES]] * 4).press().counted().motion.counting.sheet.marks == ((4, 0),)
    few = hybrid(afar=("p05",)).press().keyed().drop("p02", "p03", "p04", "p07")
    assert few.not_opened(despite_without_device=True).code == "box_too_few_devices"


def test_secret_ballot_with_too_many_names_is_refused():
    def proposed(names: int) -> BoxHall:
        m = online("classify_member", 62, probationary=0)
        return m.propose("classify", *people(1, names)).board()

    m = proposed(61)
    assert (m.motion.box, blocked(m)) == (None, "box_too_large")
    assert "nhiều nhất 61 người; ở đây có 62" in m.not_opened().reason
    assert "mỗi lần khoảng 60 dòng" in m.not_opened().remedy
    assert "propose_matter" in acts(m)
    assert m.propose("classify", *people(1, 60)).box


def test_secret_vote_cannot_close_below_minimum_ballot_count():
    m = disciplined().opened().marked(APPROVE, APPROVE)
    assert m.refused("p01", "close-vote", motion="m1").code == blocked(m) == "box_too_few"
    assert acts(m) == ["close_box", "extend_vote", "void_vote"]
    assert {"repeat_box", "postpone_item"} <= set(acts(void(m)))
    m = online("expulsion").propose("expulsion", "p02").board().opened()
    assert m.view("p01").motion.box.minimum == 6
    m = online("resolution", 3).propose("secret", of="m1")
    m.openly()
    assert m.board("p02", "p03").opened().view("p01").motion.box.minimum == 3


def test_secret_vote_shows_no_totals_before_final_count():
    m = disciplined().opened().marked(APPROVE, DISAPPROVE, APPROVE)
    assert [m.view(p).motion.box.voters for p in ("p01", "p02")] == [people(1, 3), []]
    m.press().shared("cell", "p03", "p04", "committee")
    for person in m.state.members:
        shown = m.view(person).motion
        assert (shown.cast, shown.box.voters) == (3, people(1, 3))
        assert (shown.approve, shown.my_choice, shown.paper.sheet) == (None, None, None)
    assert m.report(m.count_of()).view("p05").motion.paper.sheet.marks == [[2, 1, 0]]


def test_losing_key_holders_requires_new_key_or_repeated_vote():
    m = disciplined().drop("p05")
    m.give("p01", "request-box", motion="m1")
    assert (m.box.board, m.box.threshold) == (("p03", "p04"), 2)
    m.connect("p05").keyed().drop("p04")
    assert (blocked(m), acts(m)[1]) == ("box_key_holders_gone", "rekey_box")
    m.connect("p04").press().marked(*[APPROVE] * 3).press().shared("cell", "p03").drop("p04")
    assert "Đảng viên 04" in m.view("p01").next.blocked.reason
    assert (acts(void(m))[0], live_boxes(m.state)) == ("repeat_box", [])
    m.press()
    assert m.view("p02").motion.box.opens_when_ready
    assert (m.keyed().motion.stage, m.box.board) == ("open", ("p03", "p05"))
    assert m.view("p01").motion.box.exposure_warning == ""
    assert m.marked(*[APPROVE] * 3).press().counted().press().state.motions["m3"].result.passed
    m.closed().holds()


def test_chair_is_warned_that_repeating_counted_secret_vote_may_expose_choices():
    m = void(disciplined().opened().marked(*[APPROVE] * 5).press().counted())
    assert m.view("p02").motions[0].paper.sheet.marks == [[5, 0, 0]]
    assert m.state.motions["m1"].counting.shown
    assert "có thể lộ" in m.view("p01").next.act.params["exposure"]
    assert "Đảng viên 02" in m.drop("p02").view("p01").next.act.params["exposure"]
    m.connect("p02").press().keyed().marked(*[APPROVE] * 4)
    assert "Đảng viên 05" in m.view("p01").next.act.params["exposure"]
    assert m.view("p02").motion.box.exposure_warning == ""
    m.holds()
