"""The sealed report: builds, signs, packs and verifies the ZIP file that is sent.

The package holds `manifest.json`, `signature.json` and the files that the manifest
names: `minutes` and `report` as .json, .html and .pdf, `minutes-read.txt` when minutes
were read out, and `log.jsonl`, the session's log up to the event that ended it. A
report that was returned and corrected also holds `addendum`, and its log continues to
the correction.

The report's SHA-256 is that of the manifest's RFC 8785 bytes, and the installation
signs those bytes with ECDSA. Rendering the same log again gives the same manifest.
"""

import hashlib
import io
import json
import struct
import zipfile
import zlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any

from pydantic import TypeAdapter

from server.base.texts import in_wording
from server.base.times import to_text
from server.documents.render.html import render_html
from server.documents.render.pdf import page_count, render_pdf
from server.documents.reports.addendum import CorrectionFacts, addendum_document, correction_facts
from server.session.log.chain import Entry
from server.session.log.received import convened_of
from server.session.minutes.facts import FoldedLog, SessionFacts, fold_ended_entries
from server.session.minutes.minutes import minutes_document, report_document
from server.session.minutes.numbers import format_document_number
from server.verify.malformed import DATA_ERRORS, Malformed
from server.verify.source import BOUNDED_METHODS, read_member
from voting.signing import PrivateKey, PublicKey, canonical_bytes, statement_hash, to_base64url
from voting.succession import Rotation

PURPOSE = "session-report"
MANIFEST = "manifest.json"
SIGNATURE = "signature.json"
LOG = "log.jsonl"
READ = "minutes-read.txt"
KINDS = ("minutes", "report", "addendum")
FORMS = ("json", "html", "pdf")
NAMES = frozenset({LOG, READ, *(f"{kind}.{form}" for kind in KINDS for form in FORMS)})
# Limits on the unpacked size of each file and of the whole package. The log of a long session
# has about 10 MB.
MAX_BYTES_BY_FILE = {MANIFEST: 1 << 20, SIGNATURE: 1 << 20, LOG: 48 << 20}
MAX_OTHER_FILE_BYTES = 24 << 20
MAX_PACKAGE_BYTES = 128 << 20
MAX_ZIP_DIRECTORY_BYTES = 16 << 10  # a package has at most 13 files
_END = struct.Struct("<4s4H2LH")  # APPNOTE.TXT 4.3.16: the end of central directory record
_LOCATOR = struct.Struct("<4sLQL")  # 4.3.15: the locator before that record in a ZIP64 file
_END_SIGNATURE = b"PK\5\6"
_LOCATOR_SIGNATURE = b"PK\6\7"
_MAX_NUMBER_LENGTH = 40  # characters of a document's number
EPOCH = (1980, 1, 1, 0, 0, 0)  # the earliest time a ZIP can hold, so that files have none

_FACTS_ADAPTER = TypeAdapter(SessionFacts)
_CORRECTIONS_ADAPTER = TypeAdapter(tuple[CorrectionFacts, ...])
_ZIP_ERRORS = (
    zipfile.BadZipFile,
    zlib.error,
    NotImplementedError,
    RuntimeError,
    EOFError,
    ValueError,
)


class PackageUnusable(Malformed):
    """Raised for an invalid report package.

    `reason` is a stable code: not_zip, names, too_large, manifest, seal, or file:<name>.
    """

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


@dataclass(frozen=True, slots=True)
class ReportPackage:
    """A session's signed report package: manifest, signature and files by name."""

    manifest: dict[str, Any]
    files: dict[str, bytes]
    key_id: str
    signature: str

    @property
    def sha256(self) -> str:
        return statement_hash(self.manifest)

    def number(self, kind: str) -> str:
        """Returns a document's number from the untrusted manifest (Số 05-BB/CB), or ""."""
        numbers = self.manifest.get("numbers")
        number = numbers.get(kind) if isinstance(numbers, dict) else None
        return number[:_MAX_NUMBER_LENGTH] if isinstance(number, str) else ""


def build_signed_report(
    session: str,
    entries: Sequence[Entry],
    key: PrivateKey,
    written: Mapping[str, bytes] | None = None,
    history: FoldedLog | None = None,
) -> ReportPackage:
    """Renders and signs the report of an ended session. Raises NotEnded."""
    manifest, files = report_contents(session, entries, written, history)
    return ReportPackage(manifest, files, key.key_id, key.sign(manifest))


