"""The least size of an encrypted vote."""

from voting.box_limits import fewest_ballots


def test_box_needs_the_majority_and_at_least_three_ballots(rules):
    assert [fewest_ballots(needed, rules) for needed in (2, 3, 4)] == [3, 3, 4]
