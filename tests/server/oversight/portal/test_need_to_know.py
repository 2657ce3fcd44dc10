"""Which officer may see which dossier, and that each look stands in the record."""

import asyncio
from datetime import datetime, timedelta
from typing import Any

import httpx
import pytest

from server.accounts.access import audit_log
from server.base.times import VIETNAM
from server.http.routing import Who
from server.routes import ROUTES
from server.store.database import Connection
from server.store.tables.federation import access_line
from server.store.tables.main import role
from tests.server.oversight.portal.grants import CASES, standing
from tests.server.oversight.portal.playable import recorded
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.recorded import Recorded, media

__all__ = ["media", "recorded"]
OFFICER = f"/api/officer/sessions/{SESSION}"
READS = [one for one in ROUTES if one.who.name.startswith("READER")]


async def urls(committee: Installation) -> list[tuple[str, str]]:
    """Every address of a dossier and its recording, as an officer's page has them."""
    async with await committee.officer() as officer:
        dossier = ok(await officer.get(OFFICER))
        shown = ok(await officer.get(f"{OFFICER}/recording"))
    names = {
        "name": dossier["documents"][0]["name"],
        "version": str(dossier["version"]),
        "file": shown["tracks"][0]["segments"][0]["url"].rpartition("/")[2],
        "session_id": SESSION,
        "kind": "audio",
        "page": "1",
    }
    found = [(one.method, one.path.format_map(names)) for one in READS]
    return [*found, ("GET", f"{OFFICER}/export?recording=1")]


BODIES: dict[str, Any] = {
    "review": {"sha256": "", "accept": True, "note": ""},
    "filings": {"place": "other", "reference": "Thử việc"},
    "purpose": {"purpose": "Thử việc"},
    "dispatches": {"kind": "finding", "text": "Thử việc"},
    "signing-question": {"kind": "conclusion", "text": "Thử việc"},
    "disposal": {"act": "ask", "reason": "Thử việc", "kind": "papers"},
    "call": {"id": "none", "answer": "confirmed"},
    "outcome": {"id": "none", "outcome": "upheld", "note": "Thử việc"},
    "release": {"id": "none", "text": "Thử việc"},
    "referrals": {"id": "none", "note": "Thử việc"},
    "topics": {"petition": "none", "topic": "other"},
    "keeping": {"act": "ask", "reason": "Thử việc"},
}


def status_of(method: str, url: str, follows: bool) -> int:
    """For an officer who may see the dossier."""
    if url.endswith("/review"):
        return 409  # its report is another
    if url.endswith("/signing-question"):
        return 409  # it has not seen the finding that was sent just before
    if method == "POST" and url.endswith(("/keeping", "/disposal")):
        return 409 if follows else 403  # not due; and a grant is only for looking
    if method == "POST" and url.endswith("/topics"):
        return 404  # it has no petition
    if url.endswith("/referrals"):
        return 404  # likewise
    if "/witnesses/" in url:  # nobody has been asked
        return (409 if url.endswith("/reminder") else 404) if follows else 403
    if "/issued/" in url or "/papers/" in url or (method == "GET" and "/films/" in url):
        return 404  # nobody has made it
    return 200


@pytest.mark.timeout(600)
async def test_every_address_answers_who_may_see_and_writes_each_look_down(
    pair: Pair, recorded: Recorded
) -> None:
    committee = pair[1]
    committee.services.rate_limiter.enforced = False
    asked = await urls(committee)
    assert {Who.READER, Who.READER_IN_BODY, Who.READER_STEPPED_UP, Who.READER_WATCHING} == {
        one.who for one in READS
    }

    async def lines() -> int:
        rows = await committee.services.database.read(
            lambda c: c.execute(access_line.select()).all()
        )
        return len(rows)

    async def answer(who: httpx.AsyncClient, method: str, url: str) -> httpx.Response:
        return await who.request(method, url, json=BODIES.get(url.rpartition("/")[2]))

    async with (
        await committee.officer("administrator") as administrator,
        await committee.officer() as officer,
    ):
        for assigned, grant in CASES:
            await standing(committee, assigned, grant)
            may = assigned != "another" or grant in ("cell", "session")
            for method, url in asked:
                audit_log._sittings.clear()
                before, case = await lines(), (assigned, grant, method, url)
                assert (await answer(administrator, method, url)).status_code == 403, case
                assert await lines() == before, case
                given = await answer(officer, method, url)
                if may:
                    status = status_of(method, url, follows=assigned != "another")
                    assert given.status_code == status, (case, given.text)
                    assert (await lines() > before) != url.endswith("/purpose"), case
                else:
                    told = given.status_code, given.json()["code"]
                    assert told == (403, "dossier_of_others"), case
                    assert await lines() == before, case


