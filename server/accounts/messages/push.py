"""Web push (RFC 8030, 8291 and 8292): a general sentence and a link, encrypted for one device."""

import asyncio
import json
from typing import TYPE_CHECKING, Self

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat

from server.accounts.messages.failures import NotSent
from server.base.keys import Keyring
from server.base.texts import catalogue, say
from server.store.accounts import app_devices
from server.store.accounts.app_devices import AppDevice
from server.store.core import CoreServices
from server.store.tables.messages import MessageRow
from signaling.shared.tls import client_context
from voting.signing import to_base64url

if TYPE_CHECKING:
    import httpx

SECONDS = 10.0  # timeout for one message
PADDED = 256  # bytes, so that the length does not tell the kind
# Seconds for which the service keeps a message for a phone that is off.
TTL = {"soon": 30 * 60, "day": 12 * 3600}
USUAL_TTL = 3 * 24 * 3600
TOKEN_SECONDS = 12 * 3600  # RFC 8292 allows 24 hours
TOKEN_REUSED_SECONDS = 6 * 3600  # Apple allows a new token at most hourly
PAGES = {"notice": "/thong-bao", "answer": "/y-kien"}  # of messages without a session
# When each token was signed, and its header, by key, sender and service. It outlives a batch.
_tokens: dict[tuple[str, str, str], tuple[int, dict[str, str]]] = {}


def _private_key(keys: Keyring) -> ec.EllipticCurvePrivateKey:
    """Derives the VAPID key from the master key, so that backups include it."""
    curve = ec.SECP256R1()
    number = int(keys.mac("vapid", b""), 16) % (curve.group_order - 1) + 1
    return ec.derive_private_key(number, curve)


def public_key(keys: Keyring) -> str:
    """Returns the VAPID public key with which browsers subscribe to our push messages."""
    key = _private_key(keys).public_key()
    return to_base64url(key.public_bytes(Encoding.X962, PublicFormat.UncompressedPoint))


def payload(kind: str, page: str) -> bytes:
    code = f"push.line.{kind}"
    text = say(code if code in catalogue() else "push.line.account")
    words = {"title": say("push.title"), "text": text, "page": page}
    return json.dumps(words, ensure_ascii=False).encode().ljust(PADDED)


class PushConnections:
    """Sends a batch of push messages. A service that is down is tried only once per batch."""

    def __init__(self, services: CoreServices) -> None:
        self._services = services
        self._client: httpx.AsyncClient | None = None
        self._down: dict[str, NotSent] = {}

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        if self._client:
            await self._client.aclose()

    async def send(self, message: MessageRow, page: str) -> None:
        """Sends one push message. Raises NotSent; unclear outcomes are retried, as push is free."""
        services = self._services
        settings = self._services.config.push
        device = await services.database.read(
            app_devices.by_id, message.recipient, services.clock()
        )
        service = settings and device and settings.service_of(device.endpoint or "")
        if not service or device is None:
            raise NotSent("push_ended", personal=True, final=True)
        if service in self._down:
            raise self._down[service]
        status = await self._post(service, device, message.kind, page)
        if status in (404, 410):
            await services.database.write(app_devices.unsubscribe, device.id)
            raise NotSent("push_ended", personal=True, final=True)
        if status is None or status == 429 or status >= 500:
            self._down[service] = NotSent("push_away", personal=True, at=service)
            raise self._down[service]
        if status >= 300:
            raise NotSent("push_refused", personal=True, final=True, at=service, said=str(status))

    async def _post(self, service: str, device: AppDevice, kind: str, page: str) -> int | None:
        """Posts to the push service without following redirects. Returns the status or None."""
        import httpx  # both are slow to import, and most installations send no push
        from pywebpush import WebPusher

        keys = {"p256dh": device.p256dh, "auth": device.auth}
        pusher = WebPusher({"endpoint": device.endpoint, "keys": keys})
        body = pusher.encode(payload(kind, page), "aes128gcm")["body"]
        headers = {
            "Content-Encoding": "aes128gcm",
            "Content-Type": "application/octet-stream",
            "TTL": str(TTL.get(kind, USUAL_TTL)),
            "Urgency": "high",  # or a sleeping Android phone gets it hours later
            **self._authorisation(service),
        }
        self._client = self._client or httpx.AsyncClient(
            trust_env=False, verify=client_context(), timeout=SECONDS
        )
        request = self._client.stream("POST", str(device.endpoint), headers=headers, content=body)
        try:
            async with asyncio.timeout(SECONDS), request as response:
                return response.status_code
        except httpx.HTTPError, httpx.InvalidURL, TimeoutError:
            return None

    def _authorisation(self, service: str) -> dict[str, str]:
        from py_vapid import Vapid02

        keys = self._services.keys
        sender = self._services.config.public_url
        now = int(self._services.clock().timestamp())
        scope = (public_key(keys), sender, service)
        signed_at, header = _tokens.get(scope, (0, {}))
        if not 0 <= now - signed_at < TOKEN_REUSED_SECONDS:
            claims = {"aud": service, "sub": sender, "exp": now + TOKEN_SECONDS}
            # Its strict check refuses an address with a port.
            header = dict(Vapid02(_private_key(keys), {"no-strict": True}).sign(claims))
            _tokens[scope] = now, header
        return header
