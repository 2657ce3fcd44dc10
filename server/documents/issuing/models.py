"""Request and response models for issued documents."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText, OutboxError
from server.base.model import Model
from server.verify.findings import Level

MAX_REASON = 500  # characters
Way = Literal["server", "token", "outside"]


class IssuedFinding(Model):
    level: Level
    sentence: InterfaceText
    about: Literal["certificate", "other"] = "other"  # certificate: on a valid signature


class ChangedWords(Model):
    kind: Literal["kept", "inserted", "deleted"]
    text: str


class IssuedCorrection(Model):
    """A correction of form, as its difference from the words that were decided."""

    name: str  # of the passage
    runs: list[ChangedWords]
    weighty: bool  # more than spelling


class LaterText(Model):
    label: str
    text: str


class ImpededSigner(Model):
    """Somebody whose signature the reader may pass on."""

    person: str
    sentence: InterfaceText  # who, why, and whether they can still sign
    outcome: InterfaceText  # what reassigning the signature would do


class OpenSignatures(Model):
    session_id: str
    title: str  # of the session
    documents: list[InterfaceText]  # titles


class IssuedVersion(Model):
    version: int
    issued_at: datetime
    reason: str
    sha256: str
    url: str  # of its files, without .pdf, .docx or .html
    waits_for: str  # who signs next; empty when all have
    signatures: int = 0  # how many have signed
    signed_by: list[str] = Field(default_factory=list)  # their names, as the cell states them
    mine: bool  # it is the reader's turn
    mine_later: bool = False  # the reader signs after `waits_for`
    findings: list[IssuedFinding]
    received_at: datetime | None  # by the upper committee
    error: OutboxError  # why the committee has not received it yet
    corrections: list[IssuedCorrection] = Field(default_factory=list)
    later: list[LaterText] = Field(default_factory=list)  # written after the session
    set_apart: bool = True  # false: an earlier release printed `later` among the decided text


class WritingPlace(Model):
    key: str
    label: InterfaceText
    text: str
    most: int  # characters
    proposed: str = ""  # of a passage: the words that were decided
    later: bool = False  # it is printed in the frame for what was not voted on


class IssuedDocument(Model):
    name: str
    title: InterfaceText
    about: str = ""  # for a decision, its motion
    number: str
    owed: bool  # the upper committee waits for it
    outdated: bool = False  # a summons for a session that has been rescheduled since
    places: list[WritingPlace] = Field(default_factory=list)  # none: the reader cannot write it
    # Decided text whose form the next version may correct; keys of `WritingBody.texts` too.
    passages: list[WritingPlace] = Field(default_factory=list)
    revision: int = 0
    draft_sha256: str = ""  # set if the reader can make version 1 of the draft by signing it
    impeded: ImpededSigner | None = None  # of the newest version; for the cell's leaders
    versions: list[IssuedVersion]  # the newest first


class IssuedDocuments(Model):
    title: str  # of the session
    due_at: datetime | None
    overdue: bool
    sealing: bool = False  # the report is being made; ask again
    former: bool = False  # the reader has left the cell, and sees only what they are to sign
    ways: list[Way] = Field(default_factory=list)
    documents: list[IssuedDocument]


class WritingBody(Model):
    revision: int = Field(ge=0, le=1_000_000)  # the revision that the client read
    texts: dict[str, str] = Field(max_length=1000)


class IssueBody(Model):
    revision: int = Field(ge=0, le=1_000_000)
    version: int = Field(ge=1, le=1000)  # the number of the version to create
    reason: str = Field("", max_length=MAX_REASON)


class PassBody(Model):
    person: str = Field(max_length=40)  # of `impeded`


class SignBody(Model):
    sha256: str = Field(max_length=64)  # of the file that was shown
    way: Literal["server", "token"]
    secret: str = Field(max_length=400, repr=False)  # password or PIN; empty without a password


class ShownDocument(Model):
    name: str = Field(max_length=60)
    sha256: str = Field(max_length=64)  # of its newest version, or its `draft_sha256`


class SignAllBody(Model):
    documents: list[ShownDocument] = Field(min_length=1, max_length=30)  # in signing order
    way: Literal["server", "token"]
    secret: str = Field(max_length=400, repr=False)  # password or PIN; empty without a password


class SignedAll(Model):
    signed: list[str]  # names of the signed documents
    failure: InterfaceText  # why signing stopped early; empty if all were signed
    listing: IssuedDocuments
