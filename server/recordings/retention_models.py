"""API models for key escrow, retention and destruction of recordings."""

from datetime import date, datetime
from typing import Any, Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model

RECIPIENT = r"^age1[02-9ac-hj-np-z]{58}$"
Act = Literal["hold", "release", "ask", "approve", "withdraw"]


class AuditKey(Model):
    """The committee's public age key, signed with its key together with the caller's nonce."""

    recipient: str = Field(pattern=RECIPIENT)
    signature: str


class RecorderStatement(Model):
    body: str
    key_id: str = Field(max_length=40)
    signature: str = Field(max_length=100)


class Deposit(Model):
    """What a recording needs beside its files, to be played and checked without the cell."""

    key: str = Field(max_length=8000)  # the session's key file in base64url; empty: there is none
    recipient: str = Field(pattern=RECIPIENT)  # the cell's archive key
    recorder: str = Field(max_length=200)  # SPKI in base64url; empty: it is gone
    statements: list[RecorderStatement]


class Deposited(Model):
    """The session's key as the committee has it, wrapped to the cell; empty when it has none."""

    key: str = Field(max_length=8000)
    signature: str


class DestructionCertificate(Model):
    """A signed statement that a recording is destroyed.

    A cell's certificate also carries the committee's consent.
    """

    statement: dict[str, Any]
    seal: dict[str, Any]
    consent: dict[str, Any] | None = None


class KeepingBody(Model):
    act: Act
    reason: str = Field(default="", max_length=500)


class Keeping(Model):
    """How this installation retains a recording, and what the caller may do about it."""

    session_id: str
    title: str
    cell_name: str
    ended_at: datetime | None
    kept_until: date | None
    state: Literal["kept", "held", "due", "asked", "approved", "destroyed"]
    sentences: list[InterfaceText]
    acts: list[Act]


class Keepings(Model):
    """Those that are held or on their way to destruction, then the oldest that are due."""

    rule: InterfaceText
    recordings: list[Keeping]


class RecordingSpace(Model):
    """`warning` is empty while the disk has room for the session."""

    warning: InterfaceText
