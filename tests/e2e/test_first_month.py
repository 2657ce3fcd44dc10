"""From two empty installations to an accepted dossier and the next month, counting the effort.

Everything is done on the screens, by a cell of six with e-mail but no SMS. Certificates, backups
and the second administrator are not part of the count.
"""

import asyncio
import re
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from playwright.async_api import Browser, FilePayload, expect

from tests.e2e.counted import SMALL_PHONE, Effort, Person
from tests.e2e.enrolling import held_number
from tests.e2e.installed import Installed
from tests.e2e.meeting import CALM, CHAIR, DEPUTY, LOI, PAO, SEN, THINH
from tests.e2e.months import set_clock
from tests.e2e.reading import read_documents
from tests.e2e.screens import DESKTOP, VOTED, chromium
from tests.e2e.signing_in import PASSWORD
from tests.honest.demo_with_clocks import faked_clock
from tests.support.post_office import PostOffice
from tests.support.stack import OFFICER

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=22),
]

FIRST_TIME, EACH_MONTH = "member, first time", "member, each month"
CAUTIOUS = "member, each month, under the cautious ruling"
FIRST_SESSION = "member, first session"
BUDGETS = {
    "operator": Effort(presses=30, fields=22),
    "secretary": Effort(presses=60, fields=20),
    "officer": Effort(presses=30, fields=10),
    FIRST_TIME: Effort(presses=8, fields=0),
    EACH_MONTH: Effort(presses=6, fields=0),
    CAUTIOUS: Effort(presses=6, fields=1),
}
CONFIRM = "Xác nhận với cấp trên"
RESOLUTION = "Làm xong 300 m mương trước Tết"
CELL, COMMITTEE = "Chi bộ bản Nà Lúa", "Đảng ủy xã Mường Tha"
CELLS_OPERATOR, COMMITTEES_OPERATOR = "Đinh Thị Vân", "Điêu Văn Phong"
OPERATORS_PHONE = "0900000201"
SIGN_IN_COOKIE = "__Host-chibo"
POST = """async ([url, body]) => {
  const { csrf } = await (await fetch('/api/me')).json();
  const headers = { 'content-type': 'application/json', 'x-csrf': csrf };
  const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
  return answer.ok ? '' : answer.text();
}"""
WITHOUT_LOCK = THINH
ATTENDING = (CHAIR, DEPUTY, SEN, LOI)
MEMBERS = (*ATTENDING, PAO, WITHOUT_LOCK)
LIST = f"""Chi bộ;Họ và tên;Số điện thoại;E-mail;Chức vụ;Loại đảng viên
{CELL};{CHAIR};0900000101;;Bí thư;Chính thức
{CELL};{DEPUTY};0900000102;men@example.vn;Phó bí thư;Chính thức
{CELL};{SEN};0900000104;;;Chính thức
{CELL};{THINH};0900000105;thinh@example.vn;;Chính thức
{CELL};{LOI};0900000106;;;Chính thức
{CELL};{PAO};0900000107;;;Dự bị"""


@dataclass(slots=True)
class Ledger:
    """The effort of each stage, by the budget that it belongs to."""

    stages: dict[tuple[str, str], Effort] = field(default_factory=dict)

    def stage(self, budget: str, name: str) -> Effort:
        return self.stages.setdefault((budget, name), Effort())

    def total(self, budget: str) -> Effort:
        efforts = [effort for (whose, _), effort in self.stages.items() if whose == budget]
        return Effort(sum(one.presses for one in efforts), sum(one.fields for one in efforts))

    def table(self) -> str:
        lines = ["presses fields"]
        for budget in dict.fromkeys(whose for whose, _ in self.stages):
            total = self.total(budget)
            most = BUDGETS.get(budget)
            limit = f" (at most {most.presses} and {most.fields})" if most else ""
            lines.append(f"{total.presses:7} {total.fields:6}  {budget}{limit}")
            lines += [
                f"{effort.presses:7} {effort.fields:6}      {name}"
                for (whose, name), effort in self.stages.items()
                if whose == budget
            ]
        return "\n".join(lines)


