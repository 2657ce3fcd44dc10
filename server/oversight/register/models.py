"""API models of the committee's register of cells, their members and their permits."""

from datetime import date, datetime

from pydantic import Field

from server.base.model import Model
from server.base.user_text import Paragraphs
from server.federation.protocol.register import OfficeHolder, RosterStanding


class RegisterCell(Model):
    """`server` and `key` tell cells of one name apart, and are given only for those."""

    peer_id: str
    cell_id: str
    name: str
    server: str
    key: str
    changed_at: datetime | None  # None: the cell has sent no roster


class RegisterCells(Model):
    cells: list[RegisterCell]


class RegisterMember(Model):
    """`email` and `phone` are what the cell supplied."""

    id: str
    name: str
    standing: RosterStanding
    email: str
    phone: str
    shares_with: list[str]  # the names of others with the same number or mailbox
    contact_changed_at: datetime | None


class RegisterLine(Model):
    """One entry of the history. The first has no `changes`."""

    n: int
    at: datetime
    members: int
    restored: bool
    changes: list[str]


class RegisterPermit(Model):
    id: str
    number: str
    issued_at: datetime
    until: date | None
    expired: bool
    revoked_at: datetime | None
    revoked_by: str
    reason: str
    told_at: datetime | None  # when the cell's server received the revocation
    issuer: str = ""  # the body
    from_above: bool = False  # a higher body issued it, and only that body can revoke it


class RegisterOffices(Model):
    """Who led the cell from the time at which it said so."""

    at: datetime
    holders: list[OfficeHolder]


class CellRegister(Model):
    cell: RegisterCell
    intact: bool  # the history bears our signatures, and leads to these members
    head: str  # SHA-256 of its last entry
    members: list[RegisterMember]
    history: list[RegisterLine]  # the newest first
    permits: list[RegisterPermit]  # likewise
    offices: list[RegisterOffices]  # likewise
    can_revoke: bool  # this officer is assigned to the cell


class RevocationBody(Model):
    reason: Paragraphs = Field(max_length=500)
