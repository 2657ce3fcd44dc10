"""Who may see whose acts: by every route's permission, and by what is really answered or pushed."""

import html
import json
from collections import defaultdict
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

import httpx
import pytest

from server.base.times import to_text
from server.documents.search.log_passages import passages_of
from server.federation.cell.progress import build_live_status, event_payloads
from server.http.routing import PEERS, SERVICES, Route, Who
from server.routes import ROUTES
from server.session.log import events
from server.session.view.context import ViewContext, Viewer
from server.session.view.editions import ViewVersion
from server.session.view.guest_screen import guest_screen
from server.session.view.models import SessionView
from server.session.view.projection import for_audience
from server.session.view.view import view_of
from server.store.tables.people import role
from tests.server.route_walk import fill
from tests.server.session.law.scripted import after
from tests.server.shown_acts import EVERYBODY, SHOWN
from tests.support.convening import draft_body
from tests.support.correspondence import OPINION, of_cell, reported
from tests.support.installations import SESSION, Pair, ok
from tests.support.log_observer import name_of
from tests.support.meeting import Meeting
from tests.support.peers import cell_side, committee, pair
from tests.support.site import ORIGIN, Browser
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
OF_OTHERS = {name for row in SHOWN if row.readers != EVERYBODY for name in row.answers.split()}
WRITE = [
    route
    for route in ROUTES
    if route.method not in ("GET", "WS") and answer_of(route) in {*OF_OTHERS, "OwnOpinions"}
]
OF_THE_PROGRAM = ("/api/openapi.json", "/api/verifier")  # large, and built without any data
FILLERS = {"string": "Lời của một người khác", "integer": 1, "boolean": False, "array": []}


def least_body(route: Route) -> dict[str, Any]:
    """Fills in the required fields of a request. Some routes refuse such values."""
    schema = route.body.model_json_schema() if route.body else {}
    fields = {name: schema["properties"][name] for name in schema.get("required", ())}
    return {
        name: field["enum"][0] if "enum" in field else FILLERS.get(field.get("type"))
        for name, field in fields.items()
    }


async def who_sees(
    words: Mapping[str, str],
    readers: Mapping[str, httpx.AsyncClient],
    names: Mapping[str, str],
    routes: list[Route],
) -> dict[str, set[str]]:
    """Calls the routes as each reader. Returns, for each act, who found its words."""
    seen_by = defaultdict[str, set[str]](set)
    for reader, client in readers.items():
        admitted = {"guest", reader, *(["member"] if reader == "leader" else [])}
        for route in (route for route in routes if callers_of(route.who) & admitted):
            if route.path in OF_THE_PROGRAM:
                continue
            body = None if route.method == "GET" else least_body(route)
            answer = await client.request(route.method, fill(route, names), json=body)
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
    "text of an item": ("Cày ải 18 ha", {"member", "leader"}),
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


def client_of(browser: Browser) -> httpx.AsyncClient:
    browser.http.headers.update({"origin": ORIGIN, "x-csrf": browser.csrf})
    return browser.http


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
    part = {"id": "a", "kind": "paragraph", "text": words["text of an item"]}
    await secretary.ok("PUT", f"{session}/texts/{names['item_id']}", {"parts": [part]})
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
    readers = {
        reader: client_of(await village.signed_in(phone)) for reader, phone in phones.items()
    }
    guest = village.browser()
    names |= {"cell_id": village.cell_id, "member_id": author_id, "year": "now"}
    seen_by = await who_sees(words, readers | {"guest": guest.http}, names, READ)
    invited = {"name": "Mai", "organisation": "Trạm y tế", "kind": "speaker", "place": "remote"}
    link = (await secretary.ok("POST", f"{session}/guests", invited))["link"]
    screen = await guest("POST", "/api/guest", {"key": link.partition("#")[2]})
    for act in found_in(screen, words):
        seen_by[act].add("guest")

    # These change the cell, so they come last.
    in_answers = await who_sees(words, readers, names, WRITE)
    by_any_method = {act: seen_by[act] | in_answers[act] for act in words}
    assert by_any_method == {act: allowed for act, (_, allowed) in IN_THE_CELL.items()}
    assert "leader" in in_answers["title of the session"]


NOTE = "Thiếu danh sách người vắng"


def returned(m: Meeting) -> Meeting:
    """Logs that an officer has returned the report with a note."""
    review = events.ReportReviewed(
        m.state.report_sealed, "returned", NOTE, to_text(m.now), "k", "s"
    )
    m.append([review], events.UPPER)
    return m


async def test_acts_around_a_reported_session_reach_only_their_readers(
    pair: Pair, reported: Meeting
) -> None:
    words = {"opinion in the minutes": OPINION, "search": "duong ong"}
    words["note in the cell's log"] = NOTE
    cell, above = pair
    await cell.hold(returned(reported))
    for side in pair:
        side.services.rate_limiter.enforced = False
    names = {"session_id": SESSION, "cell_id": "cell1", "peer_id": "installation1"}
    names |= {"kind": "minutes", "form": "html", "name": "minutes.html"}
    async with (
        await of_cell(cell, "deputy", "p02") as leader,
        await of_cell(cell, "member", "p04") as member,
        await above.officer() as officer,
        await above.officer("administrator") as administrator,
    ):
        placeholder = role.delete().filter_by(role="member")  # of `of_cell`; no real role
        await cell.services.database.write(lambda conn: conn.execute(placeholder))
        for reader in (leader, officer):
            assert ok(await reader.post("/api/search", json={"text": words["search"]}))["hits"]
        readers = {"member": member, "leader": leader, "officer": officer}
        readers["administrator"] = administrator
        seen_by = await who_sees(words, readers, names, READ + WRITE)
    assert seen_by == {
        "opinion in the minutes": {"member", "leader", "officer"},  # they are read out to all
        "search": {"administrator"},
        "note in the cell's log": {"leader"},
    }


