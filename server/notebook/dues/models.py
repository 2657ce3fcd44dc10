"""Request and response models for the record of dues."""

from typing import Literal

from pydantic import Field

from server.base.model import Model

DuesState = Literal["paid", "exempt", "unpaid"]
MAX_CHANGES = 6000  # a year of 500 members


class DuesLine(Model):
    id: str
    name: str
    months: list[DuesState]  # twelve
    owed: list[bool]  # twelve; a month that is not owed can still be marked
    last_month: int  # last month that can be marked: the month of leaving, else 12
    exempt_before: bool  # the last mark of the year before is an exemption


class DuesYear(Model):
    year: int
    this_year: int
    this_month: int
    members: list[DuesLine]  # everybody who belonged to the cell in that year


class DuesChange(Model):
    member_id: str = Field(max_length=40)
    month: int = Field(ge=1, le=12)
    before: DuesState  # as it was read
    state: DuesState


class DuesBody(Model):
    changes: list[DuesChange] = Field(min_length=1, max_length=MAX_CHANGES)


class DuesReading(Model):
    sentence: str  # empty if there is nothing to read out
