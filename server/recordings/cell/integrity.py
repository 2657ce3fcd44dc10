"""Integrity check of a session as this installation stores it; one sentence per check."""

import asyncio
import hashlib
from collections.abc import Iterable, Mapping
from datetime import datetime
from pathlib import Path

from recording import packs, playback
from recording.errors import RecordingError
from server.base.errors import NotFound, Unavailable
from server.base.json_lines import json_lines
from server.base.threads import in_long_task_pool
from server.base.times import vietnam_day
from server.http.services import Services
from server.recordings.statements import enrolled_key
from server.recordings.storage import segments
from server.recordings.storage.disk import load_manifest_index, recording_directory
from server.secret_ballots.queries import ballots
from server.session.law.replay import replay_findings
from server.session.log.chain import Entry
from server.store.archive import retention
from server.store.federation import peer_keys, restores
from server.store.federation.verdict_models import Verdict
from server.store.meeting import events, sessions
from server.store.tables.recordings import CheckpointRow
from server.verify.answers import Answers
from server.verify.chain import VerifiedEntry, read_log
from server.verify.files.box_proofs import BoxEvidence, check_boxes
from server.verify.findings import Findings
from server.verify.guard import checking
from server.verify.log.session import check_witness, read_session
from server.verify.recording.manifest import (
    DESTRUCTION,
    FOLDER,
    MANIFEST,
    STATEMENTS,
    LocalKnowledge,
    Manifest,
    check_recording,
    read_manifest,
)
from server.verify.source import LOG, FolderSource, read_lines
from server.verify.verdict.answering import answer, own_failures
from voting.signing import PublicKey, canonical_bytes


async def verify_stored_session(services: Services, session_id: str, now: datetime) -> Verdict:
    """Runs the independent verifier on a session's stored log, statements and recording.

    Raises NotFound for a session without a log.
    """
    database = services.database
    entries = await database.read(events.entries_after, session_id, 0)
    if not entries:
        raise NotFound()
    head = await database.read(events.head, session_id)
    statements = await database.read(sessions.checkpoints, session_id)
    committees = await database.read(peer_keys.of_sessions_committee, session_id, vietnam_day(now))
    key = await asyncio.to_thread(enrolled_key, services.config.recorder_spki_file)
    evidence = StoredEvidence(entries, statements, recording_directory(services, session_id))
    if certificates := await database.read(retention.certificates, session_id):
        evidence.add(DESTRUCTION, canonical_bytes(certificates))
    elif services.config.recording_url:
        await _hash_stored_files(services, session_id, evidence)
    if not certificates:
        evidence.lost = await database.read(restores.missing_files, session_id)
    signers = [PublicKey.from_text(row.spki) for row in committees]
    texts = await database.read(ballots.of_session, session_id)
    destructions = await database.read(ballots.destructions, session_id)
    boxes = BoxEvidence(
        texts, services.keys.public_keys, signers, destructions, proved_on_arrival=True
    )
    findings = await in_long_task_pool(verify_evidence, evidence, head, key, signers, boxes)
    answers = await in_long_task_pool(_answers, evidence, findings)
    findings.found += own_failures(answers)
    return Verdict(
        intact=findings.intact,
        erased=any(finding.level == "erased" for finding in findings.found)
        and findings.first_break is None,
        unchecked=sum(finding.level == "unchecked" for finding in findings.found),
        notes=sum(finding.level == "note" for finding in findings.found),
        checks=[
            {"ok": f.level == "ok", "level": f.level, "sentence": f.sentence}
            for f in findings.found
        ],
        checked_at=now,
        answers=answers,
    )


def _answers(evidence: StoredEvidence, findings: Findings) -> Answers:
    """Computes a session's verdict, replaying its log against the rules as the committee does."""
    log = read_log(read_lines(evidence, LOG), Findings())
    law = () if findings.first_break else replay_findings(evidence.read(LOG))
    manifest = read_manifest(read_lines(evidence, MANIFEST))
    records = manifest.records if isinstance(manifest, Manifest) else ()
    return answer(log, [*findings.found, *law], manifest=records)


