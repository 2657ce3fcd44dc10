"""Finds a request's route without trying the patterns of all routes in turn."""

from collections import defaultdict
from collections.abc import Iterable

from starlette.routing import BaseRoute, Match, Route, WebSocketRoute
from starlette.types import Receive, Scope, Send


class RouteIndex(BaseRoute):
    """A router that tries only routes whose last path segment can match the request's.

    Like a list of routes, it picks the first full match, or else the first partial one.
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
            match, child_scope = route.matches(scope)
            if match is Match.FULL:
                return match, {**child_scope, "route": route}
            if match is Match.PARTIAL and best[0] is Match.NONE:
                best = match, {**child_scope, "route": route}
        return best

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        await scope["route"].handle(scope, receive, send)
