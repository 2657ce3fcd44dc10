"""Messages with which two installations back up each other's records of revoked access."""

from datetime import date
from typing import Annotated

from pydantic import Field

from server.base.model import Model
from server.federation.protocol.register import RowId

BATCH = 500  # records in one message
MAX_MONTHLY = 150_000  # of both sides together
MAX_BYTES = 4 * 1024 * 1024

Month = Annotated[str, Field(pattern=r"^[0-9]{4}-[0-9]{2}$")]
Encrypted = Annotated[str, Field(pattern=r"^([0-9a-f]{2})+$", max_length=2000)]


class MonthsRevocations(Model):
    """The ids of all that the sender holds of a month, and records that the receiver lacks."""

    month: Month
    ids: list[RowId] = Field(max_length=MAX_MONTHLY)
    records: dict[RowId, Encrypted] = Field(max_length=BATCH)


class RevocationDigests(Model):
    months: dict[Month, Annotated[str, Field(max_length=64)]] = Field(max_length=2400)


class Departures(Model):
    """The former members of a cell in the register, with the day on which it learnt so."""

    members: dict[RowId, date]
