"""Time-limited credentials for TURN servers that share a secret with us, such as coturn."""

import base64
import hmac
from collections.abc import Iterable

from livekit.protocol.rtc import ICEServer

LIFETIME = 12 * 3600  # seconds: a long session with its rehearsal, and no more


def turn_servers(urls: Iterable[str], secret: str, identity: str, now: float) -> list[ICEServer]:
    """Returns the TURN servers with temporary credentials (draft-uberti-behave-turn-rest-00).

    The user name is expiry and identity, and the password its HMAC-SHA1 under the shared secret.
    """
    listed = list(urls)
    if not listed:
        return []
    name = f"{int(now) + LIFETIME}:{identity}"
    password = base64.b64encode(hmac.digest(secret.encode(), name.encode(), "sha1")).decode()
    return [ICEServer(urls=listed, username=name, credential=password)]
