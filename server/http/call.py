"""The context that a handler gets: caller, validated request body, time and services."""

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

    The handler of a route with a request model takes `Call[TheModel]`. Code that ignores it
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
        caller = self.principal
        return Actor(caller.account_id, self.now, self.services.new_id, caller.stepped_up_at)
