"""Seeds the demo: accounts directly in the database, all else over the public API."""

import asyncio
import subprocess
import sys
from contextlib import closing
from datetime import UTC, date, datetime, timedelta
from typing import Any

import httpx
import structlog
from argon2 import PasswordHasher, profiles

from server.accounts.identity import codes
from server.accounts.identity.sign_in import add_factor
from server.base.keys import Keyring, new_id
from server.base.times import VIETNAM
from server.config import Config
from server.demo.client import acting_as, poll
from server.demo.headless import Account, ServerRefused
from server.demo.people import BY_SLUG, OFFICER, PEOPLE, FictionalPerson
from server.demo.year import PLACE, seed_replies, seed_year
from server.federation.cell.dispatches import accept_dispatch
from server.session.law.opening import A_LITTLE_LATE
from server.store.accounts import accounts, people
from server.store.database import Connection, Database
from server.store.federation import dispatches, peers
from server.store.federation.dispatch_envelopes import sign_dispatch

CELL = {"name": "Chi bộ bản Nà Lúa", "committee": "Đảng ủy xã Mường Tha", "code": "MT-07"}
# A session is convened for the future. Opening it less than two minutes early needs no warning.
LEAD = timedelta(minutes=2)
OVER = ("closed", "abandoned", "adjourned")
# The start page shows these passwords to everybody, so a slow hash would only delay the start.
HASHER = PasswordHasher.from_parameters(profiles.CHEAPEST)
log = structlog.get_logger()

# Runs in a process of its own, because typst never frees its fonts and caches.
TYPESET = "import sys, typst; sys.stdout.buffer.write(typst.compile(sys.stdin.buffer.read()))"
REPORT_PAPER = "Báo cáo kết quả tháng trước"
REPORT_ITEM = "Kết quả thực hiện nhiệm vụ tháng trước"  # the agenda item of that paper
DOCUMENTS = {
    REPORT_PAPER: """
= Báo cáo kết quả thực hiện nhiệm vụ tháng trước
_Tài liệu hư cấu, chỉ để chạy thử._

Chi bộ đã hoàn thành 9 trên 10 nhiệm vụ đề ra. Việc chưa xong là sửa mương đầu bản, do mưa kéo dài.

- Nước sạch: khu Nà Lúa dưới đã có nước; khu Nà Lúa trên còn thiếu 400 m ống.
- Đảng phí: thu đủ, đúng hạn.
- Thanh niên: 12 người tham gia dọn đường vào bản.
#pagebreak()
= Phương hướng tháng này
+ Kéo ống nước cho khu Nà Lúa trên, xong trước ngày 20.
+ Thăm các hộ có người già neo đơn.
+ Chuẩn bị tổng kết năm của chi bộ.
""",
    "Dự toán đường ống nước": """
= Dự toán đường ống nước khu Nà Lúa trên
_Tài liệu hư cấu, chỉ để chạy thử._

+ Ống nhựa, 400 m: 8.000.000 đồng.
+ Van, khớp nối và bể lắng: 3.000.000 đồng.
+ Đào và lấp rãnh: 40 ngày công.
""",
}
# Elections and the yearly classification. Discipline stays barred online.
RULING = {
    "online.secret_ballot_allowed": "true",
    "online.barred_contents": "congress,discipline,personnel",
    "online.paper_only": "",
    "factor.passkey_alone": "true",
}
SHORT_MONTHLY = {"session.min_minutes": "5"}  # no visitor stays for the usual 90
TITLE = "Bầu đại biểu dự hội nghị đảng bộ xã"
ELECTION: dict[str, Any] = {
    "kind": "vote",
    "title": TITLE,
    "minutes": 15,
    "motion": f"{TITLE}.",
    "decision": "elect_committee",
}
# Author, index of the resolution's part, and text.
COMMENTS = (
    ("tam", 3, "Nhiều hộ còn khó khăn. Đề nghị cho góp 2 ngày công thay tiền."),
    ("mai", 5, "Còn hai hộ neo đơn ở cuối bản, đề nghị thăm cả 8 hộ."),
)


