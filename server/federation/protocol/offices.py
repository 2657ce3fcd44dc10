"""The messages with which a cell tells the committee's register who leads it."""

import hashlib
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.base.user_text import OneLine
from server.federation.protocol.register import RowId


class OfficeHolder(Model):
    id: RowId  # as in the roster
    name: OneLine = Field(max_length=200)
    role: Literal["secretary", "deputy"]
    document: OneLine = Field(max_length=400)  # the approving one; empty if the cell cited none


class CellOffices(Model):
    cell_id: RowId
    holders: list[OfficeHolder] = Field(max_length=50)

    @property
    def is_empty(self) -> bool:
        return not self.holders

    @property
    def digest(self) -> str:
        return hashlib.sha256(self.model_dump_json().encode()).hexdigest()


class OfficesHeld(Model):
    """The digest of the offices that the register holds, by the caller's cell id."""

    cells: dict[str, str]
