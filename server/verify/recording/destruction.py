"""Verifies that recordings and files were destroyed under a rule, after their retention.

A certificate counts only with the upper committee's signature, because a cell's operator holds the
cell's signing key. The format is in docs/specifications/recording-format.md.

Nobody countersigns a dossier's list of other destroyed files, so it is checked against the calendar
and the retention periods that the same dossier states.
"""

import calendar
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta, timezone
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Findings, fingerprint
from server.verify.log.session import ENDS, VIETNAM
from server.verify.malformed import DATA_ERRORS
from server.verify.schema import Format, Shape, nullable, shape_mismatch
from voting.errors import VotingError
from voting.signing import PublicKey
from voting.succession import Rotation, successors
from voting.translatable import join

PURPOSE = "recording-destruction"
Certificate = Mapping[str, Any]
_VIETNAM = timezone(timedelta(hours=7))
_OF_COMMITTEE = ("head-witnessed", "report-received", "report-reviewed")
_SIDES = {"cell": phrase("terms.cell"), "committee": phrase("terms.committee")}
_ACTION: Shape = dict.fromkeys(("account", "name", "time", "reason"), str)
_SIGNATURE: dict[str, Shape] = {"spki": str, "signature": str, "rotations": [dict]}
_CONSENT: Shape = {"consent": {"time": str, "lost": [int], **_SIGNATURE}}
_DAY = Format(str, lambda text: date.fromisoformat(text).isoformat() == text)
_REMAINS: Shape = {
    "bucket_versions": bool,
    "database_copies": [{"name": str, "until": _DAY}],
    "backups_until": nullable(_DAY),
}
_CERTIFICATE: Shape = {
    "statement": {
        **dict.fromkeys(("purpose", "session", "installation", "side", "time", "head"), str),
        "rule": {"months": int, "source": str},
        "asked": _ACTION,
        "approved": _ACTION,
        "files": int,
        "lost": [int],
        "remains?": _REMAINS,  # since release 0.7.0
    },
    "seal": _SIGNATURE,
}
_KINDS = {
    "papers": r"papers/\d+\.pdf",
    "documents": r"documents/(conclusion|notice|summons|attendance|tally)-v\d+\.pdf",
}


def months_after(time: datetime, months: int) -> date:
    """Returns the date in Vietnam `months` later, clamped to the end of that month."""
    day = time.astimezone(_VIETNAM).date()
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    if year > date.max.year:
        return date.max
    return date(year, month + 1, min(day.day, calendar.monthrange(year, month + 1)[1]))


def consent_statement(certificate: Certificate) -> dict[str, Any]:
    return {
        "purpose": "destruction-consent",
        "statement": certificate["statement"],
        "sealed_by": certificate["seal"]["spki"],
        **{name: certificate["consent"][name] for name in ("time", "lost")},
    }


def signed_certificate_fault(certificate: Any) -> str:
    """Returns a destruction certificate's fault in form, signature or two-person rule, or ""."""
    if shape_mismatch(certificate, _CERTIFICATE) is not None:
        return phrase("destruction.malformed")
    statement = certificate["statement"]
    fits = (
        statement["purpose"] == PURPOSE
        and statement["side"] in _SIDES
        and statement["rule"]["months"] >= 0
    )
    if not fits or _day(certificate) == date.min:
        return phrase("destruction.malformed")
    if not _signs(certificate["seal"], statement):
        return phrase("destruction.wrong_signature")
    if statement["asked"]["account"] == statement["approved"]["account"]:
        return phrase("destruction.one_person")
    return ""


def certificate_fault(certificate: Any) -> str:
    """Returns a destruction certificate's fault, including missing committee consent, or ""."""
    if (fault := signed_certificate_fault(certificate)) or certificate["statement"][
        "side"
    ] != "cell":
        return fault
    has_consent = shape_mismatch(certificate, _CONSENT) is None
    if has_consent and _signs(certificate["consent"], consent_statement(certificate)):
        return ""
    return phrase("destruction.no_consent")


def check_certificate(
    certificate: Any,
    log: Sequence[VerifiedEntry],
    heads: Collection[str],
    known: Collection[PublicKey],
    findings: Findings,
) -> bool:
    """Verifies a destruction certificate; returns whether it explains the missing files.

    `heads` are the manifest's hashes; `known` are committee keys from outside the evidence.
    """
    if fault := certificate_fault(certificate) or _not_of(certificate, log, heads):
        findings.add("destruction.invalid", why=fault)
        return False
    upper = certificate["consent" if certificate["statement"]["side"] == "cell" else "seal"]
    key = PublicKey.from_text(upper["spki"])
    trusted = key in known or _is_committee_key(key, upper["rotations"], log)
    if trusted:
        remains = certificate["statement"].get("remains")
        sentences = remains_sentences(remains) if remains else ()
        findings.add(
            "destruction.destroyed",
            what=join([describe_certificate(certificate), *sentences]),
            fingerprint=fingerprint(key),
        )
    else:
        findings.add("destruction.unknown_key", fingerprint=fingerprint(key))
    for sentence in loss_sentences(certificate):
        findings.add("destruction.lost_before", what=sentence)
    return trusted


