"""Permissions of every route, for officers and administrators anywhere in the tree."""

import io
import zipfile
from collections.abc import AsyncIterator
from datetime import date, timedelta

import httpx
import pytest
import pytest_asyncio

from server.base.times import vietnam_day
from server.http.routing import Route, Who
from server.routes import ROUTES
from tests.server.oversight.tree.province import (
    BODIES,
    ONLY_PERMISSION,
    PEER,
    SESSIONS,
    Province,
    running_province,
)
from tests.server.route_walk import NOT_ALLOWED, REACHED, fill, headers_of, status_of, walking

pytestmark = pytest.mark.asyncio(loop_scope="module")

# For each session, and its cell and body: where the staff of each of `BODIES` stand towards it.
# "former" held the cell when the session took place; "left" held it only before.
POSITIONS = {
    "province": ("own", "child", "child", "child", "child"),
    "east": ("parent", "own", "child", "own", "sibling"),
    "merged": ("parent", "own", "child", "own", "sibling"),
    "base": ("parent", "parent", "own", "parent", "sibling"),
    "west": ("parent", "sibling", "sibling", "sibling", "own"),
    "before": ("parent", "former", "sibling", "former", "own"),
    "after": ("parent", "left", "sibling", "left", "own"),
}
OK = REACHED
ANYWHERE = dict.fromkeys(("own", "parent", "child", "sibling", "former", "left"), OK)
FROM_ABOVE = {"own": OK, "parent": OK}
OF_BODY = {"own": OK, "parent": 403}
OF_CELL = OF_BODY | {"former": 403, "left": 403}
OF_SESSION = OF_BODY | {"former": OK}

# What each position gets; one that is not listed gets 404.
OFFICERS = {
    "OFFICER": ANYWHERE,
    "BODY_OVERSEER": FROM_ABOVE,
    "BODY_OFFICER": OF_BODY,
    "CELL_OVERSEER": FROM_ABOVE | {"former": OK, "left": OK},
    "FOLLOWER": OF_CELL,
    "ASSIGNED": OF_CELL,
    "READER": OF_SESSION,
    "READER_IN_BODY": OF_BODY | {"former": 403},
    "GRANTER": OF_BODY,
}
ADMINISTRATORS = {
    "ANY_ADMINISTRATOR": ANYWHERE,
    "ADMINISTRATOR_OF_BODY": FROM_ABOVE,
    "ADMINISTRATOR_OF_CELL": FROM_ABOVE,
    "ADMINISTRATOR_OF_MEMBER": FROM_ABOVE,
    "ADMINISTRATOR_OF_STAFF": FROM_ABOVE,
    "CELL_KEEPER": FROM_ABOVE,
    "KEEPER_OF_MEMBER": FROM_ABOVE,
    "INVITER_OF_MEMBER": FROM_ABOVE,
    "GRANTER": FROM_ABOVE,
}
EXPECTED = {"officer": OFFICERS, "administrator": ADMINISTRATORS}
FOR_EVERY_ACCOUNT = (Who.ANYONE, Who.PASSWORD_GIVEN, Who.SIGNED_IN)


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def province(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Province]:
    async with running_province(tmp_path_factory.mktemp("province")) as site:
        yield site


def address(province: Province, route: Route, session: str, form: str = "xlsx") -> str:
    cell = SESSIONS[session][0]
    body, month = (
        {"moved": "west", "merged": "east"}.get(cell, cell),
        f"{_yesterday(province):%Y-%m}",
    )
    names = {"session_id": f"session-{session}", "peer_id": PEER, "cell_id": f"cell-{cell}"}
    names |= {"body_id": province.body(body), "account_id": f"officer-{body}"}
    names |= {"member_id": f"member-{cell}", "grant_id": f"grant-{cell}"}
    return fill(route, names | {"period": month, "month": month, "form": form})


def _yesterday(province: Province) -> date:
    return vietnam_day(province.clock() - timedelta(days=1))


