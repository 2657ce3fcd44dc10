"""A recovery: a browser shows a code, one leader verifies the member, and a second approves."""

from dataclasses import replace
from datetime import timedelta
from functools import partial
from itertools import product
from typing import Any

import pytest
from sqlalchemy import select

from server.accounts.identity import second_person
from server.accounts.identity.check_digit import check_digit
from server.accounts.identity.queries import control, factors
from server.accounts.messages.sender import send_due
from server.base.settings.messages import Gateway, MailServer, PushSettings
from server.base.times import from_text
from server.ops.backup.queries import end_outstanding
from server.ops.recovery import queries as restoring
from server.store import revocations
from server.store.accounts import app_devices
from server.store.database import Connection
from server.store.tables.accounts import factor, reset
from server.store.tables.messages import notice
from tests.server.accounts.bodies.province import refusal
from tests.server.accounts.identity.communes import SEN, Communes, communes, decide
from tests.server.accounts.identity.links import NEW, Waiting, token_of, use, waiting
from tests.support.post_office import PostOffice
from tests.support.push_service import PushService, Subscriber
from tests.support.site import PASSWORD, Browser
from tests.support.sms_gateway import SmsGateway
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village, village

__all__ = ["communes", "village"]
YES, NO = {"approve": True}, {"approve": False}


def entry(village: Village, phone: str = MEMBER) -> str:
    return f"/api/members/{village.members[phone]}"


async def leaders(village: Village) -> tuple[Browser, Browser]:
    return await village.signed_in(SECRETARY), await village.signed_in(DEPUTY)


async def rows(village: Village, table: Any) -> list[Any]:
    return await village.services.database.read(lambda conn: conn.execute(select(table)).all())


async def listed(browser: Browser) -> list[Any]:
    return (await browser.ok("GET", "/api/me/recoveries"))["recoveries"]


async def recovered(village: Village, verifier: Browser, approver: Browser) -> Waiting:
    phone = await waiting(village)
    await approver.ok("POST", await phone.typed_by(verifier, entry(village)), YES)
    return phone


@pytest.mark.logs("identity.start_recovery", "identity.decide_recovery")
async def test_two_leaders_let_only_the_waiting_browser_in(village: Village) -> None:
    account_id = await village.person(MEMBER, "Quàng Văn Thịnh")
    old, (secretary, deputy) = await village.signed_in(MEMBER), await leaders(village)
    await secretary.ok("POST", f"{entry(village)}/card")
    phone, bystander = await waiting(village), await waiting(village)
    request = await phone.typed_by(secretary, entry(village))
    assert (await phone.progress())["state"] == "waiting"
    assert "cho một máy khác vào" in (await old("GET", "/api/me/notices")).text
    assert await refusal(secretary, "POST", request, YES) == "second_person_needed"
    assert await refusal(old, "POST", request, YES) == "not_found"

    answer = await deputy("POST", request, YES)
    link = (await phone.progress())["link"]
    assert link == (await phone.progress())["link"]
    assert link.partition("#")[2] not in answer.text + str(await listed(secretary))
    assert (await bystander.progress())["link"] is None
    assert (await old("GET", "/api/me")).status_code == 401
    password = {"phone": MEMBER, "password": PASSWORD}
    assert await refusal(old, "POST", "/api/sign-in/password", password) == "wrong_password"
    kept = await village.services.database.read(factors.confirmed, account_id)
    assert [row.kind for row in kept] == ["card"]
    (row,) = await rows(village, reset)
    assert (row.verified_by, row.approved_at) == ("call", village.clock())

    assert await use(village, link) == 200
    assert (await phone.progress())["state"] == "ended"
    assert await refusal(deputy, "POST", request, YES) == "approval_over"


