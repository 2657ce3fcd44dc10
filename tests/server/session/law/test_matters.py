"""Motions about people: who may be named, what replaces what, and the order of votes."""

from dataclasses import asdict

import pytest

from server.session.law import matters
from server.session.view.paper_ballots import matter_offers
from tests.server.session.law.voters import cell, played_once, with_devices
from tests.support.drafting import TEXT
from tests.support.hall import people
from tests.support.meeting import refusal_code
from voting.matter import PROCEDURE, Matter, Purpose


def waiting(m) -> list[str]:
    return [motion.id for motion in matters.waiting_motions(m.state)]


def nameable(m, purpose: str, of: str | None = None) -> str:
    return " ".join(matters.nameable_members(m.state, Matter(Purpose(purpose), of=of)))


def election():
    return cell().propose("secretary", "p01", "p02")


@played_once
def with_board(official: int = 5):
    return cell(official).board("p05", "p06")


@played_once
def committee(*votes: int):
    """Returns a cell of nine that has voted on m2: p02 to p04 for two seats."""
    m = with_board(9).propose("committee", "p02", "p03", "p04", seats=2)
    return m.papers(*([n] for n in votes))


@played_once
def undecided_election():
    return with_board().propose("delegates", "p01", "p02", seats=1).papers([2], [2], invalid=1)


@pytest.mark.parametrize(
    ("purpose", "limits"),
    [("secret", (0, 0)), ("scribe", (1, 1)), ("board", (2, 500)), ("delegates", (1, 500))],
)
def test_number_of_names_depends_on_the_purpose(purpose, limits):
    assert matters.name_count_limits(Purpose(purpose)) == limits


@pytest.mark.parametrize(
    ("purpose", "kept"),
    [
        ("warning", {"from_above": True}),
        ("removal", {}),
        ("deputy", {"seats": 1}),
        ("delegates", {"seats": 2}),
        ("nominate", {"of": "m1"}),
    ],
)
def test_proposal_keeps_only_the_fields_that_its_purpose_uses(purpose, kept):
    m = election().propose(purpose, "p04", "p04", seats=2, from_above=True, of="m1")
    assert m.motion.matter == Matter(Purpose(purpose), ("p04",), **kept)


def test_matter_is_proposed_under_the_current_item_and_between_votes():
    assert cell().not_proposed("scribe", "p04", item="i2").code == "item_not_current"
    assert cell().move().open_vote().not_proposed("scribe", "p04").code == "vote_still_open"


def test_same_proposal_is_logged_again_only_to_bring_it_up_next():
    m = cell().move().propose("scribe", "p04")
    assert waiting(m.propose("scribe", "p04")) == ["m1", "m2"]
    assert waiting(m.move().propose("scribe", "p04")) == ["m1", "m3", "m4"]
    assert waiting(m.open_vote("m4").void().propose("scribe", "p04")) == ["m1", "m3", "m5"]


@pytest.mark.parametrize(
    ("first", "second", "left"),
    [
        (("scribe", "p04"), ("scribe", "p05"), ["m1", "m3"]),
        (("presidium", "p04"), ("presidium", "p05"), ["m1", "m3"]),
        (("progress", "p04"), ("strike", "p06"), ["m1", "m3"]),
        (("progress", "p04"), ("scribe", "p04"), ["m1", "m2", "m3"]),
        (("nominate", "p04"), ("nominate", "p05"), ["m1", "m2", "m3"]),
        (("nominate", "p04"), ("nominate", "p04"), ["m1", "m2"]),
        (("nominate", "p04"), ("secretary", "p05"), ["m3"]),
    ],
)
def test_new_proposal_replaces_only_its_unvoted_rival(first, second, left):
    assert waiting(election().propose(*first, of="m1").propose(*second, of="m1")) == left


