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
from server.documents.reports.report import report_document
from server.session.log.chain import Entry
from server.session.minutes.facts import FoldedLog, SessionFacts, fold_ended_log
from server.session.minutes.minutes import minutes_document
from server.session.minutes.numbers import format_document_number
from voting.signing import PrivateKey, PublicKey, canonical_bytes, statement_hash, to_base64url
from voting.succession import Rotation

PURPOSE = "session-report"
MANIFEST, SIGNATURE, LOG, READ = (
    "manifest.json",
    "signature.json",
    "log.jsonl",
    "minutes-read.txt",
)
KINDS, FORMS = ("minutes", "report", "addendum"), ("json", "html", "pdf")
NAMES = frozenset({LOG, READ, *(f"{kind}.{form}" for kind in KINDS for form in FORMS)})
# Bytes unpacked, of each file and of all; the log of a long session has about 10 MB.
MAX_BYTES_BY_FILE = {MANIFEST: 1 << 20, SIGNATURE: 1 << 20, LOG: 48 << 20}
MAX_OTHER_FILE_BYTES, MAX_PACKAGE_BYTES = 8 << 20, 64 << 20
MAX_ZIP_DIRECTORY_BYTES = (
    16 << 10
)  # bytes of the ZIP's list of files, of which there are at most 13
_END = struct.Struct("<4s4H2LH")  # APPNOTE.TXT 4.3.16: the end of central directory record
_LOCATOR = struct.Struct("<4sLQL")  # 4.3.15, which stands before it in a ZIP64 file
EPOCH = (1980, 1, 1, 0, 0, 0)  # the earliest time a ZIP can hold, so that files have none

_facts = TypeAdapter(SessionFacts)
_CORRECTIONS_ADAPTER = TypeAdapter(tuple[CorrectionFacts, ...])
_ZIP_ERRORS = (
    zipfile.BadZipFile,
    zlib.error,
    NotImplementedError,
    RuntimeError,
    EOFError,
    ValueError,
)


