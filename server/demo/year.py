"""The demo cell's past year (`--year`): twelve sessions, dues, notices and opinions."""

import asyncio
import random
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta

from server.accounts.messages.member_notices import publish
from server.accounts.people.party_dates import months_after
from server.base.keys import Keyring, new_id
from server.base.times import VIETNAM
from server.config import Config
from server.demo import simulation
from server.demo.simulation import CHAIR, SimulatedSession, opened
from server.http.web_bundle import Bundle
from server.meeting.convening.first_entry import convened_event
from server.meeting.convening.preparation import Preparation, load_preparation, with_open_work
from server.meeting.convening.queries import summonses
from server.meeting.convening.resolution.circulation import first_versions
from server.notebook.dues import queries as dues_queries
from server.notebook.dues.tables import DuesMarkRow
from server.notebook.notices import queries as notices_queries
from server.notebook.opinions import queries as opinions_queries
from server.notebook.opinions.tables import CellOpinionRow
from server.session.log.resolution import DraftTask, Part, ResolutionText
from server.store.accounts import people
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.messages import CellNoticeRow

MONTHS = 12
PLACE = "Nhà văn hóa bản Nà Lúa"
SECRETARY = "Lò Văn Chung"
ELDEST = "Lường Thị Sen"
UNPAID = 4  # members, in the present month
NOTICE = (
    "Dọn đường bản sáng thứ Bảy",
    "Mời các đồng chí có mặt ở nhà văn hóa lúc 7 giờ, mang theo cuốc và chổi.",
)
QUESTION = "Bao giờ khu Nà Lúa trên có nước sạch? Bà con hỏi tôi nhiều lần rồi."
SILENT = 4  # members who have not replied to the summons, besides the eldest
ABSENCE = "Đưa mẹ đi khám ở bệnh viện tỉnh"


@dataclass(frozen=True, slots=True)
class Theme:
    """What a month's session is about."""

    matter: str
    point: str
    task: str


THEMES = (  # from January
    Theme("chăm lo Tết", "Mọi hộ nghèo đều có quà Tết.", "Lập danh sách hộ cần giúp dịp Tết"),
    Theme("cấy lúa xuân", "Cấy xong 18 ha trong tháng.", "Kiểm tra nước tưới từng khu"),
    Theme("phòng cháy rừng", "Không đốt nương ngày nắng to.", "Xếp lịch trực gác rừng"),
    Theme("tiêm phòng cho trâu bò", "Tiêm đủ cho cả đàn.", "Nhắc từng hộ ngày tiêm phòng"),
    Theme("sửa đường vào bản", "Sửa xong trước mùa mưa.", "Chia ngày công sửa đường"),
    Theme("phòng chống sạt lở", "Có nơi ở tạm cho 4 hộ ven suối.", "Rà soát các điểm dễ sạt lở"),
    Theme("chăm lo người có công", "Thăm 5 gia đình chính sách.", "Chuẩn bị quà và lịch thăm"),
    Theme("đưa trẻ đến lớp", "Không để cháu nào bỏ học.", "Gặp gia đình các cháu nghỉ học"),
    Theme("giữ vệ sinh bản", "Dọn đường bản mỗi sáng thứ Bảy.", "Chọn chỗ đặt hố rác chung"),
    Theme("giúp hộ nghèo sửa nhà", "Lợp lại mái cho 2 hộ.", "Vận động góp tre và ngày công"),
    Theme("trồng cây vụ đông", "Trồng 12 ha ngô và rau.", "Vận động 5 hộ trồng rau vụ đông"),
    Theme("chống rét cho trâu bò", "Mọi chuồng đều được che kín.", "Kiểm tra chuồng và rơm dự trữ"),
)
OPINIONS = (
    "Việc {} cần làm sớm, không để dồn cuối tháng.",
    "Đề nghị họp dân để bàn việc {}.",
    "Kinh phí {} phải công khai với cả bản.",
    "Nên giao đoàn thanh niên cùng lo việc {}.",
    "Đảng viên phải làm trước trong việc {}.",
)


async def seed_year(config: Config, cell_id: str) -> None:
    """Stores twelve past sessions for the demo's cell, unless it already has a session."""
    async with opened(config) as services:
        if await services.database.read(convening.sessions_for, "", [cell_id]):
            return
        pages = (await asyncio.to_thread(Bundle.load, config.web_dist)).hash
        now = datetime.now(VIETNAM)
        await services.database.write(store_year, services.keys, cell_id, now, pages)


async def seed_replies(config: Config, session_id: str) -> None:
    async with opened(config) as services:
        await services.database.write(store_replies, session_id, datetime.now(VIETNAM))


def past_sessions(conn: Connection) -> list[str]:
    """Lists the ids of simulated past sessions (those older than their cell), oldest first."""
    return [
        session.id
        for cell in people.cells(conn)
        for session in reversed(convening.sessions_for(conn, "", [cell.id]))
        if session.stage == "closed"
        and session.place == PLACE
        and session.starts_at < cell.created_at
    ]


def store_year(
    conn: Connection, keys: Keyring, cell_id: str, now: datetime, pages: str, months: int = MONTHS
) -> list[str]:
    """Simulates and stores monthly sessions; returns their ids. `pages` is the bundle's hash."""
    ids = []
    for months_ago in range(months, 0, -1):
        year, month = divmod(now.year * 12 + now.month - 1 - months_ago, 12)
        starts_at = datetime(year, month + 1, 3, 19, 30, tzinfo=VIETNAM)
        rng = random.Random(months_ago)
        prepared = _prepare(conn, cell_id, starts_at)
        session = _convene(conn, keys, prepared, pages)
        _hold(session, THEMES[month], rng)
        session.store_log(conn)
        ids.append(session.id)
    store_between_sessions(conn, cell_id, now, months)
    return ids


