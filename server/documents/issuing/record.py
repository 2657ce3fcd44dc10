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
from server.base.times import stamp_vi
from server.documents.issuing.decided import KEY_PREFIX
from server.documents.signatures.messages import (
    INCONCLUSIVE_CODES,
    SignatureExpectations,
    SignatureFault,
    Signer,
    ValidSignature,
)
from server.verify.catalogue import phrase
from server.verify.files.documents import translatable_title
from server.verify.findings import Finding, finding
from voting.signing import PrivateKey, from_base64url
from voting.translatable import join

MAX_VERSIONS = 50
Digest = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]


# Why somebody does not sign: how they left the cell, a suspension or detention, or a lost office.
Impediment = Literal["transferred", "died", "expelled", "unknown", "barred", "out_of_office"]


class PassedSignature(Model):
    signer: Signer  # who does not sign
    reason: Impediment
    by: str = Field(max_length=200)  # the leader who reassigned the signature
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
    signed: int = Field(default=0, ge=0, le=2)  # how many signers have signed
    passed: tuple[PassedSignature, ...] = Field(default=(), max_length=20)
    unsigned_size: int = Field(ge=1)  # the file's first bytes are the document without signatures
    unsigned_sha256: Digest
    sha256: Digest
    authorities: tuple[str, ...] = Field(default=(), max_length=10)  # own CAs, base64url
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
    def same_person_signs_twice(self) -> bool:
        """Whether both signatures are missing and one person gives them."""
        return len(self.unsigned) == 2 and self.unsigned[0].person == self.unsigned[1].person

    @property
    def printed_signers(self) -> tuple[Signer, ...]:
        """The signers printed on the document, even if a signature was reassigned since."""
        if not self.passed:
            return self.signers
        latest_first = (*self.signers, *(passed.signer for passed in reversed(self.passed)))
        by_side = {signer.left: signer for signer in latest_first}
        return tuple(by_side[left] for left in (True, False) if left in by_side)

    @property
    def corrects(self) -> bool:
        """Whether this document version corrects the spelling of text that the session decided."""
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

    @property
    def named_signers(self) -> tuple[Signer, ...]:
        """The signers under the names that their certificates must bear."""
        return tuple(
            replace(signer, name=self.corrected_names.get(signer.person, signer.name))
            for signer in self.signers
        )

    def signature_expectations(
        self, now: datetime, trust_dir: Path | None, revocation_cache: Path | None = None
    ) -> SignatureExpectations:
        own = tuple(map(from_base64url, self.authorities))
        return SignatureExpectations(
            unsigned_size=self.unsigned_size,
            signers=self.named_signers,
            now=now,
            trust_dir=trust_dir,
            authorities=own,
            revocation_cache=revocation_cache,
            distinct_keys=bool(self.corrected_names),
        )

    def name_findings(self) -> list[Finding]:
        """Reports each corrected signer name, as "unchecked" if more than diacritics changed."""
        findings = []
        for signer in self.signers:
            corrected = self.corrected_names.get(signer.person)
            names = {"logged": signer.name, "corrected": corrected}
            if corrected == without_namesake_letter(signer.name):
                findings.append(finding("issuing.namesake", **names))
            elif corrected:
                slight = fold_for_matching(corrected) == fold_for_matching(signer.name)
                key = "issuing.name_respelled" if slight else "issuing.name_corrected"
                findings.append(finding(key, **names))
        return findings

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
        key = {"session_id": self.session, "name": self.name, "version": self.version}
        return {"peer_id": peer_id, **key, "sha256": self.sha256, "sealed": sealed}


class Sealed(Model):
    record: dict[str, Any]
    key_id: str
    signature: str


def sha256_of(data: bytes) -> str:
    return hashlib.sha256(data).hexdigest()


def unsigned_file_fields(pdf: bytes) -> dict[str, Any]:
    """Returns the size and hash fields for the metadata record of a still unsigned PDF."""
    digest = sha256_of(pdf)
    return {"unsigned_size": len(pdf), "unsigned_sha256": digest, "sha256": digest}


def of_document(title: str, version: int, check: Finding) -> Finding:
    """Prefixes a finding with the document that it is about."""
    title = translatable_title(title)
    sentence = phrase("issuing.of", title=title, version=version, sentence=check.sentence)
    return finding(f"issuing.{check.code or check.level}", sentence=sentence)


def fault_finding(fault: SignatureFault) -> Finding:
    key = "issuing.unchecked" if fault.code in INCONCLUSIVE_CODES else "issuing.broken"
    return finding(key, sentence=fault.sentence)


def passing_findings(record: Record) -> list[Finding]:
    """Returns a note for each reassigned signature, as only the cell vouches for the reason."""
    takers = [*(passed.signer for passed in record.passed), *record.signers]
    findings = []
    for n, passed in enumerate(record.passed, 1):
        reason = phrase(f"issuing.reason_{passed.reason}")
        words = phrase(
            "issuing.passed",
            name=passed.signer.name,
            reason=reason,
            by=passed.by,
            at=stamp_vi(passed.at),
        )
        taker = next((later.name for later in takers[n:] if not later.left), "")
        then = (
            phrase("issuing.lapsed")
            if passed.signer.left
            else phrase("issuing.instead", name=taker)
        )
        findings.append(finding("issuing.signature_passed", sentence=join([words, then])))
    return findings


def signature_findings(
    signatures: Iterable[ValidSignature], server_key: bool = True, *, by_body: bool = False
) -> list[Finding]:
    """Describes each valid signature as a verification result.

    The level is "note", not "ok", if it relies on SHA-1 or on the signer's own server (a cell's, or
    with `by_body` a committee's). Unless the rules allow a `server_key`, a signature made with a
    server-held key does not prove who signed.
    """
    findings = []
    own = "body_" if by_body else "own_"
    for valid in signatures:
        words = (
            phrase("issuing.valid", name=valid.name, at=stamp_vi(datetime.fromisoformat(valid.at))),
            phrase(f"issuing.{'' if valid.independent else own}issuer", issuer=valid.issuer),
            phrase(f"issuing.{'' if valid.stamp_independent else own}stamp", by=valid.stamped_by),
        )
        sha1 = (
            [phrase("issuing.sha1", issuers=valid.sha1_authorities)]
            if valid.sha1_authorities
            else []
        )
        sound = valid.independent and valid.stamp_independent and not sha1
        key = "issuing.ok" if sound else "issuing.note"
        findings.append(finding(key, sentence=join((*words, *sha1))))
        if not (valid.independent or server_key):
            findings.append(finding("issuing.server_key", name=valid.name))
    return findings
