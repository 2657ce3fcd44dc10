"""Tests which committee's installation the cells of a Party body report to."""

from dataclasses import replace
from datetime import date

from server.base.routing import Routing
from server.base.tree import ALWAYS, Body, Level, Tree

LEVELS: dict[str, Level] = {"root": "province", "a": "commune", "b": "commune"}
PARENTS = {"a": "root", "b": "root", "school": "a", "office": "root"}


def tree(**chosen: str) -> Tree:
    bodies = {
        key: Body(key, LEVELS.get(key, "base"), key, "", ALWAYS, None, "", chosen.get(key, ""))
        for key in ("root", *PARENTS)
    }
    return Tree("root", bodies, PARENTS)


def test_bodies_of_installations_own_commune_report_to_first_paired_committee() -> None:
    routing = Routing(tree(), ["first", "second"])
    assert routing.committee_of("root") == routing.committee_of("office") == "first"
    assert Routing(tree(), []).committee_of("root") is None


def test_bodies_outside_installations_own_commune_have_no_default_committee() -> None:
    routing = Routing(tree(), ["first"])
    assert routing.committee_of("a") is routing.committee_of("school") is None


def test_body_reports_to_committee_chosen_for_its_nearest_ancestor() -> None:
    routing = Routing(tree(root="second", a="first"), ["first", "second"])
    assert [routing.committee_of(body) for body in ("school", "b")] == ["first", "second"]


def test_committee_chosen_for_one_body_is_not_default_for_others() -> None:
    assert Routing(tree(a="first"), ["first", "second"]).committee_of("root") is None


def test_body_has_no_committee_if_its_chosen_committee_is_not_paired() -> None:
    assert Routing(tree(root="second", a="first"), ["second"]).committee_of("a") is None


def test_merged_bodys_cells_report_to_successors_committee() -> None:
    before = tree(a="first", b="second")
    merged = replace(before.bodies["a"], until=date(2027, 1, 1), successor_id="b")
    after = Tree("root", {**before.bodies, "a": merged}, {"b": "root"})
    assert Routing(after, ["first", "second"]).committee_of("a") == "second"
