"""A session that adopted a draft with sections, points and tasks, and its documents."""

from dataclasses import replace
from datetime import timedelta

from server.documents.issuing.drafting import VersionInput, draft_document, source_log_head
from server.documents.issuing.kinds import SessionHistory, signers_of, title_of
from server.documents.issuing.record import Record, unsigned_file_fields
from server.documents.render.pdf import render_pdf
from server.session.law.drafts import circulate
from server.session.log.resolution import Part, ResolutionText
from server.session.minutes.document import Document
from tests.support.drafting import LEVY, TEXT, adopt, amend, decide
from tests.support.meeting import START, Meeting

CANAL = "Không bán đất mương. Giao đồng chí Hà Thị Mên sửa chưa xong trong ba tuần."
SECTIONED = replace(
    TEXT,
    parts=(
        Part("review", "section", "ĐÁNH GIÁ THÁNG 11"),
        Part("done", "paragraph", "Chi bộ đã hoàn thành 9/10 nhiệm vụ:\n- gieo 12 ha cây vụ đông"),
        Part("plan", "section", "NHIỆM VỤ THÁNG 12"),
        TEXT.parts[0],
        Part("levy", "point", LEVY),
        Part("canal", "point", CANAL),
    ),
)


def due_soon(m: Meeting, text: ResolutionText) -> ResolutionText:
    """Returns the resolution text with its task deadlines set 17 days after the meeting."""
    due = (m.now + timedelta(days=17)).date().isoformat()
    return replace(text, tasks=tuple(replace(task, due=task.due and due) for task in text.tasks))


def adopted(m: Meeting, text: ResolutionText = SECTIONED) -> Meeting:
    """Runs a session that amends the draft by vote, adopts version 2 and closes."""
    m.append(circulate(m.state, "p01", "i2", due_soon(m, text)), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    decide(amend(m).give("p01", "put-amendment", amendment="a1"), passes=True)
    return adopt(m).to_close()


def version_of(
    history: SessionHistory, texts: dict[str, str], name: str = "resolution", version: int = 1
) -> VersionInput:
    signers, reason = signers_of(history, name, ("p01",)), "Sai chính tả" * (version > 1)
    return VersionInput(name, version, 5, START, signers, texts, reason)


def issued(
    history: SessionHistory, issue: VersionInput, printed: Document | None = None
) -> tuple[Record, bytes]:
    """Returns a document's record and PDF as a cell sends them; `printed` forges the pages."""
    pdf, (seq, head) = (
        render_pdf(printed or draft_document(history, issue), issue.at),
        source_log_head(history),
    )
    record = Record(
        session=history.state.session,
        name=issue.name,
        version=issue.version,
        title=title_of(issue.name),
        number=issue.number,
        issued_at=issue.at,
        seq=seq,
        head=head,
        texts=dict(issue.texts),
        reason=issue.reason,
        set_apart=issue.set_apart,
        signers=issue.signers,
        **unsigned_file_fields(pdf),
    )
    return record, pdf
