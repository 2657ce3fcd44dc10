"""Request and response models for the administration of bodies and their staff."""

from datetime import date, datetime
from typing import Literal

from server.accounts.bodies.staff import StaffRole
from server.base.model import Model
from server.base.revisions import Edit
from server.base.tree import Level


class ManagedBody(Model):
    id: str
    parent_id: str  # empty at the top of what the caller manages
    level: Level
    name: str
    code: str
    former_names: list[str]
    since: date | None  # null: the body existed before it was entered
    until: date | None
    successor_id: str
    cells: int  # directly in it
    revision: str


class ManagedBodies(Model):
    """Each body is followed by those below it. Those that have ended come last."""

    root: str
    bodies: list[ManagedBody]


class TreeChangeShown(Model):
    day: date | None
    subject: str
    document: str
    entered_by: str


class CellOfBody(Model):
    peer_id: str
    cell_id: str
    name: str
    history: list[TreeChangeShown]


class BodyDetail(Model):
    cells: list[CellOfBody]
    history: list[TreeChangeShown]  # the newest first


class NewBodyBody(Model):
    level: Level
    name: str
    code: str = ""
    # Without these two, a new body existed before it was entered, and a change is a correction.
    day: date | None = None
    document: str = ""


class RenameBodyBody(NewBodyBody, Edit):
    pass


class BodyCreated(Model):
    id: str


class TreeChanged(Model):
    awaits_approval: bool


class StaffRoleShown(Model):
    id: str
    role: StaffRole
    body_id: str
    body_name: str


class StaffPerson(Model):
    account_id: str
    name: str
    phone: str
    roles: list[StaffRoleShown]
    # `new`: needs an invitation. `reset`: a two-person reset removed the password.
    state: Literal["new", "active", "reset"]
    cell_id: str | None  # the roster that holds their name and number, if the caller manages it
    managed: bool  # the caller may rename the account and give access to it
    last_used_at: datetime | None = None
    dormant: bool = False  # unused for 45 days as staff
    revision: str


class Staff(Model):
    people: list[StaffPerson]


class NewStaffBody(Model):
    role: StaffRole
    name: str
    phone: str


class StaffAdded(Model):
    account_id: str
    awaits_approval: bool


class StaffPersonBody(Edit):
    name: str
    phone: str
