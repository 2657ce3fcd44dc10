"""Finds a request's route without trying the patterns of all routes in turn."""

from collections.abc import Iterable

from starlette.routing import BaseRoute, Match, Route, WebSocketRoute
from starlette.types import Receive, Scope, Send


class RouteIndex(BaseRoute):
    """A router that tries only routes whose depth and last segment can match the request's path.

    Like a list of routes, it picks the first full match, or else the first partial one.
    """

    def __init__(self, routes: Iterable[Route | WebSocketRoute]) -> None:
        # By depth, then by last segment; None stands for a parameter.
        self._routes: dict[int, dict[str | None, list[BaseRoute]]] = {}
        for route in routes:
            by_ending = self._routes.setdefault(route.path.count("/"), {None: []})
            ending = route.path.rpartition("/")[2]
            if "{" in ending:
                for candidates in by_ending.values():
                    candidates.append(route)
            else:
                by_ending.setdefault(ending, by_ending[None].copy()).append(route)

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        best: tuple[Match, Scope] = Match.NONE, {}
        by_ending = self._routes.get(scope["path"].count("/"), {None: []})
        for route in by_ending.get(scope["path"].rpartition("/")[2], by_ending[None]):
            match, child_scope = route.matches(scope)
            if match is Match.FULL:
                return match, {**child_scope, "route": route}
            if match is Match.PARTIAL and best[0] is Match.NONE:
                best = match, {**child_scope, "route": route}
        return best

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        await scope["route"].handle(scope, receive, send)
