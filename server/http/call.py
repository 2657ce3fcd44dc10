"""The context that a handler gets: caller, validated request body, time and services."""

from dataclasses import dataclass
from datetime import datetime
from typing import Generic

from starlette.requests import HTTPConnection
from typing_extensions import TypeVar

from server.http.client_addresses import client_address
from server.http.routing import Route
from server.http.services import Services
from server.store.caller import Actor, Principal

Body_co = TypeVar("Body_co", covariant=True, default=object)


@dataclass(frozen=True, slots=True)
class Call(Generic[Body_co]):
    """The context passed to a route's handler: caller, path, request body, time and services.

    The raw `request` is only for streams, uploads, cookies and sockets. A handler with a request
    model takes `Call[TheModel]`; code that ignores the model takes a bare `Call`.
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
        return self.acting_as(self.principal.account_id, self.principal.stepped_up_at)

    def acting_as(self, account_id: str | None, stepped_up_at: datetime | None = None) -> Actor:
        """The author of a change whom the request's body identifies, whatever its cookie says."""
        # The gateway's address is not that of the telephone or room system behind it.
        address = "" if self.principal.kind == "gateway" else client_address(self.request)
        return Actor(account_id, self.now, self.services.new_id, stepped_up_at, address)
