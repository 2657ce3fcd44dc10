"""HTTP handlers that show and edit a cell's dues record, and summarise it for a session."""

from datetime import date, timedelta

from server.base.errors import BadInput, Conflict, NotFound
from server.base.months import month_of
from server.base.texts import say
from server.http.call import Call
from server.notebook.dues import queries
from server.notebook.dues.ledger import owing_members, paid_count
from server.notebook.dues.models import DuesBody, DuesLine, DuesReading, DuesYear
from server.notebook.dues.tables import DuesMarkRow
from server.store.accounts import people
from server.store.accounts.member_periods import cell_histories
from server.store.caller import Actor
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.people import MemberRow
from voting.kinds import REGULAR

FIRST_YEAR = 2000


async def show_year(call: Call) -> DuesYear:
    return await call.services.database.read(
        _year, call.actor, call.path["cell_id"], _path_year(call)
    )


async def record(call: Call[DuesBody]) -> DuesYear:
    """Saves dues changes atomically. Two leaders conflict only on the same member and month."""
    cell_id = call.path["cell_id"]
    year = _path_year(call)
    return await call.services.database.write(_record, call.actor, cell_id, year, call.body)


async def show_reading(call: Call) -> DuesReading:
    """Returns the dues summary for the minutes. It has no names, as the committee reads them."""
    return DuesReading(
        sentence=await call.services.database.read(_sentence, call.path["session_id"])
    )


def _path_year(call: Call) -> int:
    """Parses the year in the URL path, which may be `now`."""
    last = call.actor.today.year + 1
    if call.path["year"] == "now":
        return last - 1
    if call.path["year"] not in map(str, range(FIRST_YEAR, last + 1)):
        raise BadInput("dues_year", first=FIRST_YEAR, last=last)
    return int(call.path["year"])


def _last_month(member: MemberRow, year: int) -> int:
    """Returns the member's last month in the cell in `year`; 0 if they left in an earlier year."""
    if member.left_at is None or member.left_at.year > year:
        return 12
    return member.left_at.month if member.left_at.year == year else 0


def _year(conn: Connection, actor: Actor, cell_id: str, year: int) -> DuesYear:
    histories = cell_histories(conn, cell_id)
    months = [f"{year}-{n:02d}" for n in range(1, 13)]
    rows = queries.marks_of_cell(conn, cell_id, f"{year - 1}-01", months[-1])
    marks = {(row.member_id, row.month): row.mark for row in rows}
    before = {row.member_id: row.mark for row in rows if row.month < months[0]}
    marked = {row.member_id for row in rows if row.month >= months[0]}
    owing = [owing_members(histories, month) for month in months]
    lines = [
        DuesLine(
            id=member.id,
            name=member.name,
            months=[marks.get((member.id, month), "unpaid") for month in months],
            owed=[member.id in ids for ids in owing],
            last_month=_last_month(member, year),
            exempt_before=before.get(member.id) == "exempt",
        )
        for member in (history.member for history in histories)
        if _last_month(member, year) or member.id in marked
    ]
    today = actor.today
    return DuesYear(year=year, this_year=today.year, this_month=today.month, members=lines)


def _record(conn: Connection, actor: Actor, cell_id: str, year: int, body: DuesBody) -> DuesYear:
    people.lock_cell(conn, cell_id)
    lines = {line.id: line for line in _year(conn, actor, cell_id, year).members}
    for change in body.changes:
        line = lines.get(change.member_id)
        month = f"{year}-{change.month:02d}"
        if line is None:
            raise BadInput("dues_member")
        stored = line.months[change.month - 1]
        if stored == change.state:
            continue  # sent again, or entered by the other leader too
        if stored != change.before:
            label = say(f"dues.state.{stored}")
            raise Conflict("dues_changed", name=line.name, month=change.month, state=label)
        if change.state == "unpaid":
            queries.clear_mark(conn, line.id, month)
        elif change.month > line.last_month:
            raise BadInput("dues_left", name=line.name, month=change.month)
        else:
            by = actor.required_account_id
            queries.put_mark(conn, DuesMarkRow(line.id, month, change.state, by, actor.now))
    return _year(conn, actor, cell_id, year)


def _sentence(conn: Connection, session_id: str) -> str:
    """Summarises the dues paid for the session's month and the month before.

    Omits months with no record, and a fully paid previous month if the current one has a record.
    """
    session = convening.session_by_id(conn, session_id)
    if session is None:
        raise NotFound
    if session.kind not in REGULAR:
        return ""
    day = date.fromisoformat(f"{session.month}-01")
    parts: list[str] = []
    for when in (day, day - timedelta(days=1)):
        count = paid_count(conn, session.cell_id, month_of(when))
        if (count.paid or count.exempt) and (count.unpaid or not parts):
            exempt = say("dues.exempt", n=count.exempt) if count.exempt else ""
            dues_sentence = say(
                "dues.reading",
                month=when.month,
                year=when.year,
                paid=count.paid,
                owing=count.owing,
                exempt=exempt,
            )
            parts.insert(0, dues_sentence)
    return " ".join(parts)
