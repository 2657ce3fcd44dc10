"""Alerts a cell's leaders to ending probations, anniversaries and pending roster changes."""

from datetime import date, datetime, timedelta

from server.accounts.identity.access_grants import notify_accounts
from server.accounts.people.party_dates import next_anniversary, probation_ends
from server.base.texts import say
from server.base.times import VIETNAM
from server.notebook.attention import Attention
from server.notebook.roster.proposals import open_proposals
from server.store import key_values
from server.store.accounts import accounts, people
from server.store.accounts.rulings import rules_of_cell
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.people import MemberRow
from voting.translatable import join

PAGE = "/dang-vien"
ANNIVERSARY_NOTICE = timedelta(days=14)
MOST_LINES = 3  # alerts per topic; more are merged into one
REMINDED = "probation/"  # key prefix before a member id; holds the probation end last notified


def roster_attention(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    lines = []
    if proposals := open_proposals(conn, cell_id, today):
        title = say("roster.attention.proposals", n=len(proposals))
        lines.append(Attention(title, say("roster.attention.proposals_detail"), PAGE))
    probations = [
        _member_alert(
            row, say(f"roster.attention.{_tense(ends, today)}", day=_day(ends)), ends < today
        )
        for row, ends in _ending_probations(conn, cell_id, today)
    ]
    coming = [
        (due, member)
        for member in people.current_members(conn, cell_id)
        if (due := next_anniversary(member, today)) and due[0] - today <= ANNIVERSARY_NOTICE
    ]
    anniversaries = [
        _member_alert(member, say("roster.attention.anniversary", years=years, day=f"{day:%d/%m}"))
        for (day, years), member in sorted(coming, key=lambda pair: pair[0])
    ]
    return [
        *lines,
        *_collapse_if_many(probations, "probations"),
        *_collapse_if_many(anniversaries, "anniversaries"),
    ]


async def remind_of_probations(services: CoreServices) -> None:
    """Notifies the cell's leaders once when a member's probation is about to end."""
    now = services.clock()
    if await services.database.read(_probations_to_remind, now):
        await services.database.write(_remind, now)


def _remind(conn: Connection, now: datetime) -> None:
    for member, ends in _probations_to_remind(conn, now):
        words = {"name": member.name, "day": _day(ends), "link": f"{PAGE}/{member.id}"}
        leaders = accounts.leaders_of(conn, member.cell_id)
        notify_accounts(conn, "probation_ends", leaders, words, now)
        key_values.put(conn, REMINDED + member.id, ends.isoformat(), now)


def _probations_to_remind(conn: Connection, now: datetime) -> list[tuple[MemberRow, date]]:
    reminded_dates = key_values.with_prefix(conn, REMINDED)
    today = now.astimezone(VIETNAM).date()
    return [
        (member, end_date)
        for cell in people.cells(conn)
        if cell.probationary and accounts.leaders_of(conn, cell.id)
        for member, end_date in _ending_probations(conn, cell.id, today)
        if reminded_dates.get(member.id) != end_date.isoformat()
    ]


def _ending_probations(conn: Connection, cell_id: str, today: date) -> list[tuple[MemberRow, date]]:
    """Lists the cell's own members whose probation ends soon or has ended, earliest first."""
    rules = rules_of_cell(conn, cell_id, today)
    until = today + timedelta(days=rules.number("probation.remind_days"))
    ending: list[tuple[MemberRow, date]] = [
        (member, ends)
        for member in people.current_members(conn, cell_id)
        if member.temporary != "here" and (ends := probation_ends(member)) and ends <= until
    ]
    return sorted(ending, key=lambda pair: pair[1])


def _member_alert(member: MemberRow, detail: str, urgent: bool = False) -> Attention:
    title = say("roster.attention.member", name=member.name)
    return Attention(title, detail, f"{PAGE}/{member.id}", urgent)


def _collapse_if_many(lines: list[Attention], topic: str) -> list[Attention]:
    if len(lines) <= MOST_LINES:
        return lines
    title = say(f"roster.attention.{topic}", n=len(lines))
    names = join((line.title for line in lines), ", ")
    return [Attention(title, names, PAGE, any(line.urgent for line in lines))]


def _tense(ends: date, today: date) -> str:
    return "probation_ended" if ends < today else "probation_ends"


def _day(day: date) -> str:
    return f"{day:%d/%m/%Y}"
