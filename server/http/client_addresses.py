"""Rate limiting by client IP address.

Signed-in users pass even from an address that others flood from, because a carrier puts
thousands of phones behind one address.
"""

import asyncio

from starlette.requests import HTTPConnection
from starlette.types import ASGIApp, Receive, Scope, Send

from server.base.errors import TooMany
from server.http.authenticate import authenticate, has_service_key
from server.http.problems import problem_response
from server.http.rate_limits import ADDRESS_RATE
from server.http.services import Services
from signaling.shared.connection_limits import network

# Path limit in characters, five times our longest. Route matching can be quadratic in the length.
LONGEST_PATH = 1000
HELD = 2.0  # seconds for which the response to a refused client is delayed, holding its connection


def client_address(request: HTTPConnection) -> str:
    """Returns the client's IP network; behind a trusted proxy, the forwarded one."""
    return network(request.client.host if request.client else "")


class AddressRateLimit:
    """ASGI middleware that slows down a flood from one address."""

    def __init__(self, app: ASGIApp, services: Services) -> None:
        self.app = app
        self.services = services

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if len(scope.get("path", "")) > LONGEST_PATH:
            scope["path"] = "/api/too-long"  # matches no route
        if scope["type"] == "http" and (refusal := await self._refusal(HTTPConnection(scope))):
            await asyncio.sleep(HELD)
            await problem_response(refusal, HTTPConnection(scope))(scope, receive, send)
            return
        await self.app(scope, receive, send)

    async def _refusal(self, request: HTTPConnection) -> Exception | None:
        # Not by address: behind a proxy that forwards none, everybody seems to be local.
        if has_service_key(self.services, request):
            return None
        try:
            self.services.rate_limiter.require(client_address(request), ADDRESS_RATE)
        except TooMany as refusal:
            try:
                principal = await authenticate(self.services, request, self.services.clock())
            except Exception as error:
                return error
            return refusal if principal.kind == "anonymous" else None
        return None