def _prepare(conn: Connection, cell_id: str, starts_at: datetime) -> Preparation:
    session_id = new_id()
    month = starts_at.month
    theme = THEMES[starts_at.month - 1]
    convening.create_session(
        conn,
        {
            "id": session_id,
            "cell_id": cell_id,
            "title": f"Sinh hoạt thường kỳ tháng {month}/{starts_at.year}",
            "place": PLACE,
            "mode": "in_room",
            "kind": "monthly_thematic" if month % 3 == 0 else "monthly",
            "stage": "convened",
            "starts_at": starts_at,
            **dict.fromkeys(("created_at", "convened_at"), starts_at - simulation.NOTICE),
        },
    )
    resolution = f"Thông qua Nghị quyết tháng {month}"
    rows = (
        ("report", "Khai mạc, thông báo tình hình đảng viên và đảng phí", 10),
        ("report", "Kết quả thực hiện nhiệm vụ tháng trước", 20),
        ("discussion", f"Bàn việc {theme.matter}", 45),
        ("vote", resolution, 15),
    )
    items = [
        {"id": new_id(), "number": number, "kind": kind, "title": title, "minutes": minutes}
        | {"motion": None, "decision": "ordinary", "contents": []}
        for number, (kind, title, minutes) in enumerate(rows, 1)
    ]
    items[-1] |= {"motion": f"{resolution} của chi bộ.", "decision": "resolution"}
    convening.put_agenda(conn, session_id, items)
    session = convening.session_by_id(conn, session_id)
    assert session is not None
    prepared = with_open_work(conn, load_preparation(conn, session))
    members = {row.name: row.id for row in prepared.summoned}
    eldest = members.pop(ELDEST)  # always has a task, so that her home page shows one
    text = _resolution(theme, starts_at, eldest, list(members.values())[month])
    return replace(prepared, drafts={prepared.items[-1].id: text})


def _resolution(theme: Theme, day: datetime, helper: str, in_charge: str) -> ResolutionText:
    due = f"{day + timedelta(days=27):%F}"
    return ResolutionText(
        f"Lãnh đạo thực hiện nhiệm vụ tháng {day.month}",
        (
            Part("a", "paragraph", "Sau khi nghe báo cáo và thảo luận, chi bộ quyết nghị:"),
            Part("b", "point", f"Tập trung lãnh đạo việc {theme.matter}. {theme.point}"),
            Part("c", "point", "Mỗi đảng viên nắm tình hình các hộ mình phụ trách."),
            Part("d", "point", "Các đồng chí được phân công báo cáo tại kỳ sinh hoạt sau."),
        ),
        (
            DraftTask("t1", helper, theme.task, due),
            DraftTask("t2", in_charge, f"Theo dõi, đôn đốc việc {theme.matter}", due),
        ),
    )


def _convene(
    conn: Connection, keys: Keyring, prepared: Preparation, pages: str
) -> SimulatedSession:
    session = prepared.session
    first = convened_event(prepared, keys, pages)
    simulated = SimulatedSession(first, session.starts_at, session.id)
    for event in first_versions(prepared, CHAIR, simulated.state):
        simulated.append(CHAIR, event)
    rows = [
        {"member_id": row.id, "person": prepared.pseudonyms[row.id], "sent_at": simulated.now}
        for row in prepared.summoned
    ]
    convening.put_summonses(conn, session.id, rows)
    return simulated


def _hold(session: SimulatedSession, theme: Theme, rng: random.Random) -> None:
    everybody = list(session.state.members)
    excused = rng.sample(everybody[4:], rng.randint(0, 3))
    present = [person for person in everybody if person not in excused]
    opening, review, discussion, resolution = (item.id for item in session.state.convened.items)
    session.open(present, excused)
    for item in (opening, review, discussion):
        session.run_command(CHAIR, "start-item", item=item)
        session.now += timedelta(minutes=15)
        if item == review:
            for task in session.state.convened.tasks:
                session.run_command(
                    simulation.SECRETARY, "review-task", task=task.id, outcome="done", result=""
                )
        if item == discussion:
            for person, opinion in zip(rng.sample(present, len(OPINIONS)), OPINIONS, strict=True):
                session.now += timedelta(minutes=rng.randint(15, 18))
                text = opinion.format(theme.matter)
                session.run_command(
                    simulation.SECRETARY, "note", item=item, person=person, text=text
                )
        session.run_command(CHAIR, "finish-item", item=item)
    session.run_command(CHAIR, "start-item", item=resolution)
    session.run_command(CHAIR, "put-draft", item=resolution, version=1)
    voters = [person for person in present if session.state.members[person].line.official]
    session.count_hands(list(session.state.motions)[-1], dict.fromkeys(voters, "approve"))
    session.run_command(CHAIR, "finish-item", item=resolution)
    session.close()


def store_replies(conn: Connection, session_id: str, now: datetime) -> None:
    """Stores demo replies to a summons: most attend, one is absent, the eldest has none yet."""
    rows = [row for row in convening.summonses(conn, session_id) if row.name != ELDEST]
    *coming, absent = sorted(rows, key=lambda row: row.name != SECRETARY)[:-SILENT]
    for row in (*coming, absent):
        reply: summonses.ReplyCode = "absent" if row is absent else "coming"
        reason = ABSENCE if row is absent else ""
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
    title, text = NOTICE
    notice = CellNoticeRow(
        id=new_id(),
        cell_id=cell_id,
        peer_id="",
        issuer=cell.name,
        author=SECRETARY,
        title=title,
        text=text,
        sent_at=now,
    )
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
