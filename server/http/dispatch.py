"""Request dispatch: authenticates, authorises, validates and calls the handler."""

import asyncio
import gzip
import math
from collections.abc import Iterable
from contextlib import ExitStack
from copy import copy
from datetime import datetime
from functools import cache, partial
from typing import Any

from pydantic import ValidationError
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import BaseRoute, WebSocketRoute
from starlette.routing import Route as HttpRoute
from starlette.types import Message, Receive, Scope, Send
from starlette.websockets import WebSocket

from server.base.errors import BadInput, Refused, TooLarge, TooSlow
from server.base.interface_text import translate_model
from server.base.model import Model
from server.base.sizes import MB
from server.base.texts import UnknownText, say
from server.base.threads import in_thread_pool
from server.http.authenticate import SAFE, authenticate, check_origin
from server.http.authorise import authorise
from server.http.call import Call
from server.http.client_addresses import client_address
from server.http.compression import accepts_encoding
from server.http.language import language_of
from server.http.peer_signatures import authenticate_peer, require_signed_body
from server.http.problems import problem_response
from server.http.rate_limits import ANONYMOUS_RATE, WAITING_RATE, require_capacity
from server.http.route_index import RouteIndex
from server.http.routing import PEERS, Route, Who
from server.http.security_events import log_refusal, set_logged_account
from server.http.services import Services
from server.store.caller import Principal
from server.store.federation.peer_releases import UpgradeRequired
from signaling.shared.metrics_auth import has_token
from signaling.shared.sockets import close, reporting_failure
from voting.translatable import join

LARGE = MB  # a sender may have only a few larger requests in flight
BODY_GRACE_SECONDS = 30.0  # for any request body; a large one gets more by its size
MIN_BODY_RATE = 1024  # bytes a second: even a fishing boat's connection is faster
COMPRESS_IN_THREAD_FROM = 256 * 1024  # bytes, some five milliseconds of work
COMPRESS_FROM = 1400  # bytes: about one packet; below this gzip saves nothing
GZIP_LEVEL = 5
MAX_REPORTED_FIELDS = 5  # invalid fields that one error message names
MESSAGE_TOO_BIG = 1009  # close code (RFC 6455 §7.4.1)


def build_routes(routes: Iterable[Route], services: Services) -> BaseRoute:
    """Builds the Starlette router from the route table."""
    return RouteIndex(_bind(route, services) for route in routes)


def _bind(route: Route, services: Services) -> HttpRoute | WebSocketRoute:
    starlette_route = copy(_compile(route.method, route.path))
    endpoint = SocketEndpoint if route.method == "WS" else HttpEndpoint
    starlette_route.app = starlette_route.endpoint = endpoint(route, services)
    return starlette_route


@cache
def _compile(method: str, path: str) -> HttpRoute | WebSocketRoute:
    """Compiles a path once per process: there are more routes than `re` caches patterns."""
    placeholder = Response()
    if method == "WS":
        return WebSocketRoute(path, placeholder)
    return HttpRoute(path, placeholder, methods=[method])


class HttpEndpoint:
    """The ASGI application of one HTTP route."""

    def __init__(self, route: Route, services: Services) -> None:
        self.route = route
        self.services = services

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        scope["chibo.route"] = self.route.path
        request = Request(scope, limit_body(receive, self.route.max_body))
        try:
            response = await self.answer(request)
        except ClientDisconnect:
            return
        except Exception as error:
            await log_refusal(self.services, self.route, request, error)
            response = problem_response(error, request)
        await response(scope, receive, send)

    async def answer(self, request: Request) -> Response:
        route = self.route
        services = self.services
        now = self.services.clock()
        _check_declared_size(request, route.max_body)
        principal = await self.caller(request, now)
        if principal.kind == "recorder":
            services.probes.recorder_seen = now
        if principal.peer_id:
            services.probes.peers_seen[principal.peer_id] = now
        check_origin(services.config, services.keys, route, request, principal)
        if route.who is not Who.ANYONE:
            set_logged_account(request, principal.account_id)
        self._require_rate(request, principal)
        sender = principal.sign_in_id or principal.peer_id
        with ExitStack() as stack:
            if sender and route.max_body > LARGE:
                stack.enter_context(services.rate_limiter.large_body_slot(sender))
            path = {name: str(value) for name, value in request.path_params.items()}
            principal = await authorise(services, route, path, principal, now)
            request.scope["chibo.authorised"] = True
            if route.who in PEERS:
                await require_signed_body(request)
            if principal.must_upgrade:
                raise UpgradeRequired
            body = validate_body(route.body, await request.body()) if route.body else None
            reply = await route.handler(
                Call(
                    services=services,
                    route=route,
                    principal=principal,
                    path=path,
                    body=body,
                    now=now,
                    request=request,
                )
            )
            return reply if isinstance(reply, Response) else await model_response(reply, request)

    def _require_rate(self, request: Request, principal: Principal) -> None:
        """Applies the rate limit per sign-in, or per address to a write without a sign-in."""
        route = self.route
        if principal.sign_in_id:
            self.services.rate_limiter.require(principal.sign_in_id, route.rate)
        elif route.who is Who.ANYONE and route.method not in SAFE:
            rate = WAITING_RATE if route.rate is WAITING_RATE else ANONYMOUS_RATE
            self.services.rate_limiter.require(client_address(request), rate)

    async def caller(self, request: Request, now: datetime) -> Principal:
        if self.route.who in PEERS:
            require_capacity(self.services.database.backlog, self.route.urgent)
            return await authenticate_peer(
                self.services, self.services.rate_limiter, request, self.route, now
            )
        if self.route.who is Who.METRICS:
            return authenticate_scraper(self.services, request)
        return await authenticate(self.services, request, now)


