"""The context that a handler gets: caller, validated request body, time and services."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Generic, TypeVar

from starlette.requests import HTTPConnection

from server.http.client_addresses import client_address
from server.http.routing import ACCOUNTS, MEMBERS, PEERS, Route, Who
from server.http.services import Services
from server.store.caller import Actor, Principal, required

Body_co = TypeVar("Body_co", covariant=True, default=object)


@dataclass(frozen=True, slots=True)
class Call(Generic[Body_co]):
    """The context passed to a route's handler: caller, path, request body, time and services.

    The raw `request` is only for streams, uploads, cookies and sockets. A handler with a request
    model takes `Call[TheModel]`; code that ignores the model takes a bare `Call`.

    `account_id` and the like identify the caller. Each raises RuntimeError on a route whose `Who`
    does not guarantee it, even if this caller has one. Such a route reads `principal` instead.
    """

    services: Services
    route: Route
    principal: Principal
    path: dict[str, str]
    body: Body_co  # an instance of route.body, already validated; None if the route has none
    now: datetime
    request: HTTPConnection

    @property
    def account_id(self) -> str:
        return self._guaranteed(self.principal.account_id, "account", ACCOUNTS)

    @property
    def sign_in_id(self) -> str:
        return self._guaranteed(self.principal.sign_in_id, "sign-in", ACCOUNTS)

    @property
    def member_id(self) -> str:
        """The caller's own roster entry, not the `{member_id}` of the path."""
        return self._guaranteed(self.principal.member_id, "membership", MEMBERS)

    @property
    def cell_id(self) -> str:
        """The cell of that roster entry."""
        return self._guaranteed(self.principal.cell_id, "cell", MEMBERS)

    @property
    def peer_id(self) -> str:
        """The installation that signed the request, not the `{peer_id}` of the path."""
        return self._guaranteed(self.principal.peer_id, "peer id", PEERS)

    def _guaranteed(self, value: str | None, name: str, guaranteed_by: Collection[Who]) -> str:
        if self.route.who not in guaranteed_by:
            raise RuntimeError(f"{self.route.who} guarantees no {name}: {self.route.path}")
        return required(value, name)

    @property
    def actor(self) -> Actor:
        """The caller as the author of a change."""
        return self.acting_as(self.principal.account_id, self.principal.stepped_up_at)

    def acting_as(self, account_id: str | None, stepped_up_at: datetime | None = None) -> Actor:
        """The author of a change whom the request's body identifies, whatever its cookie says."""
        # The gateway's address is not that of the telephone or room system behind it.
        address = "" if self.principal.kind == "gateway" else client_address(self.request)
        return Actor(account_id, self.now, self.services.new_id, stepped_up_at, address)
