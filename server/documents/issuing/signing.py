"""Adds a signature or a time stamp to a document version, and checks signing order."""

from contextlib import suppress
from dataclasses import asdict
from datetime import datetime, timedelta
from typing import Any, NamedTuple

from server.base.errors import BadInput, Conflict, Forbidden, Refused, Unavailable
from server.base.names import without_namesake_letter
from server.base.texts import catalogue
from server.documents.issuing.files import read_issued_blob, read_version_file
from server.documents.issuing.kinds import SessionHistory
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record, passing_findings, sha256_of, signature_findings
from server.documents.issuing.search_passages import index_issued
from server.documents.issuing.session_documents import DocumentVersion, SessionDocuments
from server.documents.signatures import isolation
from server.documents.signatures.authority import CertificateAuthority
from server.documents.signatures.messages import (
    Pkcs11Token,
    SignatureExpectations,
    SignatureFault,
    Signer,
    SoftwareKey,
    TimestampSource,
    ValidatedPdf,
)
from server.store.accounts.people import member_by_id
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.documents import IssuedDocumentRow
from voting.signing import to_base64url

RENEW_BEFORE = timedelta(days=180)
MIN_RECHECK_INTERVAL = timedelta(days=7)
# Faults with a sentence of their own, which API clients know under a more general code.
PUBLIC_CODES = {"weak_certificate": "weak", "sha1_authority": "weak", "certified_late": "locked"}
_OTHER_NAME_FAULTS = (
    "person",
    "order",
    "no_token",
)  # faults of a certificate that bears another name


class _SigningInputs(NamedTuple):
    record: Record  # with this server's certificate authority added
    expectations: SignatureExpectations
    timestamp_source: TimestampSource


def as_http_refusal(fault: SignatureFault) -> Refused:
    kinds: dict[str, type[Refused]] = {
        "no_authority": Forbidden,
        "order": Conflict,
        "stamp_away": Unavailable,
    }
    code = f"sign_{PUBLIC_CODES.get(fault.code, fault.code)}"
    message_code = f"sign_{fault.code}"
    refusal = kinds.get(fault.code, BadInput)(code, fault=fault.sentence)
    return refusal.with_message(
        message_code if f"refused.{message_code}" in catalogue() else "sign_otherwise"
    )


def require_turn(folder: SessionDocuments, version: DocumentVersion, person: str) -> Signer:
    """Raises Refused unless that person signs this version next."""
    record = version.record
    name = folder.history.state.name(person)
    people = [signer.person for signer in record.signers]
    if person not in people or not folder.may_sign(record.name, person):
        raise as_http_refusal(SignatureFault("no_authority", name=name))
    if version is not folder.versions[record.name][-1]:
        raise Conflict("issue_changed")
    next_signer = record.next_signer
    if next_signer is None or person not in people[record.signed :]:
        raise Conflict("sign_done")
    if next_signer.person != person:
        raise as_http_refusal(SignatureFault("order", name=name, wanted=next_signer.name))
    return next_signer


async def sign_version(
    services: CoreServices,
    actor: Actor,
    folder: SessionDocuments,
    version: DocumentVersion,
    key_or_upload: SoftwareKey | Pkcs11Token | bytes,
) -> None:
    """Signs a document version with a key, or accepts a PDF signed elsewhere. Raises Refused.

    A key gives both signatures of a person who is both signers.
    """
    record = version.record
    pdf = await read_issued_blob(services, version.blobs["pdf"])
    if not record.matches_pdf(pdf):
        raise Unavailable("issued_missing")
    try:
        name_variants = await services.database.read(_with_other_names, folder, record)
        record, signed_file = await _sign_under_any_name(
            services, [record, *name_variants], pdf, key_or_upload, actor.now
        )
        if record.same_person_signs_twice and not isinstance(key_or_upload, bytes):
            record = record.model_copy(update={"signed": len(signed_file.signatures)})
            record, signed_file = await _add_signature(
                services, record, signed_file.pdf, key_or_upload, actor.now
            )
    except SignatureFault as fault:
        raise as_http_refusal(fault) from None
    if version.row is None:
        await store_sealed_forms(services, folder.history, version)
    values = await _store_signed_file(services, record, signed_file, actor.now)

    def save(conn: Connection) -> None:
        if not issuing.put(conn, version.row, values):
            raise Conflict("issue_changed")
        index_issued(conn, issuing.OURS, record.session, folder.history, record.name)
        actor.audit(conn, "issued.sign", f"{record.title}: {folder.history.state.convened.title}")

    await services.database.write(save)


