"""Request and response models of the demo's routes."""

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


class DemoChange(Model):
    """What an alteration does to a copy of the dossier."""

    kind: AlterationKind
    name: str  # whose ballot or speech it is
    before: str
    after: str


class DemoChanges(Model):
    changes: list[DemoChange]


class DemoWords(Model):
    vi: str
    en: str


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
