"""Response models for a cell's calendar, tasks and petitions."""

from typing import Literal

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.session.log.events import TaskLine

Topic = Literal["month", "theme", "congress", "absence", "report"]
Urgency = Literal["missed", "due", "met"]


class Duty(Model):
    topic: Topic
    urgency: Urgency
    sentence: InterfaceText
    session_id: str | None = None  # the session that it speaks of


class PetitionListed(Model):
    id: str
    text: str
    made_on: str  # ISO date
    answer: str  # empty until it has come


class CellCalendar(Model):
    duties: list[Duty]
    tasks: list[TaskLine]  # still open
    orphaned: list[str]  # ids of the tasks whose member has left the cell
    petitions: list[PetitionListed]  # the newest first


class CellDuties(Model):
    peer_id: str
    cell_id: str
    name: str
    duties: list[Duty]


class Calendars(Model):
    """The cell that has missed most stands first."""

    cells: list[CellDuties]
