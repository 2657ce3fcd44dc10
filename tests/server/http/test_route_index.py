"""The index finds the route that trying all of them in turn would find."""

import re

from starlette.responses import Response
from starlette.routing import Match, Route

from server.http.route_index import RouteIndex
from server.routes import ROUTES


def test_every_address_leads_where_the_order_of_the_table_says() -> None:
    routes = [Route(one.path, Response(), methods=[one.method]) for one in ROUTES]
    index = RouteIndex(routes)
    for path in {"/api/nowhere", *(re.sub(r"\{\w+\}", "live", one.path) for one in ROUTES)}:
        for method in ("GET", "POST"):
            scope = {"type": "http", "method": method, "path": path}
            first = {one.matches(scope)[0]: one for one in reversed(routes)}
            expected = first.get(Match.FULL) or first.get(Match.PARTIAL)
            assert index.matches(scope)[1].get("route") is expected, (method, path)
