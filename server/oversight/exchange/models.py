"""API models for petitions referred upwards and for messages from a higher committee."""

from datetime import datetime

from pydantic import Field

from server.base.model import Model
from server.base.user_text import Paragraphs
from server.store.federation.dispatch_models import (
    MAX_DISPATCH_TEXT,
    MAX_NOTE,
    DispatchShown,
    Ident,
    ReferralStep,
)


class ReferralBody(Model):
    id: Ident  # of the petition in its session, or of the referral
    note: Paragraphs = Field(max_length=MAX_NOTE)


class ReferralAnswerBody(Model):
    id: Ident
    text: Paragraphs = Field(max_length=MAX_DISPATCH_TEXT)


class Referral(Model):
    """It has the petition's text, and nothing else of the session."""

    id: str
    cell_name: str
    text: str
    steps: list[ReferralStep]
    body_id: str  # the reader's body, if it has to answer; else empty
    waits_at: str  # the name of the Party body where it is pending
    above: str  # the name of the next higher Party body
    answer: str
    answered_by: str
    answered_in: str
    answered_at: datetime | None


class ReceivedDispatch(Model):
    dispatch: DispatchShown
    forwarded: int  # of the reader's cells and lower committees, how many it was passed on to
    remaining: int
    is_task: bool  # it is recent, and has gone to none of them


class Undelivered(Model):
    name: str  # of a lower committee
    count: int


class Exchange(Model):
    root: str  # the body that a higher committee's dispatches are for
    referrals: list[Referral]  # the oldest first
    received: list[ReceivedDispatch]  # the newest first
    undelivered: list[Undelivered]
