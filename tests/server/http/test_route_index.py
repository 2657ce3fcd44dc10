"""The route index finds the same route as a linear search of the route table."""

import re

from starlette.responses import Response
from starlette.routing import Match, Route

from server.http.route_index import RouteIndex
from server.routes import ROUTES


def test_route_index_matches_linear_route_search() -> None:
    routes = [Route(route.path, Response(), methods=[route.method]) for route in ROUTES]
    assert not any(":path}" in route.path for route in ROUTES), "the index needs a fixed depth"
    index = RouteIndex(routes)
    for path in {"/api/nowhere", *(re.sub(r"\{\w+\}", "live", route.path) for route in ROUTES)}:
        for method in ("GET", "POST"):
            scope = {"type": "http", "method": method, "path": path}
            first = {route.matches(scope)[0]: route for route in reversed(routes)}
            expected = first.get(Match.FULL) or first.get(Match.PARTIAL)
            assert index.matches(scope)[1].get("route") is expected, (method, path)