def items(month: date, *, election: bool = False) -> list[dict[str, Any]]:
    """Returns the demo's monthly agenda: seven items, two of them votes, and any election."""
    name = f"tháng {month.month}"
    resolution = f"Thông qua Nghị quyết {name}"
    priority = "Chi bộ thống nhất ưu tiên kinh phí đóng góp cho đường ống nước khu Nà Lúa trên."
    business = [
        _item("report", "Khai mạc, thông báo tình hình đảng viên và đảng phí", minutes=5),
        _item("report", REPORT_ITEM, minutes=10),
        _item("discussion", "Nước sạch cho khu Nà Lúa trên", minutes=15),
        _item("vote", "Ưu tiên kinh phí nước sạch", minutes=10, motion=priority),
        _item(
            "vote",
            resolution,
            minutes=15,
            motion=f"{resolution} của chi bộ.",
            decision="resolution",
        ),
    ]
    if election:
        business.append(ELECTION)
    closing_items = [
        _item("discussion", "Giao việc, tự chấm điểm buổi sinh hoạt", minutes=10),
        _item("other", "Đọc biên bản, bế mạc", minutes=5),
    ]
    return business + closing_items


def _item(
    kind: str, title: str, *, minutes: int, motion: str | None = None, decision: str = "ordinary"
) -> dict[str, Any]:
    return {
        "kind": kind,
        "title": title,
        "minutes": minutes,
        "motion": motion,
        "decision": decision,
    }


def seed_accounts(config: Config) -> None:
    """Creates the demo accounts of this installation's administrator and officer."""
    own = [person for person in PEOPLE if person.installation == config.installation_kind]
    _give_accounts(config, [person for person in own if person.kind == "outside"])


def update_peer_address(config: Config, other: Config) -> None:
    """Stores the other demo installation's URL, which changes with its port and --lan."""
    peer_id = Keyring.open(other.keys_dir).installation_id
    with closing(Database(config.database_url)) as database:
        database.write_blocking(peers.set_peer_url, peer_id, other.public_url, datetime.now(UTC))


async def seed_over_http(
    cell: Config, committee: Config, *, year: bool = False, monthly: bool = True
) -> None:
    """Creates the demo's cell, members, pairing, authorisation and today's session if missing.

    With `year`, a cell without sessions first gets its past twelve months, and today's session
    has replies and an election, and may be short. Without `monthly`, it is left out.
    """
    async with acting_as(cell, BY_SLUG["van"]) as administrator:
        cell_id = await _cell_with_members(cell, administrator)
        await asyncio.to_thread(_give_accounts, cell, [p for p in PEOPLE if p.kind != "outside"])
        try:
            rules = (RULING | SHORT_MONTHLY) if year else RULING
            await _pair(administrator, cell, committee, cell_id, rules)
        except (ServerRefused, httpx.HTTPError) as error:
            # The cell can be tried alone, and the next start tries again.
            log.error("enrolment_failed", why=str(error))
    try:
        if year:
            await seed_year(cell, cell_id)
        if monthly:
            await _seed_session_of_today(cell, cell_id, year=year)
    except ServerRefused as error:
        # Whoever tries the demo may have changed its people so that this is not possible.
        log.error("demo_session_not_convened", why=str(error))


async def _seed_session_of_today(cell: Config, cell_id: str, *, year: bool) -> None:
    """Convenes today's session, unless there is one, and adds what members did before it."""
    async with acting_as(cell, BY_SLUG["chung"]) as secretary:
        await authorise(secretary, cell_id)
        path = await session_of_today(secretary, cell_id, election=year)
    if path is None:
        return
    if year:
        session_id = path.removeprefix("/api/sessions/")
        await seed_replies(cell, session_id)
    await _comment_on_draft(cell, path)


async def _comment_on_draft(cell: Config, path: str) -> None:
    for slug, part_index, text in COMMENTS:
        async with acting_as(cell, BY_SLUG[slug]) as member:
            (draft,) = (await member.get(f"{path}/drafts"))["drafts"]
            part_id = draft["text"]["parts"][part_index]["id"]
            await put(member, f"{path}/drafts/{draft['item_id']}/comments/{part_id}", text=text)


