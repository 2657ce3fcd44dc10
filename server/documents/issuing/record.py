"""The signed metadata record that accompanies each version of an issued document.

It states how the version was derived from the log. The cell's installation signs it.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Annotated, Any, Literal, Self

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.base.names import fold_for_matching, without_namesake_letter
from server.base.texts import say
from server.base.times import stamp_vi
from server.documents.issuing.decided import KEY_PREFIX
from server.documents.signatures.messages import SignatureExpectations, Signer, ValidSignature
from server.verify.findings import SIGNATURE_PASSED, Finding
from voting.signing import PrivateKey, from_base64url

MAX_VERSIONS = 50
Digest = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]


# Why somebody does not sign: how they left the cell, a suspension or detention, or a lost office.
Impediment = Literal["transferred", "died", "expelled", "unknown", "barred", "out_of_office"]


class PassedSignature(Model):
    signer: Signer  # who does not sign
    reason: Impediment
    by: str = Field(max_length=200)  # the leader who says so
    at: AwareDatetime


class Record(Model):
    purpose: Literal["issued-document"] = "issued-document"
    session: str = Field(pattern=r"^[A-Za-z0-9]{1,40}$")
    name: str = Field(pattern=r"^[a-z]{1,20}(-[a-z0-9]{1,12})?$")
    version: int = Field(ge=1, le=1000)
    title: str = Field(max_length=100)
    number: int | None = Field(ge=1, le=1_000_000)
    issued_at: AwareDatetime
    seq: int = Field(ge=1)  # the log entry that it was drafted from, and its hash
    head: Digest
    texts: dict[str, str]
    reason: str = Field(max_length=2000)
    set_apart: bool = False  # later text stands in a frame, although the wording is before 2
    signers: tuple[Signer, ...] = Field(min_length=1, max_length=2)
    signed: int = Field(default=0, ge=0, le=2)  # how many of them have
    passed: tuple[PassedSignature, ...] = Field(default=(), max_length=20)
    unsigned_size: int = Field(ge=1)  # the file's first bytes are the document without signatures
    unsigned_sha256: Digest
    sha256: Digest
    authorities: tuple[str, ...] = Field(default=(), max_length=10)  # its own, base64url
    # By pseudonym: a signer's name as the roster corrected it after the log was written.
    corrected_names: dict[str, Annotated[str, Field(max_length=200)]] = Field(
        default_factory=dict, max_length=2
    )

    @classmethod
    def from_signed_json(cls, sealed: str | bytes) -> Self:
        return cls.model_validate(Sealed.model_validate_json(sealed).record, extra="ignore")

    @property
    def next_signer(self) -> Signer | None:
        return self.signers[self.signed] if self.signed < len(self.signers) else None

    @property
    def unsigned(self) -> tuple[Signer, ...]:
        return self.signers[self.signed :]

    @property
    def printed_signers(self) -> tuple[Signer, ...]:
        """Those whom the pages name, even if their signature has since been passed on."""
        if not self.passed:
            return self.signers
        latest_first = (*self.signers, *(one.signer for one in reversed(self.passed)))
        by_side = {one.left: one for one in latest_first}
        return tuple(by_side[left] for left in (True, False) if left in by_side)

    @property
    def corrects(self) -> bool:
        """Whether it declares a correction of words that the session decided."""
        return any(key.startswith(KEY_PREFIX) for key in self.texts)

    def file_name(self, form: str) -> str:
        return f"{self.name}-v{self.version}.{form}"

    def blob_name(self, form: str = "pdf") -> str:
        """The content-addressed blob name, so nothing is ever overwritten."""
        digest = self.sha256 if form == "pdf" else self.unsigned_sha256
        return f"issued/{self.session}-{digest}.{form}"

    def matches_pdf(self, pdf: bytes) -> bool:
        unsigned = pdf[: self.unsigned_size]
        return (sha256_of(pdf), sha256_of(unsigned)) == (self.sha256, self.unsigned_sha256)

    def signature_expectations(
        self, now: datetime, trust_dir: Path | None, revocation_cache: Path | None = None
    ) -> SignatureExpectations:
        own = tuple(map(from_base64url, self.authorities))
        signers = tuple(
            replace(one, name=self.corrected_names.get(one.person, one.name))
            for one in self.signers
        )
        return SignatureExpectations(
            self.unsigned_size,
            signers,
            now,
            trust_dir,
            own,
            revocation_cache,
            distinct_keys=bool(self.corrected_names),
        )

    def name_findings(self) -> list[Finding]:
        """Only the cell vouches for a correction. More than other diacritics needs a look."""
        found = []
        for one in self.signers:
            corrected = self.corrected_names.get(one.person)
            if corrected == without_namesake_letter(one.name):
                words = say("issuing.found.namesake", logged=one.name, corrected=corrected)
                found.append(Finding("note", words))
            elif corrected:
                slight = fold_for_matching(corrected) == fold_for_matching(one.name)
                words = say("issuing.found.name_corrected", logged=one.name, corrected=corrected)
                found.append(Finding("note" if slight else "unchecked", words))
        return found

    def signed_json(self, key: PrivateKey) -> str:
        fields = self.model_dump(mode="json")
        if not self.corrected_names:
            del fields["corrected_names"]
        if not self.passed:
            del fields["passed"]
        if not self.set_apart:
            del fields["set_apart"]
        return Sealed(
            record=fields, key_id=key.key_id, signature=key.sign(fields)
        ).model_dump_json()

    def columns(self, peer_id: str, sealed: str) -> dict[str, Any]:
        named = {"session_id": self.session, "name": self.name, "version": self.version}
        return {"peer_id": peer_id, **named, "sha256": self.sha256, "sealed": sealed}


class Sealed(Model):
    record: dict[str, Any]
    key_id: str
    signature: str


def sha256_of(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def unsigned_file_fields(pdf: bytes) -> dict[str, Any]:
    """The fields of a record that describe a file which nobody has signed yet."""
    digest = sha256_of(pdf)
    return {"unsigned_size": len(pdf), "unsigned_sha256": digest, "sha256": digest}


def passing_findings(record: Record) -> list[Finding]:
    """A note for each signature that was passed on: only the cell vouches for the reason."""
    takers = [*(one.signer for one in record.passed), *record.signers]
    found = []
    for n, one in enumerate(record.passed, 1):
        reason = say(f"signers.reason.{one.reason}")
        words = say(
            "signers.passed", name=one.signer.name, reason=reason, by=one.by, at=stamp_vi(one.at)
        )
        taker = next((later.name for later in takers[n:] if not later.left), "")
        then = say("signers.lapsed") if one.signer.left else say("signers.instead", name=taker)
        found.append(Finding("note", f"{words} {then}", "lawful", code=SIGNATURE_PASSED))
    return found


def signature_findings(
    signatures: Iterable[ValidSignature], server_key: bool = True, *, by_body: bool = False
) -> list[Finding]:
    """A finding for each signature; only a note if it relies on the signer's server or on SHA-1.

    If the rules allow no `server_key`, a signature made with one does not prove who signed.
    That server is a cell's, or with `by_body` a committee's.
    """
    found, own = [], "body_" if by_body else "own_"
    for one in signatures:
        words = (
            say("signatures.valid", name=one.name, at=stamp_vi(datetime.fromisoformat(one.at))),
            say(f"signatures.{'' if one.independent else own}issuer", issuer=one.issuer),
            say(f"signatures.{'' if one.stamp_independent else own}stamp", by=one.stamped_by),
        )
        sha1 = (
            [say("signatures.sha1", issuers=one.sha1_authorities)] if one.sha1_authorities else []
        )
        sound = one.independent and one.stamp_independent and not sha1
        found.append(Finding("ok" if sound else "note", " ".join((*words, *sha1))))
        if not (one.independent or server_key):
            found.append(Finding("unchecked", say("portal.verdict.server_key", name=one.name)))
    return found