class Commune(Installed):
    """Both servers as their operator sets them up. Each value that they supply is a field."""

    def __init__(self, data: Path, mail: PostOffice, effort: Effort) -> None:
        super().__init__(data, **faked_clock(data / "clock"))
        self.mail = mail
        self.effort = effort

    def answers(self, kind: str) -> tuple[str, ...]:
        typed = (
            f"--name={CELL if kind == 'cell' else COMMITTEE}",
            f"--operator={COMMITTEE}",
            f"CHIBO_SMTP_URL=smtp://127.0.0.1:{self.mail.port}?tls=no",
            f"CHIBO_MAIL_FROM={kind}@example.vn",
        )
        of_the_manual = ("--address",) if kind == "cell" else ("--address", "--kind")
        self.effort.fields += len(of_the_manual) + len(typed)
        return (*typed, "CHIBO_SCRIBE=off")  # captions would only slow the test

    def first_link(self, url: str) -> str:
        """Returns the first administrator's link from the server's output."""
        return str(re.findall(rf"{url}/mot-lan[^\s\"]+", self.log.read_text("utf-8"))[-1])


@dataclass(slots=True)
class Month:
    servers: Commune
    browser: Browser
    ledger: Ledger
    offset: int  # seconds from the machine's clock to the commune's
    people: dict[str, Person] = field(default_factory=dict)

    async def hand_out(self, name: str, size: Any) -> None:
        person = await Person.at(self.browser, name, size, has_lock=name != WITHOUT_LOCK)
        await person.context.clock.set_system_time(time.time() + self.offset)
        self.people[name] = person

    def turn(self, name: str, budget: str, stage: str) -> Person:
        """Returns the person, whose effort counts for this stage from now on."""
        person = self.people[name]
        person.effort = self.ledger.stage(budget, stage)
        return person

    def members_turn(self, name: str, budget: str, stage: str) -> Person:
        """Counts everything of the secretary, and one member for all who do the same."""
        if name == CHAIR:
            return self.turn(name, "secretary", stage)
        if name == SEN:
            return self.turn(name, budget, stage)
        if name == WITHOUT_LOCK:
            return self.turn(name, f"{budget}, without a screen lock", stage)
        self.people[name].effort = Effort()
        return self.people[name]

    async def go_on_to(self, moment: str) -> None:
        self.offset = set_clock(self.servers, moment)
        for person in self.people.values():
            await person.context.clock.set_system_time(time.time() + self.offset)
        await asyncio.sleep(1.5)  # each process reads the clock's file once a second
        self.servers.kill("recorder")  # it counts steadily from its start, so it is started again


@asynccontextmanager
async def empty_commune(data: Path, ledger: Ledger) -> AsyncIterator[Month]:
    with PostOffice().open() as mail:
        servers = Commune(data, mail, ledger.stage("operator", "two servers, mail"))
        offset = set_clock(servers, "2026-12-03T19:00")
        try:
            await asyncio.to_thread(servers.start)
            async with chromium(servers.trust, CALM) as browser:
                month = Month(servers, browser, ledger, offset)
                for name in (CELLS_OPERATOR, COMMITTEES_OPERATOR, OFFICER):
                    await month.hand_out(name, DESKTOP)
                for name in MEMBERS:
                    await month.hand_out(name, SMALL_PHONE)
                yield month
        finally:
            await asyncio.to_thread(servers.stop)


async def live_first_month(data: Path) -> Ledger:
    ledger = Ledger()
    async with empty_commune(data, ledger) as month:
        await administrators_sign_in(month)
        await list_is_imported(month)
        await servers_are_paired(month)
        await officer_rules_and_authorises(month, await officer_is_appointed(month))
        await leaders_come_in(month)
        await members_come_in(month)
        await phones_are_enrolled(month)
        summons = await first_session_is_convened(month)
        await session_is_held(month, summons)
        await members_confirm(month)
        await documents_are_signed(month, summons)
        await dossier_is_accepted(month)
        reminder = await next_month_begins(month)
        await member_joins_under_the_cautious_ruling(month, reminder)
        assert [trouble for one in month.people.values() for trouble in one.troubles] == []
    return ledger


@pytest.fixture(scope="module")
def ledger(tmp_path_factory: pytest.TempPathFactory) -> Ledger:
    return asyncio.run(live_first_month(tmp_path_factory.mktemp("commune")))


def test_screens_lead_to_an_accepted_dossier_and_the_next_month(
    ledger: Ledger, capsys: pytest.CaptureFixture[str]
) -> None:
    with capsys.disabled():
        print(f"\n{ledger.table()}")
    assert all(effort != Effort() for effort in ledger.stages.values())


