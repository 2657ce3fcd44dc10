"""Every typed text is printed under its origin, in every document."""

import re
from collections.abc import Iterator
from html import unescape

import pytest

from server.base.texts import say
from server.documents.issuing.drafting import draft_document, sealed_document
from server.documents.issuing.kinds import IN_SEALED_REPORT, fold_history, issuable_names, kind_of
from server.documents.render.html import render_html
from server.session.minutes.origins import said_by_chair
from tests.server.documents.issuing.voted import version_of
from tests.server.documents.marked_session import (
    CHAIR,
    SECRETARY,
    TEXT_FIELDS,
    marked_session,
    marker,
)
from tests.support.meeting import Meeting

VOTED, PROPOSED = "voted", "quoted"
SAID, NOTED, OWN = "lời chủ trì", "{typist} ghi", "tự ghi"
UNVOTED = ", không qua biểu quyết"
RECORD = {"minutes", "report"}
VOTES = RECORD | {"tally"}
TASKS = RECORD | {"conclusion", "notice"}
INTRODUCTIONS = VOTES | TASKS | {"resolution", "attendance"}
ENDINGS = ("close", "adjourn", "abandon", "end-leaderless")

# For each marker: its origin as wording 3 prints it, and the documents that print it.
FIELDS: dict[str, tuple[str, set[str]]] = {
    "mark-absent.reason": ("ghi khi điểm danh", {"minutes", "attendance"}),
    "explain-absence.reason": (NOTED, set()),
    "remove.reason": (SAID, RECORD | {"attendance"}),
    "note-standing.document": (NOTED, INTRODUCTIONS),
    "finish-item.conclusion": (SAID + UNVOTED, RECORD | {"conclusion"}),
    "conclude.text": (SAID + UNVOTED, RECORD | {"conclusion"}),
    "add-item.title": (SAID, RECORD | {"conclusion"}),
    "postpone-item.reason": (SAID, {"minutes"}),
    "note.text": (NOTED + UNVOTED, RECORD | {"conclusion"}),
    "correct-note.text": (NOTED + UNVOTED, TASKS),
    "give-task.text": (NOTED + UNVOTED, TASKS),
    "review-task.result": (NOTED + UNVOTED, RECORD),
    "petition.text": (NOTED + UNVOTED, RECORD),
    "reserve-opinion.text": (OWN, RECORD),
    "object.text": (OWN, VOTES),
    "say.text": (OWN, set()),
    "propose-motion.text": (VOTED, VOTES | {"decision", "notice"}),
    "propose-motion.why_ordinary": (SAID, VOTES),
    "void-vote.reason": (SAID, VOTES),
    **{
        f"{command}.{field}": (SAID, VOTES)
        for command in ("open-vote", "repeat-vote", "put-amendment", "put-point", "put-draft")
        for field in ("why_ordinary", "why_unheard")
    },
    "edit-draft.text.title": (VOTED, VOTES | {"resolution", "notice"}),
    "edit-draft.text.parts.text": (VOTED, RECORD | {"resolution"}),
    "edit-draft.text.parts.label": (VOTED, RECORD | {"resolution"}),
    "edit-draft.text.parts.rows.text": (VOTED, RECORD | {"resolution"}),
    "edit-draft.text.tasks.text": (VOTED, TASKS | {"resolution"}),
    "edit-draft.reason": (NOTED + UNVOTED, RECORD),
    "propose-amendment.text": (PROPOSED, VOTES),
    "adjourn.reason": (SAID, INTRODUCTIONS),
    "abandon.reason": (SAID, INTRODUCTIONS),
    "end-leaderless.reason": ("thư ký ghi", INTRODUCTIONS),
    "correct-report.text": ("ghi thêm sau hội nghị" + UNVOTED, {"addendum"}),
}
SECOND_USES = {
    "undone removal": (SAID, RECORD),
    "replaced conclusion": (SAID + UNVOTED, set()),
    "left early": (NOTED, {"minutes", "attendance"}),
    "dictated opinion": (NOTED, RECORD),
    "failed motion": (PROPOSED, VOTES),
    "deleted point": (PROPOSED, VOTES),
}


def pages_of(m: Meeting) -> Iterator[tuple[str, str]]:
    history = fold_history(m.entries)
    for name in issuable_names(history):
        if name in IN_SEALED_REPORT:
            document = sealed_document(name, history)
        else:
            document = draft_document(history, version_of(history, {}, name))
        yield kind_of(name), unescape(render_html(document).decode())


def printed_origins(page: str, field: str) -> Iterator[str]:
    """Yields the label of each occurrence; without one, whether it is quoted or looks voted."""
    for found in re.finditer(re.escape(marker(field)), page):
        before = re.search(r"(?:\((?!bản số)([^()]*)\): )?“[^“”<]*$", page[: found.start()][-200:])
        after = re.match(r"[^“”<]*”(?: \((?!bản số)([^()]*)\))?", page[found.end() :])
        yield (after[1] or before[1] or PROPOSED) if before and after else VOTED


def test_every_text_field_of_every_command_has_an_expected_origin() -> None:
    assert set(FIELDS) == TEXT_FIELDS


@pytest.mark.usefixtures("wording_3")
@pytest.mark.parametrize(
    ("typist", "ending"), [(CHAIR, "close"), *((SECRETARY, e) for e in ENDINGS)]
)
def test_each_marker_is_printed_under_its_origin(typist: str, ending: str) -> None:
    pages = list(pages_of(marked_session(typist, ending)))
    role = "chủ trì" if typist == CHAIR else "thư ký"
    for field, (origin, documents) in (FIELDS | SECOND_USES).items():
        if field.partition(".")[0] in set(ENDINGS) - {ending}:
            continue
        printed = {(kind, label) for kind, page in pages for label in printed_origins(page, field)}
        if origin == VOTED:  # the passage on its vote quotes it
            printed = {(kind, VOTED if label == PROPOSED else label) for kind, label in printed}
        assert printed == {(kind, origin.format(typist=role)) for kind in documents}, field


@pytest.mark.parametrize("ending", ENDINGS)
def test_current_wording_quotes_all_unvoted_text_and_drops_none(ending: str) -> None:
    pages = list(pages_of(marked_session(SECRETARY, ending)))
    for field, (origin, documents) in (FIELDS | SECOND_USES).items():
        if field.partition(".")[0] in set(ENDINGS) - {ending}:
            continue
        printed = {(kind, label) for kind, page in pages for label in printed_origins(page, field)}
        assert (VOTED in {label for _, label in printed}) == (origin == VOTED), field
        filed = {kind for kind, _ in printed} & {"minutes", "resolution", "addendum"}
        assert bool(filed) == (bool(documents) or field == "explain-absence.reason"), field


def test_typed_text_cannot_be_formatted_without_its_origin() -> None:
    with pytest.raises(TypeError, match="origin"):
        say("reports.minutes.conclusion", text=said_by_chair("Đã thông qua."))
