"""A stored sentence has the English that it had before it was stored."""

import re
from collections.abc import Callable

import pytest
from pydantic import TypeAdapter

from server.base import interface_text
from server.base.texts import fill, stored_text, template, templates
from server.documents.issuing.kinds import stored_title
from server.documents.issuing.stored_findings import stored_finding
from server.notebook.notices.wording import notice_text
from server.verify import catalogue
from voting.stored_english import Template, recognise
from voting.translatable import choose_plurals, translate

Reader = tuple[Callable[[str], str], list[Template]]
PARAMETER = re.compile(r"\{(\w+)[^}]*\}")


def field(annotation: object, *prefixes: str) -> Reader:
    return TypeAdapter[str](annotation).validate_python, templates(*prefixes)


def table(*prefixes: str) -> Reader:
    return lambda text: stored_text(text, *prefixes), templates(*prefixes)


def received(*files: str) -> Reader:
    known = [row for file in files for row in catalogue.templates(file)]
    return lambda text: recognise(text, lambda: known), known


READERS: dict[str, Reader] = {
    "approval": field(
        interface_text.ApprovalSubject, "approval.", "roster.approval.", "list.proposal.", "role."
    ),
    "device": field(interface_text.DeviceName, "device."),
    "fixity": field(interface_text.FixityFault, "archive.fault."),
    "message": field(interface_text.MessageError, "outgoing.error."),
    "outbox": field(
        interface_text.OutboxError,
        *("outbox.error.", "submission.error.", "submission.handover.", "issuing.sending."),
        *("vault.waits.", "recovery.", "refused."),
    ),
    "box": table("box_problem.", "trustee."),
    "title": (stored_title, templates("issuing.")),
    "finding": (
        stored_finding,
        catalogue.templates("issuing") + templates("signatures.fault.", "signatures.hint."),
    ),
    "rule": table("rule_value.", "rule_number.", "course.step"),
    "time": table("time."),
    "office": table("office_title."),
    "security_log": table("security_log.fault.", "security_log.restored"),
    "answers": received("answers"),
    "facts": received("facts", "session"),
}


def filled(text: str, value: str) -> str:
    params = {name: value.replace("#", name) for name in PARAMETER.findall(text)}
    return fill(PARAMETER.sub(r"{\1}", choose_plurals(text, params)), params)


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("value", ["TS. Lê # {x}", "# bí thư", "1"])
def test_every_template_keeps_its_english_and_its_parameters(reader: str, value: str) -> None:
    read, known = READERS[reader]
    never_stored = template("refused.dues_changed")  # only a space separates its parameters
    pairs = [(filled(vi, value), filled(en, value)) for vi, en in known if vi != never_stored]
    assert pairs
    assert not [(got, en) for vi, en in pairs if (got := translate(read(vi), "en")) != en]


@pytest.mark.parametrize("typed", ["Họp 90 phút ít nhất một lần: 5", "năm nay có sáng kiến: 5"])
def test_a_rulings_own_criteria_are_not_translated(typed: str) -> None:
    params = dict.fromkeys(("rule", "before", "day", "document", "by"), "1") | {"value": typed}
    assert typed in translate(notice_text("rule_changed", params), "en")
