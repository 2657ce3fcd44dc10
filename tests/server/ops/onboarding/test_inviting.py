"""Bulk invitations by e-mail, SMS, printed cards and the command line."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pyotp
import pypdfium2
import pytest

from server import cli
from server.accounts.messages import invitations
from server.accounts.messages.direct import enqueue
from server.accounts.messages.sender import send_due
from server.ops.onboarding import inviting
from tests.server.ops.onboarding.inviting import (
    NEW,
    invite,
    office,
    progress,
    send_all,
    settings,
    stages,
    token_for,
    use,
)
from tests.server.ops.onboarding.province import AN, BINH, CUC, LIST, Province
from tests.support.post_office import PostOffice
from tests.support.sms_gateway import SmsGateway

__all__ = ["office", "settings"]


def is_stored(token: str, folder: Path) -> bool:
    return any(token.encode() in path.read_bytes() for path in folder.rglob("*") if path.is_file())


@pytest.mark.usefixtures("database_url")
async def test_emailed_invitation_registers_member_and_progress_is_tracked(
    province: Province, office: PostOffice, tmp_path: Path
) -> None:
    await province.imported(LIST)
    office.refused["binh@example.org"] = "550 5.1.1 no such user"
    reach = (await progress(province))["reach"]
    assert {"way": "email", "leaders_only": True, "again": False, "n": 2} in reach
    assert await invite(province, "email") == {"invited": 3, "more": False}
    await send_all(province)
    assert await stages(province) == {"in": 1, "sent": 2, "failed": 1, "uninvited": 6}
    assert [row["n"] for row in (await progress(province))["failures"]] == [1]
    token = token_for(office, "cuc")
    assert not is_stored(token, tmp_path)

    assert await use(province, token) == "ok"
    phone = province.browser()
    await phone.ok("POST", "/api/sign-in/password", {"phone": CUC, "password": NEW})
    secret = (await phone.ok("POST", "/api/sign-in/totp"))["secret"]
    code = {"kind": "totp", "code": pyotp.TOTP(secret).at(province.clock())}
    await phone.ok("POST", "/api/sign-in/totp/confirm", code)
    assert (await phone.ok("GET", "/api/me"))["name"] == "Vàng Thị Cúc"

    path = f"/api/admin/bodies/{await province.body_id('Mường Tha')}/absent"
    absent = (await province.administrator("GET", path)).text.splitlines()[1:]
    assert [row.split(",")[2] for row in absent] == [
        '"Lò Văn An"',
        '"Hà Thị Bình"',
        '"Cà Văn Dũng"',
    ]
    assert (await invite(province, "email"))["invited"] == 1
    assert (await invite(province, "email", again=True))["invited"] == 2
    assert await use(province, token_for(office, "an")) == "link_unknown"


class TestBySms:
    @pytest.fixture
    def gateway(self) -> Iterator[SmsGateway]:
        with SmsGateway().open() as running:
            yield running

    @pytest.fixture
    def settings(self, gateway: SmsGateway) -> dict[str, str]:
        body = '{"to": "{number}", "text": "{text}"}'
        return {"CHIBO_SMS_URL": f"http://127.0.0.1:{gateway.port}", "CHIBO_SMS_BODY": body}

    async def test_each_phone_gets_one_invitation_sms_in_daytime(
        self, province: Province, gateway: SmsGateway
    ) -> None:
        await province.imported(LIST)
        assert (await invite(province, "sms"))["invited"] == 6
        province.clock.forward(hours=14)
        assert await send_due(province.services, "sms") is None
        province.clock.forward(days=9, hours=10)
        for _ in range(2):
            await send_due(province.services, "sms")
        texts = {sms["to"]: sms["text"] for sms in gateway.taken}
        assert len(gateway.taken) == len(texts) == 6
        assert all(text.isascii() and len(text) <= 160 for text in texts.values())
        assert await use(province, texts[CUC].rpartition("#")[2]) == "ok"


async def test_other_email_is_sent_ahead_of_queued_bulk_invitations(
    province: Province, office: PostOffice, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(invitations, "AT_A_TIME", 1)
    monkeypatch.setattr(inviting, "AT_ONCE", 2)
    await province.imported(LIST)
    as_of = province.clock().isoformat()
    runs = [await invite(province, "email", again=True, as_of=as_of) for _ in range(3)]
    assert [(run["invited"], run["more"]) for run in runs] == [(2, True), (1, False), (0, False)]
    await send_due(province.services, "email")
    province.clock.forward(seconds=1)
    now = province.clock()
    await province.services.database.write(enqueue, "m", "email", "gap@example.org", now, now)
    await send_all(province)
    order = [mail["To"].partition("@")[0] for mail in office.taken]
    assert (order[0], order[-1], len(order)) == ("gap", "cuc", 4)


async def test_invitation_link_for_deputy_works_only_after_secretary_approves(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    await province.hold_session(AN)
    assert (await invite(province, "email"))["invited"] == 2
    await send_all(province)
    assert (await progress(province))["awaiting_approval"] == 1
    assert await use(province, token_for(office, "binh")) == "link_waiting"
    secretary = await province.signed_in(AN)
    assert "cho đồng chí Vàng Thị Cúc" in (await secretary("GET", "/api/me/notices")).text
    await province.decide(AN)
    assert await use(province, token_for(office, "binh")) == "ok"


async def test_email_corrected_by_import_revokes_earlier_invitation(
    province: Province, office: PostOffice
) -> None:
    await province.imported(LIST)
    await invite(province, "email")
    await send_all(province)
    await province.imported(LIST.replace("cuc@", "cuc2@"))
    assert await use(province, token_for(office, "cuc")) == "link_unknown"


@pytest.mark.logs("onboarding.confirm_list", "onboarding.download_cards", "onboarding.invite")
async def test_invitation_cards_are_grouped_by_cell_and_download_expires(province: Province):
    await province.imported(LIST)
    assert (await invite(province, "card"))["invited"] == 9
    answer = await province.administrator("GET", "/api/admin/invitation-cards")
    pages = [page.get_textpage().get_text_range() for page in pypdfium2.PdfDocument(answer.content)]
    assert [("Mường Tha" in page, page.count("Số đăng nhập")) for page in pages] == [
        (True, 4),
        (False, 5),
    ]
    assert "0912 000 002" in pages[0]
    province.clock.forward(minutes=31)
    browser = await province.signed_in("0900000131")
    assert (await browser("GET", "/api/admin/invitation-cards")).status_code == 404


async def test_import_and_invite_commands_are_dry_runs_without_apply(
    province: Province,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    monkeypatch.setattr("server.command_line.commands.settings", lambda **_: province.config)

    async def run(*words: object) -> int:
        options = cli.parser().parse_args([str(word) for word in words])
        return int(await asyncio.to_thread(options.run, options))

    file = tmp_path / "list.csv"
    file.write_text(LIST.replace(BINH, "12"))
    assert await run("import-list", file, "--apply") == 1
    assert "Lỗi: dòng 3, Hà Thị Bình" in capsys.readouterr().out
    file.write_text(LIST)
    assert await run("import-list", file) == 0
    assert await province.roster() == set()
    assert await run("import-list", file, "--apply") == 0
    cards = ("invite", "--by", "card", "--body", "Nà Tấu", "--cards", tmp_path / "cards")
    assert await run(*cards) == 0
    assert "Mời được 5 người" in capsys.readouterr().out
    assert await stages(province) == {"in": 1, "uninvited": 9}
    assert await run(*cards, "--apply") == 0
    assert len(list((tmp_path / "cards").glob("*.pdf"))) == 1
    assert await stages(province) == {"in": 1, "handed": 5, "uninvited": 4}
    audit = (await province.administrator.ok("POST", "/api/admin/security-log/search", {}))["lines"]
    assert {"list.import", "invite.list"} <= {line["action"] for line in audit}

    officer = {"name": "Điêu Chính Quyết", "phone": "0900000141", "role": "officer"}
    staff = f"/api/admin/bodies/{await province.body_id()}/staff"
    await province.administrator.ok("POST", staff, officer)
    assert await run("invite", "--by", "email", "--apply") == 0
    assert "dùng --by card --cards" in capsys.readouterr().out
    assert await run("invite", "--by", "card", "--cards", tmp_path / "rest", "--apply") == 0
    assert "uninvited" not in await stages(province)
