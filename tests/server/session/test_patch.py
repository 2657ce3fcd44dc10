"""Tests that the live socket's JSON patches can express any change and stay small."""

import json
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from server.session.view.patch import UNCHANGED, apply_patch, diff
from tests.server.session.reader import Reader, Showing
from tests.support.meeting import at_vote, meeting
from voting.signing import statement_hash

VECTORS = json.loads((Path(__file__).parent / "patches.json").read_text("utf-8"))

LEAVES = st.none() | st.booleans() | st.integers(2, 9) | st.sampled_from(["a", "b", "=", "-", "#"])
TEXTS = st.lists(st.sampled_from(["một", "hai", ""]), min_size=2, max_size=5).map("\n".join)
FIELDS = st.sampled_from(["id", "person", "x", "=", "-", "by"])


def lists(of: st.SearchStrategy[Any]) -> st.SearchStrategy[Any]:
    named = st.fixed_dictionaries({"id": st.sampled_from("abcdef"), "x": of})
    return st.lists(of, max_size=5) | st.lists(named, max_size=6)


VALUES = st.recursive(
    LEAVES | TEXTS, lambda of: lists(of) | st.dictionaries(FIELDS, of, max_size=4), max_leaves=14
)


@pytest.mark.slow
@settings(max_examples=400, deadline=None)
@given(VALUES, VALUES)
def test_applying_diff_turns_any_json_value_into_any_other(old: Any, new: Any) -> None:
    patch = diff(old, new)
    if patch is UNCHANGED:
        assert old == new
    else:
        before = json.dumps(old)
        assert apply_patch(old, json.loads(json.dumps(patch))) == new
        assert json.dumps(old) == before


@pytest.mark.parametrize("case", VECTORS["cases"], ids=lambda case: case["name"])
def test_diff_and_patch_match_vectors_shared_with_web_client(case: dict[str, Any]) -> None:
    assert apply_patch(case["old"], case["patch"]) == case["new"]
    assert diff(case["old"], case["new"]) == case["patch"]


def test_recorded_session_patches_reproduce_expected_view_hashes() -> None:
    view = VECTORS["session"]["view"]
    for step in VECTORS["session"]["steps"]:
        view = apply_patch(view, step["patch"])
        assert statement_hash(view) == step["sha256"]


def size(reader: Reader) -> int:
    """Returns the size in bytes of the last patch that the client received."""
    return len(json.dumps(reader.patches[-1], ensure_ascii=False, separators=(",", ":")).encode())


def test_one_members_change_produces_patch_of_only_that_member() -> None:
    m = meeting(official=30).gather().open().roll_call()
    showing, chair, other = Showing(m), Reader("p01"), Reader("p20")
    whole = 0
    for act in (
        lambda: None,
        lambda: m.drop("p09"),
        lambda: m.give("p05", "ask-floor"),
    ):
        act()
        edition = showing.edition()
        for reader in (chair, other):
            reader.follow(edition, m)
        whole = whole or len(chair.heard[0].encode())
        if chair.patches:
            assert set(other.patches[-1]["people"]) == {"by", "set"}
            assert len(other.patches[-1]["people"]["set"]) == 1
            assert size(other) < 700 < whole / 20


def test_ballot_reaches_other_members_only_as_count() -> None:
    m = at_vote(official=30).open_vote()
    showing, chair, other = Showing(m), Reader("p01"), Reader("p20")
    for voter in ("p03", "p04", "p05"):
        m.cast(voter, "approve")
        edition = showing.edition()
        chair.follow(edition, m)
        other.follow(edition, m)
    assert other.patches[-1]["motion"] == {"not_voted": 27, "cast": 3}
    assert [place for place, _ in chair.patches[-1]["motion"]["ballots"]["add"]] == [2]
    assert size(other) < 800


def test_shared_view_parts_are_reused_between_viewers() -> None:
    m = meeting(official=30).gather().open()
    showing = Showing(m)
    first, second = Reader("p05"), Reader("p06")
    for _ in range(2):
        edition = showing.edition()
        first.follow(edition, m)
        second.follow(edition, m)
        m.drop("p07")
    assert first.view["people"] == second.view["people"]
    assert edition.view(first.viewer)["people"] is edition.view(second.viewer)["people"]