@pytest.mark.parametrize(("minutes_ahead", "is_logged"), [(5, True), (120, False)])
@pytest.mark.usefixtures("database_url")
async def test_wait_for_a_recovery_is_logged_if_it_may_last_into_a_session(
    village: Village, minutes_ahead: int, is_logged: bool
) -> None:
    await village.person(MEMBER, "Quàng Văn Thịnh")
    secretary = await village.signed_in(SECRETARY)
    starts_at = village.clock() + timedelta(minutes=minutes_ahead)
    item = {"kind": "discussion", "title": "Đường nước", "minutes": 90}
    body = {"title": "Sinh hoạt", "place": "Nhà văn hóa", "mode": "in_room", "items": [item]}
    body |= {"starts_at": starts_at.isoformat()}
    session = await secretary.ok("POST", f"/api/cells/{village.cell_id}/sessions", body)
    await secretary.ok("POST", f"/api/sessions/{session['id']}/convene")
    shown_at = village.clock()
    phone = await waiting(village)
    village.clock.forward(minutes=2)
    await phone.typed_by(secretary, entry(village))

    state = await village.services.session.state(session["id"])
    waits = [(state.name(wait.person), from_text(wait.since)) for wait in state.recovery_waits]
    assert waits == ([("Quàng Văn Thịnh", shown_at)] if is_logged else [])


async def test_leader_who_types_the_code_second_is_told_so(village: Village) -> None:
    secretary, deputy = await leaders(village)
    phone = await waiting(village)
    request = await phone.typed_by(secretary, entry(village))
    assert (await phone.type_as(deputy, entry(village))).json()["code"] == "recovery_code_typed"
    for_another = await phone.type_as(secretary, entry(village, DEPUTY))
    assert for_another.json()["code"] == "recovery_code_unknown"
    await deputy.ok("POST", request, YES)


@pytest.mark.usefixtures("database_url")
async def test_member_is_told_by_push_mail_and_sms_even_at_night(village: Village) -> None:
    await village.person(MEMBER, "Quàng Văn Thịnh")
    secretary, deputy = await leaders(village)
    member = {"name": "Quàng Văn Thịnh", "kind": "official", "phone": MEMBER}
    await secretary.ok("PUT", entry(village), member | {"email": "thinh@example.vn"})
    old = await village.signed_in(MEMBER)
    night = (village.clock() + timedelta(days=1)).replace(hour=18)  # 01:00 in Vietnam
    async with PushService().open() as pushes:
        with PostOffice().open() as office, SmsGateway().open() as gateway:
            template = '{"to": "{number}", "text": "{text}"}'
            config = replace(
                village.config,
                push=PushSettings((pushes.origin,)),
                mail=MailServer.parse(f"smtp://localhost:{office.port}", "hop@example.vn"),
                sms=Gateway.parse(f"http://127.0.0.1:{gateway.port}/", "", template, ""),
            )
            sender = replace(village.services, config=config, clock=lambda: night)
            old_phone = Subscriber(pushes)
            await subscribe(village, old, old_phone)
            request = await (await waiting(village)).typed_by(secretary, entry(village))
            await send_due(sender, "push")
            await deputy.ok("POST", request, YES)
            for way in ("push", "email", "sms"):
                await send_due(sender, way)

    assert "cho máy khác vào tài khoản" in " ".join(push["text"] for push in old_phone.received())
    (letter,) = office.taken
    assert letter["To"] == "thinh@example.vn"
    assert "báo ngay cấp trên" in letter.get_content()
    (text,) = gateway.taken
    assert text["to"] == MEMBER
    assert "bao ngay cap tren" in text["text"]


async def subscribe(village: Village, browser: Browser, phone: Subscriber) -> None:
    (own,) = (await browser.ok("GET", "/api/me/sign-ins"))["sign_ins"]
    account_id = (await browser.ok("GET", "/api/me"))["account_id"]
    write = village.services.database.write
    await write(app_devices.create, "old-phone", account_id, own["id"], village.clock())
    await write(app_devices.subscribe, "old-phone", **phone.choice()["push"])


@pytest.mark.parametrize("card_comes_first", [True, False])
async def test_member_without_lock_or_card_signs_in_with_a_new_cards_first_code(
    village: Village, card_comes_first: bool
) -> None:
    secretary, deputy = await leaders(village)
    lost = await secretary.ok("POST", f"{entry(village)}/card")
    phone = await recovered(village, secretary, deputy)
    token = token_of((await phone.progress())["link"])
    village.clock.forward(seconds=10)

    issue = partial(secretary.ok, "POST", f"{entry(village)}/card")
    card = await issue() if card_comes_first else None
    body = {"token": token, "new_password": NEW}
    await phone.browser.ok("POST", "/api/one-time-link/sign-in", body)
    assert (await phone.browser("GET", "/api/me")).status_code != 200
    card = card or await issue()

    for given, status in ((lost, 401), (card, 200)):
        code = {"kind": "card", "code": given["codes"][0]}
        assert (await phone.browser("POST", "/api/sign-in/factor", code)).status_code == status


