from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from voting.ballot import Choice
from voting.decision import BaseKind
from voting.electorate import (
    Category,
    Exclusion,
    MemberStanding,
    barred_from_attending,
    can_decide,
    may_vote,
    official_members,
    quorum,
    voting_base,
)
from voting.kinds import held_under
from voting.rules import RuleSet
from voting.tally import Origin, Vote, tally
from voting.threshold import Threshold

standings = st.builds(
    MemberStanding,
    member=st.just(""),
    category=st.sampled_from(Category),
    exempt=st.booleans(),
    suspended=st.booleans(),
    prosecuted=st.booleans(),
    temporary_elsewhere=st.booleans(),
    temporary_here=st.booleans(),
)
cells = st.lists(standings, max_size=30).map(
    lambda members: [replace(m, member=f"m{i:02}") for i, m in enumerate(members)]
)


def officials(count: int) -> list[MemberStanding]:
    return [MemberStanding(f"m{i:02}") for i in range(count)]


def ids(members: list[MemberStanding]) -> list[str]:
    return [m.member for m in members]


def test_excused_absentees_stay_in_voting_base(rules: RuleSet) -> None:
    cell = officials(20)
    base = voting_base(cell, ids(cell)[:17], rules, excused_throughout=ids(cell)[17:])
    assert base.size == 20
    assert Threshold.MORE_THAN_HALF.needed(base.size) == 11


def test_election_voting_base_excludes_excused_absentees(rules: RuleSet) -> None:
    cell = officials(20)
    base = voting_base(
        cell, ids(cell)[:17], rules, BaseKind.ELECTION, excused_throughout=ids(cell)[17:]
    )
    assert base.size == 17
    assert set(base.excluded) == {(m, Exclusion.EXCUSED_THROUGHOUT) for m in ids(cell)[17:]}


def test_ruling_excludes_excused_absentees_from_ordinary_voting_base(rules: RuleSet) -> None:
    local = rules.adjusted({"base.clause_e_ordinary": True}, "cấp ủy")
    cell = officials(5)
    base = voting_base(cell, ["m00", "m01", "m02", "m03"], local, excused_throughout=["m03", "m04"])
    assert base.members == ("m00", "m01", "m02", "m03")


def test_exempt_member_counts_only_when_present(rules: RuleSet) -> None:
    cell = [*officials(4), MemberStanding("old", exempt=True)]
    assert "old" in voting_base(cell, ["old"], rules)
    assert voting_base(cell, [], rules).excluded == (("old", Exclusion.EXEMPT_ABSENT),)


def test_disconnected_exempt_attendee_stays_in_base_except_under_older_rules(rules: RuleSet):
    roster = [*(MemberStanding(f"m{n}") for n in range(4)), MemberStanding("old", exempt=True)]
    assert voting_base(roster, ["m0"], rules, came=["old"]).size == 5
    assert voting_base(roster, ["m0"], rules).size == 4
    older = RuleSet.of(
        "older", (r for r in rules.entries if r.key != "base.exempt_attends_until_left")
    )
    assert voting_base(roster, ["m0"], older, came=["old"]).size == 4


def test_present_exempt_member_is_excluded_from_base_by_base_kind_or_ruling(rules: RuleSet) -> None:
    cell = [*officials(4), MemberStanding("old", exempt=True)]
    local = rules.adjusted({"base.exempt_present_counted": False}, "cấp ủy")
    screening = voting_base(cell, ["old"], rules, BaseKind.OFFICIAL_NOT_EXEMPT)
    assert screening.excluded == (("old", Exclusion.EXEMPT),)
    assert voting_base(cell, ["old"], local).excluded == (("old", Exclusion.EXEMPT),)
    assert not may_vote(cell[-1], local)


