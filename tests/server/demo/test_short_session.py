"""The tours' session has proper notice, its paper in time, and excuses for those who stay away."""

from contextlib import nullcontext
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from server.demo import script, seed, short_session
from server.demo.headless import Account
from server.demo.people import BY_SLUG, CHAIR, TOUR_CAST, FictionalPerson
from server.store.meeting import events, sessions
from tests.support.site import ORIGIN, Site


async def signed_in(site: Site, person: FictionalPerson, *roles: str) -> Account:
    await site.person(person.phone, person.name, *roles)
    account = Account(ORIGIN, http=(await site.signed_in(person.phone)).http)
    account.http.headers["origin"] = ORIGIN
    account.me = await account.get("/api/me")
    return account


async def test_session_starts_now_and_was_convened_days_ago(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async with Site(tmp_path, CHIBO_DEMO="1").running() as site:
        administrator = await signed_in(site, BY_SLUG["van"], "administrator")
        await seed._cell_with_members(site.config, administrator)
        chair = await signed_in(site, CHAIR)
        monkeypatch.setattr(short_session, "acting_as", lambda *_: nullcontext(chair))
        session_id = await short_session.convene(site.services)
        view = await chair.get(f"/api/sessions/{session_id}/view")
        read = site.services.database.read
        first, *_ = await read(events.entries_after, session_id, 0)
        excuses = (await read(sessions.excuses, [session_id]))[session_id]

    starts_at = datetime.fromisoformat(view["starts_at"])
    assert abs(starts_at - site.clock()) < timedelta(seconds=30)
    assert starts_at - datetime.fromisoformat(first.time) >= timedelta(days=3)
    (paper,) = first.logged().event.documents
    assert (paper.uploaded_at, paper.late_reason) == (first.time, None)
    expected_names = {row["name"] for row in view["people"] if row["id"] not in excuses}
    assert expected_names == {person.name for person in TOUR_CAST}
    (draft,) = view["drafts"]
    shown_texts = {view["title"], view["items"][0]["item"]["title"], paper.name, draft["title"]}
    shown_texts |= {part["text"] for part in draft["parts"]}
    assert script.MONEY_POINT in shown_texts
    assert shown_texts <= script.GLOSSES.keys()
