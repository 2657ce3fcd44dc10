"""Log events for members who attend by telephone. None holds a code or a telephone number."""

from dataclasses import dataclass
from typing import ClassVar

from server.session.log.events_votes import Choice


@dataclass(frozen=True, slots=True)
class CallArrived:
    """Somebody keyed in this member's code, and waits."""

    TYPE: ClassVar[str] = "call-arrived"
    person: str
    call: str


@dataclass(frozen=True, slots=True)
class CallAdmitted:
    """The chair let the caller hear and speak, uncounted, so that the voice can be recognised."""

    TYPE: ClassVar[str] = "call-admitted"
    person: str
    call: str


@dataclass(frozen=True, slots=True)
class CallVouched:
    """The actor vouched for the voice; `identified` once both chair and secretary have.

    Unlike `Vouched`, it never stands in for the second factor on the member's devices.
    """

    TYPE: ClassVar[str] = "call-vouched"
    person: str
    call: str
    identified: bool


@dataclass(frozen=True, slots=True)
class CallInterrupted:
    """The call goes on, but the session's sound stopped reaching it, or reaches it again."""

    TYPE: ClassVar[str] = "call-interrupted"
    person: str
    call: str
    interrupted: bool


@dataclass(frozen=True, slots=True)
class CallEnded:
    TYPE: ClassVar[str] = "call-ended"
    person: str
    call: str


@dataclass(frozen=True, slots=True)
class TelephonesHeld:
    """The chair held or resumed all calls. The hold for a barred matter needs no entry."""

    TYPE: ClassVar[str] = "telephones-held"
    held: bool


@dataclass(frozen=True, slots=True)
class TelephoneBallot:
    """A choice that a caller keyed in and confirmed. No device of the member signed it."""

    TYPE: ClassVar[str] = "telephone-ballot"
    person: str
    call: str
    motion: str
    choice: Choice


TelephoneEvent = (
    CallArrived
    | CallAdmitted
    | CallVouched
    | CallInterrupted
    | CallEnded
    | TelephonesHeld
    | TelephoneBallot
)