class SocketEndpoint:
    """The ASGI application of one WebSocket route; its handler accepts the socket."""

    def __init__(self, route: Route, services: Services) -> None:
        self.route = route
        self.services = services

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        scope["chibo.route"] = self.route.path
        socket = _limited_socket(scope, receive, send, self.route.max_body)
        route = self.route
        services = self.services
        now = self.services.clock()
        try:
            principal = await authenticate(services, socket, now)
            check_origin(services.config, services.keys, route, socket, principal)
            set_logged_account(socket, principal.account_id)
            if sign_in_id := principal.sign_in_id:
                services.rate_limiter.require(sign_in_id, route.rate)
                services.revocations.require_capacity(sign_in_id)
            path = {name: str(value) for name, value in socket.path_params.items()}
            principal = await authorise(services, route, path, principal, now)
        except Exception as error:
            await log_refusal(services, route, socket, error)
            await socket.receive()  # websocket.connect comes before any answer
            await socket.send_denial_response(problem_response(error, socket))
            return
        async with reporting_failure(socket, route.path):
            await route.handler(
                Call(
                    services=services,
                    route=route,
                    principal=principal,
                    path=path,
                    body=None,
                    now=now,
                    request=socket,
                ),
                socket,
            )


def _check_declared_size(request: Request, limit: int) -> None:
    content_length = request.headers.get("content-length", "0")
    if content_length.isdecimal() and int(content_length) > limit:
        raise TooLarge(limit=size_text(limit))


def _limited_socket(scope: Scope, receive: Receive, send: Send, limit: int) -> WebSocket:
    """Returns a socket that closes at a message of more than `limit` bytes."""

    async def limited_receive() -> Message:
        message = await receive()
        if len(message.get("bytes") or (message.get("text") or "").encode()) <= limit:
            return message
        await close(socket, MESSAGE_TOO_BIG)
        return {"type": "websocket.disconnect", "code": MESSAGE_TOO_BIG}

    socket = WebSocket(scope, limited_receive, send)
    return socket


def limit_body(receive: Receive, limit: int) -> Receive:
    """Wraps `receive` with a deadline and a size limit, whatever Content-Length says."""
    received_bytes = 0
    deadline = asyncio.get_running_loop().time() + BODY_GRACE_SECONDS

    async def limited_receive() -> Message:
        nonlocal received_bytes, deadline
        try:
            async with asyncio.timeout_at(deadline + received_bytes / MIN_BODY_RATE):
                message = await receive()
        except TimeoutError:
            raise TooSlow from None
        if message["type"] == "http.request":
            received_bytes += len(message.get("body", b""))
            if received_bytes > limit:
                raise TooLarge(limit=size_text(limit))
            if not message.get("more_body"):
                deadline = math.inf  # from here on we only wait for the disconnect
        return message

    return limited_receive


def validate_body(model: type[Model], data: bytes) -> Model:
    """Parses a request body as the route's model. Raises BadInput naming the invalid fields."""
    try:
        return model.model_validate_json(data)
    except ValidationError as error:
        problems = error.errors(include_url=False, include_input=False)
        if any(problem["type"] == "json_invalid" for problem in problems):
            raise BadInput("bad_json") from None
        descriptions = map(_field_problem, problems[:MAX_REPORTED_FIELDS])
        raise BadInput("bad_fields", fields=join(descriptions, "; ")) from None


def _field_problem(problem: Any) -> str:
    name = ".".join(str(part) for part in problem["loc"]) or "body"
    try:
        field = say(f"field_name.{problem['loc'][-1] if problem['loc'] else 'body'}")
    except UnknownText:
        field = name
    kinds = {
        "missing": "missing",
        "extra_forbidden": "extra",
        "string_too_long": "too_long",
        "string_too_short": "too_short",
        "too_long": "too_many",
    }
    limits = problem.get("ctx", {})
    return say(
        f"field.{kinds.get(problem['type'], 'wrong')}",
        field=field,
        least=limits.get("min_length"),
        most=limits.get("max_length"),
    )


async def model_response(model: Model, request: Request) -> Response:
    data = translate_model(model, language_of(request)).model_dump_json(by_alias=True).encode()
    headers = {"Cache-Control": "no-store"}
    if len(data) > COMPRESS_FROM and accepts_encoding(request, "gzip"):
        # For a small response, a thread costs more than the compression.
        compress = partial(gzip.compress, data, GZIP_LEVEL, mtime=0)
        data = await in_thread_pool(compress) if len(data) > COMPRESS_IN_THREAD_FROM else compress()
        headers |= {"Content-Encoding": "gzip", "Vary": "Accept-Encoding"}
    return Response(data, headers=headers, media_type="application/json")


def authenticate_scraper(services: Services, request: Request) -> Principal:
    is_allowed = has_token(services.config.metrics_token.value, request.headers)
    return Principal("metrics" if is_allowed else "anonymous")


def size_text(size: int) -> str:
    return f"{size // 1024} KB" if size < MB else f"{size // MB} MB"


async def http_problem(request: Request, error: Exception) -> Response:
    """Converts the router's own errors, such as 404 and 405, to problem responses."""
    assert isinstance(error, HTTPException)
    code = {404: "not_found", 405: "method_not_allowed"}.get(error.status_code, "bad_json")
    refusal = Refused(code)
    refusal.status = error.status_code
    response = problem_response(refusal, request)
    response.headers.update(error.headers or {})
    return response


async def unexpected_error_response(request: Request, error: Exception) -> Response:
    return problem_response(error, request)
