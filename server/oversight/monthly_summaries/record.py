"""A monthly summary's content, signed record and receipt. Pure."""

import hashlib
from collections.abc import Collection
from datetime import date, datetime
from typing import Annotated, Any, Literal

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.base.times import to_text
from server.base.tree import Level
from server.base.user_text import OneLine, Paragraphs
from server.oversight.monthly_summaries.figures import MAX_NAME, Ident, Month, MonthFigures
from server.store.federation.dispatch_models import Envelope
from voting.errors import VotingError
from voting.signing import PrivateKey, PublicKey, to_base64url

MAX_TEXT = 20_000
MAX_NUMBER = 30
MAX_VERSIONS = 50
Sha256 = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]
Position = Literal["officer", "secretary", "deputy"]  # the signer's office


class SummaryText(Model):
    """All that an officer can edit."""

    number: OneLine = Field(max_length=MAX_NUMBER)
    position: Position
    assessment: Paragraphs = Field(max_length=MAX_TEXT)
    proposals: Paragraphs = Field(max_length=MAX_TEXT)


class SummaryContent(Model):
    """The content of a monthly summary, from which its PDF, DOCX and XLSX are rendered."""

    body_id: Ident  # at the installation where it is signed
    body_name: OneLine = Field(max_length=MAX_NAME)
    level: Level
    upper_name: OneLine = Field(max_length=MAX_NAME)  # empty: nobody is above
    month: Month
    day: date = Field(ge=date(2000, 1, 1), le=date(2100, 12, 31))  # of the signing
    version: int = Field(ge=1, le=MAX_VERSIONS)
    signer: OneLine = Field(max_length=MAX_NAME)
    text: SummaryText
    figures: MonthFigures

    @property
    def sha256(self) -> str:
        return sha256_of(self.model_dump_json().encode())

    @property
    def digest(self) -> str:
        """The hash of the text and figures, which a corrected version must change."""
        return sha256_of(self.model_dump_json(include={"text", "figures"}).encode())


class SummaryRecord(Model):
    """The record, signed by the installation, that binds a summary to its officer-signed PDF."""

    content: SummaryContent
    signed_at: AwareDatetime
    pdf_sha256: Sha256
    unsigned_size: int = Field(ge=1)  # the PDF's first bytes, before its signature
    authority: str = Field(max_length=4000)  # the installation's own root certificate


class SummaryReceipt(Model):
    id: Sha256
    received_at: AwareDatetime
    signature: str = Field(max_length=400)


def sha256_of(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def id_of(envelope: Envelope) -> str:
    return sha256_of(envelope.body.encode())


def seal(record: SummaryRecord, key: PrivateKey) -> Envelope:
    body = record.model_dump_json()
    statement = summary_statement(sha256_of(body.encode()))
    return Envelope(body=body, spki=to_base64url(key.public.spki), signature=key.sign(statement))


def summary_statement(summary_id: str) -> dict[str, Any]:
    return {"purpose": "monthly-summary", "id": summary_id}


def receipt_statement(summary_id: str, received_at: datetime) -> dict[str, Any]:
    return {"purpose": "summary-receipt", "id": summary_id, "received_at": to_text(received_at)}


def is_signed_by(keys: Collection[str], statement: dict[str, Any], signature: str) -> bool:
    try:
        return any(PublicKey.from_text(key).verify(statement, signature) for key in keys)
    except VotingError:
        return False


def blob_name(summary_id: str, form: str) -> str:
    return f"monthly/{summary_id}.{form}"
