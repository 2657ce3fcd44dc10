"""Amendments act on a part with its descendants, and keep the author's numbering."""

import random
from collections.abc import Iterator
from dataclasses import replace
from itertools import count
from typing import Any

import pytest

from server.session.log.resolution import (
    DraftCell,
    Part,
    ResolutionText,
    labels,
    table_part,
    text_data,
    with_part,
)
from server.session.log.resolution_labels import parse_label, split_label
from server.session.log.resolution_nesting import flattened, nested
from server.session.log.resolution_tree import with_addition, with_branch, without_branch
from server.verify.log.draft_tree import changed_besides, is_well_formed
from tests.support.drafting import (
    adopt,
    amend,
    at_draft,
    at_flat_draft,
    current,
    decide,
    holds,
    proposed,
    seen,
    taken,
)
from tests.support.meeting import Meeting
from tests.support.resolution_trees import VILLAGE, tree
from tests.support.sealed import resolution_text

FORBIDDEN = (
    "Các hộ không được làm:\na) Đốt nương[1].\nb) Thả rông trâu[2].\n[1] Trừ khi xã cho phép."
)


def numbers(text: ResolutionText) -> str:
    return " ".join(filter(None, labels(text.parts).values()))


def missing(m: Meeting) -> set[str]:
    return {part.id for part in VILLAGE.parts if not current(m).part(part.id)}


@pytest.mark.parametrize("text", [VILLAGE, flattened(VILLAGE)], ids=["tree", "flat"])
def test_deleted_point_takes_its_sub_items_and_own_footnote_and_says_so(
    text: ResolutionText,
) -> None:
    m = proposed(at_draft(text), "delete", "not")
    assert [run.text for run in m.view("p05").drafts[0].amendments[0].runs] == [FORBIDDEN]
    m.give("p01", "put-amendment", amendment="a1")
    assert m.state.motions["m1"].text == f"Bỏ điểm 2 phần I khỏi dự thảo: {FORBIDDEN}"
    assert missing(decide(m, passes=True)) == {"not", "burn", "graze", "fire"}
    assert numbers(current(m)) == "I. 1. a) 2. 3. 4. II. 1. - - 2. 3. [2]"
    minutes = adopt(m).to_close().state.minutes_text
    assert f"đề nghị bỏ điểm 2 phần I (bản số 1): “{FORBIDDEN[:-1]}”" in minutes
    assert "a) Lấy củi khô[2].\n2. Mỗi hộ góp" in resolution_text(m)
    holds(m)


@pytest.mark.parametrize("passes", [False, True])
def test_separate_vote_decides_the_sub_items_too(passes: bool) -> None:
    m = at_draft(VILLAGE)
    decide(m.give("p01", "put-point", **seen(m), part="not"), passes)
    assert m.state.motions["m1"].text.endswith(FORBIDDEN)
    assert missing(m) == (set() if passes else {"not", "burn", "graze", "fire"})
    taken(m, "add", None, text="Họp dân.")
    text = text_data(with_part(current(m), Part("burn", "paragraph", "Đốt rác."), ["wood"]))
    assert m.refused("p03", "edit-draft", **seen(m), text=text).code == "draft_part_settled"
    holds(m)


def test_deleted_section_comes_back_whole() -> None:
    m = taken(at_draft(VILLAGE), "delete", "economy")
    assert numbers(current(m)) == "I. 1. - - 2. 3."
    assert m.refused("p01", "restore-part", **seen(m), part="burn").code == "draft_not_restorable"
    assert current(m.give("p01", "restore-part", **seen(m), part="economy")) == VILLAGE
    holds(m)


def test_undoing_an_addition_does_not_take_later_sub_items() -> None:
    m = taken(at_draft(VILLAGE), "add", "levy", text="Trồng:")
    taken(m, "add", "added-a1", text="Xoài.", inside=True)
    assert m.refused("p01", "set-aside-amendment", amendment="a1").code == "draft_not_restorable"


@pytest.mark.parametrize(
    ("anchor", "body", "expected"),
    [
        ("visit", {}, ("alone", "society", "2.")),
        ("burn", {}, ("burn", "not", "b)")),
        ("fallen", {}, ("fallen", "visit", "-")),
        ("not", {"inside": True}, ("graze", "not", "c)")),
        ("not", {"text": "c) Mới."}, ("graze", "not", "c)")),
        ("burn", {"text": "3. Mới."}, ("graze", "economy", "3.")),
        ("levy", {"inside": True}, ("levy", "levy", "a)")),
        ("society", {}, ("society", "society", "1.")),
        ("table", {}, ("table", "society", "4.")),
        ("forest", {}, ("table", "society", "4.")),
    ],
)
def test_addition_follows_the_last_descendant(
    anchor: str, body: dict[str, Any], expected: tuple[str, ...]
) -> None:
    m = taken(at_draft(VILLAGE), "add", anchor, **{"text": "Mới."} | body)
    parts = current(m).parts
    (at,) = (at for at, part in enumerate(parts) if part.text == "Mới.")
    assert (parts[at - 1].id, parts[at].parent, parts[at].label) == expected
    holds(m)


