"""Push messages, to a push service on loopback, and what a device may keep for offline reading."""

import base64
from dataclasses import replace
from datetime import timedelta
from typing import Any

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import ec

from server.accounts.identity.sign_in import NewSignIn, begin
from server.accounts.messages import push
from server.accounts.messages.failures import failing_channels
from server.base.errors import BadInput, Conflict
from server.base.keys import Keyring, new_id, token_hash
from server.base.settings.messages import KNOWN_HOSTS, PushSettings
from server.config import settings_reader
from server.session.log.events import Declared
from server.store.accounts import accounts, permissions, sign_ins
from server.store.caller import Principal
from server.store.meeting.convening import create_document
from server.store.tables.meeting import DocumentRow
from tests.server.meeting.convening.outgoing import Sent, sent
from tests.server.notebook.pushing import Pushes, pushes, sign_in
from tests.support.convening import SESSION, STARTS, Cell, cell, draft_body
from tests.support.desk import NOW
from tests.support.push_service import PushService, Subscriber

__all__ = ["cell", "pushes", "sent"]
KEY = "a" * 64


async def convene(cell: Cell) -> str:
    cell.become(0)
    await cell.authorise()
    draft = await cell.draft()
    await cell.desk("POST", SESSION + "/convene", session_id=draft.id)
    return str(draft.id)


async def check(cell: Cell, key: str = KEY) -> Any:
    """Checks a device's app key anonymously, as a device with an expired sign-in does."""
    cell.desk.principal = Principal("anonymous")
    return await cell.desk("POST", "/api/app/check", {"key": key})


async def test_each_subscribed_device_gets_generic_push_for_summons_and_reminders(pushes: Pushes):
    phone, tablet = await pushes.subscribe(2), await pushes.subscribe(2)
    page = f"/phien/{await convene(pushes.cell)}"
    late = await pushes.subscribe(3)
    for now in (NOW, NOW, STARTS - timedelta(days=1), STARTS - timedelta(minutes=10)):
        await pushes.at(now)  # the sign-ins expire meanwhile
    expected = [
        {"title": "Họp chi bộ", "text": "Có thông báo triệu tập.", "page": page},
        {"title": "Họp chi bộ", "text": "Nhắc: sắp có buổi họp.", "page": page},
        {"title": "Họp chi bộ", "text": "Sắp đến giờ họp.", "page": f"{page}/vao"},
    ]
    assert phone.received() == tablet.received() == expected
    assert late.received() == expected[1:]
    assert len({len(post.body) for post in pushes.service.posted}) == 1
    assert {post.headers["ttl"] for post in pushes.service.posted} == {"259200", "43200", "1800"}


async def test_push_request_is_signed_with_vapid_key_from_keyring(pushes: Pushes) -> None:
    desk = pushes.cell.desk
    await pushes.subscribe(2)
    offered = (await desk("GET", "/api/me/app")).push_key
    assert offered == push.public_key(Keyring.open(desk.services.config.keys_dir))
    await convene(pushes.cell)
    await pushes.at(NOW)
    token, sent_key = pushes.service.posted[0].headers["authorization"].split(",k=")
    point = base64.urlsafe_b64decode(offered + "=")
    key = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)
    claims = jwt.decode(
        token.removeprefix("vapid t="),
        key,
        ["ES256"],
        {"verify_exp": False},
        audience=pushes.service.origin,
    )
    assert sent_key == offered
    assert 0 < claims["exp"] - NOW.timestamp() <= 24 * 3600


async def test_vapid_token_is_reused_after_one_hour_and_renewed_after_seven(pushes: Pushes) -> None:
    await pushes.subscribe(2)
    ids, write = [pushes.cell.members[2].account_id], pushes.cell.desk.services.database.write
    for hours in (0, 1, 7):
        now = NOW + timedelta(hours=hours)
        await write(accounts.replace_notices, "document_replaced", ids, {"title": "X"}, now)
        await pushes.at(now)
    first, second, third = (push.headers["authorization"] for push in pushes.service.posted)
    assert first == second != third


@pytest.mark.parametrize("host", ["fcm.googleapis.com", "jmt17.google.com"])
def test_both_chrome_push_hosts_are_allowed(host: str) -> None:
    assert PushSettings(KNOWN_HOSTS).service_of(f"https://{host}/fcm/send/a") == f"https://{host}"


async def test_push_neither_replaces_email_nor_marks_member_reached(pushes: Pushes, sent: Sent):
    phone = await pushes.subscribe(2)
    session_id = await convene(pushes.cell)
    await pushes.at(NOW)
    assert len(phone.received()) == 1
    assert not any(row.reached_at for row in await sent.summons(session_id))
    assert "nguoi2@example.vn" in [mail["To"] for mail in await sent.at(NOW)]


async def test_new_notice_triggers_push_to_recipient_only(pushes: Pushes) -> None:
    phone, other = await pushes.subscribe(2), await pushes.subscribe(3)
    ids = [pushes.cell.members[2].account_id]
    database = pushes.cell.desk.services.database
    await database.write(accounts.replace_notices, "document_replaced", ids, {"title": "X"}, NOW)
    await pushes.at(NOW)
    assert phone.received() == [{"title": "Họp chi bộ", "text": "Có thông báo mới.", "page": "/"}]
    assert other.received() == []


