"""The checks of a counting board's sheet, and what follows from its totals."""

from dataclasses import replace
from itertools import combinations_with_replacement, product

import pytest

from voting.errors import SheetImpossible
from voting.paper import Mismatch, Sheet, Slip, count, mismatches, needed_on
from voting.threshold import Threshold

HALF = Threshold.MORE_THAN_HALF
QUESTION, CLASSES = Slip("question"), Slip("classes", ("a", "b"))
CONTESTED, UNOPPOSED = Slip("election", ("a", "b", "c", "d"), 2), Slip("election", ("a", "b"), 2)


def sheet(*marks, **papers):
    """Ten papers, of which nine are valid."""
    return replace(Sheet(10, 10, 9, 1, marks), **papers)


def votes(*counts):
    return sheet(*zip(counts))


@pytest.mark.parametrize(
    ("slip", "totals", "found"),
    [
        (QUESTION, sheet((6, 3, 0)), []),
        (QUESTION, sheet((6, 3)), [Mismatch("shape")]),
        (QUESTION, sheet((7, 3, -1)), [Mismatch("shape")]),
        (QUESTION, sheet((6, 3, 0), issued=11), [Mismatch("issued", 11, 10)]),
        (QUESTION, sheet((6, 3, 0), issued=9), [Mismatch("returned", 10, 9)]),
        (QUESTION, sheet((6, 3, 0), invalid=2), [Mismatch("sorted", 11, 10)]),
        (QUESTION, sheet((6, 2, 0)), [Mismatch("choices", 8, 9)]),
        (UNOPPOSED, sheet((6, 2), (6, 4)), [Mismatch("name", 10, 9, 1)]),
        (CONTESTED, votes(9, 9, 0, 0), []),
        (CONTESTED, votes(9, 9, 1, 0), [Mismatch("seats", 19, 18)]),
    ],
)
def test_each_impossible_figure_is_named_with_its_limit(slip, totals, found):
    assert list(mismatches(slip, totals, 10)) == found


def valid_papers(slip):
    """Returns every way to fill in one valid paper, as its marks by row and column."""
    width = len(slip.columns)
    rows = [row for row in product((0, 1), repeat=width) if sum(row) <= 1]
    marked = [paper for paper in product(rows, repeat=slip.rows) if any(map(any, paper))]
    if slip.form != "election":
        return marked
    return [paper for paper in marked if sum(row[0] for row in paper) <= slip.seats]


@pytest.mark.parametrize(
    ("slip", "most_valid"),
    [
        (QUESTION, 3),
        (Slip("classes", ("a",)), 3),
        (CLASSES, 1),
        (CONTESTED, 3),
        (Slip("election", ("a", "b", "c"), 1), 3),
        (UNOPPOSED, 3),
        (Slip("election", ("a",), 1), 3),
        (Slip("election", ("a", "b"), 3), 3),
    ],
)
def test_exactly_the_sheets_that_real_papers_produce_are_accepted(slip, most_valid):
    width = len(slip.columns)
    for valid in range(most_valid + 1):
        possible = {
            tuple(
                tuple(sum(paper[row][column] for paper in box) for column in range(width))
                for row in range(slip.rows)
            )
            for box in combinations_with_replacement(valid_papers(slip), valid)
        }
        typed = product(product(range(valid + 2), repeat=width), repeat=slip.rows)
        accepted = {
            marks
            for marks in typed
            if not any(
                mismatches(slip, Sheet(3, 3, valid, 3 - valid, marks), 3, blank_is_valid=False)
            )
        }
        assert accepted == possible


def test_impossible_sheet_is_not_counted(rules):
    with pytest.raises(SheetImpossible, match="issued"):
        count(QUESTION, sheet((6, 3, 0)), 9, HALF, rules)


@pytest.mark.parametrize(
    ("slip", "totals", "following"),
    [
        (QUESTION, sheet((5, 4, 0)), None),
        (CLASSES, sheet((0, 6, 3, 0), (4, 5, 0, 0)), Slip("classes", ("b",))),
        (CONTESTED, votes(9, 6, 3, 0), None),
        (CONTESTED, votes(9, 5, 3, 0), Slip("election", ("b", "c", "d"), 1)),
        (CONTESTED, votes(6, 6, 6, 0), Slip("election", ("a", "b", "c"), 2, runoff=True)),
    ],
)
def test_next_round_holds_only_what_is_undecided(rules, slip, totals, following):
    assert count(slip, totals, 10, HALF, rules).next_round == following


def test_tie_is_read_out(rules):
    assert count(CONTESTED, votes(6, 6, 6, 0), 10, HALF, rules).sentence_vi == (
        "0 đồng chí trúng cử (số cần bầu: 2), cần 6/10 phiếu; 3 đồng chí bằng phiếu"
    )


@pytest.mark.parametrize(
    ("runoff", "majority", "needed"), [(True, True, 6), (True, False, 1), (False, False, 6)]
)
def test_ruling_can_waive_the_majority_only_in_a_runoff(rules, runoff, majority, needed):
    ruled = rules.adjusted({"election.runoff_needs_majority": majority}, "cấp ủy")
    assert needed_on(replace(CONTESTED, runoff=runoff), 10, HALF, ruled) == needed
