"""Request and response models of the demo's routes."""

from typing import Literal

from pydantic import Field

from server.base.model import Model

TourRole = Literal["chair", "member", "officer"]


class DemoPerson(Model):
    """A fictional person of the demo, with what is needed to be them."""

    name: str
    title: str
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
