"""API models of the security log."""

from datetime import date, datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.federation.protocol.recovery_models import AccessHead

Kind = Literal["sign_in", "failed", "access", "server", "other"]


class SecurityLogFilter(Model):
    person: str = Field(default="", max_length=80)  # a sign-in number, or part of a name
    kind: Kind | None = None
    address: str = Field(default="", max_length=64)
    first_day: date | None = None
    last_day: date | None = None


class SecurityLogSearch(SecurityLogFilter):
    before: int | None = Field(default=None, ge=1, lt=2**31)  # `older` of the previous page


class LoggedPerson(Model):
    name: str
    number: str  # for signing in; the account's id if it was deleted


class SecurityLogLine(Model):
    seq: int | None  # None: not yet in the hash chain
    at: datetime
    actor: LoggedPerson | None
    about: LoggedPerson | None
    action: str
    subject: str
    address: str
    command: bool
    times: int  # above 1: repetitions from `at` to the end of that hour


class SecurityLogPage(Model):
    lines: list[SecurityLogLine]
    older: int | None


class SecurityLogStatus(Model):
    fault: InterfaceText
    sentences: list[InterfaceText]


class SecurityLogHeads(Model):
    held: AccessHead | None = None  # of the receiver's log, as the sender holds it
    own: AccessHead | None = None  # of the sender's log, for the receiver to hold
