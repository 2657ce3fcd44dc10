import pytest

from server.accounts.identity.installation import first_administrator_link
from server.accounts.identity.queries import factors
from tests.server.accounts.identity.links import NEW, enrol_app, token_of, use
from tests.support.site import PASSWORD
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village


async def test_invited_member_sets_password_and_adds_authenticator(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}/invitation"
    invitation = await secretary.ok("POST", path)
    assert invitation["member_name"] == "Quàng Văn Thịnh"
    assert await use(village, invitation["link"]) == 200
    assert await use(village, invitation["link"]) == 400
    again = {"token": token_of(invitation["link"]), "new_password": NEW}
    refusal = (await village.browser()("POST", "/api/one-time-link/sign-in", again)).json()
    assert "đăng nhập" in refusal["message"]
    browser, codes = await enrol_app(village, MEMBER)
    assert len(set(codes)) == 8
    assert (await browser.ok("GET", "/api/me"))["cell_id"] == village.cell_id
    # Replacing an existing password takes two people.
    assert (await secretary("POST", path)).json()["code"] == "has_password"


async def test_password_containing_phone_is_refused_and_link_stays_valid(village: Village):
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}/invitation"
    token = token_of((await secretary.ok("POST", path))["link"])
    for password, expected in ((f"so {MEMBER}", 400), ("mười-cây-số-đường-đèo", 200)):
        body = {"token": token, "new_password": password}
        answer = await village.browser()("POST", "/api/one-time-link/sign-in", body)
        assert answer.status_code == expected, answer.json()


async def test_recovery_code_works_once(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}/invitation"
    await use(village, (await secretary.ok("POST", path))["link"])
    _, codes = await enrol_app(village, MEMBER)
    for expected in (200, 401):
        browser = village.browser()
        body = {"phone": MEMBER, "password": NEW}
        await browser.ok("POST", "/api/sign-in/password", body)
        typed = {"kind": "recovery", "code": codes[3].replace("-", " ").upper()}
        assert (await browser("POST", "/api/sign-in/factor", typed)).status_code == expected


async def test_password_alone_cannot_add_second_authenticator(village: Village) -> None:
    thief = village.browser()
    await thief.ok("POST", "/api/sign-in/password", {"phone": SECRETARY, "password": PASSWORD})
    assert (await thief("POST", "/api/sign-in/totp")).json()["code"] == "step_up_needed"
    code = {"kind": "totp", "code": "123456"}
    assert (await thief("POST", "/api/sign-in/totp/confirm", code)).status_code == 403


async def test_card_codes_may_skip_a_few_but_not_repeat_go_back_or_jump_far_ahead(village: Village):
    secretary = await village.signed_in(SECRETARY)
    card = await secretary.ok("POST", f"/api/members/{village.members[DEPUTY]}/card")
    assert (card["first_number"], len(card["codes"])) == (1, 30)

    async def give(code: str) -> tuple[int | None, int]:
        browser = village.browser()
        body = {"phone": DEPUTY, "password": PASSWORD}
        step = await browser.ok("POST", "/api/sign-in/password", body)
        card = step["factors"][0]
        assert card["kind"] == "card", "the app comes after it"
        number = card["next_number"]
        answer = await browser("POST", "/api/sign-in/factor", {"kind": "card", "code": code})
        return number, answer.status_code

    assert await give(card["codes"][0]) == (1, 200)
    assert await give(card["codes"][0]) == (2, 401)  # used
    assert await give(card["codes"][3]) == (2, 200)  # two were skipped
    assert await give(card["codes"][2]) == (5, 401)  # and may not be used any more
    assert await give(card["codes"][20]) == (5, 401)  # too far ahead
    notices = await (await village.signed_in(DEPUTY)).ok("GET", "/api/me/notices")
    assert "Lò Văn Chung vừa cấp cho đồng chí thẻ mã" in notices["notices"][-1]["text"]


async def test_new_code_card_revokes_old_one(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[DEPUTY]}/card"
    old, new = [await secretary.ok("POST", path) for _ in range(2)]
    for card, expected in ((old, 401), (new, 200)):
        browser = village.browser()
        await browser.ok("POST", "/api/sign-in/password", {"phone": DEPUTY, "password": PASSWORD})
        code = {"kind": "card", "code": card["codes"][0]}
        assert (await browser("POST", "/api/sign-in/factor", code)).status_code == expected


