"""The text of a draft resolution: numbering, hash, and the difference between versions."""

import hashlib
import random
from dataclasses import replace

import pytest

from server.session.log.resolution import Part, ResolutionText, labels, text_hash
from server.session.log.resolution_difference import difference, word_runs
from server.session.minutes.phrases import places
from tests.support.drafting import LABOUR, LEVY, TEXT

MARKS = {"kept": "{}", "deleted": "[-{}-]", "inserted": "[+{}+]"}


def test_point_numbering_restarts_in_each_section() -> None:
    kinds = ["paragraph", "point", "section", "point", "paragraph", "point", *["section"] * 8]
    parts = [Part(str(n), kind, "x") for n, kind in enumerate([*kinds, "point"])]
    assert " ".join(label or "-" for label in labels(parts).values()) == (
        "- 1. I. 1. - 2. II. III. IV. V. VI. VII. VIII. IX. 1."
    )
    assert list(places(ResolutionText("", tuple(parts[:5]))).values()) == [
        "đoạn 1",
        "điểm 1",
        "tên phần I",
        "điểm 1 phần I",
        "đoạn 1 phần I",
    ]


def test_draft_hash_matches_documented_json_encoding() -> None:
    text = ResolutionText("Nghị quyết", (Part("a", "point", "Một"),), TEXT.tasks[1:])
    written = (
        '{"parts":[{"id":"a","kind":"point","text":"Một"}],"tasks":[{"due":null,"id":"t-youth",'
        '"person":null,"text":"Chi đoàn dọn vệ sinh hằng tuần"}],"title":"Nghị quyết"}'
    )
    assert text_hash(text) == hashlib.sha256(written.encode()).hexdigest()


@pytest.mark.parametrize(
    ("old", "new", "marked"),
    [
        (LEVY, LABOUR, "Mỗi đảng viên góp [-500.000 đồng-][+2 ngày công+] làm đường ống."),
        ("Góp 500.000 đồng.", "Góp 50.000 đồng.", "Góp [-500.000-][+50.000+] đồng."),
        ("Trước 31/01/2027.", "Trước 28/01/2027.", "Trước [-31/01/2027-][+28/01/2027+]."),
        ("Chi bộ đồng ý.", "Chi bộ không đồng ý.", "Chi bộ [+không +]đồng ý."),
        ("Lo cho bản.", "Lo cho bạn.", "Lo cho [-bản-][+bạn+]."),
        (
            "Giao hội đồng quản trị.",
            "Giao các đồng chí.",
            "Giao [-hội đồng quản trị-][+các đồng chí+].",
        ),
    ],
)
def test_diff_marks_whole_words_as_deleted_or_inserted(old: str, new: str, marked: str) -> None:
    assert "".join(MARKS[run.kind].format(run.text) for run in word_runs(old, new)) == marked


def test_word_diff_reconstructs_both_texts_exactly() -> None:
    chance = random.Random(29)
    pieces = ["đồng", "chí", "bản", "500.000", ",", ".", " ", " ", " ", "\n", "\n\n", "-", "95%"]
    for _ in range(1000):
        old, new = ("".join(chance.choices(pieces, k=chance.randrange(20))) for _ in "ab")
        runs = word_runs(old, new)
        assert "".join(run.text for run in runs if run.kind != "inserted") == old
        assert "".join(run.text for run in runs if run.kind != "deleted") == new


def test_diff_detects_inserted_deleted_and_moved_parts() -> None:
    a, b, c, d, new = (Part(name, "point", name) for name in ("a", "b", "c", "d", "new"))
    changes = difference(ResolutionText("", (a, b, c, d)), ResolutionText("", (b, d, new, a)))
    assert [(part.row.id, part.change, part.moved) for part in changes.parts] == [
        ("b", "kept", False),
        ("c", "deleted", False),
        ("d", "kept", False),
        ("new", "inserted", False),
        ("a", "kept", True),
    ]


def test_diff_marks_task_changed_when_only_deadline_differs() -> None:
    later = replace(TEXT.tasks[0], due="2027-01-01")
    first, second = difference(TEXT, replace(TEXT, tasks=(later,))).tasks
    assert (first.change, first.old, second.change) == ("changed", TEXT.tasks[0], "deleted")
