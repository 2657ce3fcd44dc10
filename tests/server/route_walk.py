"""Calls thousands of routes of the real application quickly, to check their permissions.

Nearly all of a refused request's time goes into the HTTP client, the log, and repeating the same
few queries. So a walk calls the application directly, prints no log, and runs each query once.
"""

import re
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any
from urllib.parse import unquote

import pytest
from structlog.testing import capture_logs

from server.base.errors import Refused
from server.http import security_events
from server.http.call import Call
from server.http.routing import Route
from tests.support.site import ORIGIN, Browser, Site

REACHED = 418  # what `reached` answers instead of working
NOT_ALLOWED = (401, 403, 404)
OUTSIDE = "10.0.0.1"  # not this machine, which may read the metrics


async def reached(_call: Call, socket: Any = None) -> None:
    """A stub route handler that responds with the status REACHED."""
    if socket is not None:
        await socket.receive()
        await socket.close(REACHED)
        return
    refusal = Refused("internal")
    refusal.status = REACHED
    raise refusal


def fill(route: Route, names: Mapping[str, str]) -> str:
    """Returns the route's path with these parameter values, and "1" for any other."""
    return re.sub(r"\{(\w+)\}", lambda match: names.get(match[1], "1"), route.path)


def headers_of(browser: Browser) -> dict[str, str]:
    cookies = "; ".join(f"{c.name}={c.value}" for c in browser.http.cookies.jar)
    return {"cookie": cookies, "x-csrf": browser.csrf}


async def status_of(site: Site, method: str, path: str, headers: Mapping[str, str]) -> int:
    """Sends an empty request and returns its refusal status, or REACHED if it is permitted."""
    sent = {"host": "localhost:8000", "origin": ORIGIN, **headers}
    scope: dict[str, Any] = {
        "path": unquote(path),
        "raw_path": path.encode(),
        "query_string": b"",
        "headers": [(name.lower().encode(), value.encode()) for name, value in sent.items()],
        "client": (OUTSIDE, 5),
        "server": ("localhost", 8000),
    }
    if method == "WS":
        scope |= {"type": "websocket", "extensions": {"websocket.http.response": {}}}
    else:
        scope |= {"type": "http", "method": method, "scheme": "http", "http_version": "1.1"}
    answers: list[Any] = []

    async def receive() -> dict[str, Any]:
        return {"type": "websocket.connect" if method == "WS" else "http.request"}

    async def send(message: Any) -> None:
        answers.append(message)

    await site.app(scope, receive, send)
    status = int(answers[0].get("status") or answers[0]["code"])
    return REACHED if status == 400 else status  # the body is read after the permission check


@contextmanager
def walking(site: Site) -> Iterator[list[tuple[Any, ...]]]:
    """Caches database reads and captures logs. The clock and data must not change meanwhile.

    Yields the failures that would go to the security log.
    """
    database, known = site.services.database, dict[Any, Any]()
    read = database.read

    async def once(f: Any, *args: Any, **kwargs: Any) -> Any:
        key = f, repr((args, kwargs))
        if key not in known:
            known[key] = await read(f, *args, **kwargs)
        return known[key]

    async def batched_once(f: Any, key: Any) -> Any:
        (result,) = await once(f, [key])
        return result

    failures: list[tuple[Any, ...]] = []

    async def log_failure(_services: Any, *entry: Any) -> None:
        failures.append(entry)

    with capture_logs(), pytest.MonkeyPatch.context() as patch:
        patch.setattr(database, "read", once)
        patch.setattr(database, "read_batched", batched_once)
        patch.setattr(security_events, "log_failure", log_failure)
        yield failures