async def store_sealed_forms(
    services: CoreServices, history: SessionHistory, version: DocumentVersion
) -> None:
    """Stores the HTML and DOCX of minutes, report or addendum under this version's blob names."""
    for form in ("html", "docx"):
        with suppress(Conflict):  # sealed in a wording that can no longer be rendered
            data = await read_version_file(services, history, version, form)
            await services.blobs.put(version.record.blob_name(form), data)


async def _sign_under_any_name(
    services: CoreServices,
    records: list[Record],
    pdf: bytes,
    key_or_upload: SoftwareKey | Pkcs11Token | bytes,
    now: datetime,
) -> tuple[Record, ValidatedPdf]:
    """Signs the PDF, trying each variant of the signer's name until one fits the certificate."""
    for record in records[:-1]:
        try:
            return await _add_signature(services, record, pdf, key_or_upload, now)
        except SignatureFault as fault:
            if fault.code not in _OTHER_NAME_FAULTS:
                raise
    return await _add_signature(services, records[-1], pdf, key_or_upload, now)


async def _add_signature(
    services: CoreServices,
    record: Record,
    pdf: bytes,
    key_or_upload: SoftwareKey | Pkcs11Token | bytes,
    now: datetime,
) -> tuple[Record, ValidatedPdf]:
    """Signs the PDF, or timestamps an upload that was signed elsewhere."""
    record, signature_expectations, stamp_source = _prepare_signature(services, record, now)
    if not isinstance(key_or_upload, bytes):
        return record, await isolation.signing_queue(
            isolation.sign_pdf,
            pdf,
            signature_expectations,
            stamp_source,
            record.signed,
            key_or_upload,
        )
    if not key_or_upload.startswith(pdf):
        raise SignatureFault("other_file")
    return record, await isolation.signing_queue(
        isolation.timestamp_pdf, key_or_upload, signature_expectations, stamp_source, record.signed
    )


def _with_other_names(conn: Connection, folder: SessionDocuments, record: Record) -> list[Record]:
    """Returns a copy of the record for each other name that the signer's certificate may bear.

    These are the current roster name, and either name without the letter that tells namesakes
    apart. Empty for sessions before law 2, whose committee may not support corrected names.
    """
    state = folder.history.state
    signer = record.next_signer
    if signer is None or signer.person not in state.members or not state.convened.under_law(2):
        return []
    member = member_by_id(conn, state.members[signer.person].line.member_id)
    names = [signer.name, member.name] if member else [signer.name]
    corrected_names = record.corrected_names
    return [
        record.model_copy(update={"corrected_names": corrected_names | {signer.person: name}})
        for name in dict.fromkeys([*names, *map(without_namesake_letter, names)])
        if name != signer.name
    ]


async def renew_timestamp(services: CoreServices, row: IssuedDocumentRow) -> bool:
    """Renews a signed file's expiring timestamp. Returns False if it cannot be extended."""
    now = services.clock()
    record, signature_expectations, stamp_source = _prepare_signature(
        services, Record.from_signed_json(row.sealed), now
    )
    if not stamp_source.url:
        return False  # this server's own timestamp cannot extend an independent one
    pdf = await read_issued_blob(services, record.blob_name())
    try:
        signed_file = await isolation.signing_queue(
            isolation.timestamp_pdf, pdf, signature_expectations, stamp_source, None
        )
    except SignatureFault:
        return False
    if signed_file.good_until - RENEW_BEFORE <= now:
        return False
    await services.database.write(
        issuing.put, row, await _store_signed_file(services, record, signed_file, now)
    )
    return True


def _prepare_signature(services: CoreServices, record: Record, now: datetime) -> _SigningInputs:
    authority = CertificateAuthority(services.keys)
    settings = services.config.signing
    authorities = tuple(dict.fromkeys((*record.authorities, to_base64url(authority.certificate))))
    record = record.model_copy(update={"authorities": authorities})
    signature_expectations = record.signature_expectations(
        now, settings.trust_dir, settings.revocation_cache
    )
    return _SigningInputs(
        record, signature_expectations, authority.timestamp_source(settings.stamp_url, now)
    )


async def _store_signed_file(
    services: CoreServices, record: Record, signed_file: ValidatedPdf, now: datetime
) -> dict[str, Any]:
    """Stores a signed PDF and returns the column values for its database row."""
    record = record.model_copy(
        update={"sha256": sha256_of(signed_file.pdf), "signed": len(signed_file.signatures)}
    )
    await services.blobs.put(record.blob_name(), signed_file.pdf)
    findings = [
        *signature_findings(signed_file.signatures),
        *passing_findings(record),
        *record.name_findings(),
    ]
    return record.columns(issuing.OURS, record.signed_json(services.keys.seal)) | {
        "findings": [asdict(finding) for finding in findings],
        "look_at": max(signed_file.good_until - RENEW_BEFORE, now + MIN_RECHECK_INTERVAL),
        "send_at": None if record.next_signer else now,
    }
