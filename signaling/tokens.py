"""The engine's credentials: LiveKit access tokens (HS256 JWTs) and metrics keys."""

import hashlib
import hmac
import logging
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, cast

import jwt
from livekit.protocol.models import ParticipantPermission, TrackSource

from signaling.config import MediaConfig
from signaling.errors import Denied
from signaling.shared.metrics_auth import has_token

LEEWAY = 10.0  # seconds of clock difference forgiven for `nbf` and `exp`
REFRESH_TTL = 600  # seconds a refreshed token lives: LiveKit's default
MAX_TOKEN = 16_384  # bytes
LOG_EVERY = 60.0  # seconds between log lines for one reason of refusal

log = logging.getLogger(__name__)
_logged_at: dict[str, float] = {}


@dataclass(frozen=True, slots=True)
class Grants:
    """The claims of one token that the engine acts on."""

    identity: str
    name: str
    metadata: str
    attributes: Mapping[str, str]
    issued: float
    video: Mapping[str, Any] = field(default_factory=dict)

    @property
    def room(self) -> str:
        return str(self.video.get("room", ""))

    def allows(self, grant: str, room: str | None = None) -> bool:
        """Whether a yes/no grant (`roomJoin`, `roomAdmin`, …) is given, for `room` if named."""
        return self.video.get(grant) is True and room in (None, self.room)

    @property
    def permission(self) -> ParticipantPermission:
        """The participant's permissions; publishing and subscribing default to allowed."""
        video = self.video
        can_publish = video.get("canPublish") is not False
        names = video.get("canPublishSources") or ()
        sources = [_source(name) for name in names] if isinstance(names, list | tuple) else []
        return ParticipantPermission(
            can_subscribe=video.get("canSubscribe") is not False,
            can_publish=can_publish,
            can_publish_data=bool(video.get("canPublishData", can_publish)),
            can_publish_sources=sources,
            hidden=video.get("hidden") is True,
            recorder=video.get("recorder") is True,
            can_update_metadata=video.get("canUpdateOwnMetadata") is True,
            agent=video.get("agent") is True,
        )

    def with_permission(self, permission: ParticipantPermission) -> Grants:
        """Returns a copy with new permissions, for the next refreshed token."""
        video = dict(self.video)
        video["canSubscribe"] = permission.can_subscribe
        video["canPublish"] = permission.can_publish
        video["canPublishData"] = permission.can_publish_data
        video["canUpdateOwnMetadata"] = permission.can_update_metadata
        video["canPublishSources"] = [
            TrackSource.Name(source).lower() for source in permission.can_publish_sources
        ]
        return replace(self, video=video)


def _source(name: object) -> TrackSource:
    try:
        return cast(TrackSource, TrackSource.Value(str(name).upper()))
    except ValueError:
        raise Denied(f"unknown track source {name!r}", 403) from None


def verify(token: str, keys: Mapping[str, str], now: float) -> Grants:
    """Checks signature, issuer and times (`now`: Unix seconds). Logs and raises Denied (401)."""
    try:
        return _verify(token, keys, now)
    except Denied as error:
        reason = str(error)  # one of a few constants
        if token and abs(now - _logged_at.get(reason, 0)) >= LOG_EVERY:
            _logged_at[reason] = now
            log.warning("a token was refused: %s", reason)
        raise


def _verify(token: str, keys: Mapping[str, str], now: float) -> Grants:
    if not token or len(token) > MAX_TOKEN:
        raise Denied("no token")
    try:
        issuer = str(jwt.decode(token, options={"verify_signature": False}).get("iss", ""))
        claims = jwt.decode(
            token,
            jwt.Key.load(keys.get(issuer, ""), "HS256"),
            algorithms=["HS256"],
            options={
                "verify_exp": False,
                "verify_nbf": False,
                "verify_iat": False,
                "verify_aud": False,
                "verify_sub": False,
                "require": ["exp", "iss"],
            },
        )
    except jwt.PyJWTError, ValueError, TypeError:
        raise Denied("invalid token") from None
    if issuer not in keys:
        raise Denied("invalid API key")
    expires = _number(claims, "exp")
    begins = _number(claims, "nbf")
    if now > expires + LEEWAY:
        raise Denied("token has expired")
    if now < begins - LEEWAY:
        raise Denied("token is not valid yet")
    video = claims.get("video", {})
    attributes = claims.get("attributes", {})
    if not isinstance(video, dict) or not isinstance(attributes, dict):
        raise Denied("invalid token")
    return Grants(
        identity=str(claims.get("sub", "")),
        name=str(claims.get("name", "")),
        metadata=str(claims.get("metadata", "")),
        attributes={str(key): str(value) for key, value in attributes.items()},
        issued=_number(claims, "iat") or begins,
        video=video,
    )


def join_grants(token: str, keys: Mapping[str, str], now: float) -> Grants:
    """Verifies a token and that it allows joining a room; returns its grants. Raises Denied."""
    grants = verify(token, keys, now)
    if not grants.allows("roomJoin"):
        raise Denied("token does not grant roomJoin")
    if not grants.room or not grants.identity:
        raise Denied("token names no room or no identity", 403)
    return grants


def _number(claims: Mapping[str, Any], name: str) -> float:
    value = claims.get(name, 0)
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise Denied("invalid token")
    return float(value)


def refresh(grants: Grants, api_key: str, api_secret: str, now: float) -> str:
    """Issues a new token with the same grants, so that a client can resume after expiry."""
    claims = {
        "iss": api_key,
        "sub": grants.identity,
        "name": grants.name,
        "metadata": grants.metadata,
        "attributes": dict(grants.attributes),
        "iat": int(now),
        "nbf": int(now),
        "exp": int(now) + REFRESH_TTL,
        "video": dict(grants.video),
    }
    return jwt.encode(claims, jwt.Key.load(api_secret, "HS256"), algorithm="HS256")


def worker_key(config: MediaConfig) -> str:
    """Derives the bearer token with which the control process reads its workers' metrics."""
    return hmac.new(config.api_secret.encode(), b"worker-metrics", hashlib.sha256).hexdigest()


def may_read_metrics(config: MediaConfig, headers: Mapping[str, str]) -> bool:
    """Returns whether a request is from an allowed scraper or this engine's control process."""
    return has_token(worker_key(config), headers) or has_token(config.metrics_token, headers)
