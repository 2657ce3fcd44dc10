from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from voting.threshold import Threshold

HALF, TWO_THIRDS = Threshold.MORE_THAN_HALF, Threshold.AT_LEAST_TWO_THIRDS


@pytest.mark.parametrize(
    ("base", "half", "two_thirds"),
    [(20, 11, 14), (9, 5, 6), (3, 2, 2), (4, 3, 3), (10, 6, 7), (1, 1, 1), (0, 1, 1)],
)
def test_votes_needed_match_worked_examples(base: int, half: int, two_thirds: int) -> None:
    assert (HALF.needed(base), TWO_THIRDS.needed(base)) == (half, two_thirds)


@given(st.integers(1, 100_000).flatmap(lambda b: st.tuples(st.just(b), st.integers(0, b))))
def test_threshold_uses_exact_fraction_without_rounding(pair: tuple[int, int]):
    base, count = pair
    share = Fraction(count, base)
    assert HALF.compare(count, base).met == (share > Fraction(1, 2))
    assert TWO_THIRDS.compare(count, base).met == (share >= Fraction(2, 3))


@given(st.integers(0, 100_000))
def test_one_vote_below_threshold_fails(base: int) -> None:
    for threshold in Threshold:
        needed = threshold.needed(base)
        assert not threshold.compare(min(needed - 1, base), base).met


def test_empty_voting_base_meets_no_threshold() -> None:
    assert not any(threshold.compare(0, 0).met for threshold in Threshold)


def test_more_approvals_than_members_raises_error() -> None:
    with pytest.raises(ValueError, match="between"):
        HALF.compare(21, 20)


def test_negative_base_raises_error() -> None:
    with pytest.raises(ValueError, match="negative"):
        HALF.needed(-1)
