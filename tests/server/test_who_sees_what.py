"""Who may see whose acts: by every route's permission, and by what every route really answers."""

import html
import json
from collections import defaultdict
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

import httpx
import pytest

from server.http.routing import PEERS, SERVICES, Route, Who
from server.routes import ROUTES
from server.store.tables.people import role
from tests.server.route_walk import fill
from tests.server.shown_acts import SHOWN
from tests.support.convening import draft_body
from tests.support.correspondence import OPINION, of_cell, reported
from tests.support.installations import SESSION, Pair, ok
from tests.support.log_observer import name_of
from tests.support.meeting import Meeting
from tests.support.peers import cell_side, committee, pair
from tests.support.site import Browser
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village, village

__all__ = ["cell_side", "committee", "pair", "reported", "village"]

# The callers that each permission admits. Whoever may do more also has the rights of a member.
ADMITS = {
    "guest": "ANYONE",
    "member": """PASSWORD_GIVEN SIGNED_IN CELL_MEMBER PARTICIPANT PAPER_READER COUNTING_BOARD SIGNER
        MINUTES_READER GROUP_HEAD""",
    "leader": """CELL_LEADER CELL_KEEPER SESSION_LEADER LEADER_OF_MEMBER KEEPER_OF_MEMBER
        SECRETARY_OF_MEMBER INVITER_OF_MEMBER""",
    "administrator": """SIGNED_IN CELL_KEEPER KEEPER_OF_MEMBER INVITER_OF_MEMBER GRANTER
        ADMINISTRATOR ANY_ADMINISTRATOR ADMINISTRATOR_OF_BODY ADMINISTRATOR_OF_CELL
        ADMINISTRATOR_OF_MEMBER ADMINISTRATOR_OF_STAFF""",
    "officer": """SIGNED_IN OFFICER BODY_OVERSEER BODY_OFFICER FOLLOWER CELL_OVERSEER ASSIGNED
        READER READER_IN_BODY GRANTER""",
    "peer": " ".join(who.name for who in PEERS),
    "service": " ".join(who.name for who in SERVICES),
}


def answer_of(route: Route) -> str:
    return route.answer.__name__ if route.answer else name_of(route)


def callers_of(who: Who) -> set[str]:
    return {caller for caller, names in ADMITS.items() if who.name in names.split()}


def test_every_answer_is_classified_once() -> None:
    classified = sorted(name for row in SHOWN for name in row.answers.split())
    assert classified == sorted({answer_of(route) for route in ROUTES})
    assert all(callers_of(who) for who in Who)


def test_no_route_admits_somebody_who_may_not_see_its_answer() -> None:
    may = {
        name: {*row.readers.split(), *row.own_only.split()}
        for row in SHOWN
        for name in row.answers.split()
    }
    too_wide = [
        route.path for route in ROUTES if not callers_of(route.who) <= may[answer_of(route)]
    ]
    assert too_wide == []


READ = [route for route in ROUTES if route.method == "GET" and route.path.startswith("/api/")]


async def who_sees(
    words: Mapping[str, str], readers: Mapping[str, httpx.AsyncClient], names: Mapping[str, str]
) -> dict[str, set[str]]:
    """Gets every route as each reader. Returns, for each act, who found its words in an answer."""
    seen_by = defaultdict[str, set[str]](set)
    for reader, client in readers.items():
        admitted = {"guest", reader, *(["member"] if reader == "leader" else [])}
        for route in (route for route in READ if callers_of(route.who) & admitted):
            if route.path == "/api/openapi.json":  # slow to build, and made of the models alone
                continue
            answer = await client.get(fill(route, names))
            assert answer.status_code not in (429, 500), (route.path, answer.text)
            for act in found_in(answer, words):
                seen_by[act].add(reader)
    return {act: seen_by[act] for act in words}


def found_in(answer: httpx.Response, words: Mapping[str, str]) -> list[str]:
    is_json = "json" in answer.headers.get("content-type", "")
    text = json.dumps(answer.json(), ensure_ascii=False) if is_json else html.unescape(answer.text)
    return [act for act, said in words.items() if said in text]


AUTHOR, OFFICER = "0900000106", "0900000141"
# What one member does, or a leader does to them: the words, and who else may read them.
IN_THE_CELL = {
    "title of the session": ("Họp tháng này", {"member", "leader", "guest", "administrator"}),
    "phone number": (AUTHOR, {"leader", "administrator"}),
    "e-mail address": ("sen@example.vn", {"leader", "administrator"}),
    "reason for absence": ("Đi khám thai", {"leader"}),
    "comment on a draft": ("Mức góp quá cao", {"leader"}),
    "opinion to the leaders": ("Quỹ chưa rõ", {"leader"}),
    "request about their record": ("Sai ngày sinh", {"leader"}),
    "notice to them alone": ("Còn thiếu đảng phí", {"leader"}),
    "reason for a reset": ("Quên mật khẩu", {"administrator"}),
    "search": ("kỷ luật Chung", {"administrator"}),
}