@pytest.mark.parametrize("budget", BUDGETS)
def test_fields_stay_within_the_budget(ledger: Ledger, budget: str) -> None:
    assert ledger.total(budget).fields <= BUDGETS[budget].fields


@pytest.mark.parametrize("budget", BUDGETS)
def test_presses_stay_within_the_budget(ledger: Ledger, budget: str) -> None:
    assert 0 < ledger.total(budget).presses <= BUDGETS[budget].presses


async def shown_link(person: Person, name: str) -> str:
    """Returns the invitation that the page has copied for a private message to `name`."""
    await person.sees(f"Gửi riêng cho đồng chí {name}")
    return await person.page.get_by_text("/mot-lan#").inner_text()


async def set_password_and_keep_codes(person: Person) -> None:
    await person.type("Đặt mật khẩu", PASSWORD)
    await person.press_red("Lưu và")
    await person.press_red("Tôi đã chép xong")


async def administrators_sign_in(month: Month) -> None:
    servers = month.servers
    for name, url in ((CELLS_OPERATOR, servers.url), (COMMITTEES_OPERATOR, servers.committee_url)):
        operator = month.turn(name, "operator", "two administrators, recovery codes")
        await operator.open_link(servers.first_link(url))
        await operator.type("Họ và tên", name)
        await operator.type("Số điện thoại", OPERATORS_PHONE)
        await set_password_and_keep_codes(operator)


async def list_is_imported(month: Month) -> None:
    operator = month.turn(CELLS_OPERATOR, "operator", "import")
    file: FilePayload = {"name": "danh-sach.csv", "mimeType": "text/csv", "buffer": LIST.encode()}
    await operator.choose_file("Chọn tệp", file)
    await operator.sees("5 chính thức, 1 dự bị")
    await operator.press_red("Nhập danh sách")


async def servers_are_paired(month: Month) -> None:
    below = month.turn(CELLS_OPERATOR, "operator", "pair")
    above = month.turn(COMMITTEES_OPERATOR, "operator", "pair")
    await above.press_red("Tạo mã ghép")
    code = await above.page.locator(".code").inner_text()
    await expect(below.red()).to_have_text(["Ghép"])
    await below.type("Địa chỉ máy chủ bên kia", month.servers.committee_url)
    await below.type("Mã ghép bên kia đọc cho", code)
    await below.press_red("Ghép")
    await below.press("Đúng, xác nhận")
    await above.press_red("Hai mã đối chiếu khớp")
    await above.press("Đúng, xác nhận")


async def officer_is_appointed(month: Month) -> str:
    operator = month.turn(COMMITTEES_OPERATOR, "operator", "appoint the officer")
    await operator.press_red("Thêm cán bộ")
    await operator.type("Họ và tên", OFFICER)
    await operator.type("Số điện thoại", "0900000202")
    await operator.press_red("Lưu")
    link = await shown_link(operator, OFFICER)
    await operator.put_away()
    return link


async def officer_rules_and_authorises(month: Month, invitation: str) -> None:
    officer = month.turn(OFFICER, "officer", "sign in")
    await officer.open_link(invitation)
    await set_password_and_keep_codes(officer)

    month.turn(OFFICER, "officer", "confirm the rules")
    await officer.press("Xác nhận quy định")
    unlocking = officer.page.get_by_role("radiogroup", name="chỉ bằng mở khóa máy")
    await officer.tap(unlocking.get_by_label("có"))
    await officer.type("Số văn bản", "25-QĐ/ĐU")
    await officer.type("Ngày ban hành", "01/12/2026")
    await officer.press_red("Xác nhận cả 10 câu")
    await officer.sees("Bí thư không phải nhập lại")

    month.turn(OFFICER, "officer", "authorise")
    await officer.type("Số văn bản", "26-CV/ĐU")
    await officer.type("Ngày ký", "01/12/2026")
    await officer.press_red("Gửi xuống chi bộ")
    await officer.sees("0 xong, 0 máy chờ xem, 6 chưa đăng ký")


async def come_in(person: Person, invitation: str) -> None:
    await person.open_in_zalo(invitation)
    await person.press_red("Mở khóa để bắt đầu")
    await person.sees("Lần sau chỉ cần mở khóa máy")


