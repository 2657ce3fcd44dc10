"""Demo data from between sessions: admission dates, dues, notices, opinions and replies."""

from datetime import date, datetime, timedelta

from server.accounts.messages.member_notices import publish
from server.accounts.people.party_dates import months_after
from server.base.keys import new_id
from server.meeting.convening.queries import summonses
from server.notebook.dues import queries as dues_queries
from server.notebook.dues.tables import DuesMarkRow
from server.notebook.notices import queries as notices_queries
from server.notebook.opinions import queries as opinions_queries
from server.notebook.opinions.tables import CellOpinionRow
from server.store.accounts import people
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.messages import CellNoticeRow

SECRETARY, ELDEST = "Lò Văn Chung", "Lường Thị Sen"
UNPAID = 4  # members, in the present month
NOTICE = (
    "Dọn đường bản sáng thứ Bảy",
    "Mời các đồng chí có mặt ở nhà văn hóa lúc 7 giờ, mang theo cuốc và chổi.",
)
QUESTION = "Bao giờ khu Nà Lúa trên có nước sạch? Bà con hỏi tôi nhiều lần rồi."
SILENT = 4  # members who have not replied to the summons, besides the eldest
ABSENCE = "Đưa mẹ đi khám ở bệnh viện tỉnh"


def store_replies(conn: Connection, session_id: str, now: datetime) -> None:
    """Stores demo replies to a summons: most attend, one is absent, the eldest has none yet."""
    rows = [row for row in convening.summonses(conn, session_id) if row.name != ELDEST]
    *coming, absent = sorted(rows, key=lambda row: row.name != SECRETARY)[:-SILENT]
    for row in (*coming, absent):
        reply, reason = ("absent", ABSENCE) if row is absent else ("coming", "")
        summonses.reply(conn, session_id, row.member_id, reply, reason, "")
        convening.mark_summons_seen(conn, session_id, row.member_id, now)


def store_between_sessions(conn: Connection, cell_id: str, now: datetime, months: int) -> None:
    members = people.current_members(conn, cell_id)
    secretary_id = next(str(member.account_id) for member in members if member.name == SECRETARY)
    for index, member in enumerate(members):
        admitted_on = _admission(member.name, member.kind, index, now.date())
        official_on = months_after(admitted_on, 12) if member.kind == "official" else None
        dates = {"admitted_on": admitted_on, "official_on": official_on}
        people.change_member(conn, member.id, dates)
        for months_ago in range(1 if index >= len(members) - UNPAID else 0, months + 1):
            year, month = divmod(now.year * 12 + now.month - 1 - months_ago, 12)
            if (year, month + 1) >= (admitted_on.year, admitted_on.month):
                paid = DuesMarkRow(member.id, f"{year}-{month + 1:02}", "paid", secretary_id, now)
                dues_queries.put_mark(conn, paid)
    cell = people.cell_by_id(conn, cell_id)
    assert cell is not None
    notice = CellNoticeRow(new_id(), cell_id, "", cell.name, SECRETARY, *NOTICE, now)
    readers = [member for member in members if member.name != SECRETARY]
    publish(conn, notice, [member.id for member in readers], now)
    for member in readers[::2]:
        if member.name != ELDEST:
            notices_queries.mark_read(conn, notice.id, member.id, now)
    opinions_queries.create(conn, CellOpinionRow(new_id(), members[-1].id, QUESTION, now))


def _admission(name: str, kind: str, index: int, today: date) -> date:
    """Picks a demo admission date: probation nearly over, or 52 years ago for the eldest."""
    if kind != "official":
        return today - timedelta(days=345 - index)
    if name == ELDEST:
        return today - timedelta(days=52 * 365)
    return today - timedelta(days=800 + 400 * index)