class PackageUnusable(Exception):
    """`reason` is a stable word: not_zip, names, too_large, manifest, seal, or file:<name>."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


@dataclass(frozen=True, slots=True)
class ReportPackage:
    """A sealed report. `files` are those the manifest names, by name."""

    manifest: dict[str, Any]
    files: dict[str, bytes]
    key_id: str
    signature: str

    @property
    def sha256(self) -> str:
        return statement_hash(self.manifest)

    def number(self, kind: str) -> str:
        """As the document bears it: Số 05-BB/CB; empty if it bears none. Written by its sender."""
        numbers = self.manifest.get("numbers")
        number = numbers.get(kind) if isinstance(numbers, dict) else None
        return number[:40] if isinstance(number, str) else ""


def build_signed_report(
    session: str,
    entries: Sequence[Entry],
    key: PrivateKey,
    written: Mapping[str, bytes] | None = None,
    course: FoldedLog | None = None,
) -> ReportPackage:
    """Renders and signs the report of an ended session. Raises NotEnded."""
    manifest, files = report_contents(session, entries, written, course)
    return ReportPackage(manifest, files, key.key_id, key.sign(manifest))


def report_contents(
    session: str,
    entries: Sequence[Entry],
    written: Mapping[str, bytes] | None = None,
    course: FoldedLog | None = None,
) -> tuple[dict[str, Any], dict[str, bytes]]:
    """Manifest and files as the log gives them. Raises NotEnded.

    `written` are files of the version before: what was sealed once is not worded anew.
    `course` is the fold of these same entries, if the caller has it.
    """
    course = course or fold_ended_log(session, [entry.logged() for entry in entries])
    ended_state, whole, made = course.ended, course.whole, correction_facts(course.whole)
    head = whole.numbered or (ended_state.head_seq, ended_state.head)
    if made:
        head = (made[-1].seq, made[-1].head)
    log = log_as_jsonl(entry for entry in entries if entry.seq <= head[0])
    with in_wording(whole.convened.wording):
        files = (
            {LOG: log} | render_report_files(ended_state, course.read, made) | dict(written or {})
        )
        numbers = {
            kind: format_document_number(kind, ended_state.numbers)
            for kind, _ in ended_state.numbers
        }
    manifest = _manifest(ended_state, entries, files) | {"numbers": numbers}
    manifest["head"] = {"seq": head[0], "hash": head[1]}
    if made:
        manifest |= {"version": made[-1].version, "corrects": made[-1].corrects}
    return manifest, files


def render_report_files(
    told: SessionFacts, read: SessionFacts | None, made: Sequence[CorrectionFacts] = ()
) -> dict[str, bytes]:
    """Each document in each form, by file name; minutes and report know of no correction."""
    data = canonical_bytes(_facts.dump_python(told, mode="json"))
    files = {}
    if made:
        added, at = addendum_document(told, made), made[-1].at
        files["addendum.json"] = canonical_bytes(
            _CORRECTIONS_ADAPTER.dump_python(tuple(made), mode="json")
        )
        files["addendum.html"], files["addendum.pdf"] = render_html(added), render_pdf(added, at)
    for document in (minutes_document(told, read), report_document(told)):
        files[f"{document.kind}.json"] = data
        files[f"{document.kind}.html"] = render_html(document)
        files[f"{document.kind}.pdf"] = render_pdf(document, told.ended_at)
    if told.minutes_read:
        files[READ] = told.minutes_read.encode()
    return files


def log_as_jsonl(entries: Iterable[Entry]) -> bytes:
    """The log as JSON lines: each header with its hash, and the salt and payload beside it."""
    lines = (
        {**entry.header(), "hash": entry.hash, "salt": entry.salt, "body": entry.body}
        for entry in entries
    )
    return b"".join(canonical_bytes(line) + b"\n" for line in lines)


def _manifest(
    told: SessionFacts, entries: Sequence[Entry], files: dict[str, bytes]
) -> dict[str, Any]:
    first = json.loads(entries[0].body)["data"]
    return {
        "purpose": PURPOSE,
        "installation": first["installation"],
        "session": told.session,
        "cell_id": first["cell_id"],
        "cell_name": told.cell_name,
        "committee": told.committee,
        "title": told.title,
        "starts_at": to_text(told.starts_at),
        "opened_at": to_text(told.opened_at),
        "ended_at": to_text(told.ended_at),
        "stage": told.stage,
        "head": {"seq": told.head_seq, "hash": told.head},
        "counts": {
            "members": told.members,
            "official": told.official,
            "attended": told.attended,
            "absent_with_reason": len(told.absent_with_reason),
            "absent": told.members - told.attended - len(told.absent_with_reason),
        },
        "votes": [
            {"motion": vote.motion, "text": vote.text, "sentence": vote.sentence}
            for vote in told.votes
        ],
        "minutes_read": told.minutes_hash,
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
    """The ZIP to send; nothing in it but the signature differs between two sealings.

    `rotations` led to the key that seals: the log may name one of those before it.
    """
    signature = {
        "key_id": package.key_id,
        "spki": to_base64url(spki),
        "signature": package.signature,
        "rotations": [asdict(one) for one in rotations],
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
    _require_short_list(data)
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as file:
            infos = file.infolist()
            names = [info.filename for info in infos]
            if len(set(names)) != len(names) or not set(names) <= NAMES | {MANIFEST, SIGNATURE}:
                raise PackageUnusable("names")
            sizes = {info.filename: info.file_size for info in infos}
            most = (
                MAX_BYTES_BY_FILE.get(name, MAX_OTHER_FILE_BYTES) - size
                for name, size in sizes.items()
            )
            if sum(sizes.values()) > MAX_PACKAGE_BYTES or min(most, default=0) < 0:
                raise PackageUnusable("too_large")
            # zipfile stops at the declared sizes, so that they bound what is unpacked.
            files = {info.filename: file.read(info) for info in infos}
    except _ZIP_ERRORS:
        raise PackageUnusable("not_zip") from None
    try:
        manifest, signature = json.loads(files.pop(MANIFEST)), json.loads(files.pop(SIGNATURE))
        key_id, signed = str(signature["key_id"]), str(signature["signature"])
    except (KeyError, TypeError, ValueError, RecursionError):
        raise PackageUnusable("manifest") from None
    if not isinstance(manifest, dict):
        raise PackageUnusable("manifest")
    return ReportPackage(manifest, files, key_id, signed)


def _require_short_list(data: bytes) -> None:
    """zipfile reads the whole list of files before it returns any: 64 MB of it would take a
    gigabyte. What `packed` writes ends without a comment and is no ZIP64. Raises PackageUnusable.
    """
    if len(data) < _END.size:
        raise PackageUnusable("not_zip")
    signature, *_, listed, _, comment = _END.unpack_from(data, len(data) - _END.size)
    if signature != b"PK\5\6" or comment:
        raise PackageUnusable("not_zip")
    before = len(data) - _END.size - _LOCATOR.size
    if listed > MAX_ZIP_DIRECTORY_BYTES or (before >= 0 and data.startswith(b"PK\6\7", before)):
        raise PackageUnusable("too_large")


def verify_report_package(package: ReportPackage, keys: Iterable[PublicKey]) -> PublicKey:
    """Verifies the signature and each file's hash, and returns the key that signed.

    Raises PackageUnusable.
    """
    key = next((key for key in keys if key.key_id == package.key_id), None)
    if key is None or not key.verify(package.manifest, package.signature):
        raise PackageUnusable("seal")
    try:
        listed = {file["name"]: file["sha256"] for file in package.manifest["files"]}
        purpose = package.manifest["purpose"]
    except (KeyError, TypeError):
        raise PackageUnusable("manifest") from None
    if purpose != PURPOSE or set(listed) != set(package.files):
        raise PackageUnusable("manifest")
    for name, data in sorted(package.files.items()):
        if hashlib.sha256(data).hexdigest() != listed[name]:
            raise PackageUnusable(f"file:{name}")
    return key
