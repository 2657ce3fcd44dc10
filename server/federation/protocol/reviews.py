"""Messages that list many reports' review status, so that a cell fetches only changes."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.federation.protocol.models import Identifier

MAX_SESSIONS = 1000  # in one request


class ReviewsAsked(Model):
    sessions: list[Identifier] = Field(max_length=MAX_SESSIONS)


class ReviewListed(Model):
    """Unsigned: it only tells the cell to ask for the signed decision."""

    session_id: str
    state: Literal["received", "accepted", "returned"]
    reviewed_at: datetime | None


class ReviewsListed(Model):
    """The sender's reports among those asked for."""

    reports: list[ReviewListed]
