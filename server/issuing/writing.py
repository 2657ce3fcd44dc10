"""Saves the secretary's draft of a document and freezes it as an immutable version."""

from dataclasses import replace
from datetime import datetime

from server.aside import aside
from server.caller import Actor
from server.core import CoreServices
from server.http.errors import BadInput, Conflict
from server.issuing.drafting import Issue, drafted, line_of, places
from server.issuing.folder import Folder
from server.issuing.kinds import ANNEXES, Course, kind_of, signers_of, title_of
from server.issuing.models import IssueBody, WritingBody, WritingPlace
from server.issuing.record import MOST_VERSIONS, Record, of_unsigned
from server.minutes.numbers import register_years
from server.reports.html import html
from server.reports.pdf import pdf
from server.search.issued import index_issued
from server.store import issuing as store
from server.store.database import Connection
from server.store.rulings import rules_on
from server.texts import say
from server.written import one_line, paragraphs

# Characters and lines. Recipients stand beside the signature, on one page with it.
MOST, MOST_OF = (20_000, 400), {"subject": (400, 4), "recipients": (600, 12)}


def written(folder: Folder, name: str) -> list[WritingPlace]:
    texts = folder.drafts[name]["texts"] if name in folder.drafts else {}
    return [
        WritingPlace(
            key=one.key,
            label=say(f"issuing.place.{one.key}"),
            text=texts.get(one.key, one.proposed),
            most=MOST_OF.get(one.key, MOST)[0],
        )
        for one in places(folder.course, name)
    ]


def within_limits(key: str, words: str) -> bool:
    most, lines = MOST_OF.get(key, MOST)
    return len(words) <= most and len(words.splitlines()) <= lines


async def write(services: CoreServices, folder: Folder, name: str, body: WritingBody) -> None:
    """Raises BadInput; Conflict when somebody else has written since it was read."""
    texts = {one.key: one.text for one in written(folder, name)}
    for key, words in body.texts.items():
        if key not in texts:
            raise BadInput("issue_place")
        if not within_limits(key, words):
            most, lines = MOST_OF.get(key, MOST)
            raise BadInput("issue_long", place=say(f"issuing.place.{key}"), most=most, lines=lines)
        texts[key] = paragraphs(words)
    if name in folder.drafts and folder.drafts[name]["texts"] == texts:
        return  # sent again, because the answer was lost
    session_id = folder.course.state.session
    if not await services.database.write(store.put_draft, session_id, name, body.revision, texts):
        raise Conflict("issue_changed")


def next_issue(folder: Folder, name: str, now: datetime, reason: str = "…") -> Issue:
    """The version that the draft would make now. Raises Conflict if nobody could sign it."""
    signers = signers_of(folder.course, name, folder.leaders)
    if not signers:
        raise Conflict("issue_nobody")
    taken = folder.drafts[name]["number"] if name in folder.drafts else None
    number = dict(folder.course.state.numbers).get(name) or taken
    texts = {one.key: one.text for one in written(folder, name)}
    version, at = len(folder.versions[name]) + 1, now.replace(microsecond=0)
    return Issue(name, version, number, at, signers, texts, reason if version > 1 else "")


async def fix(
    services: CoreServices, actor: Actor, folder: Folder, name: str, body: IssueBody
) -> None:
    """Numbers the draft and makes its files. Raises BadInput, Conflict."""
    issue, course = next_issue(folder, name, actor.now, one_line(body.reason)), folder.course
    if issue.version != body.version:
        raise Conflict("issue_changed")
    if issue.version > MOST_VERSIONS:
        raise Conflict("issue_versions", most=MOST_VERSIONS)
    if issue.version > 1 and not issue.reason:
        raise BadInput("issue_reason")
    issue = await services.database.write(_numbered, actor, course, issue, body.revision)
    files, (seq, head) = await aside(_forms, course, issue), line_of(course)
    record = Record(
        session=course.state.session,
        name=name,
        version=issue.version,
        title=title_of(name),
        number=issue.number,
        issued_at=issue.at,
        seq=seq,
        head=head,
        texts=dict(issue.texts),
        reason=issue.reason,
        signers=issue.signers,
        **of_unsigned(files["pdf"]),
    )
    for form, data in files.items():
        await services.blobs.put(record.blob(form), data)
    values = record.columns(store.OURS, record.sealed(services.keys.seal)) | {"findings": []}

    def keep(conn: Connection) -> None:
        if not store.put(conn, None, values):
            raise Conflict("issue_changed")
        index_issued(conn, store.OURS, record.session)
        actor.audit(conn, "issued.fix", f"{record.title}: {course.state.convened.title}")

    await services.database.write(keep)


def _numbered(conn: Connection, actor: Actor, course: Course, issue: Issue, read: int) -> Issue:
    """The number stays with the draft: a failure after this leaves no gap in the register."""
    session_id, cell_id = course.state.session, course.state.convened.cell_id
    draft = store.drafts(conn, session_id).get(issue.name)
    if read != (draft["revision"] if draft else 0):
        raise Conflict("issue_changed")
    if draft is None:
        store.put_draft(conn, session_id, issue.name, 0, issue.texts)
    if issue.number or issue.name in ANNEXES:
        return issue
    years = register_years(rules_on(conn, actor.today), actor.now)
    kind = "notice" if issue.name == "summons" else kind_of(issue.name)
    return replace(
        issue, number=store.number_of(conn, session_id, issue.name, cell_id, years, kind)
    )


def _forms(course: Course, issue: Issue) -> dict[str, bytes]:
    from server.reports.docx import docx

    document = drafted(course, issue)
    return {
        "pdf": pdf(document, issue.at),
        "html": html(document),
        "docx": docx(document, issue.at),
    }
