"""The slip and the list of candidates that a matter needs, and who decides it."""

import pytest

from voting.matter import Matter, Purpose, list_sizes
from voting.paper import Slip


@pytest.mark.parametrize(
    ("election", "sizes"),
    [
        (Matter(Purpose.COMMITTEE, seats=3), (4, 4)),
        (Matter(Purpose.COMMITTEE, seats=7), (8, 9)),
        (Matter(Purpose.DELEGATES, seats=10), (10, 13)),
        (Matter(Purpose.SECRETARY, seats=1), (1, None)),
        (Matter(Purpose.COMMITTEE, seats=2, of="m1"), (2, None)),
    ],
)
def test_first_list_for_several_seats_has_a_surplus_of_one_or_30_percent(rules, election, sizes):
    assert list_sizes(election, rules) == sizes


def test_cell_decides_a_warning_but_only_proposes_what_lies_above_it():
    assert not Matter(Purpose.WARNING).proposes
    assert Matter(Purpose.WARNING, from_above=True).proposes
    assert Matter(Purpose.EXPULSION).proposes


def test_slip_has_names_only_for_an_election_or_a_classification():
    assert Matter(Purpose.DEPUTY, ("a",), 1, runoff=True).slip == Slip("election", ("a",), 1, True)
    assert Matter(Purpose.CLASSIFY, ("a",)).slip == Slip("classes", ("a",))
    assert Matter(Purpose.WARNING, ("a",)).slip == Slip("question")