def test_waiting_amendments_survive_renumbering_but_not_the_loss_of_their_parent() -> None:
    m = amend(amend(at_draft(VILLAGE), part="burn"), part="levy")
    proposed(proposed(m, "add", "graze", text="Chặt cây."), "add", "not", text="Họp dân.")
    taken(proposed(m, "delete", "economy"), "delete", "not", by="p05")
    outdated = [change.outdated for change in m.view("p05").drafts[0].amendments]
    assert outdated == [True, False, True, False, True, False]
    assert m.refused("p01", "take-amendment", amendment="a3").code == "amendment_outdated"
    m.give("p01", "take-amendment", amendment="a2").give("p01", "take-amendment", amendment="a4")
    assert numbers(current(m)).startswith("I. 1. a) 2. 3. 4. 5. II.")
    m.give("p01", "set-aside-amendment", amendment="a6").give(
        "p01", "take-amendment", amendment="a3"
    )
    assert numbers(current(m)).startswith("I. 1. a) 2. a) b) c) 3. 4. 5. 6. II.")
    holds(m)


def test_deletion_is_refused_if_a_sub_item_changed_unseen() -> None:
    m = taken(at_draft(VILLAGE), "change", "burn", text="Đốt rác.")
    body = {"item": "i2", "version": 1, "action": "delete", "part": "not"}
    assert m.refused("p05", "propose-amendment", **body).code == "draft_part_changed"


def test_amendment_changes_one_cell_of_a_table() -> None:
    m = at_draft(VILLAGE)
    for cell in (None, [2, 4], [-1, 0]):
        body = {**seen(m), "action": "change", "part": "table", "text": "15", "cell": cell}
        assert m.refused("p04", "propose-amendment", **body).code == "draft_cell_unknown"
    proposed(m, "change", "table", text="15", cell=[2, 3])
    decide(m.give("p01", "put-amendment", amendment="a1"), passes=True)
    assert "phần I · 10 · 11 · 15\n[1]" in resolution_text(adopt(m).to_close())
    assert "của dự thảo: “12” thành “15”" in m.state.minutes_text  # the question of the vote
    assert "ở hàng 3: “12” thành “15”." in m.state.minutes_text
    holds(m)


def test_session_under_law_2_stays_flat() -> None:
    m = taken(at_flat_draft(VILLAGE), "delete", "not")
    assert missing(m) == {"not"}
    assert text_data(current(m))["parts"][3] == {
        "id": "burn",
        "kind": "paragraph",
        "text": "a) Đốt nương[1].",
    }
    holds(m)


def test_flat_articles_and_closing_words_do_not_fall_under_a_point() -> None:
    text = tree(
        "a: Điều 1. Thu\n  b: 1. Thu quỹ.\nc: Điều 2. Chi\n  d: 1. Mua ống.\ne: Trên đây là hết."
    )
    assert [part.parent for part in nested(flattened(text)).parts] == [None, "a", None, "c", None]


@pytest.mark.parametrize(
    ("parts", "code"),
    [
        (VILLAGE.parts[1:], "draft_part_misplaced"),
        ((Part("a", "point", "Vòng", "a", "1."),), "draft_part_misplaced"),
        (tree("\n".join(f"{'  ' * n}p{n}: - Sâu" for n in range(11))).parts, "draft_too_deep"),
        ((table_part("t", ((DraftCell("x"),) * 21,)),), "draft_table_too_large"),
        (
            (table_part("t", ((DraftCell("a"), DraftCell("b", 1, 2)), (DraftCell("c", 2),))),),
            "draft_cells_overlap",
        ),
    ],
)
def test_malformed_tree_is_refused(parts: tuple[Part, ...], code: str) -> None:
    m, text = at_draft(), text_data(replace(VILLAGE, parts=parts))
    assert m.refused("p03", "edit-draft", **seen(m), text=text).code == code


