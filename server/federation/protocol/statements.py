"""Statements that installations sign for each other.

Each is the JSON value whose RFC 8785 bytes are signed. All can be rebuilt from the
log's events alone, so a verifier needs only the keys.
"""

from datetime import datetime
from typing import Any

from server.base.times import to_text


def countersignature(session: str, seq: int, head: str, received_at: datetime) -> dict[str, Any]:
    """Builds the statement that a committee signs on receiving a session's log up to `seq`."""
    return {
        "purpose": "countersignature",
        "session": session,
        "seq": seq,
        "head": head,
        "received_at": to_text(received_at),
    }


def receipt(
    session: str, sha256: str, number: str, committee: str, received_at: datetime
) -> dict[str, Any]:
    """Builds the statement that the committee received this report under this number."""
    return {
        "purpose": "report-receipt",
        "session": session,
        "sha256": sha256,
        "number": number,
        "committee": committee,
        "received_at": to_text(received_at),
    }


def review(
    session: str, sha256: str, state: str, note: str, reviewed_at: datetime
) -> dict[str, Any]:
    """Builds the statement that the committee's officer accepted or returned the report."""
    return {
        "purpose": "report-review",
        "session": session,
        "sha256": sha256,
        "state": state,
        "note": note,
        "reviewed_at": to_text(reviewed_at),
    }


def hello(
    code: str, installation: str, name: str, kind: str, url: str, spki: str
) -> dict[str, str]:
    """Builds the statement with which an installation identifies itself during pairing."""
    return {
        "purpose": "enrolment",
        "code": code,
        "installation": installation,
        "name": name,
        "kind": kind,
        "url": url,
        "spki": spki,
    }


def key_acceptance(
    installation: str, former: str, spki: str, time: datetime, by: str
) -> dict[str, str]:
    """Builds the statement that an administrator accepted a peer's new key by its fingerprint."""
    return {
        "purpose": "key-acceptance",
        "installation": installation,
        "former": former,
        "spki": spki,
        "time": to_text(time),
        "by": by,
    }
