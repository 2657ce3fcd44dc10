"""Which committee the cells of a body report to."""

from dataclasses import replace
from datetime import date

from server.base.routing import Routing
from server.base.tree import ALWAYS, Body, Level, Tree

LEVELS: dict[str, Level] = {"root": "province", "a": "commune", "b": "commune"}
PARENTS = {"a": "root", "b": "root", "school": "a", "office": "root"}


def tree(**chosen: str) -> Tree:
    bodies = {
        one: Body(one, LEVELS.get(one, "base"), one, "", ALWAYS, None, "", chosen.get(one, ""))
        for one in ("root", *PARENTS)
    }
    return Tree("root", bodies, PARENTS)


def test_without_a_choice_the_own_commune_reports_to_the_first_committee() -> None:
    routing = Routing(tree(), ["first", "second"])
    assert routing.committee_of("root") == routing.committee_of("office") == "first"
    assert Routing(tree(), []).committee_of("root") is None


def test_another_commune_waits_for_a_choice() -> None:
    routing = Routing(tree(), ["first"])
    assert routing.committee_of("a") is routing.committee_of("school") is None


def test_the_nearest_choice_holds() -> None:
    routing = Routing(tree(root="second", a="first"), ["first", "second"])
    assert [routing.committee_of(one) for one in ("school", "b")] == ["first", "second"]


def test_a_committee_chosen_for_one_body_gets_no_cell_by_default() -> None:
    assert Routing(tree(a="first"), ["first", "second"]).committee_of("root") is None


def test_no_committee_stands_in_for_one_that_is_no_longer_paired() -> None:
    assert Routing(tree(root="second", a="first"), ["second"]).committee_of("a") is None


def test_cells_left_in_a_merged_body_follow_its_successor() -> None:
    before = tree(a="first", b="second")
    merged = replace(before.bodies["a"], until=date(2027, 1, 1), successor_id="b")
    after = Tree("root", {**before.bodies, "a": merged}, {"b": "root"})
    assert Routing(after, ["first", "second"]).committee_of("a") == "second"
