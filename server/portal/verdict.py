"""Verifies a received report: its signature, and its agreement with what we witnessed."""

import io
import zipfile
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from server.aside import aside, at_leisure
from server.blobs import BlobMissing
from server.dispatches import envelopes
from server.dispatches.models import Dispatch
from server.issuing.judging import entries_of
from server.issuing.kinds import course_of
from server.issuing.owed import Owed, faults, overdue, owed_by
from server.portal import carried, permits, unsealing
from server.portal.arrivals import findings as findings_of_lines
from server.portal.arrivals import sort_lines
from server.portal.beside import Beside, Other
from server.portal.beside import findings as findings_beside
from server.portal.documents import ODD as ODD_LOG
from server.portal.documents import findings as findings_of_documents
from server.portal.evidence import ODD, Budget, fetch_files, gathered, lines_of, renew
from server.portal.recorded import Received
from server.portal.recorded import findings as findings_of_recording
from server.portal.returns import findings as findings_of_returns
from server.recordings.models import Verdict
from server.reports.bundle import LOG, PackageUnusable, check, unpacked
from server.services import Services
from server.session.law.replay import findings as findings_of_law
from server.store import dispatches, issuing, peer_keys
from server.store import key_directory as directory
from server.store import submission as store
from server.store.database import RowMapping
from server.submission.client import PeerClient
from server.submission.directory import Told
from server.submission.directory import findings as findings_of_keys
from server.submission.fingerprints import fingerprint
from server.texts import say
from server.verify.chain import Line, read_log
from server.verify.findings import Findings, Level
from server.verify.reports import SIGNATURE, check_report
from server.verify.session import check_witness, read_session
from server.verify.source import Source, Zip, read_json
from voting.errors import VotingError
from voting.kinds import REGULAR
from voting.signing import PublicKey
from voting.succession import Rotation, successors


@dataclass(frozen=True, slots=True)
class Check:
    level: Level
    sentence: str


SAME_DAY = timedelta(hours=12)
MOST_EARLIER = 8  # reports that one is held against
AT_ONCE = Budget(seconds=8, bytes=8 * 1024 * 1024)  # of a recording, before the officer reads
# Each time they ask to go on.
MORE = Budget(seconds=20, bytes=512 * 1024 * 1024, again=timedelta(0))


@dataclass(frozen=True, slots=True)
class Known:
    """What this committee has of the session beside its report."""

    hashes: Mapping[int, str]  # of its lines
    times: Mapping[int, datetime | None] = field(default_factory=dict)  # when each of them came
    keys: Sequence[Told] = ()  # its device keys
    keys_elsewhere: frozenset[str] = frozenset()  # those of them that another session told too
    senders: Sequence[PublicKey] = ()  # the installation's key, and those before it
    recording: Received = field(default_factory=Received)
    notes: Mapping[str, str] = field(default_factory=dict)  # by the SHA-256 of the report
    results: Sequence[str] = ()  # as told in the session, where the report has others
    others: Sequence[Other] = ()
    earlier: Sequence[Sequence[Line]] = ()  # the logs of the cell's last reports, the last first
    pages: str = ""  # SHA-256 of the web bundle that we serve ourselves
    permits: Sequence[Dispatch] = ()  # that we sent to its installation


def _told(row: RowMapping) -> Told:
    return Told(row["seq"], row["type"], row["person"], row["key_id"], row["spki"])