def report_contents(
    session: str,
    entries: Sequence[Entry],
    written: Mapping[str, bytes] | None = None,
    history: FoldedLog | None = None,
) -> tuple[dict[str, Any], dict[str, bytes]]:
    """Builds a report's manifest and files from the log. Raises NotEnded.

    `written` holds the previous version's files, which are reused because they were sealed.
    `history` is the folded log, if the caller already has it.
    """
    history = history or fold_ended_entries(session, tuple(entries))
    facts = history.ended
    final_state = history.whole
    corrections = correction_facts(final_state)
    head_seq, head_hash = final_state.numbered or (facts.head_seq, facts.head)
    if corrections:
        head_seq = corrections[-1].seq
        head_hash = corrections[-1].head
    log = log_as_jsonl(entry for entry in entries if entry.seq <= head_seq)
    with in_wording(final_state.convened.wording):
        files = (
            {LOG: log} | render_report_files(facts, history.read, corrections) | dict(written or {})
        )
        numbers = {kind: format_document_number(kind, facts.numbers) for kind, _ in facts.numbers}
    manifest = _manifest(facts, entries, files) | {"numbers": numbers}
    manifest["head"] = {"seq": head_seq, "hash": head_hash}
    if corrections:
        manifest |= {"version": corrections[-1].version, "corrects": corrections[-1].corrects}
    return manifest, files


def render_report_files(
    facts: SessionFacts, read: SessionFacts | None, corrections: Sequence[CorrectionFacts] = ()
) -> dict[str, bytes]:
    """Renders minutes, report and any addendum as JSON, HTML and PDF, by file name."""
    data = canonical_bytes(_FACTS_ADAPTER.dump_python(facts, mode="json"))
    files = {}
    if corrections:
        addendum = addendum_document(facts, corrections)
        corrected_at = corrections[-1].at
        files["addendum.json"] = canonical_bytes(
            _CORRECTIONS_ADAPTER.dump_python(tuple(corrections), mode="json")
        )
        files["addendum.html"] = render_html(addendum)
        files["addendum.pdf"] = render_pdf(addendum, corrected_at)
    for document in (minutes_document(facts, read), report_document(facts)):
        files[f"{document.kind}.json"] = data
        files[f"{document.kind}.html"] = render_html(document)
        files[f"{document.kind}.pdf"] = render_pdf(document, facts.ended_at)
    if facts.minutes_read:
        files[READ] = facts.minutes_read.encode()
    return files


def log_as_jsonl(entries: Iterable[Entry]) -> bytes:
    """The log as JSON lines: each header with its hash, and the salt and payload beside it."""
    lines = (
        {**entry.header(), "hash": entry.hash, "salt": entry.salt, "body": entry.body}
        for entry in entries
    )
    return b"".join(canonical_bytes(line) + b"\n" for line in lines)


def _manifest(
    facts: SessionFacts, entries: Sequence[Entry], files: dict[str, bytes]
) -> dict[str, Any]:
    convened_data = json.loads(entries[0].body)["data"]
    return {
        "purpose": PURPOSE,
        "installation": convened_data["installation"],
        "session": facts.session,
        "cell_id": convened_data["cell_id"],
        "cell_name": facts.cell_name,
        "committee": facts.committee,
        "title": facts.title,
        "starts_at": to_text(facts.starts_at),
        "opened_at": to_text(facts.opened_at),
        "ended_at": to_text(facts.ended_at),
        "stage": facts.stage,
        "head": {"seq": facts.head_seq, "hash": facts.head},
        "counts": {
            "members": facts.members,
            "official": facts.official,
            "attended": facts.attended,
            "absent_with_reason": len(facts.absent_with_reason),
            "absent": facts.members - facts.attended - len(facts.absent_with_reason),
        },
        "votes": [
            {"motion": vote.motion, "text": vote.text.raw, "sentence": vote.sentence}
            for vote in facts.votes
        ],
        "minutes_read": facts.minutes_hash,
        "files": [
            {
                "name": name,
                "sha256": hashlib.sha256(data).hexdigest(),
                "size": len(data),
                "pages": page_count(data) if name.endswith(".pdf") else 0,
            }
            for name, data in sorted(files.items())
        ],
    }