async def test_answer_to_opinion_is_pushed_once(pushes: Pushes) -> None:
    cell, opinions = pushes.cell, "/api/cells/{cell_id}/opinions"
    phone = await pushes.subscribe(2)
    [sent] = (await cell.desk("POST", opinions, {"text": "Mương hỏng"}, cell_id=cell.id)).opinions
    cell.become(0)
    ids = {"cell_id": cell.id, "opinion_id": sent.id}
    await cell.desk("POST", opinions + "/{opinion_id}/answer", {"text": "Sẽ sửa"}, **ids)
    await pushes.at(NOW)
    assert [pushed["page"] for pushed in phone.received()] == ["/y-kien"]


async def test_cancellation_is_pushed_once_and_stops_reminders(pushes: Pushes) -> None:
    phone = await pushes.subscribe(2)
    session_id = await convene(pushes.cell)
    await pushes.cell.desk("POST", SESSION + "/cancel", {"reason": "Bão"}, session_id=session_id)
    await pushes.at(NOW)
    await pushes.at(STARTS - timedelta(days=1))
    assert [pushed["text"] for pushed in phone.received()] == ["Một buổi họp đã hủy."]


@pytest.mark.parametrize("ending", ["sign-out", "revocation", "reset", "another person", "choice"])
async def test_push_subscription_ends_on_sign_out_reset_or_opt_out(ending: str, pushes: Pushes):
    cell, desk = pushes.cell, pushes.cell.desk
    phone = await pushes.subscribe(2)
    first = desk.principal
    await convene(cell)
    desk.now = NOW + timedelta(days=1)
    assert (await check(cell, phone.key)).push
    await sign_in(cell, 3 if ending == "another person" else 2)
    match ending:
        case "sign-out":
            await desk("POST", "/api/app/check", {"key": phone.key})  # follows the new sign-in
            await desk.services.database.write(sign_ins.end, desk.principal.sign_in_id, desk.now)
        case "revocation":
            listed = (await desk("GET", "/api/me/sign-ins")).sign_ins
            [lost] = [row.id for row in listed if not row.current]  # although it has expired
            await desk("DELETE", "/api/me/sign-ins/{sign_in_id}", sign_in_id=lost)
        case "reset":
            await desk.services.database.write(sign_ins.revoke_all, first.account_id, desk.now)
        case "another person":
            await desk("POST", "/api/app/check", {"key": phone.key})
        case "choice":
            await desk("POST", "/api/me/app", phone.choice() | {"push": None})
    await pushes.at(desk.now)
    assert pushes.service.posted == []
    assert not (await check(cell, phone.key)).known


@pytest.mark.parametrize(("n", "stays"), [(2, True), (3, False)])
async def test_new_sign_in_keeps_device_settings_only_for_same_user(
    n: int, stays: bool, cell: Cell
) -> None:
    earlier, database = await sign_in(cell, 2), cell.desk.services.database
    await cell.desk("POST", "/api/me/app", {"key": KEY, "push": None, "offline": True})
    new = NewSignIn(new_id(), cell.members[n].account_id, "new", "")
    await database.write(begin, new, earlier, NOW)
    assert await database.read(permissions.sign_ins_by_token, [earlier], NOW) == {}
    assert (await check(cell)).known is stays


@pytest.mark.parametrize(("status", "stays"), [(410, False), (404, False), (307, True)])
async def test_push_subscription_is_removed_on_404_or_410_but_kept_on_redirect(
    status: int, stays: bool, pushes: Pushes
) -> None:
    phone = await pushes.subscribe(2)
    await convene(pushes.cell)
    pushes.service.status = status
    await pushes.at(NOW)
    await pushes.at(NOW + timedelta(hours=2))
    assert len(pushes.service.posted) == 1
    assert (await check(pushes.cell, phone.key)).push is stays


async def test_unresponsive_push_service_is_tried_once_per_batch(
    pushes: Pushes, monkeypatch: pytest.MonkeyPatch
) -> None:
    phones = [await pushes.subscribe(n) for n in (2, 3, 4)]
    await convene(pushes.cell)
    pushes.service.status = None
    with monkeypatch.context() as patch:
        patch.setattr(push, "SECONDS", 0.3)
        await pushes.at(NOW)
    assert len(pushes.service.posted) <= 1
    failing = await pushes.cell.desk.services.database.read(failing_channels, NOW)
    assert pushes.service.origin in failing["push"]
    pushes.service.status = 201
    pushes.service.posted.clear()
    await pushes.at(NOW + timedelta(minutes=1))
    assert [len(phone.received()) for phone in phones] == [1, 1, 1]