async def test_account_reset_takes_two_people_and_sends_notices(village: Village) -> None:
    lost = await village.signed_in(DEPUTY)
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[DEPUTY]}/reset"
    reset = await secretary.ok("POST", path, {"reason": "Mất điện thoại ở chợ"})
    assert (reset["approved_by_secretary"], reset["link"]) == ("Lò Văn Chung", None)
    assert (reset["requested_by"], reset["agreed_by"]) == ("Lò Văn Chung", None)
    await lost.ok("GET", "/api/me")  # nothing has happened yet
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    notices = (await administrator.ok("GET", "/api/me/notices"))["notices"]
    assert "cấp lại mật khẩu cho đồng chí Hà Thị Mến" in notices[-1]["text"]
    listed = (await administrator.ok("GET", "/api/admin/resets"))["resets"]
    assert [(row["name"], row["reason"]) for row in listed] == [
        ("Hà Thị Mến", "Mất điện thoại ở chợ")
    ]
    approve = f"/api/admin/resets/{reset['id']}/approve"
    assert (await secretary("POST", approve)).status_code == 403
    done = await administrator.ok("POST", approve)
    assert done["approved_by_administrator"] == "Đinh Thị Vân"
    assert notices[-1] not in (await administrator.ok("GET", "/api/me/notices"))["notices"]
    assert (await administrator("POST", approve)).status_code == 409
    assert (await lost("GET", "/api/me")).status_code == 401
    old = {"phone": DEPUTY, "password": PASSWORD}
    assert (await village.browser()("POST", "/api/sign-in/password", old)).status_code == 401
    assert await use(village, done["link"]) == 200
    recovered, _ = await enrol_app(village, DEPUTY)
    own = (await recovered.ok("GET", "/api/me/notices"))["notices"]
    assert "đồng chí Lò Văn Chung đề nghị, đồng chí Đinh Thị Vân duyệt" in own[-1]["text"]
    seen, ids = "/api/me/notices/seen", [notice["id"] for notice in own]
    await secretary.ok("POST", seen, {"ids": ids})  # another's notice stays theirs
    await recovered.ok("POST", seen, {"ids": []})
    assert (await recovered.ok("GET", "/api/me/notices"))["notices"] == own
    await recovered.ok("POST", seen, {"ids": ids})
    assert (await recovered.ok("GET", "/api/me/notices"))["notices"] == []
    chair = (await secretary.ok("GET", "/api/me/notices"))["notices"]
    assert "Hà Thị Mến đã được đặt lại" in chair[-1]["text"]


async def test_reset_approval_needs_step_up(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    deputy = await village.signed_in(DEPUTY)
    path = f"/api/members/{village.members[DEPUTY]}/reset"
    reset = await secretary.ok("POST", path, {"reason": "Mất điện thoại ở chợ"})
    village.clock.forward(minutes=1)
    administrator = await village.signed_in(ADMINISTRATOR)
    village.clock.forward(minutes=11)
    approve = f"/api/admin/resets/{reset['id']}/approve"
    refused = await administrator("POST", approve)
    assert (refused.status_code, refused.json()["code"]) == (403, "step_up_needed")
    (waiting,) = (await administrator.ok("GET", "/api/admin/resets"))["resets"]
    assert waiting["approved_by_administrator"] is None
    await deputy.ok("GET", "/api/me")  # nothing was taken from the member
    code = {"kind": "totp", "code": village.code(ADMINISTRATOR)}
    await administrator.ok("POST", "/api/me/factor", code)
    assert (await administrator.ok("POST", approve))["link"]


async def test_same_person_cannot_request_and_approve_reset(village: Village) -> None:
    await village.person(SECRETARY, "Lò Văn Chung", "administrator")
    village.clock.forward(minutes=1)
    both = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[DEPUTY]}/reset"
    reset = await both.ok("POST", path, {"reason": "Quên mật khẩu"})
    answer = await both("POST", f"/api/admin/resets/{reset['id']}/approve")
    assert (answer.status_code, answer.json()["code"]) == (403, "second_person_needed")


@pytest.mark.usefixtures("database_url")
async def test_first_administrator_registers_with_single_use_link(village: Village) -> None:
    database, config, keys = (
        village.services.database,
        village.config,
        village.services.keys,
    )
    first = (config, keys, village.clock())
    assert await database.write(first_administrator_link, *first) is None
    await database.write(without_administrators)
    old = await database.write(first_administrator_link, *first)
    link = await database.write(first_administrator_link, *first)
    assert old is not None
    assert link is not None
    who = {"name": "Mùa A Phong", "phone": "0900 000 142"}
    assert await use(village, old, **who) == 400  # a later link replaces it
    assert await use(village, link) == 400  # without a name the link is not used up
    assert await use(village, link, **who) == 200
    assert await use(village, link, **who) == 400
    browser, _ = await enrol_app(village, "0900000142")
    roles = (await browser.ok("GET", "/api/me"))["roles"]
    assert [role["role"] for role in roles] == ["administrator"]


def without_administrators(conn: object) -> None:
    from server.store.tables.people import role

    conn.execute(role.delete())  # type: ignore[attr-defined]


async def test_expired_invitation_is_refused(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}/invitation"
    link = (await secretary.ok("POST", path))["link"]
    village.clock.forward(days=7, minutes=1)
    assert await use(village, link) == 400


async def test_weak_password_is_refused_and_link_stays_valid(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    path = f"/api/members/{village.members[MEMBER]}/invitation"
    link = (await secretary.ok("POST", path))["link"]
    for weak in ("ngắn", "aaaaaaaaaaaa", "x" * 201):
        assert await use(village, link, new_password=weak) == 400
    assert await use(village, link) == 200


async def test_totp_secret_is_not_stored_in_plaintext(village: Village) -> None:
    account_id = await village.person(MEMBER, "Quàng Văn Thịnh")
    rows = await village.services.database.read(factors.confirmed, account_id)
    assert village.secrets[MEMBER].encode() not in rows[0].secret