def test_procedures_about_different_motions_do_not_affect_each_other():
    m = cell().move().move("Làm đường").propose("secret", of="m1")
    assert refusal_code(m.copy().open_vote, "m2") is None
    assert waiting(m.propose("secret", of="m2").propose("warning", "p04"))[2:] == ["m3", "m4", "m5"]


def test_vote_on_a_nomination_settles_only_its_own_list_while_a_candidate_remains():
    m = cell().propose("secretary", "p04").propose("nominate", "p05", of="m1").rejected()
    assert m.not_proposed("secretary", "p02").code == "list_settled"
    assert m.propose("deputy", "p01").propose("deputy", "p02").motion.matter.names == ("p02",)
    assert m.propose("secretary", "p04").not_proposed("secretary", "p02").code == "list_settled"
    assert m.suspend("p04").propose("secretary", "p02").motion.matter.names == ("p02",)


def test_nomination_lapses_when_the_nominee_is_suspended():
    m = cell().propose("secretary", *people(1, 4)).propose("nominate", "p05", of="m1")
    assert m.motion.text == "Đưa đồng chí Đảng viên 05 vào danh sách: Bầu bí thư chi bộ"
    assert waiting(m.suspend("p05")) == ["m1"]


@pytest.mark.parametrize(("law", "numbered"), [(1, False), (2, True)])
def test_motion_gives_a_namesakes_roster_number_from_law_2(law, numbered):
    m = cell(law=law, lines=(("p04", "name", "Lò Văn An"), ("p05", "name", "Lò Văn An")))
    assert ("5" in m.propose("scribe", "p05").motion.text) == numbered


@pytest.mark.parametrize(("purpose", "most"), [("committee", 7), ("delegates", 9)])
def test_seats_range_from_one_to_the_legal_limit_or_the_electable_members(purpose, most):
    codes = [refusal_code(cell(9).propose, purpose, "p01", seats=n) for n in (0, 1, most, most + 1)]
    assert codes == ["seats_unfit", None, None, "seats_unfit"]


@pytest.mark.parametrize(
    ("names", "code"), [(1, "list_too_short"), (2, None), (3, None), (4, "list_too_long")]
)
def test_two_delegates_are_elected_from_two_or_three_names(names, code):
    m = with_board().propose("delegates", *people(1, names), seats=2)
    assert refusal_code(m.open_vote, "m2") == code


@pytest.mark.parametrize(
    ("purpose", "names"),
    [
        ("board", "p03 p06 p07 p08"),
        ("presidium", "p01 p02 p03 p08"),
        ("scribe", "p02 p03 p06 p07 p08"),
        ("nominate", "p03 p04 p05 p08"),
        ("withdraw", "p01 p02"),
        ("classify", "p01 p02 p03 p04 p05 p07"),
        ("strike", "p07"),
        ("deputy", "p01 p02 p03 p04 p05 p08"),
        ("warning", "p01 p02 p03 p04 p05 p07 p08"),
        ("secret", ""),
    ],
)
def test_who_may_be_named_follows_from_standing_and_presence(purpose, names):
    """p06 is of another cell, p07 is probationary and p08 is exempt."""
    m = cell(6, exempt=1, absent=("p04", "p05"), lines=(("p06", "temporary", "here"),))
    m.propose("secretary", "p01", "p02")
    assert nameable(m, purpose, "m1" if purpose in PROCEDURE else None) == names


def test_remote_member_may_count_only_if_the_next_secret_vote_may_use_devices():
    def rule(purpose: Purpose) -> str:
        return matters.who_may_be_named(m.state, Matter(purpose))

    ruling = (("online.secret_ballot_allowed", True),)  # which leaves elections on paper
    m = cell(mode="hybrid", decision="ordinary", afar=("p05",), rules=ruling)
    assert nameable(m, "board") == "p01 p02 p03 p04 p05 p06"
    assert "mỗi người một máy" in rule(Purpose.BOARD)
    assert rule(Purpose.SCRIBE).startswith("Thư ký")
    assert nameable(m.propose("secretary", "p01"), "board") == "p02 p03 p04 p06"
    assert "đang ở phòng họp" in rule(Purpose.BOARD)


