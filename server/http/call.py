"""The request context of a handler: caller, validated body, time and services."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from starlette.requests import HTTPConnection

from server.http.routing import Route
from server.http.services import Services
from server.store.caller import Actor, Principal


@dataclass(frozen=True, slots=True)
class Call:
    """One request. `request` is only for streams, uploads, cookies and sockets."""

    services: Services
    route: Route
    principal: Principal
    path: dict[str, str]
    body: Any  # an instance of route.body, already validated; None if the route has none
    now: datetime
    request: HTTPConnection

    @property
    def actor(self) -> Actor:
        """The caller as the author of a change."""
        who = self.principal
        return Actor(who.account_id, self.now, self.services.new_id, who.stepped_up_at)
