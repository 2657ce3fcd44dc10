"""What an officer's passkey signs of a conclusion, and the check of that signature. Pure."""

import hashlib
from collections.abc import Mapping
from datetime import datetime
from typing import Any

from server.base import passkey_checks
from server.base.times import VIETNAM
from server.store.federation.dispatch_models import Dispatch
from voting.errors import VotingError
from voting.signing import from_base64url, statement_hash

SIGNED = ("kind", "sender", "cell_id", "by", "session_id", "report", "text", "rests_on")


def personal_statement(fields: Mapping[str, Any], at: datetime) -> dict[str, Any]:
    day = at.astimezone(VIETNAM).date().isoformat()
    return {"purpose": "personal-dispatch", "day": day} | {name: fields[name] for name in SIGNED}


def challenge_of(fields: Mapping[str, Any], at: datetime) -> bytes:
    return bytes.fromhex(statement_hash(personal_statement(fields, at)))


def personal_key_id(dispatch: Dispatch) -> str:
    """Returns the id of the passkey that signed a dispatch, or "" without a valid signature."""
    if (signed := dispatch.personal) is None:
        return ""
    try:
        key, challenge = (
            from_base64url(signed.public_key),
            challenge_of(dict(dispatch), dispatch.at),
        )
        host = passkey_checks.host_of(signed.origin)
    except (VotingError, ValueError):
        return ""
    if (
        passkey_checks.check_assertion(signed.credential, challenge, signed.origin, host, key)
        is None
    ):
        return ""
    return hashlib.sha256(key).hexdigest()[:16]