async def leaders_come_in(month: Month) -> None:
    operator = month.turn(CELLS_OPERATOR, "operator", "invite the leaders")
    # The checklist waits for the ruling, for which the cell's server asks once a minute.
    await expect(operator.red()).to_have_text([f"Mời đồng chí {CHAIR}"], timeout=120_000)
    invitations = {}
    for name in (CHAIR, DEPUTY):
        await operator.press_red(f"Mời đồng chí {name}")
        invitations[name] = await shown_link(operator, name)
    await operator.put_away()
    for name, invitation in invitations.items():
        await come_in(month.members_turn(name, FIRST_TIME, "sign in"), invitation)


async def members_come_in(month: Month) -> None:
    secretary = month.turn(CHAIR, "secretary", "four invitations, one card")
    await secretary.press_red("Mời đảng viên")
    invitations = {}
    for name in (LOI, PAO, SEN):
        await secretary.press_red(f"Mời đồng chí {name.split()[-1]} qua Zalo")
        invitations[name] = await shown_link(secretary, name)
    async with secretary.page.expect_response("**/invitations") as printed:
        await secretary.press("In 1 lời mời kèm thẻ")
    (sheet,) = (await (await printed.value).json())["invitations"]
    await secretary.press_red("Về Tháng này")

    for name, invitation in invitations.items():
        member = month.members_turn(name, FIRST_TIME, "sign in")
        await come_in(member, invitation)
        await member.put_away()
    with_card = month.members_turn(WITHOUT_LOCK, FIRST_TIME, "sign in")
    await with_card.open_in_zalo(sheet["link"])
    await with_card.type("Mã số 1 trên thẻ", sheet["codes"][0])
    await with_card.type("Đặt mật khẩu", PASSWORD)
    await with_card.press_red("Lưu và")
    await with_card.sees("Đồng chí đã đăng nhập")

    month.turn(CHAIR, "secretary", "four reasons")
    await secretary.press_red("Ghi lý do")
    for name in ATTENDING:
        await secretary.choose(name, "Làm việc xa nơi cư trú")
    await secretary.press_red("Lưu")
    await expect(secretary.red()).to_have_text([re.compile("Soạn buổi họp")])


async def phones_are_enrolled(month: Month) -> None:
    """All six use the officer's cards in one hall, so the officer must look at every phone."""
    officer = month.turn(OFFICER, "officer", "enrol six phones")
    async with officer.page.expect_response("**/cards") as printed:
        await officer.press_red("In thẻ cho 6 người")
    cards = (await (await printed.value).json())["cards"]
    await officer.press_red("In thẻ")
    await officer.press("Đóng")
    for card in cards:
        member = month.members_turn(card["member_name"], FIRST_TIME, "enrol")
        await member.open_in_zalo(card["link"])
        await member.press_red("Đăng ký máy này")
        await member.sees(re.compile("Đã đăng ký xong|Mời đưa máy cho cán bộ xem"))
    for name in MEMBERS:
        number = await held_number(month.people[name])
        await officer.tap(officer.page.get_by_label(f"Đã xem máy của {name}, số {number}"))
    await officer.press_red("Xác nhận 6 máy")
    for name in MEMBERS:
        await month.people[name].sees("Đã đăng ký xong")
        await month.people[name].put_away()
    await officer.put_away()


async def convene_and_share(secretary: Person) -> str:
    """Answers the question whether to convene, and returns the link of the message for Zalo."""
    await expect(secretary.page.get_by_role("dialog")).to_contain_text("Mục 3 chưa có dự thảo")
    await expect(secretary.button("Soạn dự thảo cho mục 3")).to_be_visible()
    await secretary.confirm_in_dialog("Triệu tập")
    await secretary.press("Chia sẻ qua Zalo")
    await secretary.sees("Đã chép")
    message: str = await secretary.page.evaluate("navigator.clipboard.readText()")
    return message.split()[-1]


async def first_session_is_convened(month: Month) -> str:
    secretary = month.turn(CHAIR, "secretary", "convene")
    await secretary.open_link(month.servers.url)
    await secretary.press_red("Soạn buổi họp")
    await secretary.type("Bắt đầu lúc", "03/12/2026 19:30")
    await secretary.choose("Hình thức", "Trực tuyến hoàn toàn")
    await secretary.press_red("Lưu và triệu tập")
    return await convene_and_share(secretary)