def test_offer_of_a_procedure_quotes_its_motion():
    who = matters.who_may_be_named(cell().move().state, Matter(Purpose.SECRET, of="m1"))
    assert who == "Về nội dung “Sửa cầu treo”."


def test_secret_vote_online_needs_the_ruling_on_devices():
    m = cell(mode="online", decision="ordinary")
    assert m.not_proposed("secret", of="m1").code == "paper_needs_room"
    assert refusal_code(m.propose, "scribe", "p04") is None
    assert refusal_code(with_devices().move().propose, "secret", of="m1") is None


@pytest.mark.parametrize(
    ("moment", "procedures"),
    [
        (lambda: cell().move(), ["secret"]),
        (lambda: cell().move().rejected(), []),
        (lambda: cell().move().propose("secret", of="m1").carried(), []),
        (lambda: cell().propose("classify", "p01", "p02"), []),
        (lambda: cell().propose("secretary", "p01"), ["nominate"]),
        (election, ["nominate", "withdraw"]),
        (lambda: election().propose("secretary", "p03"), []),
    ],
    ids=["text", "decided", "secret", "rating", "one name", "two names", "replaced"],
)
def test_procedures_that_may_be_moved_depend_on_the_motion(moment, procedures):
    state = moment().state
    motion = state.motions["m1"]
    assert [p for p in PROCEDURE if matters.procedure_applies(state, p, motion)] == procedures


def test_procedure_must_name_a_motion_that_it_fits():
    assert election().not_proposed("secret").code == "motion_unknown"
    assert election().not_proposed("secret", of="m1").code == "procedure_astray"


def test_voided_texts_come_last_and_oldest_first_but_a_voided_matter_keeps_its_place():
    m = cell().move().move("Làm đường").move("Đào mương")
    assert m.open_vote("m3").void().motion.id == "m2"
    assert m.open_vote("m2").void().open_vote("m1").void().motion.id == "m1"
    assert m.propose("scribe", "p04").open_vote("m4").void().motion.id == "m4"


def test_elected_scribe_is_named_only_if_new_and_still_present():
    assert cell().propose("scribe", "p04").carried().entries[-1].type == "secretary-named"
    assert cell().propose("scribe", "p03").carried().entries[-1].type == "vote-announced"
    m = cell().propose("scribe", "p04").open_vote()
    for person in people(1, 3):
        m.cast(person, "approve")
    assert m.press().give("p04", "leave").press().state.secretary == "p03"


def test_sanction_bars_only_another_sanction_of_that_member_under_that_item():
    m = with_board().propose("warning", "p04").papers([3, 2, 0])
    assert m.not_proposed("expulsion", "p04").code == "decided_already"
    assert refusal_code(m.propose, "progress", "p04") is None
    assert refusal_code(m.propose, "warning", "p02") is None
    body = {"item": "i2", "purpose": "warning", "names": ["p04"]}
    assert refusal_code(m.postpone().item("i2").give, "p01", "propose-matter", **body) is None


def test_same_board_may_be_elected_again_without_replacing_the_first_vote():
    assert with_board().propose("board", "p05", "p06").state.motions["m1"].repeated_by is None


def test_further_round_is_suggested_once_and_numbered():
    m = undecided_election()
    assert matters.round_to_ask(m.state).id == "m2"
    assert matters.round_to_ask(m.propose("second_round", of="m2").state) is None
    assert m.carried().not_proposed("delegates", "p03", seats=1).code == "elected_already"
    m.papers([2], [2], invalid=1).propose("second_round", of="m4").carried()
    assert m.motion.text == "Bầu 1 đại biểu dự đại hội cấp trên, vòng 3"
    assert m.not_proposed("second_round", of="m2").code == "procedure_astray"