def describe_certificate(certificate: Certificate) -> str:
    body = certificate["statement"]
    months = body["rule"]["months"]
    term = (
        phrase("destruction.months", months=months)
        if months
        else phrase("destruction.until_accepted")
    )
    return phrase(
        "destruction.certificate",
        keeper=_SIDES[body["side"]],
        day=f"{_day(certificate):%d/%m/%Y}",
        count=body["files"],
        term=term,
        rule=body["rule"]["source"],
        asked=body["asked"]["name"],
        approved=body["approved"]["name"],
    )


def remains_sentences(remains: Mapping[str, Any]) -> Iterator[str]:
    """Says where something that was destroyed remains, and until when."""
    if remains["bucket_versions"]:
        yield phrase("destruction.in_bucket")
    for copy in remains["database_copies"]:
        day = date.fromisoformat(copy["until"])
        yield phrase("destruction.in_database_copy", name=copy["name"], day=f"{day:%d/%m/%Y}")
    if remains["backups_until"]:
        day = date.fromisoformat(remains["backups_until"])
        yield phrase("destruction.in_backups", day=f"{day:%d/%m/%Y}")
    yield phrase("destruction.elsewhere")


def loss_sentences(certificate: Certificate) -> list[str]:
    """Returns a sentence on files that were already lost before the destruction, if any."""
    body = certificate["statement"]
    seen = certificate["consent"]["lost"] if body["side"] == "cell" else ()
    lost = [str(seq + 1) for seq in sorted({*body["lost"], *seen})]
    sentence = phrase(
        "destruction.lost",
        count=len(lost),
        keeper=_SIDES[body["side"]],
        lines=abbreviate_list(lost),
    )
    return [sentence] if lost else []


def abbreviate_list(names: Sequence[str], most: int = 8) -> str:
    return join([*names[:most], "…" if len(names) > most else ""], ", ")


def _not_of(certificate: Certificate, log: Sequence[VerifiedEntry], heads: Collection[str]) -> str:
    statement = certificate["statement"]
    if statement["session"] != log[0].session or statement["head"] not in heads:
        return phrase("destruction.other_recording")
    ended = next((entry.time for entry in log if entry.type in ENDS), None)
    if ended is None or _day(certificate) < months_after(ended, statement["rule"]["months"]):
        return phrase("destruction.too_early")
    return ""


def _is_committee_key(
    key: PublicKey, rotations: Sequence[Any], log: Sequence[VerifiedEntry]
) -> bool:
    """Whether `key` is the committee's first key in the log, or a successor of it.

    Only the first counts, as entries with other keys could have been appended.
    """
    first = next((x.data["key_id"] for x in log if x.type in _OF_COMMITTEE and x.data), None)
    try:
        changes = [Rotation(**row) for row in rotations]
        formers = ((PublicKey.from_text(change.former), change.installation) for change in changes)
        return key.key_id == first or any(
            key in successors(former, of, changes)
            for former, of in formers
            if former.key_id == first
        )
    except DATA_ERRORS:
        return False


def _signs(seal: Mapping[str, Any], statement: Any) -> bool:
    try:
        return PublicKey.from_text(seal["spki"]).verify(statement, seal["signature"])
    except VotingError:
        return False


def _day(certificate: Certificate) -> date:
    """Returns the certificate's date in Vietnam, or `date.min` if it is invalid."""
    try:
        time = datetime.fromisoformat(certificate["statement"]["time"])
        return time.astimezone(_VIETNAM).date() if time.tzinfo else date.min
    except ValueError, OverflowError:
        return date.min


def retention_violation(
    absent: Mapping[str, str], metadata: Mapping[str, Any], convened: datetime, by: datetime
) -> str:
    """Returns why a file could not lawfully be destroyed by the time `by`, or "".

    Nobody countersigns that claim, so it is checked against the dossier's own retention periods.
    """
    part = absent["part"]
    kind = next((kind for kind, names in _KINDS.items() if re.fullmatch(names, part)), None)
    if kind is None:
        return phrase("destruction.permanent")
    until = {row["kind"]: row["until"] for row in metadata.get("retention", ())}.get(kind)
    until = absent.get("until", until)  # the term of that day: a body may have lengthened it since
    if until is None:
        return phrase("destruction.no_term")
    # Whatever the dossier's maker states, a term does not begin before the year is out.
    last = max(date.fromisoformat(until), date(convened.astimezone(VIETNAM).year, 12, 31))
    return (
        ""
        if last < by.astimezone(VIETNAM).date()
        else phrase("destruction.keep_until", day=f"{last:%d/%m/%Y}")
    )
