"""Throttling of sign-in attempts by users who share an IP address."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from server.accounts.identity import throttling as slow
from server.base.errors import TooMany
from server.base.keys import Keyring
from server.store.accounts.people import account_by_phone
from server.store.database import Connection, Database
from tests.support.site import PASSWORD
from tests.support.village import SECRETARY, Village

NOW = datetime(2026, 11, 3, 1, 0, tzinfo=UTC)


def keys_of(folder: Path, member: int) -> list[slow.Key]:
    keyring = Keyring.open(folder)
    return [
        slow.key(keyring, slow.SOURCE, "10.0.0.1"),
        slow.key(keyring, slow.SOURCE_ACCOUNT, "10.0.0.1", f"member {member}"),
    ]


def test_successful_sign_ins_from_one_address_are_not_throttled(database: Database, tmp_path: Path):
    for member in range(2 * slow.SOURCE.free):
        tries = keys_of(tmp_path, member)
        database.write_blocking(slow.count_attempt, tries, NOW)
        database.write_blocking(slow.record_success, tries, NOW)


def test_successful_sign_ins_do_not_reset_ip_address_failure_count(
    database: Database, tmp_path: Path
) -> None:
    own = keys_of(tmp_path, 0)
    for victim in range(1, slow.SOURCE.free + 1):
        database.write_blocking(slow.count_attempt, keys_of(tmp_path, victim), NOW)
        database.write_blocking(slow.count_attempt, own, NOW)
        database.write_blocking(slow.record_success, own, NOW)
    with pytest.raises(TooMany):
        database.write_blocking(slow.count_attempt, own, NOW)


async def mistype(village: Village, limit: slow.Limit, *key_parts: str) -> None:
    """Records just enough failed attempts to trigger the throttle."""
    key = slow.key(village.services.keys, limit, *key_parts)

    def tries(conn: Connection) -> None:
        for _ in range(limit.free + 1):
            slow.count_attempt(conn, [key], village.clock())

    await village.services.database.write(tries)


@pytest.mark.usefixtures("database_url")
async def test_address_throttle_message_suggests_another_network(village: Village) -> None:
    office, right = "10.0.0.1", {"phone": SECRETARY, "password": PASSWORD}
    await village.browser(office).ok("POST", "/api/sign-in/password", right)
    await mistype(village, slow.SOURCE, office)
    answer = await village.browser(office)("POST", "/api/sign-in/password", right)
    assert answer.status_code == 429
    assert "mạng này" in answer.json()["message"]
    assert "dữ liệu di động" in answer.json()["message"]
    # As told: from another network it works at once. And the administrator can see it.
    await village.browser("10.9.9.9").ok("POST", "/api/sign-in/password", right)
    assert (await village.browser()("GET", "/readyz")).json()["sign_in"] == "slowed"
    village.clock.forward(minutes=61)
    assert (await village.browser()("GET", "/readyz")).json()["sign_in"] == "ok"


async def test_second_factor_throttle_says_attempts_may_come_from_other_device(village: Village):
    browser = village.browser()
    right = {"phone": SECRETARY, "password": PASSWORD}
    await browser.ok("POST", "/api/sign-in/password", right)
    account = await village.services.database.read(account_by_phone, SECRETARY)
    assert account is not None
    await mistype(village, slow.FACTOR, account.id)
    code = {"kind": "totp", "code": village.code(SECRETARY)}
    answer = await browser("POST", "/api/sign-in/factor", code)
    assert answer.status_code == 429
    assert "có thể từ máy khác" in answer.json()["message"]


async def test_right_password_does_not_clear_the_count_of_wrong_codes(village: Village) -> None:
    browser = await village.signed_in(SECRETARY)

    async def guess() -> int:
        return (await browser("POST", "/api/me/factor", {"kind": "totp", "code": "0"})).status_code

    assert [await guess() for _ in range(5)] == [403] * 5
    same = {"old_password": PASSWORD, "new_password": PASSWORD}
    await browser.ok("POST", "/api/me/password", same)
    assert [await guess(), await guess()] == [403, 429]
