"""Rate limits are per sign-in, and ballots have a limit separate from other traffic."""

import asyncio
import secrets
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack
from pathlib import Path

import httpx
import pytest
from hypothesis import given
from hypothesis import strategies as st
from websockets.exceptions import InvalidStatus

from server.base.errors import TooMany
from server.config import Config
from server.http.rate_limits import (
    BALLOT_RATE,
    COMMAND_RATE,
    DEFAULT_RATE,
    HEAVY_RATE,
    MAX_BUCKETS,
    RateLimit,
    RateLimiter,
    TokenBucket,
    take_token,
)
from server.http.socket_guard import MAX_SOCKETS
from server.routes import ROUTES
from tests.support.live_session import SESSION, Person, heard, inhabited
from tests.support.settings import settings

Town = dict[str, Person]


@pytest.fixture
async def town(tmp_path: Path) -> AsyncIterator[Town]:
    async with inhabited(Config.load(settings(tmp_path))) as (people, _):
        yield people


@given(
    rate=st.builds(RateLimit, st.just("any"), st.integers(1, 50), st.floats(0.1, 100)),
    pauses=st.lists(st.floats(0, 30), max_size=200),
)
def test_token_bucket_never_exceeds_burst_plus_rate(rate: RateLimit, pauses: list[float]) -> None:
    bucket, now, passed = None, 1000.0, 0
    for pause in pauses:
        now += pause
        bucket, wait = take_token(bucket, rate, now)
        passed += wait == 0
        assert 0 <= wait <= 1 / rate.per_second + 1e-6
        assert passed <= rate.burst + (now - 1000) * rate.per_second + 1e-6


@given(st.lists(st.floats(0, 0.01), min_size=1, max_size=50))
def test_refused_requests_do_not_extend_rate_limit_wait(pauses: list[float]) -> None:
    rate = RateLimit("any", 1, 1)
    bucket, _ = take_token(None, rate, 0.0)
    now = 0.0
    for pause in pauses:
        now += pause
        bucket, wait = take_token(bucket, rate, now)
        assert wait == pytest.approx(1 - now)
    assert take_token(bucket, rate, 1.001)[1] == 0


def test_backward_clock_or_overfull_bucket_grants_no_extra_tokens() -> None:
    assert take_token(TokenBucket(0.0, 50.0), COMMAND_RATE, 40.0)[1] > 0
    assert take_token(TokenBucket(1e9, 0.0), COMMAND_RATE, 1e9)[0].left == COMMAND_RATE.burst - 1


def test_rate_limit_allows_ten_roster_import_previews_in_a_row() -> None:
    (look,) = (
        route.rate
        for route in ROUTES
        if (route.method, route.path) == ("POST", "/api/cells/{cell_id}/list")
    )
    rates = RateLimiter(lambda: 0.0)
    for _ in range(10):
        rates.require("secretary", look)


def test_rate_limiter_memory_is_bounded() -> None:
    now = [0.0]
    rates = RateLimiter(lambda: now[0])
    for n in range(MAX_BUCKETS + 500):
        rates.require(f"sign-in{n}", HEAVY_RATE)
    assert len(rates) == MAX_BUCKETS
    now[0] += HEAVY_RATE.refill_seconds + 1  # all are full again, and so worth nothing
    for n in range(MAX_BUCKETS):
        now[0] += 1
        rates.require(f"other{n % 3}", DEFAULT_RATE)
    assert len(rates) <= 3


def test_rate_limits_are_separate_per_sign_in() -> None:
    rates = RateLimiter(lambda: 0.0)
    for _ in range(COMMAND_RATE.burst):
        rates.require("p02", COMMAND_RATE)
    with pytest.raises(TooMany) as refused:
        rates.require("p02", COMMAND_RATE)
    assert refused.value.retry_after == 1
    rates.require("p02", BALLOT_RATE)
    rates.require("p03", COMMAND_RATE)


def test_ballots_and_check_ins_have_dedicated_rate_limit() -> None:
    vital = {route.path.rpartition("/")[2] for route in ROUTES if route.rate is BALLOT_RATE}
    assert vital == {"cast-ballot", "check-in", "check-in-by-code"}
    # 500 ballots of 24 people with a connection each, and of 50 with ten each.
    assert BALLOT_RATE.burst >= 500 / 24 * 4


async def test_flooding_user_gets_retry_after_and_others_are_unaffected(town: Town) -> None:
    flooder, other = town["p02"], town["p03"]
    limits = httpx.Limits(max_connections=20)
    async with httpx.AsyncClient(trust_env=False, limits=limits, timeout=60) as http:
        url = f"http://{flooder.address}/api/sessions/{SESSION}/commands"

        async def send(n: int) -> httpx.Response:
            body = {"command_id": f"flood-{n}"}
            return await http.post(f"{url}/ask-floor", json=body, headers=flooder.headers)

        answers = await asyncio.gather(*(send(n) for n in range(COMMAND_RATE.burst * 2)))
        slowed = [answer for answer in answers if answer.status_code == 429]
        assert len(answers) - len(slowed) >= COMMAND_RATE.burst
        assert slowed
        assert slowed[0].headers["retry-after"] == "1"
        assert slowed[0].json()["code"] == "too_fast"
        assert "chờ 1 giây" in slowed[0].json()["message"]
        # Neither the same member's check-in nor anything of another's is held up.
        vital = await flooder.post("commands/check-in-by-code", {"command_id": "x", "code": "1"})
        assert vital.status_code != 429, vital.text
        free = await other.post("commands/ask-floor", {"command_id": "mine"})
        assert free.status_code != 429, free.text


async def test_websocket_beyond_limit_per_sign_in_gets_429(town: Town) -> None:
    async with AsyncExitStack() as leaving:
        opened = (leaving.enter_async_context(town["p02"].live()) for _ in range(MAX_SOCKETS))
        sockets = await asyncio.gather(*opened)
        await asyncio.gather(*(heard(socket, "snapshot") for socket in sockets))
        with pytest.raises(InvalidStatus) as refused:
            async with town["p02"].live():
                pass
        assert refused.value.response.status_code == 429
        async with town["p03"].live() as socket:
            await heard(socket, "snapshot")


async def test_flooding_websocket_gets_backpressure(town: Town) -> None:
    """The sender's own buffers fill up, and the session continues for the others."""
    async with town["p02"].live() as loud, town["p03"].live() as other:
        await heard(loud, "snapshot")
        await heard(other, "snapshot")
        sent = 0

        async def talk() -> None:
            nonlocal sent
            while True:
                await loud.send(secrets.token_urlsafe(45_000))
                sent += 1

        with pytest.raises(TimeoutError):
            await asyncio.wait_for(talk(), 4)
        assert sent < 400  # 28 read, plus full socket buffers; twice that without the limit
        assert (await town["p03"].view())["me"] == "p03"