async def test_unknown_expired_refused_and_withdrawn_requests_look_alike(village: Village) -> None:
    secretary, deputy = await leaders(village)
    before = await rows(village, notice)
    refused, withdrawn, replaced, expired = [await waiting(village) for _ in range(4)]
    assert await rows(village, notice) == before
    await deputy.ok("POST", await refused.typed_by(secretary, entry(village)), NO)
    await replaced.typed_by(secretary, entry(village))
    await secretary.ok("POST", await withdrawn.typed_by(secretary, entry(village)), NO)
    ended = await Waiting(village.browser(), "unknown", "").progress()
    for phone in (refused, withdrawn, replaced):
        assert await phone.progress() == ended
        assert (await phone.type_as(secretary, entry(village))).status_code == 400
    village.clock.forward(minutes=15)
    assert await expired.progress() == ended
    assert (await expired.type_as(secretary, entry(village))).status_code == 400
    assert not await rows(village, reset)


async def test_both_need_a_recent_factor_and_the_approval_comes_in_time(village: Village) -> None:
    secretary, deputy = await leaders(village)
    village.clock.forward(minutes=11)
    phone = await waiting(village)
    assert (await phone.type_as(secretary, entry(village))).json()["code"] == "step_up_needed"
    request = await phone.typed_by(await village.signed_in(SECRETARY), entry(village))
    assert await refusal(deputy, "POST", request, YES) == "step_up_needed"
    assert (await phone.progress())["state"] == "waiting"
    village.clock.forward(minutes=15)
    assert await refusal(await village.signed_in(DEPUTY), "POST", request, YES) == "approval_over"


def test_check_digit_catches_every_wrong_digit_and_swap() -> None:
    code = "4827193" + check_digit("4827193")
    wrong = {code[:at] + digit + code[at + 1 :] for at, digit in product(range(8), "0123456789")}
    wrong |= {code[:at] + code[at + 1] + code[at] + code[at + 2 :] for at in range(7)}
    assert [typed for typed in wrong if check_digit(typed[:-1]) == typed[-1]] == [code]


async def test_issuing_and_guessing_codes_are_throttled(village: Village) -> None:
    secretary, path = await village.signed_in(SECRETARY), f"{entry(village)}/recovery/browser"
    assert await refusal(secretary, "POST", path, {"code": "12"}) == "recovery_code_mistyped"
    guesses = []
    for digits in map(str, range(1000000, 1000012)):
        guesses.append(
            await refusal(secretary, "POST", path, {"code": digits + check_digit(digits)})
        )
        await secretary("POST", path, {"code": (await waiting(village)).code})
    assert (guesses[0], guesses[-1]) == ("recovery_code_unknown", "too_many_tries")
    stranger = village.browser("10.0.0.9")
    statuses = [(await stranger("POST", "/api/recovery")).status_code for _ in range(32)]
    assert statuses == [200] * 31 + [429]


async def test_both_are_warned_of_an_edited_number(village: Village) -> None:
    secretary, deputy = await leaders(village)
    member = {"name": "Quàng Văn Thịnh", "kind": "official", "phone": MEMBER}
    await secretary.ok("PUT", entry(village), member | {"email": "thinh@example.vn"})
    assert (await secretary.ok("GET", f"{entry(village)}/recovery"))["number_change"] is None
    await secretary.ok("PUT", entry(village), member | {"phone": "0900000199"})
    await (await waiting(village)).typed_by(secretary, entry(village))
    for leader in (secretary, deputy):
        (shown,) = await listed(leader)
        assert shown["member"]["number_change"]["by"] == "Lò Văn Chung"


