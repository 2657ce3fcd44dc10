"""Very large and empty sample sessions, and all their documents, for layout tests."""

from collections.abc import Iterator
from dataclasses import replace
from unittest.mock import patch

from server.documents.issuing.drafting import VersionInput, draft_document, editable_texts
from server.documents.issuing.kinds import (
    IN_SEALED_REPORT,
    SessionHistory,
    fold_history,
    issuable_names,
    signers_of,
)
from server.documents.render import pdf
from server.documents.signatures.messages import Signer
from server.session.log.events import AgendaLine
from server.session.minutes.document import Document
from server.session.minutes.minutes import minutes_document, report_document
from tests.support.meeting import START, Meeting, convened, meeting

LONG = "Công Tằng Tôn Nữ Nguyễn Thị Hoàng Phương Thảo"
WRITTEN = 'Làm 300 m mương, #panic("x") <b>&amp; *không* $1$ 🙂.\n- Dòng thứ hai.'
OTHER_LAYOUT = "#set page(margin: (x: 25mm, y: 30mm)); #set text(13pt); #set par(justify: false)"


def set_otherwise(document: Document, rules: str) -> bytes:
    """Renders a document as PDF with extra Typst rules added to the template."""
    typeset, mark = pdf.typeset, b"#let lines("

    def otherwise(source: bytes, *args) -> bytes:
        assert mark in source
        return typeset(source.replace(mark, rules.encode() + b"\n" + mark), *args)

    with patch.object(pdf, "typeset", otherwise):
        return pdf.render_pdf(document, START)


def large() -> Meeting:
    """Returns a session of sixty long-named members and forty votes; the first two pass."""
    items = tuple(
        AgendaLine(
            id=f"i{n}",
            number=n,
            kind="vote",
            title=f"Tu sửa tuyến đường số {n}",
            minutes=2,
            motion=f"Tu sửa tuyến đường số {n} trước mùa mưa",
            decision="resolution" if n == 1 else "ordinary",
        )
        for n in range(1, 41)
    )
    first = convened(official=7, probationary=53, items=items)
    roster = tuple(replace(line, name=f"{LONG} {line.id[1:]}") for line in first.roster)
    cell = "Chi bộ Trường Phổ thông dân tộc bán trú Tiểu học và Trung học cơ sở số 2"
    m = (
        Meeting(replace(first, roster=roster, cell_name=cell))
        .gather()
        .open()
        .roll_call()
        .to_items()
    )
    for n in range(1, 41):
        m.item(f"i{n}").open_vote(f"m{n}")
        first_non_voter = 6 if n < 3 else 1
        for voter in range(1, first_non_voter):
            m.cast(f"p{voter:02}", "approve", f"m{n}")
        m.give("p01", "close-vote", motion=f"m{n}", despite_disconnected=True)
        m.give("p01", "announce", motion=f"m{n}")
        if n == 1:
            m.give("p03", "give-task", person="p04", text="Lập dự toán", due="2026-12-20")
        m.give("p01", "finish-item", item=f"i{n}", conclusion="Làm ngay." if n == 1 else "")
    m.give("p01", "conclude", text="Tập trung thực hiện.").give("p01", "read-minutes")
    return m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")


def empty() -> Meeting:
    """Returns a session without an agenda that is abandoned before the roll call."""
    return meeting(items=()).gather().open().give("p01", "abandon", reason="Mất điện")


def documents(m: Meeting) -> Iterator[tuple[Document, tuple[Signer, ...]]]:
    for history in (fold_history(m.entries[:1]), fold_history(m.entries)):
        for name in issuable_names(history):
            signers = signers_of(history, name, ("p01", "p02"))
            yield _document(history, name, signers), signers


def _document(history: SessionHistory, name: str, signers: tuple[Signer, ...]) -> Document:
    if name in IN_SEALED_REPORT:
        return (
            minutes_document(history.ended, history.read)
            if name == "minutes"
            else report_document(history.ended)
        )
    texts = {field.key: field.proposed or WRITTEN for field in editable_texts(history, name)}
    return draft_document(history, VersionInput(name, 1, 5, START, signers, texts))
