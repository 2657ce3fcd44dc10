"""`chibo verify --language en` names what was altered."""

import json
from datetime import datetime, timedelta
from pathlib import Path

import pytest

from server.documents.issuing.record import of_document
from server.verify.chain import read_log
from server.verify.command import main
from server.verify.files.bag import SubfolderSource, bag_faults
from server.verify.findings import Findings, finding
from server.verify.recording.manifest import check_recording
from server.verify.source import FolderSource
from tests.server.verify.tampering import lay, line_of, put, rows, whole
from tests.support.evidence import lines
from voting.translatable import translate

OTHER_HASH = "0" * 64


def name_of(person: str) -> str:
    roster = json.loads(whole()[0][0].body)["data"]["roster"]
    return next(str(row["name"]) for row in roster if row["id"] == person)


def test_altered_ballot_is_named_with_its_voter_and_time(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
):
    evidence, seq = lay(tmp_path, whole()[0]), line_of("ballot-cast")
    log = rows(evidence)
    entry = log[seq - 1]
    entry["body"] = entry["body"].replace('"approve"', '"disapprove"')
    put(evidence, log)
    assert main(["--language", "en", str(evidence)]) == 1
    in_vietnam = datetime.fromisoformat(entry["time"]) + timedelta(hours=7)
    assert capsys.readouterr().out.endswith(
        f"First failure: Entry {seq}, with {name_of(entry['actor'])}'s ballot at "
        f"{in_vietnam:%H:%M}, is not the one that was sealed: "
        "its content does not match its hash.\n"
    )


def test_altered_sound_is_named_with_its_speaker_and_span(tmp_path: Path):
    start = datetime.fromisoformat("2026-12-03T20:14:00+07:00")
    segment = {
        "seq": 0,
        "prev": "0" * 64,
        "type": "segment",
        "file": "a.webm",
        "sha256": OTHER_HASH,
        "kind": "audio",
        "participant": "p02.phone",
        "start_utc_ms": start.timestamp() * 1000,
        "duration_ms": 30_000,
    }
    (tmp_path / "recording").mkdir()
    (tmp_path / "recording/manifest.jsonl").write_text(json.dumps(segment) + "\n")
    (tmp_path / "recording/a.webm").write_bytes(b"cut")
    findings = Findings()
    log = read_log(lines(whole()[0][:1]).splitlines(), findings)
    check_recording(FolderSource(tmp_path), log, None, findings)
    assert (fault := findings.first_break)
    assert fault.moment == start
    assert translate(fault.sentence, "en") == (
        f"The sound of {name_of('p02')} from 20:14:00 to 20:14:30 is not what was sealed (a.webm)."
    )


def test_altered_minutes_are_named(tmp_path: Path):
    file = "data/documents/minutes-v1.pdf"
    (tmp_path / file).parent.mkdir(parents=True)
    (tmp_path / file).write_bytes(b"%PDF another")
    (tmp_path / "manifest-sha256.txt").write_text(f"{OTHER_HASH}  {file}\n")
    (tmp_path / "tagmanifest-sha256.txt").write_text(f"{OTHER_HASH}  manifest-sha256.txt\n")
    fault = bag_faults(SubfolderSource(FolderSource(tmp_path), ""))[-1]
    assert translate(fault.sentence, "en") == f"Minutes: {file} is not the file that was sealed."


@pytest.mark.parametrize(("count", "start"), [(1, "1 entry written"), (2, "2 entries written")])
def test_a_count_chooses_the_plural_of_a_finding(count: int, start: str):
    closing = finding("committee_arrivals.closing", count=count, at="21:00")
    assert translate(closing.sentence, "en").startswith(start)


def test_signed_document_is_named_in_english():
    sentence = of_document("Biên bản", 1, finding("bag.document_altered", file="x", document="y"))
    assert translate(sentence.sentence, "en").startswith("Minutes, version 1: ")