async def follow(chair: Person, *steps: str) -> None:
    """Presses the console's red button for each step, once the recorder allows it."""
    for step in steps:
        await expect(chair.red()).to_have_text([re.compile(step)])
        await expect(chair.red()).not_to_have_attribute("aria-disabled", "true")
        await chair.press_red(step)


async def open_until_roll_call(chair: Person, minute_taker: str) -> None:
    await chair.press_red("Vào điều hành")
    await chair.press_red("Bật hình và tiếng")
    await follow(chair, "Khai mạc", "Cử thư ký")
    await chair.press(re.compile(minute_taker))


async def answer_roll_call(member: Person) -> None:
    await member.press_red("Có mặt")
    await member.sees("Đã ghi nhận: đồng chí có mặt")


async def approve(voter: Person) -> None:
    await voter.tap(voter.page.get_by_role("radio", name="Tán thành", exact=True))
    await voter.press_red("Gửi: Tán thành")
    await voter.page.wait_for_function(VOTED)


async def session_is_held(month: Month, summons: str) -> None:
    # Absentees are late from 19:32. If that fell after the scoring, the chair would score again.
    await month.go_on_to("2026-12-03T19:32")
    chair = month.turn(CHAIR, "secretary", "chair, close")
    members = [month.members_turn(name, FIRST_SESSION, "join") for name in ATTENDING[1:]]
    for member in members:
        await member.open_in_zalo(summons)  # Chrome is still signed in
        await member.press_red("Tôi đã sẵn sàng")
    await chair.open_link(summons)
    await open_until_roll_call(chair, DEPUTY)
    for member in members:
        await answer_roll_call(member)
    await follow(chair, "Tôi có mặt", "Xong điểm danh", "Thông qua chương trình")
    await follow(chair, "Sang mục 2", "Sang mục 3", "Nêu nghị quyết")
    await chair.type("Nội dung", RESOLUTION)
    await chair.confirm_in_dialog("Nêu nghị quyết và biểu quyết")
    month.turn(SEN, FIRST_SESSION, "vote")
    for member in members:
        await approve(member)
    await approve(chair)
    await chair.sees("Mọi đồng chí có mặt đã biểu quyết")
    await follow(chair, "Kết thúc và công bố", "Sang mục 4", "Chấm điểm")
    await chair.press("Đạt phần lớn")
    await follow(chair, "Ghi vào biên bản", r"Thông qua \d+ điểm", "Ghi kết luận")
    await chair.confirm_in_dialog("Ghi kết luận")
    await follow(chair, "Hội nghị thông qua biên bản")
    await expect(chair.red()).to_have_text(["Bế mạc"])
    await expect(chair.page.locator(".bar .detail")).to_contain_text("phút")  # too short
    await follow(chair, "Bế mạc")


async def confirm(member: Person) -> None:
    """Answers on the committee's page, which has just opened."""
    await member.press_red("Đúng như vậy")
    await member.press_red("Xong, về trang chi bộ")


async def members_confirm(month: Month) -> None:
    for name in ATTENDING[1:]:
        member = month.members_turn(name, FIRST_SESSION, "confirm")
        await member.sees("Buổi họp đã bế mạc")
        await expect(member.red()).to_have_text([re.compile(CONFIRM)])
        await member.press_into_new_tab(CONFIRM)
        await confirm(member)
    for name in (SEN, LOI):
        await month.people[name].sees("Đã trả lời cấp trên")
        await month.people[name].put_away()


async def documents_are_signed(month: Month, summons: str) -> None:
    """The deputy took the minutes and signs first. The secretary confirms after signing."""
    deputy = month.people[DEPUTY]
    await deputy.press_red("Đọc và ký")
    await sign(deputy, 1, "Ký văn bản này")
    await deputy.sees("Đã trả lời cấp trên")
    await deputy.put_away()

    secretary = month.turn(CHAIR, "secretary", "sign, confirm")
    await secretary.press_red("Xem và ký văn bản")
    await sign(secretary, 3, "Ký 3 văn bản")
    await expect(secretary.red()).to_have_text([re.compile(CONFIRM)])
    await secretary.press_into_new_tab(CONFIRM)
    await confirm(secretary)
    await secretary.sees("Đã trả lời cấp trên")
    await secretary.put_away()

    await deputy.open_link(summons)
    await deputy.press("Kết quả")
    await deputy.sees("Đã trả lời cấp trên")
    await deputy.put_away()


