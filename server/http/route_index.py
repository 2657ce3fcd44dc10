"""Finds a request's route without trying the patterns of all routes in turn."""

from collections import defaultdict
from collections.abc import Iterable

from starlette.routing import BaseRoute, Match, Route, WebSocketRoute
from starlette.types import Receive, Scope, Send


class RouteIndex(BaseRoute):
    """Matches as the list of routes would: the first full match, or else the first partial one.

    It tries only those whose last path segment is the request's, or has a parameter.
    """

    def __init__(self, routes: Iterable[Route | WebSocketRoute]) -> None:
        self._with_parameter: list[BaseRoute] = []
        self._by_ending = defaultdict[str, list[BaseRoute]](self._with_parameter.copy)
        for route in routes:
            ending = route.path.rpartition("/")[2]
            if "{" in ending:
                for candidates in (self._with_parameter, *self._by_ending.values()):
                    candidates.append(route)
            else:
                self._by_ending[ending].append(route)

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        best: tuple[Match, Scope] = Match.NONE, {}
        for route in self._by_ending.get(scope["path"].rpartition("/")[2], self._with_parameter):
            match, found = route.matches(scope)
            if match is Match.FULL:
                return match, {**found, "route": route}
            if match is Match.PARTIAL and best[0] is Match.NONE:
                best = match, {**found, "route": route}
        return best

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        await scope["route"].handle(scope, receive, send)