def pack_report(package: ReportPackage, spki: bytes, rotations: Sequence[Rotation] = ()) -> bytes:
    """Packs a sealed report as a ZIP, reproducible except for the signature.

    `rotations` link the signing key to earlier keys, one of which the log may name.
    """
    signature = {
        "key_id": package.key_id,
        "spki": to_base64url(spki),
        "signature": package.signature,
        "rotations": [asdict(rotation) for rotation in rotations],
    }
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED, compresslevel=6) as file:
        for name, data in (
            (MANIFEST, canonical_bytes(package.manifest)),
            (SIGNATURE, canonical_bytes(signature)),
            *sorted(package.files.items()),
        ):
            file.writestr(zipfile.ZipInfo(name, EPOCH), data, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()


def unpack_report(data: bytes) -> ReportPackage:
    """Parses an untrusted package. Raises PackageUnusable; verify the signature next."""
    _require_small_directory(data)
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as file:
            _require_safe_members(file.infolist())
            files = {name: read_member(file, name) for name in file.namelist()}
    except _ZIP_ERRORS:
        raise PackageUnusable("not_zip") from None
    try:
        manifest = json.loads(files.pop(MANIFEST))
        signature = json.loads(files.pop(SIGNATURE))
        key_id = str(signature["key_id"])
        signature_value = str(signature["signature"])
        canonical_bytes(manifest)  # raises if the manifest cannot be hashed and verified
    except DATA_ERRORS:
        raise PackageUnusable("manifest") from None
    if not isinstance(manifest, dict):
        raise PackageUnusable("manifest")
    return ReportPackage(manifest, files, key_id, signature_value)


def _require_safe_members(members: Sequence[zipfile.ZipInfo]) -> None:
    """Raises PackageUnusable unless the names, sizes and compression methods are allowed."""
    names = {member.filename for member in members}
    has_duplicates = len(names) != len(members)
    if has_duplicates or not names <= NAMES | {MANIFEST, SIGNATURE}:
        raise PackageUnusable("names")
    total_bytes = sum(member.file_size for member in members)
    has_oversized_file = any(
        member.file_size > MAX_BYTES_BY_FILE.get(member.filename, MAX_OTHER_FILE_BYTES)
        for member in members
    )
    if total_bytes > MAX_PACKAGE_BYTES or has_oversized_file:
        raise PackageUnusable("too_large")
    if any(member.compress_type not in BOUNDED_METHODS for member in members):
        raise PackageUnusable("not_zip")


def _require_small_directory(data: bytes) -> None:
    """Raises PackageUnusable if the ZIP has a large directory, a comment or is ZIP64.

    zipfile loads the whole directory first, and 64 MB of it would take a gigabyte of memory.
    """
    if len(data) < _END.size:
        raise PackageUnusable("not_zip")
    end_offset = len(data) - _END.size
    signature, *_, directory_bytes, _, comment_length = _END.unpack_from(data, end_offset)
    if signature != _END_SIGNATURE or comment_length:
        raise PackageUnusable("not_zip")
    locator_offset = end_offset - _LOCATOR.size
    is_zip64 = locator_offset >= 0 and data.startswith(_LOCATOR_SIGNATURE, locator_offset)
    if directory_bytes > MAX_ZIP_DIRECTORY_BYTES or is_zip64:
        raise PackageUnusable("too_large")


def verify_report_package(package: ReportPackage, keys: Iterable[PublicKey]) -> PublicKey:
    """Verifies signature and file hashes; returns the signing key. Raises PackageUnusable."""
    key = next((key for key in keys if key.key_id == package.key_id), None)
    if key is None or not key.verify(package.manifest, package.signature):
        raise PackageUnusable("seal")
    try:
        listed_hashes = {file["name"]: file["sha256"] for file in package.manifest["files"]}
        purpose = package.manifest["purpose"]
    except DATA_ERRORS:
        raise PackageUnusable("manifest") from None
    if purpose != PURPOSE or set(listed_hashes) != set(package.files):
        raise PackageUnusable("manifest")
    for name, data in sorted(package.files.items()):
        if hashlib.sha256(data).hexdigest() != listed_hashes[name]:
            raise PackageUnusable(f"file:{name}")
    return key


def states_round(package: ReportPackage) -> bool:
    """Returns whether the log says that the session is part of a round of party groups."""
    try:
        return convened_of(package.files[LOG]).round is not None
    except DATA_ERRORS:  # the verdict reports it
        return False
