"""Which officer may read which dossier, and that the access log records each read."""

import asyncio
from datetime import datetime, timedelta
from typing import Any

import httpx
import pytest
from sqlalchemy import func, select

from server.accounts.access import audit_log
from server.accounts.access.tables import access_line
from server.base.times import VIETNAM
from server.http.routing import Who
from server.routes import ROUTES
from server.store.database import Connection
from server.store.tables.people import role
from tests.server.oversight.portal.grants import CASES, standing
from tests.server.oversight.portal.playable import recorded
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.recorded import Recorded, media

__all__ = ["media", "recorded"]
OFFICER = f"/api/officer/sessions/{SESSION}"
READS = [route for route in ROUTES if route.who.name.startswith("READER")]


async def urls(committee: Installation) -> list[tuple[str, str]]:
    """Returns the method and URL of every officer route for a dossier and its recording."""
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
    requests = [(route.method, route.path.format_map(names)) for route in READS]
    return [*requests, ("GET", f"{OFFICER}/export?recording=1")]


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
    """Returns the HTTP status that an officer with access to the dossier should get."""
    if url.endswith("/review"):
        return 409  # the hash is not the report's
    if url.endswith("/round"):
        return 409  # the session is in none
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


# One case for each kind of access. All routes share the check that tells the other cases apart.
WITH_EVERY_ROUTE = [
    ("me", "none"),
    ("another", "none"),
    ("another", "cell"),
    ("another", "session"),
]


def shows_kind_of_access(method: str, url: str) -> bool:
    return url == OFFICER or status_of(method, url, True) != status_of(method, url, False)


async def test_every_dossier_route_enforces_access_and_logs_it(pair: Pair, recorded: Recorded):
    committee = pair[1]
    committee.services.rate_limiter.enforced = False
    requests = await urls(committee)
    assert {Who.READER, Who.READER_IN_BODY} == {route.who for route in READS}
    sample = [request for request in requests if shows_kind_of_access(*request)]
    line_count = select(func.count()).select_from(access_line)

    async def lines() -> int:
        return await committee.services.database.read(lambda conn: conn.scalar(line_count))

    async def answer(who: httpx.AsyncClient, method: str, url: str) -> httpx.Response:
        return await who.request(method, url, json=BODIES.get(url.rpartition("/")[2]))

    async with (
        await committee.officer("administrator") as administrator,
        await committee.officer() as officer,
    ):
        for assigned, grant in CASES:
            await standing(committee, assigned, grant)
            allowed = assigned != "another" or grant in ("cell", "session")
            for method, url in requests if (assigned, grant) in WITH_EVERY_ROUTE else sample:
                audit_log._sittings.clear()
                before, case = await lines(), (assigned, grant, method, url)
                if grant == "none":  # the grants are the officer's
                    assert (await answer(administrator, method, url)).status_code == 403, case
                    assert await lines() == before, case
                response = await answer(officer, method, url)
                if allowed:
                    status = status_of(method, url, follows=assigned != "another")
                    assert response.status_code == status, (case, response.text)
                    assert (await lines() > before) != url.endswith("/purpose"), case
                else:
                    refusal = response.status_code, response.json()["code"]
                    assert refusal == (403, "dossier_of_others"), case
                    assert await lines() == before, case


