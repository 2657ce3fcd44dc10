"""View models for paper ballots and for the chair's menu of predefined motions."""

from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.session.law.paper_ballots import CountSheet
from voting.matter import Purpose
from voting.paper import Form


class PaperRow(Model):
    verdict: str  # voting.paper.Verdict
    words: InterfaceText


class PaperVote(Model):
    """Figures and photograph are the board's until two of it have confirmed them."""

    method: Literal["paper", "devices", "either"] = "paper"  # either: the chair has yet to choose
    form: Form
    names: list[str]  # persons, one a row; none for a question
    seats: int
    columns: list[str]  # column headings; printed on the slips, so never translated
    voters: list[str]  # who are given a ballot
    without: list[str]  # in the base, and not in the room
    board: list[str]  # those of `elected_board` who count this vote
    elected_board: list[str]
    entered: bool
    photographed: bool
    confirmed_by: list[str]
    confirmations: int  # needed
    sheet: CountSheet | None
    photo: str  # SHA-256
    rows: list[PaperRow]  # the results calculated from the counts
    effect: InterfaceText  # of a result that was announced
    replaced: bool  # another motion has taken its place


class MatterOffer(Model):
    """One thing to give `propose-matter`; `refused` says why it cannot be now."""

    purpose: Purpose
    of: str | None
    decision: str
    title: InterfaceText
    rule: InterfaceText
    who: InterfaceText
    refused: InterfaceText
    people: list[str]  # who may be named
    fewest: int
    most: int
    asks_seats: bool
    asks_from_above: bool


class MatterOffers(Model):
    offers: list[MatterOffer]


class MotionWords(Model):
    text: str = Field(max_length=2400)


class KindProposed(Model):
    """The kind of decision that those `words` of the text speak of, if any."""

    decision: str | None
    words: str