async def package_verdict(
    services: Services, row: RowMapping, now: datetime, budget: Budget
) -> Verdict:
    """Every check as one sentence; computed anew from the file as it lies in our store.

    `budget` is for files of the recording that have not come yet.
    """
    try:
        data = await services.blobs.get(row["blob"])
    except BlobMissing:
        return verdict([broken("package_missing")], now)
    read, session = services.database.read, (row["peer_id"], row["session_id"])
    keys = await read(directory.keys_of, *session)
    # A key was told in one message with its line.
    times = {key["seq"]: key["told_at"] for key in keys}
    arrivals = await read(store.arrivals, *session)
    for seq, at in arrivals.items():
        times[seq] = at or times.get(seq)
    senders = await read(peer_keys.keys_of, row["peer_id"])
    sent = await read(lambda conn: dispatches.find(conn, peer_id=row["peer_id"], kind="permit"))
    known = Known(
        await read(store.hashes, *session, 1, 2**31 - 1),
        times,
        [_told(key) for key in keys],
        await read(directory.elsewhere, *session),
        [PublicKey.from_text(spki) for spki in senders],
        replace(await _recording(services, row, data, budget), earlier=None in arrivals.values()),
        {one["sha256"]: one["review_note"] for one in (*await read(store.former, *session), row)},
        await read(store.results_told, *session),
        [
            Other(one["title"], one["starts_at"], one["stage"])
            for one in await read(store.opened_around, *session, SAME_DAY)
        ],
        await _earlier(services, *session),
        services.web_bundle,
        [envelopes.read(one) for one in sent],
    )
    ours = services.keys.seals
    checks = await at_leisure(package_checks, data, dict(row), known, ours)
    issued = await read(issuing.versions, *session)
    late = overdue(await at_leisure(_owed, data), issued, now)
    checks += [Check(one.level, one.sentence) for one in (*faults(issued), *late)]
    return verdict(checks, now).model_copy(update={"unsigned": bool(late)})


def _owed(data: bytes) -> Owed | None:
    """None of a log that cannot be read, which the other checks say."""
    try:
        return owed_by(course_of(entries_of(unpacked(data))))
    except (*ODD, *ODD_LOG, IndexError, VotingError, PackageUnusable):
        return None


async def _earlier(services: Services, peer_id: str, session_id: str) -> list[list[Line]]:
    """Back to the second monthly session: the last may have been convened before that one ended."""
    logs: list[list[Line]] = []
    read = services.database.read
    for blob in await read(store.reported_before, peer_id, session_id, MOST_EARLIER):
        with suppress(BlobMissing):
            log = await at_leisure(_log, await services.blobs.get(blob))
            logs += [log] if log and log[0].data else []
        if sum(carried.kind_of(one) in REGULAR for one in logs) == 2:
            break
    return logs


async def _recording(services: Services, row: RowMapping, data: bytes, budget: Budget) -> Received:
    """What the cell gives of its recording now, and what it gave before."""
    async with PeerClient(services.keys, services.clock) as client:
        answer = await renew(services, client, row)
        found = await gathered(services, row, answer)
        log = await aside(_log, data)
        if log and await fetch_files(services, client, row, log, found, budget):
            found = await gathered(services, row, answer)
    tried = await unsealing.findings(services, row, log, found) if log else ()
    return replace(found, unsealing=tried)


def _log(data: bytes) -> list[Line]:
    """The package's log as far as it holds; what is wrong with it is found with everything else."""
    try:
        return read_log(lines_of(unpacked(data).files.get(LOG, b"")), Findings())
    except PackageUnusable:
        return []


def _erased(levels: set[Level]) -> bool:
    return "erased" in levels and "broken" not in levels


def verdict(checks: list[Check], now: datetime) -> Verdict:
    return Verdict(
        intact=all(check.level in ("ok", "note") for check in checks),
        erased=_erased({check.level for check in checks}),
        unchecked=sum(check.level == "unchecked" for check in checks),
        notes=sum(check.level == "note" for check in checks),
        checks=[
            {"ok": one.level == "ok", "level": one.level, "sentence": one.sentence}
            for one in checks
        ],
        checked_at=now,
    )


def broken(key: str, /, **params: Any) -> Check:
    return Check("broken", say(f"portal.verdict.{key}", **params))


def good(key: str, /, **params: Any) -> Check:
    return Check("ok", say(f"portal.verdict.{key}", **params))