@pytest.mark.parametrize(
    ("member", "reason"),
    [
        (MemberStanding("x", Category.PROBATIONARY), Exclusion.PROBATIONARY),
        (MemberStanding("x", suspended=True), Exclusion.SUSPENDED),
        (MemberStanding("x", prosecuted=True), Exclusion.PROSECUTED),
        (MemberStanding("x", temporary_elsewhere=True), Exclusion.TEMPORARY_ELSEWHERE),
        (MemberStanding("x", temporary_here=True), Exclusion.TEMPORARY_HERE),
    ],
)
def test_non_voting_member_is_excluded_even_when_present(
    member: MemberStanding, reason: Exclusion, rules: RuleSet
) -> None:
    base = voting_base([*officials(3), member], ["x"], rules)
    assert (base.size, base.excluded) == (3, (("x", reason),))
    assert not may_vote(member, rules)
    assert reason.text_vi


@given(cell=cells, data=st.data())
def test_every_member_is_counted_or_excluded_with_reason(
    cell: list[MemberStanding], data: st.DataObject, rules: RuleSet
) -> None:
    present = data.draw(st.sets(st.sampled_from(ids(cell) or ["nobody"])))
    kind = data.draw(st.sampled_from(BaseKind))
    base = voting_base(cell, present, rules, kind)
    assert sorted([*base.members, *(m for m, _ in base.excluded)]) == ids(cell)
    by_id = {m.member: m for m in cell}
    assert all(may_vote(by_id[m], rules) for m in base.members)
    assert all(by_id[m].category is Category.OFFICIAL for m in base.members)


@given(cell=cells, data=st.data())
def test_present_eligible_voters_are_in_voting_base(
    cell: list[MemberStanding], data: st.DataObject, rules: RuleSet
) -> None:
    present = data.draw(st.sets(st.sampled_from(ids(cell) or ["nobody"])))
    base = voting_base(cell, present, rules)
    assert {m.member for m in cell if m.member in present and may_vote(m, rules)} <= set(
        base.members
    )


@given(cell=cells, data=st.data())
def test_ordinary_absence_never_shrinks_voting_base(
    cell: list[MemberStanding], data: st.DataObject, rules: RuleSet
) -> None:
    cell = [replace(m, exempt=False) for m in cell]
    present = data.draw(st.sets(st.sampled_from(ids(cell) or ["nobody"])))
    assert voting_base(cell, present, rules) == voting_base(cell, ids(cell), rules)


def test_attendance_based_voting_base_holds_only_present_members(rules: RuleSet) -> None:
    base = voting_base(officials(5), ["m01", "m03"], rules, BaseKind.PRESENT)
    assert base.members == ("m01", "m03")


def test_voting_base_raises_for_member_listed_twice(rules: RuleSet) -> None:
    with pytest.raises(ValueError, match="twice"):
        voting_base([MemberStanding("a"), MemberStanding("a")], [], rules)


def test_seventeen_of_twenty_present_meet_both_quorums(rules: RuleSet) -> None:
    cell = officials(20)
    base = voting_base(cell, ids(cell), rules)
    attendance = quorum(base, ids(cell)[:17], rules)
    assert (
        attendance.present,
        attendance.base,
        attendance.needed_half,
        attendance.needed_two_thirds,
    ) == (17, 20, 11, 14)
    assert attendance.can_pass(Threshold.MORE_THAN_HALF)
    assert attendance.can_pass(Threshold.AT_LEAST_TWO_THIRDS)


@pytest.mark.parametrize(("present", "half", "two_thirds"), [(10, 0, 0), (11, 1, 0), (14, 1, 1)])
def test_quorum_needs_more_than_half_or_two_thirds_present(
    present: int, half: int, two_thirds: int, rules: RuleSet
) -> None:
    cell = officials(20)
    attendance = quorum(voting_base(cell, [], rules), ids(cell)[:present], rules)
    assert (attendance.half_met, attendance.two_thirds_met) == (bool(half), bool(two_thirds))


def test_second_devices_and_guests_do_not_count_toward_quorum(rules: RuleSet) -> None:
    base = voting_base(officials(4), [], rules)
    attendance = quorum(base, ["m00", "m00", "m01", "m01", "guest"], rules)
    assert (attendance.present, attendance.half_met) == (2, False)


