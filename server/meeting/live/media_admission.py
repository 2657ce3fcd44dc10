"""Decides whether a new connection to the media engine is allowed.

LiveKit revokes tokens only of those whom it is told to remove, and renews a token at each join. The
proxy in front of it therefore asks here before it passes a request on. Established connections do
not depend on the application.
"""

from urllib.parse import parse_qs

import jwt
from livekit import api

from server.base.errors import Forbidden, NotFound
from server.base.model import Done
from server.http.call import Call
from server.http.client_addresses import client_address
from server.http.security_events import log_failure
from server.http.services import Services
from server.meeting.live.media import load_authorised_devices, may_join_media_room

REFUSED_ROOM = "chibo-check-refused"  # a token for it shows whether the proxy asks


async def is_admitted(services: Services, session_id: str, identity: str) -> bool:
    """Whether this identity may be in the session's media room now. Raises NotFound."""
    request = (session_id, services.clock())
    authorised_devices = await services.database.read_batched(load_authorised_devices, request)
    return may_join_media_room(
        await services.session.state(session_id), identity, authorised_devices
    )


async def check_admission(call: Call) -> Done:
    """Tells a proxy whether to pass a request to the media engine: 200 or 403.

    The proxy sends the request's `X-Forwarded-Uri` and `X-Forwarded-Authorization`.
    """
    headers = call.request.headers
    query = headers.get("x-forwarded-uri", "").partition("?")[2]
    tokens = parse_qs(query).get("access_token", [])
    if bearer := headers.get("x-forwarded-authorization"):
        tokens.append(bearer.removeprefix("Bearer "))
    # With two different tokens, the engine might use the one that was not checked.
    if len(set(tokens)) != 1 or not await _admits_token(call, tokens[0]):
        raise Forbidden
    return Done()


async def _admits_token(call: Call, token: str) -> bool:
    services = call.services
    key = services.config.livekit_api_key
    secret = services.config.livekit_api_secret.value
    try:
        claims = api.TokenVerifier(key, secret).verify(token)
    except jwt.InvalidTokenError, ValueError:
        await log_failure(services, "failed.media_token", client_address(call.request))
        return False
    if claims.video is None or claims.video.room == REFUSED_ROOM:
        return False
    try:
        return await is_admitted(services, claims.video.room, claims.identity)
    except NotFound:
        return True  # not a session's room: a device test or an echo test
