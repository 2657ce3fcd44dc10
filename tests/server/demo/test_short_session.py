"""The tours' session is convened for the time at which it meets."""

from contextlib import nullcontext
from datetime import datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import httpx
import pytest

from server.demo import seed, short_session
from server.demo.headless import Account
from server.demo.people import BY_SLUG, CHAIR, FictionalPerson
from tests.support.site import ORIGIN, Site


async def signed_in(site: Site, person: FictionalPerson, *roles: str) -> Account:
    await site.person(person.phone, person.name, *roles)
    account = Account(ORIGIN, http=(await site.signed_in(person.phone)).http)
    account.http.headers["origin"] = ORIGIN
    account.me = await account.get("/api/me")
    return account


@pytest.mark.parametrize("request_seconds", [0, 3])
async def test_session_is_convened_for_now_also_on_slow_server(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, request_seconds: int
) -> None:
    async with Site(tmp_path, CHIBO_DEMO="1").running() as site:
        administrator = await signed_in(site, BY_SLUG["van"], "administrator")
        await seed._cell_with_members(site.config, administrator)
        chair = await signed_in(site, CHAIR)

        async def delay(_: httpx.Request) -> None:
            site.clock.forward(seconds=request_seconds)

        chair.http.event_hooks["request"].append(delay)
        monkeypatch.setattr(short_session, "acting_as", lambda *_: nullcontext(chair))
        monkeypatch.setattr(short_session, "datetime", SimpleNamespace(now=lambda _: site.clock()))
        path = f"/api/sessions/{await short_session.convene(site.config)}"
        latest = site.clock() + timedelta(seconds=2)
        session = await chair.get(path)
        assert session["stage"] == "convened"
        assert datetime.fromisoformat(session["starts_at"]) <= latest
        assert session["documents"][0]["item_id"] == session["items"][0]["id"]
        assert (await chair.get(f"{path}/drafts"))["drafts"][0]["text"]
