import asyncio
import unicodedata
from collections.abc import Callable

import pyotp
import pytest

from server.accounts.identity import passwords
from server.store.accounts import accounts, people
from server.store.columns import whole_schema
from server.store.database import Connection
from tests.support.site import PASSWORD, Browser
from tests.support.village import MEMBER, SECRETARY, Village

pytestmark = pytest.mark.core


async def password_given(village: Village, phone: str = SECRETARY) -> Browser:
    browser = village.browser()
    await browser.ok("POST", "/api/sign-in/password", {"phone": phone, "password": PASSWORD})
    return browser


async def test_sign_in_accepts_phone_with_spaces_or_country_code(village: Village) -> None:
    for typed in ("0900 000 101", "+84 900 000 101", "0900.000.101"):
        body = {"phone": typed, "password": PASSWORD}
        step = await village.browser().ok("POST", "/api/sign-in/password", body)
        assert step["name"] == "Lò Văn Chung"
        assert [factor["kind"] for factor in step["factors"]] == ["totp"]
        assert not step["enrol"]


@pytest.mark.parametrize("set_on", ["NFC", "NFD", "old keyboard"])
async def test_password_matches_in_any_unicode_form(village: Village, set_on: str) -> None:
    """Windows' own Vietnamese keyboard sends "ế" as "ê" and a tone; an iPhone sends one letter."""
    composed = "Mùa xuân biên giới, quế Hòa Bình"
    apart = unicodedata.normalize("NFD", composed)
    tones_apart = "Mu\u0300a xuân biên giơ\u0301i, quê\u0301 Ho\u0300a Bi\u0300nh"
    typed = {"NFC": composed, "NFD": apart, "old keyboard": tones_apart}
    secretary = await village.signed_in(SECRETARY)
    # Earlier releases hashed the password without normalising it.
    hashed = passwords._hasher.hash(typed[set_on])
    await village.services.database.write(set_hash, SECRETARY, hashed)
    sign_in = {"phone": SECRETARY, "password": typed[set_on]}
    await village.browser().ok("POST", "/api/sign-in/password", sign_in)

    change = {"old_password": composed, "new_password": typed[set_on]}
    await secretary.ok("POST", "/api/me/password", change)
    other_tone_place = composed.replace("Hòa", "Hoà").replace(" ", "\u00a0")
    for variant in (*typed.values(), other_tone_place):
        sign_in = {"phone": SECRETARY, "password": variant}
        await village.browser().ok("POST", "/api/sign-in/password", sign_in)
    wrong = {"phone": SECRETARY, "password": composed.replace("quế", "quê")}
    assert (await village.browser()("POST", "/api/sign-in/password", wrong)).status_code == 401


def set_hash(conn: Connection, phone: str, hashed: str) -> None:
    account = people.account_by_phone(conn, phone)
    assert account is not None
    accounts.set_password(conn, account.id, hashed)


async def test_password_without_second_factor_gives_no_access(village: Village) -> None:
    browser = await password_given(village)
    answer = await browser("GET", "/api/me")
    assert (answer.status_code, answer.json()["code"]) == (401, "factor_missing")


async def test_unknown_phone_and_wrong_password_get_same_response(village: Village) -> None:
    wrong = {"phone": SECRETARY, "password": "sai mật khẩu"}
    unknown = {"phone": "0900000199", "password": PASSWORD}
    answers = [
        await village.browser()("POST", "/api/sign-in/password", b) for b in (wrong, unknown)
    ]
    assert answers[0].status_code == answers[1].status_code == 401
    assert answers[0].json() == answers[1].json()
    assert not answers[0].cookies


async def test_second_factor_rotates_sign_in_token(village: Village) -> None:
    browser = await password_given(village)
    before = browser.http.cookies["chibo"]
    code = {"kind": "totp", "code": village.code(SECRETARY)}
    me = await browser.ok("POST", "/api/sign-in/factor", code)
    assert browser.http.cookies["chibo"] != before
    assert [role["role"] for role in me["roles"]] == ["secretary"]
    thief = village.browser()
    thief.http.cookies.set("chibo", before)
    assert (await thief("GET", "/api/me")).status_code == 401


