"""The demo cell's past year (`--year`): twelve sessions, dues, notices and opinions."""

import asyncio
import random
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from server.base.keys import Keyring, new_id
from server.base.times import VIETNAM
from server.config import Config
from server.demo.between_sessions import ELDEST, store_between_sessions, store_replies
from server.demo.simulation import CHAIR, NOTICE, SECRETARY, SimulatedSession, opened
from server.http.web_bundle import Bundle
from server.meeting.convening.preparation import (
    Preparation,
    convened_event,
    load_preparation,
    with_open_work,
)
from server.meeting.convening.resolution.circulation import first_versions
from server.session.log.resolution import DraftTask, Part, ResolutionText
from server.store.accounts import people
from server.store.database import Connection
from server.store.meeting import convening

MONTHS = 12
PLACE = "Nhà văn hóa bản Nà Lúa"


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
    session_id, month, theme = new_id(), starts_at.month, THEMES[starts_at.month - 1]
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
            **dict.fromkeys(("created_at", "convened_at"), starts_at - NOTICE),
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
                    SECRETARY, "review-task", task=task.id, outcome="done", result=""
                )
        if item == discussion:
            for person, opinion in zip(rng.sample(present, len(OPINIONS)), OPINIONS, strict=True):
                session.now += timedelta(minutes=rng.randint(14, 18))
                text = opinion.format(theme.matter)
                session.run_command(SECRETARY, "note", item=item, person=person, text=text)
        session.run_command(CHAIR, "finish-item", item=item)
    session.run_command(CHAIR, "start-item", item=resolution)
    session.run_command(CHAIR, "put-draft", item=resolution, version=1)
    voters = [person for person in present if session.state.members[person].line.official]
    session.count_hands(list(session.state.motions)[-1], dict.fromkeys(voters, "approve"))
    session.run_command(CHAIR, "finish-item", item=resolution)
    session.close()
