"""Rate limits per client address, which rotating IPv6 addresses does not evade."""

import time
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from server.accounts.identity import throttling as slow
from server.http import client_addresses
from server.http.rate_limits import ANONYMOUS_RATE, RateLimit
from signaling.shared.connection_limits import network
from tests.support.settings import METRICS_TOKEN, SERVICE_KEY
from tests.support.site import Site
from tests.support.village import MEMBER, SECRETARY, Village
from tests.support.village import village as village


@pytest.fixture
async def site(tmp_path: Path) -> AsyncIterator[Site]:
    site = Site(tmp_path)
    async with site.running():
        yield site


@pytest.mark.parametrize(
    ("host", "held_to"),
    [
        ("203.0.113.7", "203.0.113.7"),
        ("::ffff:203.0.113.7", "203.0.113.7"),  # the same machine, on a socket for both
        ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::/64"),
        ("2001:db8:1:2::9", "2001:db8:1:2::/64"),
        ("fe80::1%eth0", "fe80::/64"),
        ("testclient", "testclient"),
        ("", ""),
    ],
)
def test_client_address_maps_to_ipv4_host_or_ipv6_prefix(host: str, held_to: str) -> None:
    assert network(host) == held_to


async def test_addresses_in_one_ipv6_prefix_share_password_throttle(village: Village) -> None:
    guess = {"phone": MEMBER, "password": "doan thu xem sao"}
    answers = []
    for n in range(slow.SOURCE_ACCOUNT.free + 2):
        browser = village.browser(f"2001:db8:1:2::{n:x}")
        answers.append(await browser("POST", "/api/sign-in/password", guess))
    assert [answer.status_code for answer in answers[-2:]] == [401, 429]
    elsewhere = village.browser("2001:db8:1:3::1")
    assert (await elsewhere("POST", "/api/sign-in/password", guess)).status_code == 401


@pytest.mark.usefixtures("database_url")
async def test_flood_throttles_only_anonymous_requests_from_that_address(
    village: Village, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(client_addresses, "HELD", 0.1)
    monkeypatch.setattr(client_addresses, "ADDRESS_RATE", RateLimit("source", 50, 0.01))
    office, home = "203.0.113.7", "203.0.113.8"
    secretary = await village.signed_in(SECRETARY, office)
    garbage = {"Cookie": "chibo=khong-phai-cua-ai"}
    flooder = village.browser(office)
    while (await flooder("GET", "/healthz", headers=garbage)).status_code != 429:
        pass
    began = time.monotonic()
    answer = await flooder("GET", "/api/installation")
    assert (answer.status_code, answer.json()["code"]) == (429, "too_fast")
    assert time.monotonic() - began >= 0.1  # so that a connection asks seldom, however fast it is
    for path in ("/api/me", "/api/installation", "/healthz"):
        assert (await secretary("GET", path)).status_code == 200
        assert (await village.browser(home)("GET", path)).status_code != 429


async def test_local_address_is_limited_but_our_own_processes_are_not(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Behind a proxy that sends no forwarding header, every request comes from this machine."""
    monkeypatch.setattr(client_addresses, "HELD", 0)
    monkeypatch.setattr(client_addresses, "ADDRESS_RATE", RateLimit("source", 2, 0.01))

    async def status(key: str) -> int:
        headers = {"Authorization": f"Bearer {key}"}
        return (await site.browser("127.0.0.1")("GET", "/healthz", headers=headers)).status_code

    own_keys = [SERVICE_KEY, METRICS_TOKEN, site.services.keys.worker_token]
    keys = [*own_keys, "", "wrong", "", *own_keys]
    assert [await status(key) for key in keys] == [200] * 5 + [429] + [200] * 3


@pytest.mark.parametrize(
    ("path", "headers", "status"),
    [
        ("/api/sessions/x/reports/" + "a." * 30_000 + "/", {}, 404),
        ("/api/me", {"Cookie": 'chibo="' + "\\" * 60_000 + '"'}, 401),
        ("/api/me", {"Cookie": "a=b; chibo=" + "c=" * 30_000}, 401),
    ],
    ids=["path", "quoted cookie", "long cookie"],
)
async def test_huge_path_or_cookie_gets_4xx_within_one_cpu_second(
    site: Site, path: str, headers: dict[str, str], status: int
) -> None:
    """Each request has the maximum size; parsing the first two once took six seconds."""
    browser, began = site.browser(), time.process_time()
    assert (await browser("GET", path, headers=headers)).status_code == status
    assert time.process_time() - began < 1


async def test_anonymous_pairing_attempts_are_rate_limited(
    village: Village, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each attempt is a write, and shares the single database writer with ballots."""
    monkeypatch.setattr(village.services.rate_limiter, "_clock", lambda: 1e9)
    flooder = village.browser("203.0.113.7")
    hello = {"code": "AAAA", "id": "a", "name": "a", "kind": "cell", "url": "", "spki": ""}
    codes = [
        (await flooder("POST", "/api/peer/enrol", hello | {"signature": ""})).status_code
        for _ in range(ANONYMOUS_RATE.burst + 1)
    ]
    assert (codes[0], codes[-2], codes[-1]) == (403, 403, 429)
    assert (await village.signed_in(SECRETARY, "203.0.113.8")).csrf
