"""The chair's steps open no vote on a draft resolution that the session does not have."""

from dataclasses import replace

import pytest

from server.session.law.replay import find_breaches
from server.session.log.events import DocumentLine
from server.session.view.models import Act
from tests.server.session.written import minutes_and_report
from tests.support.meeting import AGENDA, Meeting, convened

ADOPTING = "Thông qua Dự thảo nghị quyết tháng của chi bộ"
WORDS = "Làm xong 300 m mương trước Tết"


def at_the_item(motion: str | None, *documents: DocumentLine) -> Meeting:
    items = (AGENDA[0], replace(AGENDA[1], motion=motion), AGENDA[2])
    first = replace(convened(items=items), documents=documents)
    m = Meeting(first).gather().open().roll_call().to_items()
    return m.item("i1").give("p01", "finish-item", item="i1").item("i2")


def offered(m: Meeting) -> Act:
    step = m.view("p01").next
    return step.first or step.act


def stated_and_passed(m: Meeting) -> Meeting:
    stating = offered(m)
    (opening,) = stating.then
    motion = opening.body["motion"]
    m.give("p01", stating.command, **stating.body | {"text": WORDS})
    m.give("p01", opening.command, **opening.body)
    for person in m.state.motions[motion].base.members:
        m.cast(person, "approve", motion)
    return m.give("p01", "close-vote", motion=motion).give("p01", "announce", motion=motion)


@pytest.mark.parametrize("motion", [None, ADOPTING])
def test_chair_is_asked_to_state_the_resolution(motion: str | None) -> None:
    m = at_the_item(motion)
    assert m.view("p01").next.blocked.code == "draft_not_there"
    assert (offered(m).code, offered(m).body["text"]) == ("state_resolution", "")
    stated_and_passed(m)
    assert offered(m).code == "finish_item"
    assert m.view("p02").motion.text == WORDS


def test_documents_have_the_stated_words_and_name_no_draft() -> None:
    m = stated_and_passed(at_the_item(None)).to_close()
    minutes, report = minutes_and_report(m)
    assert WORDS in minutes
    assert "dự thảo" not in (minutes + report).casefold()
    assert list(find_breaches("s1", [entry.logged() for entry in m.entries])) == []


def test_console_refuses_words_that_adopt_the_missing_draft_but_the_law_does_not() -> None:
    m = at_the_item(None)
    body = offered(m).body | {"text": ADOPTING}
    assert m.refused("p01", "propose-motion", **body, warn=True).code == "draft_not_there"
    m.give("p01", "propose-motion", **body).open_vote()


def test_attachment_of_the_item_counts_as_its_draft() -> None:
    file = DocumentLine(
        id="d1",
        item_id="i2",
        name="Dự thảo.docx",
        pages=1,
        size=100,
        sha256="0" * 64,
        uploaded_at=convened().starts_at,
    )
    m = at_the_item(ADOPTING, file)
    assert (offered(m).code, m.view("p01").next.blocked) == ("open_vote", None)
