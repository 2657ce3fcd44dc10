"""Verifies the recorder's signed statements: its key, the exact bytes and freshness."""

import json
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from server.base.errors import Conflict, Forbidden
from voting.errors import VotingError
from voting.signing import PublicKey

MAX_CLOCK_DRIFT = 60.0  # seconds between the recorder's clock and ours, transport included


def enrolled_key(spki_file: Path) -> PublicKey | None:
    """Returns the recorder's public key from its file, or None before its first start.

    Read on each use, because a new recorder is registered by replacing the file.
    """
    try:
        return PublicKey.from_text(spki_file.read_text("ascii").strip())
    except FileNotFoundError, UnicodeError, VotingError:
        return None


@dataclass(frozen=True, slots=True)
class SignedBody:
    """A request body exactly as the recorder signed it, with key id and signature."""

    body: bytes
    key_id: str
    signature: str  # r||s, base64url


def require_signature(key: PublicKey | None, posted: SignedBody) -> None:
    """Raises Forbidden unless the recorder's key signed these bytes."""
    if key is None or key.key_id != posted.key_id:
        raise Forbidden("recorder_key_unknown")
    if not key.verify_bytes(posted.body, posted.signature):
        raise Forbidden("recorder_signature")


def require_fresh(time_ms: int, last: str | None, now: datetime) -> None:
    """Raises Conflict if a recorder's checkpoint is no newer than `last`, or its clock is off."""
    if last is not None and time_ms <= json.loads(last)["time_ms"]:
        raise Conflict("statement_old")
    drift = abs(now.timestamp() - time_ms / 1000)
    if drift > MAX_CLOCK_DRIFT:
        raise Conflict("recorder_clock", seconds=round(drift))
