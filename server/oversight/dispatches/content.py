"""The fields of a `Dispatch` that its author chooses. `Sender` adds author and addressee."""

from datetime import date, datetime
from typing import NotRequired, Required, TypedDict

from server.store.federation.dispatch_models import DispatchKind, PersonalSignature


class Content(TypedDict, total=False):
    """What a dispatch says. `Dispatch` describes each field.

    The dispatch's id is derived from the keys that are present, so an empty field differs from a
    missing one.
    """

    kind: Required[DispatchKind]
    title: Required[str]
    text: str
    session_id: str
    about: str
    moment: datetime | None
    number: str
    until: date | None
    signed_on: date
    file: str
    report: str
    rests_on: dict[str, str]
    personal: PersonalSignature


class Reference(TypedDict):
    """The earlier dispatch that a new one concerns. Each cell has its own copy of it."""

    about: str
    number: NotRequired[str]  # of a permit
