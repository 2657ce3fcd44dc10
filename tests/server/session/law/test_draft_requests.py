"""How a submitted draft becomes its text."""

import pytest

from server.session.law.draft_requests import DraftTextBody
from server.session.log.resolution import DraftCell, DraftTask, Part


@pytest.mark.parametrize(
    ("filled", "kept"),
    [
        ({}, ()),
        ({"text": "Mua ống"}, (DraftTask("t", None, "Mua ống", None),)),
        ({"person": "p04"}, (DraftTask("t", "p04", "", None),)),
        ({"due": "2026-12-20"}, (DraftTask("t", None, "", "2026-12-20"),)),
    ],
)
def test_task_is_dropped_only_if_all_its_fields_are_empty(filled, kept):
    task = {"id": "t", "person": "", "text": ""} | filled
    assert DraftTextBody(title="", parts=[], tasks=[task]).to_text().tasks == kept


@pytest.mark.parametrize(
    ("filled", "kept"),
    [
        ({}, ()),
        ({"text": "Thu"}, (Part("a", "point", "Thu"),)),
        ({"label": "Điều 1."}, (Part("a", "point", "", None, "Điều 1."),)),
        (
            {"rows": [[{"text": "Thu"}]]},
            (Part("a", "paragraph", "Thu", None, "", ((DraftCell("Thu"),),)),),
        ),
    ],
)
def test_part_is_kept_if_it_has_words_a_label_or_cells(filled, kept):
    part = {"id": "a", "kind": "point", "text": ""} | filled
    assert DraftTextBody(title="", parts=[part]).to_text().parts == kept