async def sign(signer: Person, documents: int, label: str) -> None:
    await read_documents(signer.page, documents)
    texts = await signer.page.get_by_role("article").all_inner_texts()
    assert RESOLUTION in texts[-1]
    assert "thông qua dự thảo" not in " ".join(texts).casefold()
    await signer.press_red(label)
    await signer.sees("Không còn văn bản nào chờ đồng chí ký")


async def dossier_is_accepted(month: Month) -> None:
    officer = month.turn(OFFICER, "officer", "read, listen, accept")
    await officer.open_link(month.servers.committee_url)
    await officer.press_red("Mở khóa")  # the page has locked itself meanwhile
    await officer.press_red("Mở hồ sơ")
    await officer.sees("4/4 đã xác nhận")
    await officer.press_red("Nghe các điểm chính")
    await officer.press("Xét báo cáo của chi bộ")
    await officer.press("Chấp nhận hồ sơ")
    await officer.confirm_in_dialog("Vẫn chấp nhận")  # the session was too short
    await officer.sees("Hồ sơ đã được chấp nhận.")
    await officer.put_away()


async def sign_in_again(person: Person, link: str) -> None:
    await person.open_in_zalo(link)
    await person.press_red("Tôi là")


async def next_month_begins(month: Month) -> str:
    await month.go_on_to("2026-12-28T09:00")
    secretary = month.turn(CHAIR, "secretary, second month", "convene")
    await secretary.open_link(month.servers.url)
    await secretary.press_red("Tôi là")
    await secretary.press(re.compile("^Chuẩn bị tháng 01"))
    await secretary.press_red("Triệu tập")
    reminder = await convene_and_share(secretary)

    await month.go_on_to("2027-01-04T19:30")
    sen = month.turn(SEN, EACH_MONTH, "from the reminder in Zalo to present")
    await sign_in_again(sen, reminder)
    await sen.press_red("Tôi đã sẵn sàng")
    month.turn(CHAIR, "secretary, second month", "open")
    await sign_in_again(secretary, reminder)
    await open_until_roll_call(secretary, SEN)
    await answer_roll_call(sen)
    return reminder


async def unlocking_alone_is_withdrawn(month: Month) -> None:
    """Enters the stricter ruling through the API. It is no part of anybody's month."""
    operator = month.people[CELLS_OPERATOR]
    operator.effort = Effort()
    await operator.open_link(month.servers.url)
    await operator.type("Số điện thoại", OPERATORS_PHONE)
    await operator.type("Mật khẩu", PASSWORD)
    await operator.press_red("Đăng nhập")
    async with operator.page.expect_response("**/api/sign-in/passkey"):
        await operator.press_red("Mở khóa")
    ruling = {
        "settings": [{"key": "factor.passkey_alone", "value": "false"}],
        "issuer": COMMITTEE,
        "number": "01-QĐ/ĐU",
        "date": "2027-01-04",
        "effective_from": "2027-01-04",
    }
    assert await operator.page.evaluate(POST, ["/api/admin/rulings", ruling]) == ""
    await operator.put_away()


async def password_is_chosen(member: Person, reminder: str) -> None:
    await sign_in_again(member, reminder)
    await member.type("Đặt mật khẩu", PASSWORD)
    await member.press_red("Lưu và")
    await expect(member.red()).to_have_text([re.compile("Tôi đã sẵn sàng")])


async def member_joins_under_the_cautious_ruling(month: Month, reminder: str) -> None:
    await unlocking_alone_is_withdrawn(month)
    await password_is_chosen(month.members_turn(LOI, CAUTIOUS, "once"), reminder)

    loi = month.turn(LOI, CAUTIOUS, "from the reminder in Zalo to present")
    await loi.context.clear_cookies(name=SIGN_IN_COOKIE)  # as after a month
    await loi.open_in_zalo(reminder)
    await loi.type("Mật khẩu", PASSWORD)
    await loi.press_red("Tôi là")
    await loi.press_red("Tôi đã sẵn sàng")
    await answer_roll_call(loi)