async def _cell_with_members(config: Config, administrator: Account) -> str:
    cells = (await administrator.get("/api/cells"))["cells"]
    if not cells:
        cells = [await administrator.post("/api/cells", **CELL)]
    # A visitor may have changed the code of the demo's cell.
    demo_cell = next((cell for cell in cells if cell["code"] == CELL["code"]), cells[0])
    cell_id = str(demo_cell["id"])
    path = f"/api/cells/{cell_id}/members"
    phones = {member["phone"] for member in (await administrator.get(path))["members"]}
    for person in PEOPLE:
        if person.kind == "outside" or person.phone in phones:
            continue
        member = await administrator.post(
            path,
            name=person.name,
            phone=person.phone,
            email=f"{person.slug}@example.vn",
            kind=person.kind,
            circumstance=person.circumstance,
            honour=person.honour,
        )
        if person.roles:
            await put(administrator, f"/api/members/{member['id']}/roles", roles=person.roles)
    return cell_id


async def _pair(
    administrator: Account, cell: Config, committee: Config, cell_id: str, rules: dict[str, str]
) -> None:
    """Pairs the two installations, and lets the cell meet and vote secretly online."""
    if (await administrator.get("/api/admin/peers"))["peers"]:
        return
    async with acting_as(committee, BY_SLUG["phong"]) as other:
        for account in (administrator, other):
            await enter_ruling(account, CELL["committee"], rules)
        code = (await other.post("/api/admin/peers/code"))["code"]
        pairing = await administrator.post("/api/admin/peers", url=committee.public_url, code=code)
        for peer in (await other.get("/api/admin/peers"))["peers"]:
            await _confirm(other, peer)
        await _confirm(administrator, pairing)  # last, because the cell then starts sending
    await asyncio.to_thread(issue_permit, cell, committee, cell_id, OFFICER.name)


async def _confirm(administrator: Account, peer: Any) -> None:
    path = f"/api/admin/peers/{peer['id']}/confirm"
    await administrator.post(path, fingerprint=peer["fingerprint"])


async def authorise(secretary: Account, cell_id: str) -> None:
    """Records a paper authorisation to meet online, unless the cell has a valid one."""
    path = f"/api/cells/{cell_id}/authorisations"
    today = datetime.now(VIETNAM).date()
    permits = (await secretary.get(path))["authorisations"]
    if not any(permit["valid_until"] >= today.isoformat() for permit in permits):
        await secretary.post(
            path,
            issuer=CELL["committee"],
            number=f"{today.year % 100}-CV/ĐU",
            date=(today - timedelta(days=30)).isoformat(),
            valid_until=(today + timedelta(days=335)).isoformat(),
        )


async def session_of_today(
    secretary: Account, cell_id: str, *, election: bool = False
) -> str | None:
    """Convenes a demo session to start in a few minutes and returns its API path.

    Returns None if a recent or upcoming session has not ended yet.
    """
    listed = (await secretary.get("/api/sessions"))["sessions"]
    now = datetime.now(UTC)
    recent = (now - A_LITTLE_LATE).isoformat()
    if any(row["stage"] not in OVER and row["starts_at"] > recent for row in listed):
        return None
    starts = now + LEAD
    local = starts.astimezone(VIETNAM)
    session = await secretary.post(
        f"/api/cells/{cell_id}/sessions",
        title=f"Sinh hoạt thường kỳ tháng {local.month}/{local.year}",
        starts_at=starts.isoformat(),
        place=PLACE,
        mode="hybrid",
        items=items(local.date(), election=election),
    )
    path = f"/api/sessions/{session['id']}"
    report_item = next(item for item in session["items"] if item["title"] == REPORT_ITEM)
    for name in DOCUMENTS:
        item_id = report_item["id"] if name == REPORT_PAPER else ""
        await attach_document(secretary, path, name, item_id)
    await put_resolution(secretary, path, typed_resolution(local.date()))
    await secretary.post(f"{path}/convene")
    return path


async def attach_document(secretary: Account, path: str, name: str, item_id: str) -> None:
    """Attaches one of DOCUMENTS to the session at `path`."""
    command = (sys.executable, "-P", "-c", TYPESET)
    pdf = await asyncio.to_thread(subprocess.check_output, command, input=DOCUMENTS[name].encode())
    files = {"file": (f"{name}.pdf", pdf, "application/pdf")}
    data = {"late_reason": "Buổi họp chạy thử được triệu tập ngay.", "item_id": item_id}
    await poll(lambda: secretary.request("POST", f"{path}/documents", files=files, data=data))


async def put_resolution(secretary: Account, path: str, typed: str) -> None:
    imported = await secretary.post(f"{path}/draft-import/text", text=typed)
    await put(secretary, f"{path}/drafts", text=imported["text"])


