"""What an officer knows, counts and reads of a cell, before and after it moves."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from server.base.access_scope import AccessScope, Stay, state_of_grant
from server.base.tree import Placements

CELL = ("peer", "cell")
JOINED, MOVED = datetime(2026, 1, 1, tzinfo=UTC), datetime(2026, 7, 1, tzinfo=UTC)
STAY = Stay(JOINED, MOVED, figures=True, readable=True, body_id="own")
COLLEAGUES = {CELL: {"colleague": "Quyết"}}


def scope_in(body: str, *stays: Stay, **more) -> AccessScope:
    placements, former = Placements("root", {CELL: body}, {}), {CELL: stays} if stays else {}
    scope = AccessScope("me", {}, own={"own"}, below={"below"}, placements=placements)
    return replace(scope, former=former, **more)


def granted(**rights: bool) -> str:
    return " ".join(name for name, held in rights.items() if held)


@pytest.mark.parametrize(
    ("scope", "expected"),
    [
        (scope_in("own"), "knows some_figures figures reads assigned"),
        (
            scope_in("own", assigned={CELL: {"me": "Vân"}}),
            "knows some_figures figures reads assigned",
        ),
        (scope_in("own", assigned=COLLEAGUES), "knows"),
        (scope_in("own", assigned=COLLEAGUES, cells={CELL}), "knows some_figures figures reads"),
        (scope_in("below"), "knows some_figures figures"),
        (scope_in("other"), ""),
        (scope_in("other", STAY), "knows some_figures"),
        (scope_in("other", replace(STAY, figures=False)), "knows"),
    ],
)
def test_rights_over_a_whole_cell(scope, expected):
    assert expected == granted(
        knows=scope.knows_cell(CELL),
        some_figures=scope.sees_any_figures(CELL),
        figures=scope.sees_cell_figures(CELL),
        reads=scope.covers_cell(CELL),
        assigned=scope.assigned_to(CELL),
    )


@pytest.mark.parametrize(
    ("scope", "start", "expected"),
    [
        (scope_in("own"), JOINED, "knows figures reads"),
        (scope_in("below"), JOINED, "knows figures"),
        (scope_in("own", assigned=COLLEAGUES, sessions={"session"}), JOINED, "knows figures reads"),
        (scope_in("own", assigned=COLLEAGUES, sessions={"another"}), JOINED, "knows"),
        (scope_in("other", STAY), JOINED - timedelta(seconds=1), ""),
        (scope_in("other", STAY), JOINED, "knows figures reads"),
        (scope_in("other", STAY), MOVED, ""),
        (scope_in("other", replace(STAY, readable=False)), JOINED, "knows figures"),
        (scope_in("other", replace(STAY, readable=False, figures=False)), JOINED, "knows"),
    ],
)
def test_rights_over_one_session(scope, start, expected):
    assert expected == granted(
        knows=scope.knows_session(CELL, start),
        figures=scope.sees_figures(CELL, "session", start),
        reads=scope.covers_session(CELL, "session", start),
    )


def test_session_belongs_to_the_body_of_its_day():
    scope = scope_in("other", STAY)
    assert [scope.body_at(CELL, at) for at in (JOINED, MOVED)] == ["own", "other"]


@pytest.mark.parametrize(
    ("decided", "until", "state"),
    [
        (False, None, "asked"),
        (True, None, "refused"),
        (True, date(2026, 7, 1), "running"),
        (True, date(2026, 6, 30), "ended"),
    ],
)
def test_grant_runs_through_its_last_day(decided, until, state):
    assert state_of_grant(decided, until, date(2026, 7, 1)) == state