async def convene(village: Village, secretary: Browser, title: str) -> dict[str, Any]:
    """Convenes a session with a draft resolution, and returns that draft and the session's path."""
    cell = f"/api/cells/{village.cell_id}"
    today = village.clock().date()
    permit = {"issuer": "Đảng ủy xã Mường Tha", "number": "12-CV/ĐU"}
    days = {"date": str(today - timedelta(days=9)), "valid_until": str(today + timedelta(days=90))}
    await secretary.ok("POST", f"{cell}/authorisations", permit | days)
    starts_at = (village.clock() + timedelta(days=3)).isoformat()
    body = draft_body(title=title, starts_at=starts_at)
    session_id = (await secretary.ok("POST", f"{cell}/sessions", body))["id"]
    text = {"title": "Nghị quyết", "parts": [{"id": "levy", "kind": "point", "text": "Góp quỹ."}]}
    saved = await secretary.ok("PUT", f"/api/sessions/{session_id}/drafts", {"text": text})
    await secretary.ok("POST", f"/api/sessions/{session_id}/convene")
    return {"session_id": session_id, "item_id": saved["drafts"][0]["item_id"]}


@pytest.mark.parametrize("database_url", [""], ids=["sqlite"])
async def test_acts_of_a_member_reach_only_their_readers(village: Village) -> None:
    words = {act: said for act, (said, _) in IN_THE_CELL.items()}
    village.services.rate_limiter.enforced = False
    cell = f"/api/cells/{village.cell_id}"
    secretary = await village.signed_in(SECRETARY)
    away = {"kind": "official", "circumstance": "work_far_from_home"}
    entry = {"name": "Lường Thị Sen", "phone": AUTHOR, "email": words["e-mail address"]}
    author_id = (await secretary.ok("POST", f"{cell}/members", entry | away))["id"]
    for phone, name in ((MEMBER, "Quàng Văn Thịnh"), (DEPUTY, "Hà Thị Mến")):
        other = {"name": name, "phone": phone}
        await secretary.ok("PUT", f"/api/members/{village.members[phone]}", other | away)
    for phone, roles in ((AUTHOR, ()), (MEMBER, ()), (OFFICER, ("officer",))):
        await village.person(phone, "Mùa A Phong", *roles)
    names = await convene(village, secretary, words["title of the session"])
    session = f"/api/sessions/{names['session_id']}"

    author = await village.signed_in(AUTHOR)
    reply = {"coming": False, "reason": words["reason for absence"]}
    await author.ok("POST", f"{session}/reply", reply)
    comment = f"{session}/drafts/{names['item_id']}/comments/levy"
    await author.ok("PUT", comment, {"text": words["comment on a draft"]})
    await author.ok("POST", f"{cell}/opinions", {"text": words["opinion to the leaders"]})
    request = {"member_id": author_id, "text": words["request about their record"]}
    await author.ok("POST", "/api/me/record/requests", request)
    await author.ok("POST", "/api/search", {"text": words["search"]})
    notice = {"title": words["notice to them alone"], "members": [author_id]}
    await secretary.ok("POST", f"{cell}/notices", notice)
    reset = {"reason": words["reason for a reset"]}
    await secretary.ok("POST", f"/api/members/{author_id}/reset", reset)

    phones = {
        "member": MEMBER,
        "leader": DEPUTY,
        "administrator": ADMINISTRATOR,
        "officer": OFFICER,
    }
    readers = {reader: (await village.signed_in(phone)).http for reader, phone in phones.items()}
    guest = village.browser()
    names |= {"cell_id": village.cell_id, "member_id": author_id, "year": "now"}
    seen_by = await who_sees(words, readers | {"guest": guest.http}, names)
    invited = {"name": "Mai", "organisation": "Trạm y tế", "kind": "speaker", "place": "remote"}
    link = (await secretary.ok("POST", f"{session}/guests", invited))["link"]
    screen = await guest("POST", "/api/guest", {"key": link.partition("#")[2]})
    for act in found_in(screen, words):
        seen_by[act].add("guest")
    assert seen_by == {act: allowed for act, (_, allowed) in IN_THE_CELL.items()}


async def test_acts_around_a_reported_session_reach_only_their_readers(
    pair: Pair, reported: Meeting
) -> None:
    words = {"opinion in the minutes": OPINION, "search": "duong ong"}
    cell, above = pair
    for side in pair:
        side.services.rate_limiter.enforced = False
    names = {"session_id": SESSION, "cell_id": "cell1", "peer_id": "installation1"}
    names |= {"kind": "minutes", "form": "html", "name": "minutes.html"}
    async with (
        await of_cell(cell, "deputy") as leader,
        await of_cell(cell, "member", "p04") as member,
        await above.officer() as officer,
        await above.officer("administrator") as administrator,
    ):
        placeholder = role.delete().filter_by(role="member")  # of `of_cell`; no real role
        await cell.services.database.write(lambda conn: conn.execute(placeholder))
        for reader in (leader, officer):
            assert ok(await reader.post("/api/search", json={"text": words["search"]}))["hits"]
        readers = {"member": member, "leader": leader, "officer": officer}
        seen_by = await who_sees(words, readers | {"administrator": administrator}, names)
    assert seen_by == {
        "opinion in the minutes": {"member", "leader", "officer"},  # they are read out to all
        "search": {"administrator"},
    }