def test_secretary_may_stand_as_delegate_but_not_as_deputy():
    m = undecided_election().propose("secretary", "p01").papers([5, 0])
    assert nameable(m, "deputy") == "p02 p03 p04 p05"
    assert m.propose("second_round", of="m2").carried().motion.matter.names == ("p01", "p02")


def test_further_round_of_rating_leaves_out_those_rated_meanwhile():
    split, good = [2, 2, 1, 0], [0, 5, 0, 0]
    m = with_board().propose("classify", "p01", "p02").papers(split, split)
    m.propose("classify", "p01").papers(good)
    rounds = [matters.next_round(m.state, m.state.motions[name]) for name in ("m2", "m3")]
    assert (rounds[0].names, rounds[1]) == (("p02",), None)


def test_rating_of_a_candidate_does_not_shorten_an_elections_further_round():
    m = undecided_election().propose("classify", "p01").papers([5, 0, 0, 0])
    assert matters.next_round(m.state, m.state.motions["m2"]).names == ("p01", "p02")


def test_secret_vote_on_a_text_has_no_further_round():
    m = with_board().move().propose("secret", of="m2").carried().papers([2, 2, 1])
    assert m.not_proposed("second_round", of="m2").code == "procedure_astray"


def test_only_leaders_wait_for_the_committee_and_come_from_it():
    m = cell(9).propose("committee", "p01", "p02", seats=1)
    assert m.not_proposed("deputy", "p02").code == "committee_first"
    assert refusal_code(m.propose, "delegates", "p09", seats=1) is None
    assert nameable(m, "deputy") == "p01 p02"
    assert nameable(committee(9, 4, 4), "deputy") == "p02"


def test_leader_waits_while_the_committee_is_empty_or_a_round_is_owed():
    assert committee(4, 4, 4).not_proposed("secretary", "p02").code == "committee_first"
    m = committee(9, 4, 4).propose("second_round", of="m2")
    assert m.not_proposed("secretary", "p02").code == "committee_incomplete"
    assert m.carried().not_proposed("secretary", "p02").code == "committee_first"


def test_electing_a_leader_ends_the_committees_election():
    m = committee(9, 4, 4).propose("second_round", of="m2").rejected()
    m.propose("secretary", "p02").papers([9, 0])
    assert m.not_proposed("second_round", of="m2").code == "procedure_astray"


def test_draft_takes_the_place_of_the_convened_motion():
    m = cell(decision="resolution")
    assert waiting(m) == ["m1"]
    assert waiting(m.give("p01", "edit-draft", item="i1", version=0, text=asdict(TEXT))) == []


def test_state_secret_bars_naming_a_member_for_a_sanction_only_during_its_item():
    def offered(m) -> set[str]:
        return {offer.purpose for offer in matter_offers(m.state) if not offer.refused}

    m = cell(contents=("state_secret",))
    assert offered(m) == {"board", "presidium", "scribe"}
    assert "warning" in offered(m.postpone())


@pytest.mark.parametrize(("from_above", "words"), [(False, "Kỷ luật"), (True, "Đề nghị cấp trên")])
def test_reprimand_for_a_task_from_above_is_only_proposed(from_above, words):
    assert cell().propose("reprimand", "p04", from_above=from_above).motion.text.startswith(words)


def test_small_congress_elects_both_leaders_without_a_committee():
    m = cell(kind="congress").board("p05", "p06").propose("secretary", "p01").papers([5, 0])
    assert refusal_code(m.propose, "deputy", "p04") is None
    assert m.not_proposed("committee", "p01", "p02", seats=1).code == "committee_not_wanted"


def test_motion_waits_for_the_vote_on_its_secrecy_which_names_nobody():
    m = cell().move()
    assert m.not_proposed("secret", "p04", of="m1").code == "names_too_many"
    assert refusal_code(m.propose("secret", of="m1").open_vote) == "list_unsettled"