async def test_an_officer_asks_and_who_follows_the_cell_grants_until_a_day(
    pair: Pair, recorded: Recorded
) -> None:
    committee, today = pair[1], datetime.now(VIETNAM).date()
    async with (
        await committee.officer("administrator") as administrator,
        await committee.officer() as follower,
        await committee.officer() as other,
    ):
        listed = ok(await administrator.get("/api/admin/followers"))
        cell, accounts = listed["cells"][0], [one["account_id"] for one in listed["officers"]]
        assert (cell["officers"], len(accounts)) == ([], 2)
        wrong = await other.post(
            "/api/officer/grants", json={"session_id": SESSION, "purpose": "Đối chiếu"}
        )
        assert wrong.json()["code"] == "grant_not_needed"
        of = {"peer_id": cell["peer_id"], "cell_id": cell["cell_id"]}
        first = await committee.services.database.read(_first_officer)
        ok(await administrator.put("/api/admin/followers", json={**of, "officers": [first]}))
        whole, less = [
            ok(await one.get("/api/officer/board"))["tiles"][0] for one in (follower, other)
        ]
        assert (whole["followed"], less["followed"]) == (True, False)
        assert (less["state"], less["title"], less["followers"]) == (
            whole["state"],
            "",
            ["officer"],
        )
        assert ok(await other.get("/api/officer/board"))["waiting"] == []
        asked = {"session_id": SESSION, "purpose": "Đối chiếu nghị quyết"}
        mine = ok(await other.post("/api/officer/grants", json=asked))["grants"][0]
        assert (mine["state"], mine["to_decide"]) == ("asked", False)
        again = await other.post("/api/officer/grants", json=asked)
        assert again.json()["code"] == "grant_waiting"
        decision, until = f"/api/grants/{mine['id']}/decision", {"until": str(today)}
        assert (await other.post(decision, json=until)).json()["code"] == "grant_of_others"
        far = {"until": str(today + timedelta(days=400))}
        assert (await follower.post(decision, json=far)).json()["code"] == "grant_until"
        assert ok(await follower.get("/api/officer/grants"))["grants"][0]["to_decide"]
        granted = ok(await follower.post(decision, json=until))["grants"][0]
        assert (granted["state"], granted["decided_by"]) == ("running", "officer")
        assert (await administrator.post(decision, json=until)).json()["code"] == "grant_decided"
        ok(await other.get(OFFICER))
        end = f"/api/grants/{mine['id']}/end"
        assert ok(await follower.post(end))["grants"][0]["state"] == "ended"
        assert (await other.get(OFFICER)).json()["code"] == "dossier_of_others"
        assert (await follower.post(end)).json()["code"] == "grant_not_running"
        audit = ok(await administrator.get("/api/admin/audit"))["lines"]
        assert {"followers.assign", "grant.ask", "grant.give"} <= {one["action"] for one in audit}


def _first_officer(conn: Connection) -> str:
    rows = conn.execute(role.select().where(role.c.role == "officer").order_by(role.c.granted_at))
    return str(rows.mappings().all()[0]["account_id"])


async def test_the_purpose_stands_in_the_record_and_none_is_said_to_be_none(
    pair: Pair, recorded: Recorded
) -> None:
    async with await pair[1].officer() as officer:
        ok(await officer.get(f"{OFFICER}/recording"))
        ok(await officer.post(f"{OFFICER}/purpose", json={"purpose": " Xét  hồ sơ "}))
        ok(await officer.get(f"{OFFICER}/recording"))
        lines = ok(await officer.get(OFFICER))["access"]["lines"]
    opened = [(line["act"], line["purpose"]) for line in lines]
    assert opened == [("looked", None), ("opened", ""), ("opened", "Xét hồ sơ")]


async def test_playing_is_one_line_and_a_download_says_that_it_is_one(
    pair: Pair, recorded: Recorded
) -> None:
    async with await pair[1].officer() as officer:
        url = ok(await officer.get(f"{OFFICER}/recording"))["tracks"][0]["segments"][0]["url"]
        await asyncio.gather(*(officer.get(url) for _ in range(4)))
        await officer.get(f"{OFFICER}/export?recording=1")
        lines = ok(await officer.get(OFFICER))["access"]["lines"]
    assert [line["act"] for line in lines] == ["looked", "opened", "played", "opened"]
    assert "tải về" in lines[-1]["about"]


@pytest.mark.parametrize("body", [{"purpose": " a "}, {"purpose": "x" * 501}, {}])
async def test_a_purpose_says_something(pair: Pair, recorded: Recorded, body: Any) -> None:
    async with await pair[1].officer() as officer:
        assert (await officer.post(f"{OFFICER}/purpose", json=body)).status_code == 400


async def test_a_cell_as_a_whole_is_for_who_follows_it_or_was_granted_all_of_it(
    pair: Pair, recorded: Recorded
) -> None:
    pair[1].services.rate_limiter.enforced = False
    names = {"peer_id": "installation1", "cell_id": "cell1", "form": "csv", "dispatch_id": "none"}
    async with await pair[1].officer() as officer:
        for assigned, grant in CASES:
            await standing(pair[1], assigned, grant)
            for route in (one for one in ROUTES if one.who in (Who.FOLLOWER, Who.CELL_OVERSEER)):
                given = await officer.request(route.method, route.path.format_map(names))
                allowed = (200, 404) if assigned != "another" or grant == "cell" else (403,)
                assert given.status_code in allowed, (assigned, grant, route.path)


def test_no_address_of_a_session_or_a_cell_is_open_to_every_officer_or_account() -> None:
    """A new route cannot slip past the walks by naming a wider relation."""
    wide = [one for one in ROUTES if one.who in (Who.ANYONE, Who.SIGNED_IN, Who.OFFICER)]
    assert not [one.path for one in wide if "{session_id}" in one.path or "{cell_id}" in one.path]