@pytest.mark.parametrize(
    ("written", "without_first", "with_second"),
    [
        ("1/,2/,4/", "1/ 3/", "1/ 2/ 3/ 5/"),
        ("a),b),c),d)", "a) b) c)", "a) b) c) d) đ)"),
        ("a),b),c),d),e)", "a) b) c) d)", "a) b) c) d) e) f)"),
        ("h),i),k)", "h) i)", "h) i) k) l)"),
        ("I-,II-,III-", "I- II-", "I- II- III- IV-"),
        ("A.,B.,C.", "A. B.", "A. B. C. D."),
        ("1.,2.,1.,2.", "1. 1. 2.", "1. 2. 3. 1. 2."),
        ("Phần thứ hai,Phần thứ ba", "Phần thứ hai", "Phần thứ hai Phần thứ ba Phần thứ tư"),
    ],
)
def test_siblings_are_renumbered_in_the_authors_style(
    written: str, without_first: str, with_second: str
) -> None:
    parts = (Part(f"p{n}", "point", "Việc", None, own) for n, own in enumerate(written.split(",")))
    text = ResolutionText("", tuple(parts))
    assert numbers(without_branch(text, "p0")) == without_first
    assert numbers(with_addition(text, Part("new", "point", "Mới"), "p0")) == with_second
    for part in text.parts:
        assert with_branch(without_branch(text, part.id), text, part) == text


@pytest.mark.parametrize("line", ["1.500 hộ", "2/3 số hộ", "2 - 3 hộ", "đ/c Mến", "1.5 ha lúa"])
def test_amounts_and_abbreviations_are_no_labels(line: str) -> None:
    assert split_label(line) == ("", line)


STYLES = (
    ("I.", "1.", "a)", "-"),
    ("A.", "I-", "1/", "+"),
    ("Chương I", "Điều 1.", "1.", "a)"),
    ("Phần thứ nhất", "1.", "1.1", "1.1.1."),
)


def counted(parts: tuple[Part, ...], style: tuple[str, ...]) -> Iterator[Part]:
    """Numbers a tree from scratch. Only articles run on."""
    paths: dict[str | None, tuple[int, ...]] = {None: ()}
    articles = count(1)
    for at, part in enumerate(parts):
        above = paths[part.parent]
        number = 1 + sum(row.parent == part.parent for row in parts[:at])
        paths[part.id], first = (*above, number), parse_label(style[len(above)])
        assert first
        number = next(articles) if first.style.noun == "điều" else first.number and number
        outer = first.outer and "".join(f"{n}." for n in above[1:])
        yield replace(part, label=str(replace(first, number=number, outer=outer)))


def random_parts(rng: random.Random, parent: str = "") -> Iterator[Part]:
    for n in range(rng.randint(not parent, (3, 3, 2, 2, 0)[len(parent)])):
        name = f"{parent}{n}"
        yield Part(name, "point" if parent else "section", f"Việc {name}", parent or None)
        yield from random_parts(rng, name)


@pytest.mark.parametrize("seed", range(24))
def test_amendment_changes_no_other_parts_text_or_parent(seed: int) -> None:
    rng, style = random.Random(seed), STYLES[seed % len(STYLES)]
    end = Part("end", "section", "Hết")
    m = at_draft(ResolutionText("Nghị quyết", tuple(counted((*random_parts(rng), end), style))))
    for step in range(1, 7):
        before = current(m)
        if len(before.parts) == 1:
            break
        part = rng.choice(before.parts[:-1])
        action = rng.choice(("change", "delete", "add")[: 3 if part.parent else 2])
        after = current(taken(m, action, part.id, text=f"Mới {step}"))
        expected = [
            (row.id, f"Mới {step}" if row is part and action == "change" else row.text, row.parent)
            for row in before.parts
            if action != "delete" or not (row is part or (row.parent or "").startswith(part.id))
        ]
        others = [row for row in after.parts if row.id != f"added-a{step}"]
        assert [(row.id, row.text, row.parent) for row in others] == expected
        assert after.parts == tuple(counted(after.parts, style))
        if rng.random() < 0.5:
            assert current(m.give("p01", "set-aside-amendment", amendment=f"a{step}")) == before


def test_verifier_notices_sub_items_left_behind_and_other_changes() -> None:
    before, right = text_data(VILLAGE)["parts"], without_branch(VILLAGE, "not")
    assert not changed_besides(before, text_data(right), "not")
    for wrong in (
        with_part(right, replace(VILLAGE.parts[4], parent="may"), ["wood"]),
        without_branch(right, "bridge"),
        without_branch(right, "forest"),
    ):
        assert changed_besides(before, text_data(wrong), "not")
    assert not is_well_formed([row for row in before if row["id"] != "not"])
    assert not is_well_formed([row | {"text": "15"} for row in before])


def test_chair_is_warned_before_adopting_a_placeholder_for_unread_content() -> None:
    m = taken(at_draft(VILLAGE), "change", "burn", text="Đốt [chưa đọc được công thức] nương[1].")
    assert "chưa đọc được từ tệp gốc" in m.refused("p01", "put-draft", **seen(m), warn=True).reason