async def _hash_stored_files(services: Services, session_id: str, stored: StoredEvidence) -> None:
    """Hashes each recording segment, on disk or in the store, as files may move meanwhile."""
    try:
        listed = await asyncio.to_thread(load_manifest_index, stored.recording)
    except NotFound:
        return
    records = list(listed.files.values())
    try:
        stored.digests = await segments.hash_stored_segments(services, session_id, records)
    except Unavailable:
        here = set(await asyncio.to_thread(stored.names))
        stored.unasked = {row["file"] for row in records if FOLDER + row["file"] not in here}


class StoredEvidence:
    """Presents a session's stored log and recording to the verifier as if they were an export."""

    def __init__(
        self, entries: Iterable[Entry], statements: Iterable[CheckpointRow], folder: Path
    ) -> None:
        self._folder = FolderSource(folder)
        self.digests: Mapping[str, str] = {}  # of segments that were read already
        self.unasked: set[str] = set()
        self.lost: set[str] = set()  # by a restore
        self._lines = {
            LOG: json_lines(
                {**e.header(), "hash": e.hash, "salt": e.salt, "body": e.body} for e in entries
            ),
            STATEMENTS: json_lines(
                {"key_id": row.key_id, "signature": row.signature, "body": row.body}
                for row in statements
            ),
        }

    def add(self, name: str, data: bytes) -> None:
        self._lines[name] = data

    def names(self) -> list[str]:
        return [*self._lines, *(FOLDER + name for name in {*self._files(), *self.digests})]

    def _files(self) -> list[str]:
        packs_folder = f"segments/{packs.FOLDER}/"
        single = [name for name in self._folder.names() if not name.startswith(packs_folder)]
        return single + [f"segments/{name}" for name in packs.members(self.recording / "segments")]

    def read(self, name: str) -> bytes:
        if name in self._lines:
            return self._lines[name]
        return packs.read_file(self.recording / name.removeprefix(FOLDER))

    def sha256(self, name: str) -> str:
        known = self.digests.get(name.removeprefix(FOLDER))
        return known or hashlib.sha256(self.read(name)).hexdigest()

    @property
    def recording(self) -> Path:
        return self._folder.path


def verify_evidence(
    evidence: StoredEvidence,
    head: tuple[int, str] | None,
    recorder: PublicKey | None,
    committees: list[PublicKey],
    boxes: BoxEvidence | None = None,
) -> Findings:
    """Verifies a session's log, stored `head`, ballots and recording. Blocks on file reads."""
    findings = Findings()
    log = read_log(read_lines(evidence, LOG), findings)
    if log:
        if head != (log[-1].seq, log[-1].hash):
            findings.add("stored_session.head_differs")
        read_session(log, findings)
        with checking("signatures", findings):
            check_witness(log, committees, findings)
        with checking("secret_votes", findings):
            check_boxes(log, boxes or BoxEvidence(), findings)
    if any(entry.type in ("checkpointed", "recording-finished") for entry in log):
        if MANIFEST not in evidence.names():
            findings.add("stored_session.recording_missing")
            return findings
        _verify_recording(
            evidence,
            log,
            recorder,
            LocalKnowledge(committees, evidence.unasked | evidence.lost),
            findings,
        )
    return findings


def _verify_recording(
    evidence: StoredEvidence,
    log: list[VerifiedEntry],
    recorder: PublicKey | None,
    home: LocalKnowledge,
    findings: Findings,
) -> None:
    check_recording(evidence, log, recorder, findings, home=home)
    if away := evidence.unasked - evidence.lost:
        findings.add("stored_session.store_away", count=len(away))
    if evidence.lost:
        findings.add("stored_session.lost_in_restore", count=len(evidence.lost))
    if all(entry.type != "recording-finished" for entry in log):
        findings.add("stored_session.recording_running")
    try:
        all_gaps = playback.timeline(evidence.recording).gaps
    except RecordingError:
        return  # the manifest's fault is already reported
    gaps = [gap for gap in all_gaps if not gap.track]
    seconds = round(sum(gap.to_ms - gap.from_ms for gap in gaps) / 1000)
    if gaps:
        findings.add("stored_session.gaps", count=len(gaps), seconds=seconds)
    else:
        findings.add("stored_session.no_gaps")
