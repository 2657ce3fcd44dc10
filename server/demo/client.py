"""Signs the demo's people in to its HTTP API, and waits for the servers without a deadline."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, closing
from datetime import UTC, datetime
from typing import Any

import httpx
import pyotp

from server.accounts.identity import codes
from server.accounts.identity.queries import factors
from server.accounts.identity.sign_in import secret_of
from server.base.keys import Keyring
from server.config import Config
from server.demo.headless import Account, ServerRefused
from server.demo.people import FictionalPerson
from server.store.accounts import people
from server.store.database import Database

POLL_SECONDS = 1.0
BUSY = (429, 503)


@asynccontextmanager
async def acting_as(config: Config, person: FictionalPerson) -> AsyncIterator[Account]:
    """Signs in as a demo person. Requests have no timeout, because the machine may be slow."""
    url = config.public_url
    # The demo talks only to itself: no proxy, and with --lan a certificate of its own.
    async with httpx.AsyncClient(
        base_url=url, headers={"origin": url}, verify=False, timeout=None, trust_env=False
    ) as http:
        account = Account(url, http=http)
        if config.demo:
            await account.post("/api/demo/sign-in", phone=person.phone)
            account.me = await account.get("/api/me")
        else:  # tests also seed real installations
            _, code = await asyncio.to_thread(next_code, config, person.phone)
            await account.sign_in(person.phone, person.password, lambda: code)
        yield account


async def poll(
    request: Callable[[], Awaitable[Any]],
    is_ready: Callable[[Any], object] = bool,
    *,
    retry_on: tuple[str, ...] = (),
) -> Any:
    """Repeats a request until its response is ready.

    It also retries while the server is busy or restarting, and on the named refusals.
    """
    while True:
        try:
            if is_ready(response := await request()):
                return response
        except ServerRefused as refusal:
            if refusal.status not in BUSY and refusal.code not in retry_on:
                raise
        except httpx.TransportError:
            pass
        await asyncio.sleep(POLL_SECONDS)


def next_code(config: Config, phone: str) -> tuple[int, str]:
    """Returns the time step and value of the person's next unused one-time code."""
    with closing(Database(config.database_url)) as database, database.engine.connect() as conn:
        account = people.account_by_phone(conn, phone)
        assert account is not None
        row = next(f for f in factors.confirmed(conn, account.id) if f.kind == "totp")
    step = max(codes.totp_step(datetime.now(UTC)), row.counter + 1)
    return step, pyotp.HOTP(secret_of(Keyring.open(config.keys_dir), row)).at(step)
