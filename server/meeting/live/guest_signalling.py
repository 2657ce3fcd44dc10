"""Relays a guest's signalling to the media engine, so that a guest never holds an engine's token.

LiveKit renews a token at each join, and a restarted engine forgets revocations.
A guest gets a ticket instead, which is checked against the log. Media still flows directly.
"""

import asyncio
import hmac
from contextlib import suppress
from http import HTTPStatus

import aiohttp
from livekit.protocol.rtc import SignalResponse
from starlette.requests import HTTPConnection
from starlette.responses import Response
from starlette.websockets import WebSocket

from server.base.errors import Forbidden, NotFound, Unavailable
from server.base.model import Done
from server.http.call import Call
from server.http.services import Services
from server.meeting.live.media import ENGINE_TIMEOUT, engine_client, guest_token
from server.meeting.live.media_admission import is_admitted
from server.session.law.guests import media_identity
from server.session.log.state import State
from server.session.view.models import MediaToken
from signaling.shared.sockets import close

PREFIX = "/api/guest"  # clients append /rtc or /rtc/v1
MAX_MESSAGE = 1 << 20  # bytes, as at the media engine: an SDP grows with each camera
# Other parameters are dropped: LiveKit's `publish`, for one, changes the identity.
_PASSED = frozenset(
    """join_request protocol sdk version auto_subscribe adaptive_stream reconnect reconnect_reason
    sid os os_version browser browser_version""".split()  # noqa: SIM905
)


def media_ticket(services: Services, state: State, guest: str) -> MediaToken | None:
    """Returns what the guest's client connects with, valid for this admission only."""
    if (identity := media_identity(state, guest)) is None:
        return None
    url = services.config.public_url.replace("http", "ws", 1) + PREFIX
    return MediaToken(url=url, token=_ticket(services, state.session, identity), ice_servers=[])


def _ticket(services: Services, session_id: str, identity: str) -> str:
    subject = f"{session_id}~{identity}"
    return f"{subject}~{services.keys.mac('guest-media', subject.encode())}"


async def _admission(services: Services, ticket: str) -> tuple[State, str] | None:
    """Returns the session and the identity of a ticket whose holder may be in the room now."""
    session_id, _, ticket_tail = ticket.partition("~")
    identity = ticket_tail.partition("~")[0]
    if not hmac.compare_digest(ticket.encode(), _ticket(services, session_id, identity).encode()):
        return None
    if not await is_admitted(services, session_id, identity):
        return None
    return await services.session.state(session_id), identity


def _presented_ticket(request: HTTPConnection) -> str:
    """Browsers put the ticket into the address; other clients may send it as a bearer token."""
    bearer = request.headers.get("authorization", "").removeprefix("Bearer ")
    return request.query_params.get("access_token", bearer)


def _engine_url(call: Call) -> str:
    base = call.services.config.livekit_internal_url
    return base.rstrip("/") + call.route.path.removeprefix(PREFIX)


def _passed_params(request: HTTPConnection) -> dict[str, str]:
    return {name: value for name, value in request.query_params.items() if name in _PASSED}


async def validate(call: Call) -> Done:
    """Tells a guest's client why its socket was refused: 403 for the ticket, 503 for the engine.

    On 404, livekit-client tries the older path at once, and repeats that without limit. So 404 is
    the answer only if the engine lacks the newer path.
    """
    services = call.services
    admission = await _admission(services, _presented_ticket(call.request))
    if admission is None:
        raise Forbidden
    url = _engine_url(call)
    params = _passed_params(call.request)
    headers = {"Authorization": f"Bearer {guest_token(services.config, *admission)}"}
    try:
        async with (
            asyncio.timeout(ENGINE_TIMEOUT),
            engine_client(url) as http,
            http.get(url, params=params, headers=headers) as answer,
        ):
            status = answer.status
    except aiohttp.ClientError, TimeoutError:
        raise Unavailable("media_away") from None
    if status == HTTPStatus.NOT_FOUND and url.endswith("/v1/validate"):
        raise NotFound
    if status != HTTPStatus.OK:
        raise Unavailable("media_away")
    return Done()


async def relay(call: Call, socket: WebSocket) -> None:
    services = call.services
    ticket = _presented_ticket(socket)
    if (admission := await _admission(services, ticket)) is None:
        await socket.send_denial_response(Response(status_code=403))
        return
    url = _engine_url(call)
    params = _passed_params(socket)
    headers = {
        "Authorization": f"Bearer {guest_token(services.config, *admission)}",
        "User-Agent": socket.headers.get("user-agent", ""),
    }
    async with engine_client(url) as http:
        try:
            async with asyncio.timeout(ENGINE_TIMEOUT):
                engine = await http.ws_connect(url, params=params, headers=headers)
        except aiohttp.ClientError, TimeoutError:
            await socket.send_denial_response(Response(status_code=502))
            return
        await socket.accept()
        async with engine, asyncio.TaskGroup() as group:
            sending = group.create_task(_to_engine(socket, engine))
            await _to_guest(services, ticket, socket, engine)
            sending.cancel()
    await close(socket, 1000)


async def _to_engine(socket: WebSocket, engine: aiohttp.ClientWebSocketResponse) -> None:
    """Ends at a text frame too, after which LiveKit would answer in JSON."""
    with suppress(ConnectionError):
        while data := (await socket.receive()).get("bytes"):
            await engine.send_bytes(data)
    await engine.close()


async def _to_guest(
    services: Services, ticket: str, socket: WebSocket, engine: aiohttp.ClientWebSocketResponse
) -> None:
    async for message in engine:
        if message.type is not aiohttp.WSMsgType.BINARY:
            return
        kind = SignalResponse.FromString(message.data).WhichOneof("message")
        # The guest may have been sent out while joining. No media flows without these.
        if kind in ("join", "offer", "answer") and not await _admission(services, ticket):
            return
        if kind not in ("refresh_token", "room_moved"):  # both carry a token
            await socket.send_bytes(message.data)
