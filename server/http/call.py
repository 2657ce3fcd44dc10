"""The request context of a handler: caller, validated body, time and services."""

from dataclasses import dataclass
from datetime import datetime
from typing import Generic

from starlette.requests import HTTPConnection
from typing_extensions import TypeVar

from server.http.routing import Route
from server.http.services import Services
from server.store.caller import Actor, Principal

Body_co = TypeVar("Body_co", covariant=True, default=object)


@dataclass(frozen=True, slots=True)
class Call(Generic[Body_co]):
    """One request. `request` is only for streams, uploads, cookies and sockets.

    The handler of a route with a body takes `Call[TheModel]`. Code that does not read the body
    takes a bare `Call`, which accepts every request.
    """

    services: Services
    route: Route
    principal: Principal
    path: dict[str, str]
    body: Body_co  # an instance of route.body, already validated; None if the route has none
    now: datetime
    request: HTTPConnection

    @property
    def actor(self) -> Actor:
        """The caller as the author of a change."""
        who = self.principal
        return Actor(who.account_id, self.now, self.services.new_id, who.stepped_up_at)