async def test_subscribing_fails_with_unknown_service_bad_key_or_push_disabled(pushes: Pushes):
    desk, phone = pushes.cell.desk, Subscriber(pushes.service)
    await sign_in(pushes.cell, 2)
    async with PushService().open() as unlisted:
        with pytest.raises(BadInput, match="push_service_unknown"):
            await desk("POST", "/api/me/app", Subscriber(unlisted).choice())
    with pytest.raises(BadInput, match="push_key_unusable"):
        await desk("POST", "/api/me/app", phone.choice(p256dh="B" * 87))
    desk.services = replace(desk.services, config=replace(desk.services.config, push=None))
    assert (await desk("GET", "/api/me/app")).push_key is None
    with pytest.raises(Conflict, match="push_off"):
        await desk("POST", "/api/me/app", phone.choice())
    assert not (await check(pushes.cell, phone.key)).known


def test_push_endpoints_must_match_host_allowlist() -> None:
    assert PushSettings.read(settings_reader({})) is None
    read = settings_reader({"CHIBO_PUSH": "on", "CHIBO_PUSH_HOSTS": "a.invalid, *.b.invalid"})
    settings = PushSettings.read(read)
    assert settings == PushSettings((*KNOWN_HOSTS, "a.invalid", "*.b.invalid"))
    assert settings.service_of("https://a.invalid/x/y:z?t=%2b") == "https://a.invalid"
    assert settings.service_of("https://c.b.invalid/x") == "https://c.b.invalid"
    for other in (
        "http://a.invalid/x",
        "https://a.invalid:8443/x",
        "https://a.invalid.c.invalid/x",
        "https://a.invalid@c.invalid/x",
        "https://cb.invalid/x",
        "https://a.invalid/x\n",
    ):
        assert settings.service_of(other) is None
    wrong = settings_reader({"CHIBO_PUSH": "yes", "CHIBO_PUSH_HOSTS": "http://a.invalid"})
    PushSettings.read(wrong)
    assert len(wrong.problems) == 2


async def list_paper(
    cell: Cell, session_id: str, name: str, item_id: str | None, *contents: Declared
) -> None:
    """Stores an attachment's row without its file, which is slow to render and not needed."""
    row = DocumentRow(
        id=new_id(),
        session_id=session_id,
        item_id=item_id,
        name=name,
        pages=1,
        size=1,
        sha256=token_hash(name),
        uploaded_at=NOW,
        uploaded_by=cell.members[0].account_id,
        late_reason=None,
        contents=list(contents),
        stays=False,
    )
    await cell.desk.services.database.write(create_document, row)


async def test_offline_cache_excludes_personnel_matters_and_expires(cell: Cell) -> None:
    desk = cell.desk
    await cell.authorise()
    about = {"kind": "discussion", "title": "Về đồng chí Lò Văn C", "minutes": 5}
    items = [*draft_body()["items"], about | {"contents": ["personnel"]}]
    draft = await cell.draft(items=items, mode="in_room", title="Họp về đồng chí Lò Văn C")
    general, _, personal = (item.id for item in draft.items)
    await list_paper(cell, draft.id, "Báo cáo", general)
    await list_paper(cell, draft.id, "Lý lịch", personal)
    await list_paper(cell, draft.id, "Kiểm điểm", general, "discipline")
    await list_paper(cell, draft.id, "Không rõ mục", None)
    assert (await desk("GET", "/api/me/offline")).summonses == []
    await desk("POST", SESSION + "/convene", session_id=draft.id)

    await sign_in(cell, 2)
    await desk("POST", "/api/me/app", {"key": KEY, "push": None, "offline": True})
    [summons] = (await desk("GET", "/api/me/offline")).summonses
    assert ([row.name for row in summons.papers], summons.withheld) == (["Báo cáo"], 3)
    assert summons.items[0] == "Báo cáo tháng 10"
    assert "Lò Văn" not in summons.model_dump_json()
    state = await check(cell)
    assert state.valid[0].papers == [summons.papers[0].id]
    assert "Báo cáo" not in state.model_dump_json()

    cell.become(0)
    where = {"session_id": draft.id, "document_id": summons.papers[0].id}
    await desk("POST", SESSION + "/documents/{document_id}/withdraw", {"reason": "Nhầm"}, **where)
    desk.now = STARTS + timedelta(days=7, seconds=-1)
    assert [row.papers for row in (await check(cell)).valid] == [[]]
    desk.now = STARTS + timedelta(days=7)
    assert (await check(cell)).valid == []


@pytest.mark.parametrize("why", ["cancelled", "left"])
async def test_offline_summons_is_dropped_if_session_is_cancelled_or_member_leaves(
    why: str, cell: Cell
) -> None:
    session_id = await convene(cell)
    await sign_in(cell, 2)
    await cell.desk("POST", "/api/me/app", {"key": KEY, "push": None, "offline": True})
    assert [summons.id for summons in (await check(cell)).valid] == [session_id]
    cell.become(0)
    if why == "cancelled":
        await cell.desk("POST", SESSION + "/cancel", {"reason": "Bão"}, session_id=session_id)
    else:
        await cell.change(2, left_at=NOW.date().isoformat(), left_reason="transferred")
    assert (await check(cell)).valid == []
