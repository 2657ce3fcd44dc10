"""The event types of the session log, one frozen dataclass each, and their JSON form.

The types are defined by area in separate modules and all re-exported here.

Payload fields are plain JSON values; times are text as `to_text` writes them. The actor
and the time of an event are in its header, not in the payload. People are identified by
their pseudonyms in the session.
"""

from dataclasses import dataclass, field
from datetime import datetime
from functools import cache
from typing import Any

from pydantic import TypeAdapter

from server.session.log.events_box import *
from server.session.log.events_convened import *
from server.session.log.events_course import *
from server.session.log.events_drafts import *
from server.session.log.events_items import *
from server.session.log.events_people import *
from server.session.log.events_record import *
from server.session.log.events_sittings import *
from server.session.log.events_telephone import *
from server.session.log.events_texts import *
from server.session.log.events_votes import *
from server.session.log.events_work import *

SYSTEM = "system"  # actor of what the application notices by itself
RECORDER = "recorder"
CONVENER = "convener"  # a leader of the cell who convenes a party group and is not of it
UPPER = "upper"  # the upper committee's installation

Event = (
    BoxEvent
    | ConvenedEvent
    | CourseEvent
    | DraftEvent
    | GuestEvent
    | ItemEvent
    | WorkEvent
    | PeopleEvent
    | RecordEvent
    | ShowingEvent
    | TelephoneEvent
    | TextEvent
    | VoteEvent
)

BY_TYPE: dict[str, type[Event]] = {kind.TYPE: kind for kind in Event.__args__}


@dataclass(frozen=True, slots=True)
class LoggedEvent:
    """An event in its place in the log, with the hash of its header."""

    seq: int
    time: datetime
    actor: str
    event: Event
    command: str | None  # id of the command that caused it
    hash: str
    body: str = field(default="", compare=False, repr=False)  # the payload as logged


@cache
def _adapter(kind: str) -> TypeAdapter[Event]:
    return TypeAdapter(BY_TYPE[kind])


def to_data(event: Event) -> dict[str, Any]:
    """The event's fields as JSON values."""
    data: dict[str, Any] = _adapter(event.TYPE).dump_python(event, mode="json")
    if isinstance(event, Convened) and event.wording == IMPLIED_WORDING:
        del data["wording"]  # so that the entry is the one that release 0.2.0 writes
    if isinstance(event, MotionProposed) and event.draft is None:
        del data["draft"]  # the same
    if isinstance(event, VoteOpened) and event.box is None:
        del data["box"]  # the same
    if isinstance(event, CheckedIn | DeviceCertified) and event.sso is None:
        del data["sso"]  # the same
    if isinstance(event, CheckedIn | DeviceCertified) and not event.passkey_alone:
        del data["passkey_alone"]  # the same
    if isinstance(event, AmendmentProposed) and event.comment is None:
        del data["comment"]  # as release 0.3.0 writes it
    return data


def from_data(kind: str, data: dict[str, Any]) -> Event:
    """Parses an event from JSON. Raises KeyError for an unknown type, ValueError if invalid."""
    return _adapter(kind).validate_python(data)