@pytest.mark.logs(
    "access.assign_followers", "access.decide_grant", "access.request_grant", "access.revoke_grant"
)
async def test_assigned_officer_grants_colleague_time_limited_dossier_access(
    pair: Pair, recorded: Recorded
) -> None:
    committee, today = pair[1], datetime.now(VIETNAM).date()
    async with (
        await committee.officer("administrator") as administrator,
        await committee.officer() as follower,
        await committee.officer() as other,
    ):
        listed = ok(await administrator.get("/api/admin/followers"))
        cell, accounts = listed["cells"][0], [row["account_id"] for row in listed["officers"]]
        assert (cell["officers"], len(accounts)) == ([], 2)
        wrong = await other.post(
            "/api/officer/grants", json={"session_id": SESSION, "purpose": "Đối chiếu"}
        )
        assert wrong.json()["code"] == "grant_not_needed"
        ids = {"peer_id": cell["peer_id"], "cell_id": cell["cell_id"]}
        first = await committee.services.database.read(_first_officer)
        ok(await administrator.put("/api/admin/followers", json={**ids, "officers": [first]}))
        whole, less = [
            ok(await user.get("/api/officer/board"))["tiles"][0] for user in (follower, other)
        ]
        assert (whole["followed"], less["followed"]) == (True, False)
        assert (less["state"], less["title"], less["followers"]) == (
            whole["state"],
            "",
            ["officer"],
        )
        assert ok(await other.get("/api/officer/board"))["waiting"] == []
        request = {"session_id": SESSION, "purpose": "Đối chiếu nghị quyết"}
        mine = ok(await other.post("/api/officer/grants", json=request))["grants"][0]
        assert (mine["state"], mine["to_decide"]) == ("asked", False)
        again = await other.post("/api/officer/grants", json=request)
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
        audit = ok(await administrator.post("/api/admin/security-log/search", json={}))["lines"]
        assert {"followers.assign", "grant.ask", "grant.give"} <= {row["action"] for row in audit}


def _first_officer(conn: Connection) -> str:
    rows = conn.execute(role.select().where(role.c.role == "officer").order_by(role.c.granted_at))
    return str(rows.mappings().all()[0]["account_id"])


async def test_access_log_records_stated_purpose_or_its_absence(pair: Pair, recorded: Recorded):
    async with await pair[1].officer() as officer:
        ok(await officer.get(f"{OFFICER}/recording"))
        ok(await officer.post(f"{OFFICER}/purpose", json={"purpose": " Xét  hồ sơ "}))
        ok(await officer.get(f"{OFFICER}/recording"))
        lines = ok(await officer.get(OFFICER))["access"]["lines"]
    opened = [(line["act"], line["purpose"]) for line in lines]
    assert opened == [("looked", None), ("opened", ""), ("opened", "Xét hồ sơ")]


async def test_access_log_records_playback_once_and_marks_downloads(pair: Pair, recorded: Recorded):
    async with await pair[1].officer() as officer:
        url = ok(await officer.get(f"{OFFICER}/recording"))["tracks"][0]["segments"][0]["url"]
        await asyncio.gather(*(officer.get(url) for _ in range(4)))
        await officer.get(f"{OFFICER}/export?recording=1")
        lines = ok(await officer.get(OFFICER))["access"]["lines"]
    assert [line["act"] for line in lines] == ["looked", "opened", "played", "opened"]
    assert "tải về" in lines[-1]["about"]


@pytest.mark.parametrize("body", [{"purpose": " a "}, {"purpose": "x" * 501}, {}])
async def test_missing_too_short_or_too_long_access_purpose_is_refused(
    pair: Pair, recorded: Recorded, body: Any
) -> None:
    async with await pair[1].officer() as officer:
        assert (await officer.post(f"{OFFICER}/purpose", json=body)).status_code == 400


async def test_cell_routes_need_assignment_or_cell_wide_grant(pair: Pair, recorded: Recorded):
    pair[1].services.rate_limiter.enforced = False
    names = {"peer_id": "installation1", "cell_id": "cell1", "form": "csv", "dispatch_id": "none"}
    async with await pair[1].officer() as officer:
        for assigned, grant in CASES:
            await standing(pair[1], assigned, grant)
            for route in (row for row in ROUTES if row.who in (Who.FOLLOWER, Who.CELL_OVERSEER)):
                response = await officer.request(route.method, route.path.format_map(names))
                allowed = (200, 404) if assigned != "another" or grant == "cell" else (403,)
                assert response.status_code in allowed, (assigned, grant, route.path)


def test_no_session_or_cell_route_is_open_to_all_users_or_all_officers() -> None:
    """A new route must not escape the access tests above by declaring a wider permission."""
    wide = [row for row in ROUTES if row.who in (Who.ANYONE, Who.SIGNED_IN, Who.OFFICER)]
    assert not [row.path for row in wide if "{session_id}" in row.path or "{cell_id}" in row.path]
