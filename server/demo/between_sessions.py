"""What the demo's cell has done between its past sessions: dates, dues, notices, opinions."""

from datetime import date, datetime, timedelta

from server.accounts.messages.member_notices import publish
from server.accounts.people.party_dates import months_after
from server.base.keys import new_id
from server.store.accounts import people
from server.store.database import Connection
from server.store.meeting import convening, summonses
from server.store.notebook import dues, notices, opinions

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
    """Most will come, and one asks to be absent. The eldest's reply is left to the visitor."""
    rows = [one for one in convening.summonses(conn, session_id) if one.name != ELDEST]
    *coming, absent = sorted(rows, key=lambda one: one.name != SECRETARY)[:-SILENT]
    for one in (*coming, absent):
        reply, reason = ("absent", ABSENCE) if one is absent else ("coming", "")
        summonses.reply(conn, session_id, one.member_id, reply, reason, "")
        convening.mark_summons_seen(conn, session_id, one.member_id, now)


def store_between_sessions(conn: Connection, cell_id: str, now: datetime, months: int) -> None:
    members = people.current_members(conn, cell_id)
    by = next(str(member.account_id) for member in members if member.name == SECRETARY)
    for place, member in enumerate(members):
        admitted_on = _admission(member.name, member.kind, place, now.date())
        official_on = months_after(admitted_on, 12) if member.kind == "official" else None
        dates = {"admitted_on": admitted_on, "official_on": official_on}
        people.change_member(conn, member.id, dates)
        for back in range(1 if place >= len(members) - UNPAID else 0, months + 1):
            year, month = divmod(now.year * 12 + now.month - 1 - back, 12)
            if (year, month + 1) >= (admitted_on.year, admitted_on.month):
                paid = dues.DuesMarkRow(member.id, f"{year}-{month + 1:02}", "paid", by, now)
                dues.put_mark(conn, paid)
    cell = people.cell_by_id(conn, cell_id)
    assert cell is not None
    notice = notices.CellNoticeRow(new_id(), cell_id, "", cell.name, SECRETARY, *NOTICE, now)
    readers = [member for member in members if member.name != SECRETARY]
    publish(conn, notice, [member.id for member in readers], now)
    for member in readers[::2]:
        if member.name != ELDEST:
            notices.mark_read(conn, notice.id, member.id, now)
    opinions.create(conn, opinions.CellOpinionRow(new_id(), members[-1].id, QUESTION, now))


def _admission(name: str, kind: str, place: int, today: date) -> date:
    """Probation is about to end, and so is the eldest's fifty-second year in the Party."""
    if kind != "official":
        return today - timedelta(days=345 - place)
    if name == ELDEST:
        return today - timedelta(days=52 * 365)
    return today - timedelta(days=800 + 400 * place)
