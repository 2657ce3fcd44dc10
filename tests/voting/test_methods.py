"""A contract for every voting method, and comparisons with an independent count."""

import random
from collections import Counter
from collections.abc import Callable
from dataclasses import asdict, replace
from typing import Any

import pytest

from server.verify.counting import independent_count
from tests.support.boxes import QUESTION, keyed
from tests.voting.filling import filled_in
from voting.ballot import Choice
from voting.electorate import Base
from voting.errors import VotingError
from voting.methods import EncryptedBallot, Method, OpenBallot, PaperBallot
from voting.paper import Sheet, Slip, Verdict, mismatches
from voting.rules import RuleSet
from voting.tally import Origin, Vote
from voting.threshold import Threshold

YES, NO, NEITHER = Choice
Way = tuple[Method[Any], Callable[[list[Choice]], Any], Any]


def base_of(size: int) -> Base:
    return Base(tuple(f"m{n}" for n in range(size)), ())


def by_name(choices: list[Choice]) -> list[Vote]:
    return [Vote(f"m{n}", choice, Origin.DEVICE, 1) for n, choice in enumerate(choices)]


def in_a_box(choices: list[Choice]) -> Sheet:
    papers = len(choices)
    return Sheet(papers, papers, papers, 0, (tuple(map(choices.count, Choice)),))


def encrypted(choices: list[Choice]) -> Sheet:
    return keyed(QUESTION).sheet([[list(Choice).index(choice)] for choice in choices], len(choices))


@pytest.fixture(params=["open", "paper", "encrypted"])
def way(request: pytest.FixtureRequest, rules: RuleSet) -> Way:
    """A voting method, a function from choices to its input, and an input with a double vote."""
    ways: dict[str, Way] = {
        "open": (OpenBallot(), by_name, by_name([YES]) + by_name([NO])),
        "paper": (PaperBallot(Slip("question"), rules), in_a_box, in_a_box([YES, NO])),
        "encrypted": (EncryptedBallot(QUESTION, rules), encrypted, encrypted([YES, NO])),
    }
    return ways[request.param]


@pytest.mark.parametrize(("threshold", "needed"), [*zip(Threshold, (11, 14), strict=True)])
@pytest.mark.parametrize("rest", [[], [NO] * 6, [NEITHER] * 6])
def test_outcome_depends_only_on_approvals_reaching_threshold(way, threshold, needed, rest):
    method, evidence, _ = way
    for yes, words in ((needed - 1, "không thông qua"), (needed, "thông qua")):
        outcome = method.count(base_of(20), threshold, evidence([YES] * yes + rest))
        assert (outcome.base, outcome.needed, outcome.passed) == (20, needed, yes == needed)
        assert outcome.sentence_vi == f"{yes}/20, cần {needed}: {words}"


def test_motion_without_votes_does_not_pass(way):
    method, evidence, _ = way
    assert not method.count(base_of(0), Threshold.AT_LEAST_TWO_THIRDS, evidence([])).passed


def test_voters_must_be_eligible_and_present(way):
    here = ["m0", "m2", "guest"]
    assert way[0].voters(base_of(3), here, [*here, "m1"]) == ["m0", "m2"]


def test_only_paper_ballots_require_physical_presence(way):
    remote_voters = [] if isinstance(way[0], PaperBallot) else ["m0"]
    assert way[0].voters(base_of(1), ["m0"], []) == remote_voters


def test_double_vote_raises_error(way):
    method, _, twice = way
    with pytest.raises(VotingError):
        method.count(base_of(1), Threshold.MORE_THAN_HALF, twice)


def test_engine_and_naive_counting_agree_on_open_votes():
    chance = random.Random(1)
    for _ in range(2000):
        members, threshold = base_of(chance.randint(1, 30)).members, chance.choice(list(Threshold))
        exempt = tuple(m for m in members if chance.random() < 0.1)
        ballots, hands, votes = {}, {}, []
        for order in range(2 * len(members)):
            member, origin = chance.choice((*members, "guest")), chance.choice(list(Origin))
            last = hands if origin is Origin.HAND else ballots
            last[member] = choice = chance.choice([YES] * 5 + [NO, NEITHER])
            votes.append(Vote(member, choice, origin, order))
        chance.shuffle(votes)
        outcome = OpenBallot().count(Base(members, (), exempt), threshold, votes)
        expected = independent_count.count_by_name(members, exempt, ballots, hands, threshold)
        assert {name: getattr(outcome, name) for name in expected} == expected


def test_engine_and_naive_counting_agree_on_paper(rules):
    chance, verdicts = random.Random(2), Counter[Verdict]()
    ruled = {"classes.added_downwards": True, "election.runoff_needs_majority": False}
    settings = [(rules, {}), (rules.adjusted(ruled, "cấp ủy"), ruled)]
    for _ in range(4000):
        base, seats = chance.randint(3, 25), chance.randint(1, 7)
        names = base_of(seats + chance.randint(0, 2)).members
        election = Slip("election", names, seats, chance.random() < 0.2)
        slip = chance.choice([Slip("question"), Slip("classes", names), election, election])
        sheet, threshold = filled_in(chance, slip, base), chance.choice(list(Threshold))
        in_force, values = chance.choice(settings)
        outcome = PaperBallot(slip, in_force).count(base_of(base), threshold, sheet)
        slip_data = asdict(slip)
        assert independent_count.count_on_paper(
            slip_data, sheet.marks, base, threshold, values
        ) == {
            "base": base,
            "needed": outcome.needed,
            "verdicts": list(outcome.verdicts),
            "passed": outcome.passed,
        }
        assert len(outcome.those(Verdict.ELECTED)) <= seats
        verdicts.update(outcome.verdicts)
        (first, *others), *rows = sheet.marks
        errors = [chance.choice((0, 0, 0, 1, -1)) for _ in range(3)]
        marks = ((first + errors[0], *others), *rows)
        miscounted = replace(
            sheet, marks=marks, issued=base + errors[1], valid=sheet.valid + errors[2]
        )
        assert independent_count.adds_up(slip_data, asdict(miscounted), base) != any(
            mismatches(slip, miscounted, base)
        )
    assert min(verdicts[verdict] for verdict in Verdict) > 50
