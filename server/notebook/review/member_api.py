"""HTTP handlers for a member's own self-assessment."""

from dataclasses import replace

from server.base.errors import BadInput, Conflict
from server.base.revisions import require_revision, revision_of
from server.http.call import Call
from server.notebook.review import assessments, queries
from server.notebook.review.models import AssessmentBody, AssessmentText, MyReview, OwnAssessment
from server.store.accounts import people
from server.store.database import Connection


async def show_own(call: Call) -> MyReview:
    return MyReview(assessment=await call.services.database.read(_own_assessment, call))


def _own_assessment(conn: Connection, call: Call) -> OwnAssessment | None:
    review = queries.latest_review(conn, call.path["cell_id"])
    member = people.member_by_id(conn, call.member_id)
    if review is None or member is None or review.due_on < call.actor.today - assessments.RETENTION:
        return None
    today = call.actor.today
    row = queries.assessment(conn, member.id, review.year)
    is_barred = assessments.is_barred(conn, member.cell_id, today)
    is_expected = assessments.is_assessed(conn, member.cell_id, member.id, review.year, today)
    is_owed = is_expected and not assessments.is_handed_in(row)
    return OwnAssessment(
        year=review.year,
        due_on=review.due_on,
        due=is_owed and assessments.is_collecting(conn, review, today),
        expected=is_expected,
        barred=is_barred,
        closed=assessments.is_closed(conn, review.cell_id, review.year),
        on_paper=row.on_paper,
        handed_at=row.handed_at,
        changed=row.handed_at is not None and row.draft != row.handed,
        text=AssessmentText.model_validate({} if is_barred else row.draft),
        revision=revision_of(review.year, {} if is_barred else row.draft),
    )


async def save_own(call: Call[AssessmentBody]) -> MyReview:
    """Saves the caller's draft self-assessment and submits it if asked, even past the deadline."""
    body = call.body

    def save(conn: Connection) -> None:
        people.lock_cell(conn, call.path["cell_id"])
        assessment = _own_assessment(conn, call)
        if assessment is None or not assessment.expected:
            raise Conflict("assessment_not_asked")
        if assessment.barred:
            raise Conflict("assessment_barred")
        if assessment.closed:
            raise Conflict("assessment_closed")
        require_revision(body.revision, assessment.revision)
        text = body.text
        row = queries.assessment(conn, call.member_id, assessment.year)
        row = replace(row, draft=text.model_dump())
        if body.hand_in:
            if not (text.strengths and text.shortcomings and text.level):
                raise BadInput("assessment_incomplete")
            row = replace(row, handed=row.draft, handed_at=call.now)
        queries.put_assessment(conn, row)

    await call.services.database.write(save)
    return await show_own(call)