def package_checks(
    data: bytes, row: Mapping[str, Any], known: Known, ours: Sequence[PublicKey]
) -> list[Check]:
    """`row` is the inbox row.

    `ours` are the keys with which we may have countersigned the session while it ran.
    """
    try:
        package = unpacked(data)
        key = check(package, known.senders)
    except PackageUnusable as error:
        return [_unusable(error.reason)]
    found = [
        good(
            "sealed",
            files=len(package.files),
            name=row["peer_name"],
            key=fingerprint(key.spki)[:14],
        )
    ]
    if package.sha256 != row["sha256"]:
        found.append(broken("other_report"))
    findings = Findings()
    with zipfile.ZipFile(io.BytesIO(data)) as file:
        later = {key.key_id for key in known.senders}
        log = verify_source(Zip(file), findings, ours, later)
    found += [Check(one.level, one.sentence) for one in findings.found]
    if log:
        more = Findings()
        more.found += findings_of_documents(package, log)
        more.found += findings_of_law(package.files[LOG])
        try:
            _compare(log, known, ours, row["received_at"], more)
            more.found += findings_beside(log, Beside(known.others, known.earlier))
            more.found += carried.findings(log, known.earlier)
            more.found += permits.findings(log, known.permits)
        except ODD as error:
            more.broken(say("portal.verdict.odd", error=type(error).__name__))
        found += [Check(one.level, one.sentence) for one in more.found]
    return found


def _compare(
    log: Sequence[Line],
    known: Known,
    ours: Sequence[PublicKey],
    received_at: datetime,
    findings: Findings,
) -> None:
    """The delivered log with what came here by itself: lines, keys, recording."""
    told = {seq: known.times.get(seq) for seq in known.hashes}
    found = sort_lines(log, told, ours, received_at)
    differs = next(_differences(log, known.hashes), None)
    if differs is not None:
        findings.broken(say("portal.verdict.history_differs", line=differs))
    else:
        findings.found += findings_of_lines(found)
    if known.results:
        findings.broken(say("portal.verdict.told_otherwise", told="; ".join(known.results)))
    served = (log[0].data or {}).get("web_bundle", known.pages)
    if known.pages and served != known.pages:
        findings.note(say("portal.verdict.other_pages"))
    findings.found += findings_of_keys(log, known.keys, known.keys_elsewhere, found.behind)
    findings.found += findings_of_returns(log, known.notes, ours)
    recording = known.recording
    if recording.last_told_at:
        recording = replace(recording, last_told_at=recording.last_told_at - found.slow)
    findings.found += findings_of_recording(log, recording, found.times)


def verify_source(
    source: Source, findings: Findings, ours: Sequence[PublicKey], later: Collection[str]
) -> list[Line]:
    """The independent verifier's checks; the log's lines as far as they hold."""
    lines = source.read(LOG).split(b"\n")
    try:
        log = read_log(lines[:-1] if not lines[-1] else lines, findings)
        if not log:
            return []
        account = read_session(log, findings)
        check_report(source, log, account, findings, _followed(source, log, later))
        check_witness(log, ours, findings)
    except (ValueError, KeyError, TypeError, VotingError) as error:
        # It was signed by the sender; what it says is still only what the sender says.
        findings.broken(say("portal.verdict.odd", error=type(error).__name__))
        return []
    return log


def _followed(source: Source, log: Sequence[Line], known: Collection[str]) -> Collection[str]:
    """The keys that may seal in the place of the one that line 1 names: all that we know of the
    sender if that is one of them, else only those that it signed for."""
    first = log[0].data
    if first is None or first["seal_key"] in known:
        return known
    told = read_json(source, SIGNATURE) or {}
    changes = [Rotation(**row) for row in told.get("rotations", ())]
    named = PublicKey.from_text(first["seal_spki"])
    return {key.key_id for key in successors(named, first["installation"], changes)}


def _unusable(reason: str) -> Check:
    if reason.startswith("file:"):
        return broken("file_altered", name=reason.removeprefix("file:"))
    return broken("seal_broken" if reason == "seal" else "package_unreadable")


def _differences(lines: Sequence[Line], witnessed: Mapping[int, str]) -> Iterator[int]:
    for line in lines:
        if witnessed.get(line.seq, line.hash) != line.hash:
            yield line.seq
