"""The data that a view shows besides the log.

It covers connection quality, camera and microphone state, the recorder's last
statement, and the delivery of the report.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Literal

from server.session.law.context import ExternalFacts, RecorderFacts
from server.session.log.item_texts import Parts
from server.session.view.agenda_models import Recess
from server.session.view.hearing import MissedSound
from voting.translatable import Language

ConnectionQuality = Literal["good", "fair", "poor", "none"]


@dataclass(frozen=True, slots=True)
class PersonConnection:
    """A connected person across devices: best connection, any microphone, any camera."""

    devices: int
    line: ConnectionQuality
    microphone: bool
    camera: bool


@dataclass(frozen=True, slots=True)
class DocumentShown:
    id: str
    item_id: str | None
    name: str
    pages: int
    size: int
    sha256: str
    uploaded_at: datetime
    late_reason: str | None
    last_pages: Mapping[str, int]  # by member id


@dataclass(frozen=True, slots=True)
class DeliveryFacts:
    attempts: int = 0
    next_try_at: datetime | None = None
    error: str = ""
    documents: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class ViewContext:
    """What views need besides the log; reloaded about every second while subscribed."""

    people: Mapping[str, PersonConnection] = field(default_factory=dict)
    missed_sound: tuple[MissedSound, ...] = ()
    recorder: RecorderFacts | None = None
    documents: tuple[DocumentShown, ...] = ()
    delivery: DeliveryFacts = field(default_factory=DeliveryFacts)
    upper_connected: bool = False
    upper_paired: bool = True
    serving_since: datetime | None = None  # this process: before that nobody could come in
    room_code: str | None = None
    certified: frozenset[tuple[str, str]] = frozenset()  # sign-ins and their device keys
    reminded: Mapping[str, datetime] = field(default_factory=dict)  # to vote, by person
    excuses: Mapping[str, str] = field(default_factory=dict)  # answers to the summons: not coming
    changed: tuple[str, ...] = ()  # names of members whose status changed since the convening
    permit_revoked: bool = False  # the one that the summons cites
    switched_on: frozenset[tuple[str, str]] = frozenset()  # (person, camera|microphone)
    without_part: frozenset[tuple[str, str]] = frozenset()  # (box, board member), as devices say
    media_down: bool = False
    trouble: str = ""  # why nothing can be written now: a code of `Database.trouble`
    connected_guests: frozenset[str] = frozenset()  # as the media engine lists them
    recess: Recess | None = None
    current_text: Parts = ()  # of the item under way

    def facts(self, factor_at: datetime | None = None) -> ExternalFacts:
        return ExternalFacts(
            factor_at=factor_at,
            code_good=False,
            recorder=self.recorder,
            switched_on=self.switched_on,
            changed=self.changed,
            permit_revoked=self.permit_revoked,
            without_part=self.without_part,
        )


@dataclass(frozen=True, slots=True)
class Viewer:
    """The person and sign-in that a view is built for. `person` is None for an officer."""

    person: str | None
    sign_in_id: str | None = None
    factor_at: datetime | None = None
    language: Language = "vi"  # of the messages on their socket
    led_cells: frozenset[str] = frozenset()  # as secretary or deputy
