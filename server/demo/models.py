"""Request and response models of the demo's routes."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.verify.catalogue import Part, Tone

TourRole = Literal["chair", "member", "officer"]
AlterationKind = Literal["ballot", "speech", "minutes"]


class DemoPerson(Model):
    """A fictional person of the demo, with what is needed to be them."""

    name: str
    title: InterfaceText
    url: str
    phone: str
    password: str
    code: str
    code_seconds_left: int
    messages: list[str]  # the newest e-mail and text message to them; none leaves the machine
    tour: TourRole | None = None  # the tour in which the visitor plays this person


class DemoPeople(Model):
    people: list[DemoPerson]


class DemoSignInBody(Model):
    phone: str = Field(max_length=20)


class DemoTourBody(Model):
    role: TourRole


class DemoTour(Model):
    """The tour that was last requested at this installation."""

    id: str
    role: TourRole
    state: Literal["requested", "preparing", "ready", "failed"] = "requested"
    session_id: str = ""
    vote_at: str = ""  # when the vote opened; the officer's playback starts there
    error: str = ""
    own: bool = False  # the officer audits a session that the visitor has held
    # Set while the officer's tour waits for the sample session, which is being held.
    watch_session_id: str = ""
    watch_url: str = ""  # the officer's link to attend that session as a guest


class DemoWords(Model):
    vi: str
    en: str


class DemoLine(Model):
    """A line of the demo's script that was, or is being, spoken in a session."""

    session_id: str
    speaker: str
    vi: str
    en: str
    starts_at: datetime
    ends_at: datetime


class DemoScript(Model):
    glosses: dict[str, str]  # English, by Vietnamese text
    lines: list[DemoLine]  # of the recent sessions, oldest first
    speaking_soon: bool  # a line of the running session is due or sounding


class DemoChange(Model):
    """What an alteration does to a copy of the dossier."""

    kind: AlterationKind
    name: str  # whose ballot or speech it is
    before: str
    after: str
    quote: DemoWords | None = None  # the line of the script that is cut


class DemoChanges(Model):
    changes: list[DemoChange]


class DemoFinding(Model):
    tone: Tone
    words: DemoWords


class DemoPart(Model):
    tone: Tone
    label: DemoWords
    value: DemoWords


class DemoVerdict(Model):
    """The verifier's answer to whether a dossier is unchanged."""

    tone: Tone
    headline: DemoWords
    altered: Part  # where it found the first fault
    sentence: DemoWords
    parts: list[DemoPart]
    findings: list[DemoFinding]