@pytest.mark.usefixtures("database_url")
async def test_totp_code_is_single_use_under_concurrency(village: Village) -> None:
    browsers = [await password_given(village) for _ in range(4)]
    code = {"kind": "totp", "code": village.code(SECRETARY)}
    answers = await asyncio.gather(*(b("POST", "/api/sign-in/factor", code) for b in browsers))
    assert sorted(answer.status_code for answer in answers) == [200, 401, 401, 401]


async def test_second_factor_stays_fresh_for_one_hour(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    me = await secretary.ok("GET", "/api/me")
    village.clock.forward(minutes=59)
    assert me["factor_fresh_until"] > village.clock().isoformat()
    village.clock.forward(minutes=2)
    assert me["factor_fresh_until"] < village.clock().isoformat()


async def test_totp_accepts_at_most_one_step_of_drift(village: Village) -> None:
    for steps, expected in ((-2, 401), (-1, 200), (1, 200), (2, 401)):
        browser = await password_given(village)
        at = village.clock().timestamp() + 30 * steps
        code = {"kind": "totp", "code": pyotp.TOTP(village.secrets[SECRETARY]).at(int(at))}
        answer = await browser("POST", "/api/sign-in/factor", code)
        assert answer.status_code == expected, steps
        village.clock.forward(minutes=3)


async def test_totp_refusal_hints_at_wrong_phone_clock(village: Village) -> None:
    for minutes, hinted in ((-11, False), (-9, True), (2, True)):
        browser = await password_given(village)
        at = village.clock().timestamp() + 60 * minutes
        code = {"kind": "totp", "code": pyotp.TOTP(village.secrets[SECRETARY]).at(int(at))}
        answer = await browser("POST", "/api/sign-in/factor", code)
        assert (answer.status_code, answer.json()["code"]) == (401, "wrong_code")
        assert ("đặt giờ tự động" in answer.json()["message"]) == hinted, minutes
    # It was never taken, and counts like any other wrong code.
    statuses = [(await browser("POST", "/api/sign-in/factor", code)).status_code for _ in range(6)]
    assert statuses[-1] == 429


async def test_reused_totp_code_is_reported_as_already_used(village: Village) -> None:
    code = {"kind": "totp", "code": village.code(SECRETARY)}
    await (await password_given(village)).ok("POST", "/api/sign-in/factor", code)
    village.clock.forward(minutes=2)
    again = await (await password_given(village))("POST", "/api/sign-in/factor", code)
    assert "đã dùng rồi" in again.json()["message"]


async def test_password_guessing_throttles_only_the_guessing_address(village: Village) -> None:
    member_at_work = await village.signed_in(SECRETARY, "10.0.0.1")
    village.clock.forward(minutes=1)
    guesser = village.browser("10.0.0.66")
    wrong = {"phone": SECRETARY, "password": "đoán bừa một cái"}
    codes = [(await guesser("POST", "/api/sign-in/password", wrong)).status_code for _ in range(7)]
    assert codes == [401] * 6 + [429]
    blocked = await guesser("POST", "/api/sign-in/password", wrong)
    assert int(blocked.headers["retry-after"]) > 0
    assert "chờ" in blocked.json()["message"]
    # Neither the person's own browser nor their sign-in from elsewhere feels it.
    await member_at_work.ok("GET", "/api/me")
    code = {"kind": "totp", "code": village.code(SECRETARY)}
    await member_at_work.ok("POST", "/api/me/factor", code)
    village.clock.forward(minutes=1)
    await village.signed_in(SECRETARY, "10.0.0.2")
    # And waiting helps, but the next failure costs twice as much.
    village.clock.forward(seconds=int(blocked.headers["retry-after"]) + 1)
    assert (await guesser("POST", "/api/sign-in/password", wrong)).status_code == 401


@pytest.mark.usefixtures("database_url")
async def test_parallel_password_guesses_cannot_exceed_limit(village: Village) -> None:
    guesser = village.browser("10.0.0.66")
    wrong = {"phone": SECRETARY, "password": "đoán bừa một cái"}
    tries = (guesser("POST", "/api/sign-in/password", wrong) for _ in range(20))
    statuses = [answer.status_code for answer in await asyncio.gather(*tries)]
    assert statuses.count(401) == 6


@pytest.mark.logs("identity.revoke_sign_in")
@pytest.mark.usefixtures("database_url")
async def test_user_can_list_and_revoke_own_sign_ins(village: Village) -> None:
    phone = await village.signed_in(SECRETARY)
    village.clock.forward(minutes=1)
    laptop = await village.signed_in(SECRETARY)
    listed = (await laptop.ok("GET", "/api/me/sign-ins"))["sign_ins"]
    other = next(sign_in for sign_in in listed if not sign_in["current"])
    await laptop.ok("DELETE", f"/api/me/sign-ins/{other['id']}")
    assert (await phone("GET", "/api/me")).status_code == 401
    await laptop.ok("GET", "/api/me")


async def test_user_cannot_revoke_other_users_sign_in(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    mine = (await secretary.ok("GET", "/api/me/sign-ins"))["sign_ins"][0]["id"]
    await village.person(MEMBER, "Quàng Văn Thịnh")
    member = await village.signed_in(MEMBER)
    assert (await member("DELETE", f"/api/me/sign-ins/{mine}")).status_code == 404
    await secretary.ok("GET", "/api/me")


async def test_sign_in_expires_after_twelve_idle_hours_or_seven_days(village: Village):
    idle = await village.signed_in(SECRETARY)
    village.clock.forward(hours=11, minutes=59)
    await idle.ok("GET", "/api/me")
    village.clock.forward(hours=12, minutes=1)
    assert (await idle("GET", "/api/me")).status_code == 401
    busy = await village.signed_in(SECRETARY)
    for _ in range(16):
        village.clock.forward(hours=10)
        await busy.ok("GET", "/api/me")
    village.clock.forward(hours=9)
    assert (await busy("GET", "/api/me")).status_code == 401


async def test_sign_out_invalidates_token_on_server(village: Village) -> None:
    browser = await village.signed_in(SECRETARY)
    token = browser.http.cookies["chibo"]
    await browser.ok("POST", "/api/sign-out")
    browser.http.cookies.set("chibo", token)
    assert (await browser("GET", "/api/me")).status_code == 401


async def test_password_change_revokes_other_sign_ins(village: Village) -> None:
    other = await village.signed_in(SECRETARY)
    village.clock.forward(minutes=1)
    mine = await village.signed_in(SECRETARY)
    body = {"old_password": PASSWORD, "new_password": "nước sạch cho bản"}
    wrong = await mine("POST", "/api/me/password", body | {"old_password": "sai"})
    assert wrong.json()["code"] == "wrong_old_password"
    await mine.ok("POST", "/api/me/password", body)
    await mine.ok("GET", "/api/me")
    assert (await other("GET", "/api/me")).status_code == 401


async def test_database_holds_no_plaintext_tokens_or_secrets(village: Village) -> None:
    browser = await village.signed_in(SECRETARY)
    secret, token = village.secrets[SECRETARY], browser.http.cookies["chibo"]
    rows = await village.services.database.read(everything)
    assert "Lò Văn Chung" in rows
    for hidden in (secret, token, PASSWORD):
        assert hidden not in rows


def everything(conn: object) -> str:

    tables = whole_schema().sorted_tables
    return "\n".join(repr(conn.execute(table.select()).all()) for table in tables)  # type: ignore[attr-defined]


@pytest.mark.parametrize(
    ("stored", "typed"),
    [
        (passwords.hash_blocking, (PASSWORD, f" {PASSWORD}", f"{PASSWORD}\u00a0")),
        (passwords._hasher.hash, (f"{PASSWORD} ",)),  # as earlier releases stored it
    ],
)
async def test_spaces_around_password_are_ignored(
    stored: Callable[[str], str], typed: tuple[str, ...]
) -> None:
    hashed = stored(f"{PASSWORD} ")
    for password in typed:
        assert await passwords.verify_password(hashed, password)
    assert not await passwords.verify_password(hashed, PASSWORD.replace(" ", ""))


async def test_foreign_number_stored_with_trunk_zero_signs_in(village: Village) -> None:
    await village.person("+8109012345678", "Lò Thị Đào")
    for typed in ("+81 090 1234 5678", "+81 90 1234 5678"):
        await password_given(village, typed)