async def test_secretary_is_recovered_by_an_administrator_and_the_deputy(village: Village) -> None:
    deputy, administrator = await village.signed_in(DEPUTY), await village.signed_in(ADMINISTRATOR)
    phone, secretary = await waiting(village), entry(village, SECRETARY)
    refused = await phone.type_as(deputy, secretary)
    assert (refused.status_code, "Đinh Thị Vân" in refused.text) == (403, True)
    await village.person("0900000178", "Mùa A Phong", "administrator")
    request = await phone.typed_by(administrator, secretary)
    assert await refusal(await village.signed_in("0900000178"), "POST", request, YES) == "not_found"
    await deputy.ok("POST", request, YES)
    assert await use(village, (await phone.progress())["link"]) == 200


async def test_request_and_link_lapse_when_the_member_gains_more_rights(village: Village) -> None:
    secretary, deputy = await leaders(village)
    approved = await recovered(village, deputy, secretary)
    request = await (await waiting(village)).typed_by(deputy, entry(village))
    link = (await approved.progress())["link"]
    await village.person(MEMBER, "Quàng Văn Thịnh", "officer")
    assert await refusal(secretary, "POST", request, YES) == "not_found"
    assert await use(village, link) == 400


async def test_both_people_count_as_able_to_control_the_account(village: Village) -> None:
    secretary, administrator = (
        await village.signed_in(SECRETARY),
        await village.signed_in(ADMINISTRATOR),
    )
    await recovered(village, secretary, administrator)
    (row,), read = await rows(village, reset), village.services.database.read
    assert await read(control.link_givers, row.account_id) == {
        row.secretary_id,
        row.administrator_id,
    }
    assert row.administrator_id in await read(second_person.people_behind, row.account_id)


async def test_restore_ends_codes_and_links(village: Village) -> None:
    secretary, deputy = await leaders(village)
    approved, shown = await recovered(village, secretary, deputy), await waiting(village)
    link = (await approved.progress())["link"]
    await village.services.database.write(end_outstanding, village.clock())
    assert [(await phone.progress())["state"] for phone in (approved, shown)] == ["ended"] * 2
    assert await use(village, link) == 400


@pytest.mark.parametrize("kind", ["factor", "reset"])
@pytest.mark.usefixtures("database_url")
async def test_recovery_after_a_restore_keeps_no_card_revoked_before_it(village: Village, kind):
    secretary, deputy = await leaders(village)
    await secretary.ok("POST", f"{entry(village)}/card")
    (card,) = (row for row in await rows(village, factor) if row.kind == "card")
    lost_at = village.clock()
    village.clock.forward(minutes=1)
    await recovered(village, secretary, deputy)

    def return_from_peer(conn: Connection) -> None:
        subject = card.id if kind == "factor" else card.account_id
        lost = revocations.record(conn, kind, subject, lost_at)
        restoring.REAPPLY[kind](conn, lost, village.clock())

    await village.services.database.write(return_from_peer)
    assert not await village.services.database.read(factors.confirmed, card.account_id)


async def test_only_the_administrator_above_approves_for_a_sole_leader(communes: Communes) -> None:
    a, b = communes.a, communes.b
    sen, phone = await communes.enrolled_in(a), await waiting(communes)
    request = await phone.typed_by(a.secretary, a.entry)
    for outsider in (sen, b.secretary, b.administrator):
        assert not await listed(outsider)
        assert await refusal(outsider, "POST", request, YES) == "not_found"
    assert "vào lại" in (await a.administrator("GET", "/api/me/notices")).text
    await a.administrator.ok("POST", request, YES)
    assert await communes.opened_by(await communes.come_in((await phone.progress())["link"])) == "a"


@pytest.mark.usefixtures("database_url")
async def test_member_who_leads_another_cell_waits_for_that_cell(communes: Communes) -> None:
    b, c = communes.b, communes.c
    sen = await communes.enrolled_in(b)
    await communes.admin.ok("PUT", f"{b.entry}/roles", {"roles": ["deputy"]})
    await c.add()
    await decide(sen)
    phone = await waiting(communes)
    assert c.administrator in communes.named_in(await phone.type_as(c.secretary, c.entry))
    await c.secretary.ok("POST", await phone.typed_by(c.administrator, c.entry), YES)
    communes.clock.forward(minutes=1)
    assert (await phone.progress())["state"] == "waiting"
    await decide(b.secretary)
    link = (await phone.progress())["link"]
    assert await communes.opened_by(await communes.come_in(link, SEN["phone"])) == "bc"