def test_every_pushed_field_is_classified_once() -> None:
    classified = sorted(name for row in SHOWN for name in row.pushed.split())
    assert classified == sorted(SessionView.model_fields)


VIEWERS = {
    "member": Viewer("p04"),
    "leader": Viewer("p02", led_cells=frozenset({"cell1"})),
    "minute-taker": Viewer("p03"),
    "chair": Viewer("p01"),
}
PRESIDING = {"chair", "minute-taker"}
MEMBERS = set(VIEWERS)
HALL = {*MEMBERS, "hall"}
WORDS = "Bí-mật"
CHOICE = '"choice": "abstain"'
# A session after an act, what the act leaves in a view, and who is sent that. p04 only watches.
IN_THE_SESSION = {
    "title of an item": ("report", "Kết quả tháng 11", {*HALL, "guest", "officer"}),
    "reply to the summons": ("opened", "Đi khám thai", PRESIDING),
    "room's code": ("report", "424242x", PRESIDING),
    "recorded absence": (f"agenda, mark-absent p06 with_reason=yes reason={WORDS}", WORDS, MEMBERS),
    "note": (f"report, p03 note p01 text={WORDS}", WORDS, PRESIDING),
    "note that was read out": (
        f"concluded, p03 note p01 item=i1 text={WORDS}, read-minutes",
        WORDS,
        MEMBERS,
    ),
    "reserved opinion": (f"announced, p03 reserve-opinion text={WORDS}", WORDS, PRESIDING),
    "chat": (f"report, allow-chat, p02 say text={WORDS}", WORDS, MEMBERS),
    "petition": (f"report, p03 petition text={WORDS}", WORDS, MEMBERS),
    "item's conclusion": (f"report, finish-item i1 conclusion={WORDS}", WORDS, HALL),
    "choice in a running vote": ("vote, cast p03 abstain", CHOICE, PRESIDING),
    "choice in a closed vote": ("vote, cast p03 abstain, close-vote m1", CHOICE, HALL),
}


def pushed_to_each(m: Meeting, guest: str) -> dict[str, dict[str, Any]]:
    """Returns what each screen is sent. The members' sockets share one version of the view."""
    parts = m.parts(ViewContext(excuses={"p05": "Đi khám thai"}, room_code="424242x"))
    version = ViewVersion(1, parts, lambda _after, _until: [])
    headers = [{**entry.header(), "hash": entry.hash} for entry in m.entries]
    others = {
        "hall": for_audience(view_of(parts, Viewer(None))),
        "guest": guest_screen(m.state, guest, "Khách"),
        "officer": build_live_status(m.state, headers, event_payloads(m.entries), 0),
    }
    return {
        reader: json.loads(version.snapshot(VIEWERS[reader], 0, m.now))["view"]
        for reader in reversed(VIEWERS)  # the chair first, whose view the others must not get
    } | {reader: model.model_dump(mode="json") for reader, model in others.items()}


def readers_of(words: str, m: Meeting) -> set[str]:
    """Returns who is sent these words, or would find them by search if the session ended now.

    Checks that the table allows each field with them.
    """
    readers = set()
    for reader, screen in pushed_to_each(m, "g1").items():
        fields = {
            name for name, value in screen.items() if words in json.dumps(value, ensure_ascii=False)
        }
        if fields:
            readers.add(reader)
        if reader in HALL:
            assert fields <= fields_for(reader), reader
    passages = passages_of(m.state, [entry.logged() for entry in m.entries])
    if any(passage.told and words in passage.text for passage in passages):
        readers.add("member")
    return readers


def fields_for(reader: str) -> set[str]:
    roles = {reader, "leader"} if reader in PRESIDING else {reader}
    rows = (row for row in SHOWN if roles & set(row.readers.split()))
    return {name for row in rows for name in row.pushed.split()}


@pytest.mark.parametrize("act", IN_THE_SESSION)
def test_acts_in_a_session_are_pushed_only_to_their_readers(act: str) -> None:
    script, words, allowed = IN_THE_SESSION[act]
    m = after(script)
    if m.state.current:
        m.play("let_in g1")
    assert readers_of(words, m) == allowed


@pytest.mark.parametrize("words", [NOTE, "Xin bổ sung"], ids=["note", "addendum"])
def test_return_of_a_report_is_pushed_only_to_those_who_read_the_report(words: str) -> None:
    m = after("closed")
    m.append([events.ReportSealed("a" * 64, (), "key", "signature")], events.SYSTEM)
    returned(m).give("p01", "correct-report", text="Xin bổ sung")
    assert readers_of(words, m) == {*PRESIDING, "leader"}
