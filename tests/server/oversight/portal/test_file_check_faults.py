"""The queue of file checks ends, and hides nothing, when files are withheld or destroyed."""

from dataclasses import replace
from datetime import timedelta

import pytest

from server.base.errors import Unavailable
from server.documents.reports.bundle import log_as_jsonl
from server.oversight.verdict.stored import check_and_store
from server.recordings.committee.evidence_types import RecordingEvidence
from server.recordings.committee.manifest_findings import trusted_segments
from server.recordings.committee.received import load_recording_index, load_verified_segment
from server.recordings.queries import file_checks
from server.recordings.retention import consent
from server.recordings.storage import committee_copies
from server.store.federation import peers
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.oversight.portal.large_recording import LISTENER, full_check, large, run_job
from tests.support.handover import handed_over, reported, reported_and_handed_over
from tests.support.installations import SESSION, Pair
from tests.support.meeting import Meeting, convened
from tests.support.reported import get_verdict, sentences
from tests.support.snapshots import from_snapshot

__all__ = ["large"]
NEXT_DAY = timedelta(hours=25)


async def test_playing_a_file_does_not_stop_downloads_from_a_cell_without_handover(pair: Pair):
    await from_snapshot(pair, reported, *LISTENER)
    await run_job(pair)
    services = pair[1].services
    row = await services.database.read(peers.received, SESSION)
    first, *_ = (await load_recording_index(services, row)).records.values()
    await load_verified_segment(services, row, first)
    await run_job(pair, timedelta(minutes=11))
    assert (await get_verdict(pair[1]))["intact"]


async def test_withheld_files_count_even_if_they_were_intact_before(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over, *LISTENER)
    await full_check(pair)
    await handed_over(pair)
    await full_check(pair)
    await run_job(pair, NEXT_DAY)
    assert "6/11 tệp" in sentences(await get_verdict(pair[1]), "unchecked")
    await handed_over(pair)
    assert (await get_verdict(pair[1]))["intact"]


async def test_withheld_files_do_not_block_the_next_check_of_our_copies(pair: Pair):
    await from_snapshot(pair, reported_and_handed_over, *LISTENER)
    await full_check(pair)
    await run_job(pair)
    later = replace(pair[1].services, clock=lambda: pair[1].services.clock() + NEXT_DAY)
    row = await later.database.read(peers.received, SESSION)
    progress = (await check_and_store(later, row, "", "full")).progress
    assert progress.files - progress.files_checked == 5


async def test_destruction_waits_for_queued_files(pair: Pair, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(consent, "SAMPLE_SIZE", 0)
    await from_snapshot(pair, reported, *LISTENER)
    await handed_over(pair)
    services = pair[1].services
    row = await services.database.read(peers.received, SESSION)
    index = await load_recording_index(services, row)
    evidence = await consent.load_recording_evidence(services, row, "unasked")
    await full_check(pair)
    assert await services.database.write(consent._wants_more, services, row, index, evidence)
    await handed_over(pair)
    assert not await services.database.write(consent._wants_more, services, row, index, evidence)


async def test_file_that_the_manifest_no_longer_lists_leaves_the_queue(pair: Pair):
    await from_snapshot(pair, reported)
    await handed_over(pair)
    services, unlisted = pair[1].services, {"file": "segments/x.webm", "sha256": "", "bytes": 1}
    key = "installation1", SESSION
    await services.database.write(file_checks.request, *key, [unlisted], services.clock())
    await run_job(pair)
    assert (await get_verdict(pair[1]))["progress"] is None


async def test_check_is_retried_after_a_storage_fault(pair: Pair):
    await from_snapshot(pair, reported)
    await handed_over(pair)
    await full_check(pair)

    async def fail(*_: object) -> None:
        raise Unavailable("storage_away")

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(committee_copies, "read_replica", fail)
        await run_job(pair, timedelta(hours=10))
    await run_job(pair, timedelta(hours=10, minutes=11))
    assert (await get_verdict(pair[1]))["progress"] is None


def test_log_with_a_malformed_recording_entry_has_no_segments():
    [entry, *_] = read_log(log_as_jsonl(Meeting(convened()).entries).splitlines(), Findings())
    malformed = replace(entry, type="recording-finished", data={})
    assert trusted_segments([entry, malformed], RecordingEvidence()) == []
