"""HTTP handlers with which a cell's leaders run the yearly review and edit the year's summary."""

from dataclasses import replace
from datetime import datetime, time, timedelta

from starlette.responses import Response

from server.base.errors import BadInput, Conflict, NotFound
from server.base.names import committee_heading
from server.base.revisions import require_revision, revision_of
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM
from server.documents.issuing.files import TYPES
from server.documents.render.pdf import render_pdf
from server.http.call import Call
from server.http.files import download_name
from server.notebook.record.queries import log_reading
from server.notebook.review import assessments, models, queries, summary
from server.notebook.review.figures import YearFigures, load_figures
from server.notebook.review.tables import YearlyReviewRow
from server.session.minutes.document import Document
from server.store.accounts import people
from server.store.database import Connection

YEARS_BACK = 10
LATEST_DEADLINE = timedelta(days=366)


def _render_docx(document: Document, at: datetime) -> bytes:
    from server.documents.render.docx import render_docx  # slow to import, and seldom needed

    return render_docx(document, at)


_RENDERERS = {"docx": _render_docx, "pdf": render_pdf}


def _cell_and_year(call: Call) -> tuple[str, int]:
    """Returns the cell id and year in the URL path. Raises NotFound for a year out of range."""
    now = call.actor.today.year
    if call.path["year"] not in map(str, range(now - YEARS_BACK, now + 1)):
        raise NotFound
    return call.path["cell_id"], int(call.path["year"])


async def show_review(call: Call) -> models.YearReview:
    return await call.services.database.read(_review, call)


def _review(conn: Connection, call: Call) -> models.YearReview:
    cell_id, year = _cell_and_year(call)
    review = queries.review(conn, cell_id, year)
    session = queries.review_session(conn, cell_id, year)
    rows = queries.assessments(conn, cell_id, year)
    due_on = review.due_on if review else None
    member_lines = [
        models.Assessed(
            member_id=member.id,
            name=member.name,
            on_paper=member.id in rows and rows[member.id].on_paper,
            handed_at=rows[member.id].handed_at if member.id in rows else None,
        )
        for member in assessments.assessed_members(conn, cell_id, year, call.actor.today)
    ]
    return models.YearReview(
        year=year,
        due_on=due_on,
        barred=assessments.is_barred(conn, cell_id, call.actor.today),
        people=member_lines,
        session=models.ReviewSession.from_row(session, closed=bool(session.opened_at))
        if session
        else None,
        revision=revision_of(due_on),
    )


async def set_deadline(call: Call[models.ReviewDeadlineBody]) -> models.YearReview:
    """Opens the cell's yearly review with a deadline for self-assessments, or moves that date."""
    cell_id, year = _cell_and_year(call)
    today = call.actor.today
    if not today <= call.body.due_on <= today + LATEST_DEADLINE:
        raise BadInput("review_deadline")

    def put(conn: Connection) -> None:
        people.lock_cell(conn, cell_id)
        existing_review = queries.review(conn, cell_id, year)
        latest_review = queries.latest_review(conn, cell_id)
        require_revision(
            call.body.revision, revision_of(existing_review.due_on if existing_review else None)
        )
        if latest_review and latest_review.year > year:
            raise Conflict("review_later_year", year=latest_review.year)
        if assessments.is_closed(conn, cell_id, year):
            raise Conflict("assessment_closed")
        opened_at = existing_review.opened_at if existing_review else call.now
        queries.put_review(conn, YearlyReviewRow(cell_id, year, call.body.due_on, opened_at))

    await call.services.database.write(put)
    return await show_review(call)


async def note_paper(call: Call[models.PaperReceivedBody]) -> models.YearReview:
    """Sets or clears the mark that a member handed in their self-assessment on paper."""
    cell_id, year = _cell_and_year(call)
    body = call.body

    def note(conn: Connection) -> None:
        people.lock_cell(conn, cell_id)
        is_assessed = assessments.is_assessed(conn, cell_id, body.member_id, year, call.actor.today)
        if not is_assessed or queries.review(conn, cell_id, year) is None:
            raise NotFound
        row = queries.assessment(conn, body.member_id, year)
        queries.put_assessment(conn, replace(row, on_paper=body.received))

    await call.services.database.write(note)
    return await show_review(call)


