"""Tests that no value in a signed report makes the inbox, a page or `chibo verify` fail."""

import json
import random
import time
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from pathlib import Path

import pytest
from pydantic_core import to_jsonable_python

from server.documents.signatures import isolation
from server.federation.committee.inbox import store_report
from server.oversight.desk.indexing import Indexer
from server.oversight.desk.tables import session_figures
from server.oversight.verdict.stored import VerdictChecker
from server.session.law.replay import replay_findings
from server.session.log import events
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.tables.federation import peer
from server.store.tables.oversight import followed, inbox, summary, verdict_summary
from server.verify.answers import Answer
from server.verify.chain import malformed_field
from server.verify.command import main, verify
from server.verify.findings import CHECK_FAILED
from server.verify.verdict.answering import QUESTIONS
from tests.server.oversight.portal.playable import recorded
from tests.server.verify.changed_fields import (
    Change,
    all_changes,
    changed_log,
    reports,
    signed_report,
)
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.recorded import media
from voting.signing import to_base64url

__all__ = ["cell_side", "committee", "media", "pair", "recorded"]

SAMPLE_SIZE = 20
PARTS = 12  # of the whole table
LONGEST_SECONDS = 60  # for one change, on a busy machine
DOSSIER = f"/api/officer/sessions/{SESSION}"
LOG_PAGES = ("chapters", "attendance", "papers", "resolutions", "tally-sheets")
CELL = "installation1"
# All that a verdict may say beside the parser's findings, if the log cannot be read to its end.
NOT_ABOUT_THE_LOG = {"answers.unreadable", "committee_report.sealed"}


@pytest.fixture(autouse=True)
def pdfs_read_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """The reports share a few PDFs, and reading one starts a process."""
    monkeypatch.setattr(isolation, "read_visible_text", cache(isolation.read_visible_text))


async def receive(committee: Installation, change: Change, data: bytes) -> None:
    """Gives a report to an inbox that has none."""
    services, key = committee.services, reports()[change.report].key

    def forget(conn: Connection) -> None:
        for table in (verdict_summary, summary, session_figures, inbox, followed):
            conn.execute(table.delete())
        conn.execute(peer.update().values(spki=to_base64url(key.public.spki), key_id=key.key_id))

    await services.database.write(forget)
    await store_report(services, CELL, data, services.clock())


async def run_jobs(committee: Installation) -> None:
    """Runs the jobs that a new report wakes, and asserts that they come to an end."""
    services = committee.services
    await Indexer(services).index()
    for _ in range(3):  # a recording's files outdate the first verdict
        await VerdictChecker(services).run()
    row = await services.database.read(peers.received, SESSION)
    assert (await services.database.read(verdicts.get, row)).mac
    assert await services.database.read(verdicts.next_to_check, row.received_at) is None


async def officers_verdict(committee: Installation, pages: Sequence[str]) -> dict:
    """Opens each of the officer's pages. One that needs a readable log may refuse with a reason."""
    async with await committee.officer() as officer:
        ok(await officer.get("/api/officer/board"))
        ok(await officer.get(DOSSIER))
        for page in pages:
            response = await officer.get(f"{DOSSIER}/{page}")
            assert response.status_code in (200, 404, 409), (page, response.text)
        return ok(await officer.get(f"{DOSSIER}/verdict"))


def assert_no_claim_about_unread_entries(answers: dict) -> None:
    grounds = [row for name in QUESTIONS for row in answers[name]["grounds"]]
    if not any(row["key"].startswith("chain.") and row["tone"] == "bad" for row in grounds):
        return
    claims = {row["key"] for row in grounds if not row["key"].startswith("chain.")}
    assert claims <= NOT_ABOUT_THE_LOG
    assert not answers["votes_known"]


def verified_offline(data: bytes, file: Path) -> Answer:
    """Returns what `chibo verify` answers to "Is it unchanged?". Asserts that no check failed."""
    file.write_bytes(data)
    answers = verify(file, replay_findings).answers
    assert answers
    assert_no_claim_about_unread_entries(to_jsonable_python(answers))
    assert [row.sentence for row in answers.intact.grounds if row.code == CHECK_FAILED] == []
    return answers.intact


async def outcome(committee: Installation, change: Change, file: Path) -> str:
    """Returns "malformed" if the parser refuses the change, else the tone of `chibo verify`."""
    report, entries = reports()[change.report], changed_log(change)
    data = signed_report(report, entries)
    offline = verified_offline(data, file)
    refused = any(row.key == "chain.malformed" for row in offline.grounds)
    if not refused:
        # Later signatures cover the entry's hash, and their faults could hide a failing check.
        verified_offline(signed_report(report, entries[: change.seq]), file)

    await receive(committee, change, data)
    await run_jobs(committee)
    # No page sees a refused value, so one of them for each field is enough.
    pages = LOG_PAGES if not refused or change.value is None else ()
    answers = (await officers_verdict(committee, pages))["answers"]
    assert_no_claim_about_unread_entries(answers)
    intact = answers["intact"]
    assert [row["sentence"] for row in intact["grounds"] if row["code"] == CHECK_FAILED] == []
    if offline.tone == "bad":
        assert intact["tone"] == "bad"
    return "malformed" if refused else offline.tone