async def test_every_route_answers_as_expected_for_each_role_and_hierarchy_position(
    province: Province,
) -> None:
    """A permission missing from the table must refuse, so new routes are covered by default."""
    wrong, tried = [], set()
    routes = [route for route in ROUTES if route.who not in FOR_EVERY_ACCOUNT]
    with walking(province):
        for (role, key), browser in province.people.items():
            headers = headers_of(browser) | ONLY_PERMISSION
            for route in routes:
                row = EXPECTED[role].get(route.who.name)
                if route.who.name == "ADMINISTRATOR" and (role, key) == (
                    "administrator",
                    "province",
                ):
                    row = ANYWHERE
                tried_sessions = POSITIONS if row else [key]  # else refused even at home
                for session in tried_sessions:
                    path = address(province, route, session)
                    if (question := (role, key, route.method, path)) in tried:
                        continue
                    tried.add(question)
                    position = POSITIONS[session][BODIES.index(key)]
                    status = await status_of(province, route.method, path, headers)
                    if status not in ([row.get(position, 404)] if row else NOT_ALLOWED):
                        wrong.append(
                            f"{role} of {key} ({position}): {route.method} {path} {status}"
                        )
    assert wrong == []


async def test_routes_open_to_all_staff_take_no_resource_ids() -> None:
    wide = [row for row in ROUTES if row.who.name in ("OFFICER", "ANY_ADMINISTRATOR")]
    params = ("{body_id}", "{cell_id}", "{session_id}", "{member_id}", "{account_id}")
    assert [row.path for row in wide if any(name in row.path for name in params)] == []


def text_of(answer: httpx.Response) -> str:
    if not answer.content.startswith(b"PK"):
        return answer.content.decode(errors="replace")
    with zipfile.ZipFile(io.BytesIO(answer.content)) as sheet:
        return " ".join(sheet.read(name).decode(errors="replace") for name in sheet.namelist())


async def everything_shown(province: Province, role: str, key: str, about: str) -> dict[str, str]:
    """Returns the response text of every GET route that this user may call, by route."""
    browser, shown = province.people[role, key], {}
    relations = {*EXPECTED[role], "SIGNED_IN"} - {"READER"}
    for route in (row for row in ROUTES if row.method == "GET" and row.who.name in relations):
        answer = await browser("GET", address(province, route, about))
        assert answer.status_code < 500, route.path
        shown[route.path] = text_of(answer)
    return shown


def showing(shown: dict[str, str], *words: str) -> set[str]:
    return {path for path, text in shown.items() if any(word in text for word in words)}


OFFICERS_LISTS = {
    "/api/cells",
    "/api/officer/board",
    "/api/officer/calendars",
    "/api/officer/cells",
    "/api/officer/grants",
    "/api/officer/opinions",
    "/api/officer/periods/{period}/figures",
    "/api/officer/periods/{period}/figures.{form}",
    "/api/officer/register",
    "/api/officer/tasks",
    "/api/officer/transfer-list",
}
ADMINISTRATORS_LISTS = {"/api/cells", "/api/admin/followers", "/api/admin/grants"}


@pytest.mark.parametrize(
    ("role", "lists"), [("officer", OFFICERS_LISTS), ("administrator", ADMINISTRATORS_LISTS)]
)
async def test_lists_do_not_leak_cells_of_sibling_or_higher_committees(
    province: Province, role: str, lists: set[str]
) -> None:
    shown = await everything_shown(province, role, "east", about="east")
    assert showing(shown, "Chi bộ east") >= lists
    assert showing(shown, "Chi bộ merged") >= lists
    hidden = (" west", "-west", "Chi bộ province", "-province", "session-after", "Bí mật after")
    assert showing(shown, *hidden) == set()


async def test_higher_officer_sees_lower_cells_statistics_but_no_text(province: Province) -> None:
    shown = await everything_shown(province, "officer", "province", about="west")
    assert "/api/officer/periods/{period}/figures.{form}" in showing(shown, "Chi bộ west")
    assert "/api/officer/cells/{peer_id}/{cell_id}/figures" in showing(shown, "session-west")
    assert "/api/officer/board" in showing(shown, "Bí mật province") - showing(shown, "cell-west")
    lower = [f"Bí mật {key}" for key in (*SESSIONS, "moved") if key != "province"]
    assert showing(shown, *lower) == set()
