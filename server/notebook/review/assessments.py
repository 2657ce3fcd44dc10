"""Decides who must submit a self-assessment, by when, and whether it may be submitted online."""

from datetime import date, timedelta

from server.accounts.people.roster import in_roster_order
from server.base.texts import say
from server.base.times import VIETNAM
from server.notebook.attention import Attention
from server.notebook.review import queries
from server.notebook.review.membership import review_day
from server.notebook.review.tables import SelfAssessmentRow, YearlyReviewRow
from server.store.accounts import people
from server.store.accounts.member_history import roster_on
from server.store.accounts.member_periods import cell_histories
from server.store.accounts.rulings import rules_of_cell
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.people import MemberRow
from voting.decision import Content, online_bars

ASKED_AFTER_DEADLINE = timedelta(days=60)  # then no home page asks for a missing one any more
RETENTION = timedelta(days=365)  # of typed texts, after the deadline


def is_barred(conn: Connection, cell_id: str, today: date) -> bool:
    """Checks if the rules forbid personnel matters, and therefore self-assessments, online."""
    return bool(online_bars([Content.PERSONNEL], rules_of_cell(conn, cell_id, today)))


def assessed_members(conn: Connection, cell_id: str, year: int, today: date) -> list[MemberRow]:
    """Lists who is assessed for the year. Exempt members and guests are not."""
    histories = cell_histories(conn, cell_id)
    roster = roster_on(histories, review_day(year, today))
    assessed = {id_ for id_, standing in roster.items() if standing.is_own and not standing.exempt}
    members = [history.member for history in histories if history.member.id in assessed]
    roles = people.roles_of(conn, {member.account_id for member in members if member.account_id})
    return list(in_roster_order(members, roles))


def is_assessed(conn: Connection, cell_id: str, member_id: str, year: int, today: date) -> bool:
    return any(row.id == member_id for row in assessed_members(conn, cell_id, year, today))


def is_closed(conn: Connection, cell_id: str, year: int) -> bool:
    session = queries.review_session(conn, cell_id, year)
    return session is not None and session.opened_at is not None


def is_collecting(conn: Connection, review: YearlyReviewRow, today: date) -> bool:
    in_time = today <= review.due_on + ASKED_AFTER_DEADLINE
    return in_time and not is_closed(conn, review.cell_id, review.year)


def is_handed_in(row: SelfAssessmentRow | None) -> bool:
    return row is not None and (row.on_paper or row.handed_at is not None)


def assessments_missing(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    review = queries.latest_review(conn, cell_id)
    if review is None or not is_collecting(conn, review, today):
        return []
    rows = queries.assessments(conn, cell_id, review.year)
    assessed = assessed_members(conn, cell_id, review.year, today)
    missing = sum(not row.left_at and not is_handed_in(rows.get(row.id)) for row in assessed)
    title = say("review.missing", count=missing)
    detail = say("review.due_on", day=f"{review.due_on:%d/%m/%Y}")
    link = f"/tong-ket?nam={review.year}"
    return [Attention(title, detail, link, today > review.due_on)] if missing else []


async def erase_old_assessments(services: CoreServices) -> None:
    today = services.clock().astimezone(VIETNAM).date()
    await services.database.write(queries.erase_texts, today - RETENTION)