@pytest.mark.parametrize(("floor", "needed"), [("2/3", 14), ("1/2", 10), ("3/4", 15), ("1", 20)])
def test_attendance_below_minimum_blocks_every_vote(floor: str, needed: int, rules: RuleSet):
    local = rules.adjusted({"quorum.attendance_floor": floor}, "cấp ủy")
    cell = officials(20)
    base = voting_base(cell, [], local)
    below = quorum(base, ids(cell)[: needed - 1], local)
    met = quorum(base, ids(cell)[:needed], local)
    assert (below.floor_needed, below.floor_met, met.floor_met) == (needed, False, True)
    assert not below.can_pass(Threshold.MORE_THAN_HALF)


def test_empty_voting_base_has_no_quorum(rules: RuleSet) -> None:
    attendance = quorum(voting_base([], [], rules), [], rules)
    assert not attendance.half_met
    assert not attendance.two_thirds_met


def test_cell_of_two_official_members_cannot_decide(rules: RuleSet) -> None:
    two = [*officials(2), MemberStanding("p", Category.PROBATIONARY)]
    guest = MemberStanding("g", temporary_here=True)
    assert not can_decide([*two, guest], rules)
    assert can_decide(officials(3), rules)


@pytest.mark.parametrize("kept_out", [{"suspended": True}, {"prosecuted": True}])
def test_barred_members_do_not_count_toward_minimum_cell_size(
    kept_out: dict[str, bool], rules: RuleSet
) -> None:
    """Otherwise one member of three could decide alone."""
    cell = [MemberStanding("a"), *(replace(MemberStanding(m), **kept_out) for m in "bc")]
    assert voting_base(cell, ["a"], rules).size == 1
    assert not can_decide(cell, rules)
    assert can_decide(cell, rules.adjusted({"cell.min_counts_barred": True}, "12-QĐ/ĐU"))


def test_exempt_non_voter_stays_in_base_unless_ruled_otherwise(rules: RuleSet):
    cell = [*officials(4), MemberStanding("old", exempt=True)]
    votes = [Vote(m, Choice.APPROVE, Origin.DEVICE, 1) for m in ("m00", "m01")]
    local = rules.adjusted({"base.exempt_silent_counted": False}, "12-QĐ/ĐU")
    counted, left = (
        tally(voting_base(cell, ["old"], rule_set), votes, Threshold.MORE_THAN_HALF)
        for rule_set in (rules, local)
    )
    assert (counted.base, counted.not_voted, left.base, left.not_voted) == (5, 3, 4, 2)
    votes.append(Vote("old", Choice.APPROVE, Origin.DEVICE, 1))
    assert tally(voting_base(cell, ["old"], local), votes, Threshold.MORE_THAN_HALF).base == 5


def test_official_member_count_leaves_out_suspended_and_temporary_members(rules: RuleSet):
    others = [MemberStanding("s", suspended=True), MemberStanding("g", temporary_here=True)]
    members = [*officials(3), *others]
    assert official_members(members, rules) == 3


@pytest.mark.parametrize("standing", ["suspended", "prosecuted"])
def test_member_is_barred_only_for_a_standing_that_the_rules_list(rules: RuleSet, standing: str):
    member = MemberStanding("m", **{standing: True})
    unlisted = RuleSet.of("other", [replace(rules.rule("attendance.barred"), value=())])
    assert barred_from_attending(member, rules) == standing
    assert barred_from_attending(member, unlisted) is None
    assert barred_from_attending(MemberStanding("m", exempt=True), rules) is None


@pytest.mark.parametrize(("floor", "needed"), [(None, 6), ("1/2", 6), ("1", 7)])
def test_congress_needs_two_thirds_of_the_summoned_or_a_higher_floor(
    rules: RuleSet, floor: str | None, needed: int
) -> None:
    ruled = rules.adjusted({"quorum.attendance_floor": floor}, "cấp ủy")
    held, cell = held_under(ruled, "congress", "in_room"), officials(9)
    base = voting_base(cell, [], held, excused_throughout=["m00", "m01"])
    assert (base.size, quorum(base, [], held).floor_needed) == (7, needed)


def test_one_voter_can_meet_a_low_floor(rules: RuleSet) -> None:
    ruled = rules.adjusted({"quorum.attendance_floor": "1/3"}, "cấp ủy")
    assert quorum(voting_base(officials(3), [], ruled), ["m00"], ruled).floor_met
