"""API models of questions and opinions."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.base.user_text import Paragraphs
from server.oversight.enrolment.models import DeviceProof

MAX_TEXT = 2000
MAX_ANSWER = 4000


class OpinionBody(Model):
    text: Paragraphs = Field(max_length=MAX_TEXT)


class OpinionAnswerBody(Model):
    text: Paragraphs = Field(max_length=MAX_ANSWER)


class Opinion(Model):
    id: str
    member_name: str
    text: str
    sent_at: datetime
    answer: str
    answered_by: str
    answered_at: datetime | None
    device_doubted: bool = False  # sent to the committee from a held or revoked device


class Opinions(Model):
    opinions: list[Opinion]  # the newest first


class OwnOpinions(Opinions):
    committee_page: str  # where to write to the upper committee; empty if the cell has none


class OpinionCaller(Model):
    """A link's token, or else a device's signature over the challenge."""

    token: str = Field(default="", max_length=64)
    member_id: str = Field(default="", max_length=40)
    challenge: str = Field(default="", max_length=100)
    proof: DeviceProof = DeviceProof()


class CommitteeOpinionBody(OpinionCaller):
    text: str = Field(max_length=MAX_TEXT)  # as typed: a device signs it with the challenge


class CommitteeOpinions(Opinions):
    member_name: str


class OpinionLinkBody(Model):
    contact: str = Field(max_length=254)


class OpinionTask(Model):
    """It names neither the member nor the subject: reading those is logged."""

    id: str
    peer_id: str
    cell_id: str
    cell_name: str
    sent_at: datetime
    answered_at: datetime | None


class OpinionTasks(Model):
    opinions: list[OpinionTask]  # the oldest first


class OpenedOpinion(Opinion):
    way: Literal["device", "doubted_device", "verified_contact"]
