"""Observes what the real handlers of routes that change access write to the security log."""

from collections.abc import Iterator
from contextlib import contextmanager
from fnmatch import fnmatch
from functools import wraps
from typing import Any

from sqlalchemy import text

from server.http.call import Call
from server.http.routing import Handler, Route, Who
from server.routes import ROUTES

# The actions by which somebody issues a code, link or card for a member.
ISSUING = {"invite", "invite.list", "factor.card", "reset.approve"}
ISSUING |= {"member.telephone_code", "enrolment.invite"}
NOTICES = """SELECT id FROM notice WHERE code LIKE 'given%'
    UNION SELECT id FROM message WHERE kind = 'code'"""


def name_of(route: Route) -> str:
    """Returns the handler's package and function, such as `identity.sign_out`."""
    return f"{route.handler.__module__.split('.')[-2]}.{route.handler.__name__}"


@contextmanager
def observing() -> Iterator[set[str]]:
    """Collects the handlers that, in one call, wrote exactly one entry of their route's actions.

    It must have the caller's account and address. Whoever is issued a code must be told.
    """
    seen: set[str] = set()
    originals = [(route, route.handler) for route in ROUTES if route.logs]
    for route, handler in originals:
        object.__setattr__(route, "handler", _observed(handler, seen))
    try:
        yield seen
    finally:
        for route, handler in originals:
            object.__setattr__(route, "handler", handler)


def _observed(handler: Handler, seen: set[str]) -> Handler:
    @wraps(handler)
    async def observed(call: Call, *socket: Any) -> Any:
        ((last,),) = _query(call, "SELECT coalesce(max(n), 0) FROM audit")
        notices = _query(call, NOTICES)
        try:
            return await handler(call, *socket)
        finally:
            patterns = call.route.logs.split()
            rows = _query(call, "SELECT * FROM audit WHERE n > :last", last=last)
            rows = {row for row in rows if any(fnmatch(row.action, one) for one in patterns)}
            if len(rows) == 1 and _is_right(call, *rows, bool(_query(call, NOTICES) - notices)):
                seen.add(name_of(call.route))

    return observed


def _is_right(call: Call, row: Any, told: bool) -> bool:
    client, who = call.request.client, call.route.who
    no_address = who is Who.GATEWAY or row.action in ("sign_in.device", "sign_in.link")
    return (
        row.address == (client.host if client and not no_address else "")
        and (who in (Who.ANYONE, Who.GATEWAY) or row.account_id == call.principal.account_id)
        and (told or row.action not in ISSUING or row.about_id == row.account_id)
    )


def _query(call: Call, sql: str, **values: int) -> set[Any]:
    with call.services.database.engine.connect() as conn:
        return set(conn.execute(text(sql), values))