async def read_assessment(call: Call) -> models.HandedAssessment:
    """Returns a submitted self-assessment, never a draft. The member can see who read it."""
    cell_id, year = _cell_and_year(call)

    def read(conn: Connection) -> models.HandedAssessment:
        member = people.member_by_id(conn, call.path["member_id"])
        if member is None or member.cell_id != cell_id:
            raise NotFound
        if member.left_at and member.left_at.year <= year:
            raise NotFound
        if assessments.is_barred(conn, cell_id, call.actor.today):
            raise Conflict("assessment_barred")
        row = queries.assessment(conn, member.id, year)
        if row.handed_at is None:
            raise NotFound
        if not row.handed:
            raise NotFound("assessment_erased")
        log_reading(conn, member.id, call.account_id, call.now)
        text = models.AssessmentText.model_validate(row.handed)
        return models.HandedAssessment(name=member.name, handed_at=row.handed_at, text=text)

    return await call.services.database.write(read)


async def show_summary(call: Call) -> models.YearSummary:
    return (await call.services.database.read(_summary, call))[0]


def _summary(conn: Connection, call: Call) -> tuple[models.YearSummary, YearFigures]:
    cell_id, year = _cell_and_year(call)
    figures = load_figures(conn, cell_id, year, call.actor.today)
    edited_sections = queries.changed_sections(conn, cell_id, year)
    sections = [
        models.SummarySection(
            key=key,
            heading=summary.text(f"heading.{key}"),
            text=edited_sections.get(key, drafted),
            drafted=drafted,
        )
        for key, drafted in summary.drafted_sections(figures).items()
    ]
    revision = revision_of([section.text for section in sections])
    return models.YearSummary(sections=sections, revision=revision), figures


async def save_summary(call: Call[models.YearSummaryBody]) -> models.YearSummary:
    """Saves edited sections of the yearly summary. Unedited ones stay generated from the data."""
    cell_id, year = _cell_and_year(call)

    def save(conn: Connection) -> None:
        people.lock_cell(conn, cell_id)
        current_summary, _ = _summary(conn, call)
        require_revision(call.body.revision, current_summary.revision)
        submitted_texts = (
            (section, call.body.sections.get(section.key, section.text))
            for section in current_summary.sections
        )
        edited_sections: dict[str, str] = {
            section.key: text for section, text in submitted_texts if text != section.drafted
        }
        queries.put_sections(conn, cell_id, year, edited_sections)

    await call.services.database.write(save)
    return await show_summary(call)


async def download_summary(call: Call) -> Response:
    """Returns the cell's yearly summary as a DOCX or PDF download.

    The file carries no time of day, so that repeated downloads have the same hash.
    """
    form = call.path["form"]
    today = datetime.combine(call.actor.today, time(), VIETNAM)
    if form not in _RENDERERS:
        raise NotFound
    document = await call.services.database.read(_document, call, today)
    data = await in_thread_pool(_RENDERERS[form], document, today)
    name = download_name(f"tong ket {call.path['year']}", form)
    disposition = f'attachment; filename="{name}"'
    headers = {"Content-Disposition": disposition, "Cache-Control": "no-store"}
    return Response(data, headers=headers, media_type=TYPES[form])


def _document(conn: Connection, call: Call, today: datetime) -> Document:
    year_summary, figures = _summary(conn, call)
    cell = people.cell_by_id(conn, call.path["cell_id"])
    assert cell is not None
    sections = {section.key: section.text for section in year_summary.sections}
    committee = committee_heading(cell.committee)
    return summary.summary_document(figures, sections, cell.name, committee, today)