async def put(account: Account, path: str, **body: Any) -> Any:
    return await account.request("PUT", path, json=body)


def _give_accounts(config: Config, wanted: list[FictionalPerson]) -> None:
    """Gives these demo people a password, an authenticator and staff roles if they have none."""
    keys = Keyring.open(config.keys_dir)
    database = Database(config.database_url)
    try:
        for person in wanted:
            with database.engine.connect() as conn:
                known = people.account_by_phone(conn, person.phone)
            if known is None or known.password_hash is None:
                hashed = HASHER.hash(person.password)
                database.write_blocking(_give_account, keys, person, hashed)
    finally:
        database.close()


def _give_account(conn: Connection, keys: Keyring, person: FictionalPerson, hashed: str) -> None:
    now = datetime.now(UTC)
    known = people.account_by_phone(conn, person.phone)
    account_id = str(known.id) if known else new_id()
    if known is None:
        people.create_account(conn, account_id, person.phone, person.name, now)
        for role in person.roles:
            values = {"id": new_id(), "account_id": account_id, "role": role, "cell_id": None}
            people.grant_role(conn, {**values, "granted_at": now})
    accounts.set_password(conn, account_id, hashed)
    # Notices created while seeding the demo are of no interest to its user.
    notice_ids = [notice.id for notice in accounts.unseen_notices(conn, account_id)]
    accounts.mark_notices_seen(conn, account_id, notice_ids, now)
    secret = codes.new_secret()
    add_factor(conn, keys, account_id, new_id(), "totp", secret, now, confirmed=True)


async def enter_ruling(
    administrator: Account, issuer: str, rules: dict[str, str] = RULING, serial: int = 0
) -> None:
    """Enters a ruling, by default for online secret ballots and passkeys without a password."""
    today = datetime.now(VIETNAM).date()
    since = (today - timedelta(days=1)).isoformat()
    await administrator.post(
        "/api/admin/rulings",
        settings=[{"key": key, "value": value} for key, value in rules.items()],
        effective_from=since,
        issuer=issuer,
        number=f"{serial + today.year % 100}-QĐ/ĐU",
        date=since,
    )


def issue_permit(cell: Config, committee: Config, cell_id: str, officer: str) -> None:
    """Stores the authorisation to meet online at both installations, to save waiting for it."""
    committee_keys = Keyring.open(committee.keys_dir)
    cell_keys = Keyring.open(cell.keys_dir)
    now = datetime.now(UTC)
    today = now.astimezone(VIETNAM).date()
    envelope = sign_dispatch(
        committee_keys,
        now,
        kind="permit",
        receiver=cell_keys.installation_id,
        cell_id=cell_id,
        issuer=committee.name,
        by=officer,
        title="Cho phép chi bộ họp trực tuyến",
        number=f"{today.year % 100}-CV/ĐU",
        signed_on=today - timedelta(days=30),  # before the summons of the short session
        until=today + timedelta(days=335),
    )
    with closing(Database(committee.database_url)) as database:
        database.write_blocking(dispatches.put, cell_keys.installation_id, envelope, now)
    with closing(Database(cell.database_url)) as database:
        database.write_blocking(accept_dispatch, cell_keys, envelope, now)


def typed_resolution(day: date) -> str:
    """Returns the text of the demo's draft resolution for a session on that day."""
    soon = day + timedelta(days=14)
    later = day + timedelta(days=45)
    return f"""
NGHỊ QUYẾT
Lãnh đạo thực hiện nhiệm vụ tháng {day.month}
Sau khi nghe báo cáo và thảo luận, chi bộ quyết nghị:
I. Nhiệm vụ
1. Lắp xong 400 m ống nước cho khu Nà Lúa trên trước ngày {later:%d/%m/%Y}.
2. Mỗi đảng viên góp 500.000 đồng làm đường ống.
3. Sửa xong mương đầu bản, bảo đảm nước tưới cho vụ tới.
4. Thăm hỏi, giúp đỡ 6 hộ khó khăn trong bản.
II. Tổ chức thực hiện
Các đồng chí được phân công báo cáo kết quả tại kỳ sinh hoạt sau.
| Nội dung | Người thực hiện | Thời hạn |
| Lắp đường ống nước khu Nà Lúa trên | Hà Thị Mến | {later:%d/%m/%Y} |
| Sửa mương đầu bản | Cà Văn Bình | {soon:%d/%m/%Y} |
"""