async def try_changes(committee: Installation, changes: Sequence[Change], folder: Path) -> None:
    failures: list[str] = []
    tones = Counter[str]()
    for change in changes:
        began = time.monotonic()
        try:
            tones[await outcome(committee, change, folder / "report.zip")] += 1
        except Exception as error:
            failures.append(f"{change}: {error!r:.300}")
        if time.monotonic() - began > LONGEST_SECONDS:
            failures.append(f"{change}: too slow")
    print(f"{len(changes)} changes: {dict(tones)}")
    assert not failures, "\n".join(failures)


@pytest.mark.slow
def test_table_changes_every_type_of_entry() -> None:
    assert {change.type for change in all_changes()} == set(events.BY_TYPE)


@pytest.mark.usefixtures("recorded")
async def test_sample_of_changed_fields_gets_a_verdict(pair: Pair, tmp_path: Path) -> None:
    await try_changes(pair[1], random.Random(88).sample(all_changes(), SAMPLE_SIZE), tmp_path)


@pytest.mark.timeout(600)
@pytest.mark.parametrize(
    "part",
    [
        *(pytest.param(part, marks=pytest.mark.slow(slice=18)) for part in range(4)),
        *(pytest.param(part, marks=pytest.mark.slow(slice=19)) for part in range(4, 8)),
        *(pytest.param(part, marks=pytest.mark.slow(slice=20)) for part in range(8, PARTS)),
    ],
)
async def test_every_changed_field_gets_a_verdict(pair: Pair, tmp_path: Path, part: int) -> None:
    await try_changes(pair[1], all_changes()[part::PARTS], tmp_path)


@pytest.mark.slow(slice=21)
@pytest.mark.parametrize("part", range(3))
@pytest.mark.usefixtures("recorded")
async def test_recording_plays_whatever_the_log_holds(pair: Pair, part: int) -> None:
    failures = []
    for change in all_changes()[part::3]:
        entries = changed_log(change)
        changed = entries[change.seq - 1]
        if malformed_field(changed.type, json.loads(changed.body)["data"]) is not None:
            continue  # the page never sees the value
        await receive(pair[1], change, signed_report(reports()[change.report], entries))
        async with await pair[1].officer() as officer:
            response = await officer.get(f"{DOSSIER}/recording")
        if response.status_code not in (200, 404):  # without entry 1, only the cell can list it
            failures.append(f"{change}: {response.text}")
    assert not failures, "\n".join(failures)


@pytest.mark.parametrize(
    ("kind", "field", "value", "sentence"),
    [
        ("head-witnessed", "seq", 500, "the committee countersigned another log"),
        ("convened", "starts_at", "9999-12-31T23:59:59.999Z", "is malformed at “starts_at”"),
        ("convened", "starts_at", "0001-01-01T00:00:00.000Z", "is malformed at “starts_at”"),
        ("note-added", "text", None, "(note-added) is malformed at “text”"),
    ],
)
def test_value_that_no_honest_log_holds_fails_chibo_verify(
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    kind: str,
    field: str,
    value: object,
    sentence: str,
) -> None:
    report = reports()[0]
    seq = next(entry.seq for entry in report.entries if entry.type == kind)
    file = tmp_path / "report.zip"
    file.write_bytes(
        signed_report(report, changed_log(Change(0, seq, kind, ("data", field), value)))
    )
    assert main([str(file), "--language", "en"], replay_findings) == 1
    assert sentence in capsys.readouterr().out.partition("First failure:")[2]


@pytest.mark.parametrize("fault", ["malformed", "broken chain"])
async def test_rest_of_a_log_is_not_checked_after_an_invalid_entry(
    pair: Pair, tmp_path: Path, fault: str
) -> None:
    report = reports()[0]
    seq = next(entry.seq for entry in report.entries if entry.type == "note-added")
    change = Change(0, seq, "note-added", ("data", "text"), None)
    entries = list(changed_log(change))
    if fault == "broken chain":
        entries = list(report.entries)
        entries[seq - 1] = replace(entries[seq - 1], prev="f" * 64)
    data = signed_report(report, entries)
    sentence = f"The log was not checked after entry {seq - 1}."

    offline = verified_offline(data, tmp_path / "report.zip")
    assert any(sentence in row.english for row in offline.grounds)

    await receive(pair[1], change, data)
    await run_jobs(pair[1])
    answers = (await officers_verdict(pair[1], LOG_PAGES))["answers"]
    assert_no_claim_about_unread_entries(answers)
    assert any(sentence in row["english"] for row in answers["intact"]["grounds"])
