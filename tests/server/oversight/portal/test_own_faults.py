"""Tests that a fault of our machine or code is "not checked": never green, never an accusation."""

import errno
from collections.abc import Callable
from datetime import timedelta
from itertools import cycle
from pathlib import Path

import pytest
from sqlalchemy.exc import OperationalError

from server.documents.reports.bundle import build_signed_report, pack_report
from server.oversight.verdict.stored import VerdictChecker
from server.session.law.replay import replay_findings
from server.store.federation import peers, verdicts
from server.verify.command import main
from tests.support.installations import SESSION, Pair
from tests.support.meeting import Meeting, convened
from tests.support.recorded_report import held
from tests.support.reported import delivered, get_verdict, rechecked_verdict, sentences
from tests.support.snapshots import from_snapshot
from voting.signing import PrivateKey

VERDICT = "server.oversight.verdict"
VERIFIER = (
    "server.verify.log.votes.VoteChecker._read_announcement",
    "server.verify.log.session.note_rule_differences",
    "server.verify.files.reports._figure_faults",
    "server.verify.verdict.answering.read_history",
)
# Each of these fails without stopping the checks of the log.
STEPS = (
    *VERIFIER,
    f"{VERDICT}.stored.collect_recording",
    f"{VERDICT}.evidence._earlier_logs",
    f"{VERDICT}.package_checks.check_boxes",
    f"{VERDICT}.package_checks.check_device_keys",
    f"{VERDICT}.package_checks.check_recording_evidence",
    f"{VERDICT}.package_checks.check_witness",
    f"{VERDICT}.package_checks.classify_arrivals",
    f"{VERDICT}.evidence.examine_recording",
    f"{VERDICT}.package_checks.replay_findings",
    f"{VERDICT}.verdict.required_documents",
    f"{VERDICT}.outside.members_statements",
    f"{VERDICT}.outside.record_grounds",
    f"{VERDICT}.outside.register_grounds",
)
WHOLE = (f"{VERDICT}.stored._package", f"{VERDICT}.evidence.countersigned_hashes")
ERRORS = {
    "bug": KeyError("p01"),
    "disk": OSError(errno.EIO, "Input/output error"),
    "memory": MemoryError(),
    "database": OperationalError("SELECT", None, Exception("disk I/O error")),
}


def raising(error: Exception) -> Callable[..., None]:
    def fail(*_: object, **__: object) -> None:
        raise error

    return fail


async def test_failing_step_leaves_every_answer_open_and_accuses_nobody(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    await from_snapshot(pair, held)
    assert (await get_verdict(pair[1]))["intact"]
    for step, error in zip((*STEPS, *WHOLE), cycle(ERRORS.values())):
        with monkeypatch.context() as patch:
            patch.setattr(step, raising(error))
            verdict = await rechecked_verdict(pair[1])
        answers = verdict["answers"]
        assert not verdict["intact"], step
        assert sentences(verdict, "broken") == "", step
        assert answers["intact"]["tone"] == "open", step
        assert "không cho thấy chi bộ làm sai" in answers["intact"]["sentence"], step
        assert {answers[name]["tone"] for name in ("lawful", "witnesses")} <= {"open", "doubt"}, (
            step
        )
        assert ("Nhật ký liền mạch" in sentences(verdict, "ok")) == (step in STEPS), step
    assert (await rechecked_verdict(pair[1]))["intact"]


async def test_job_repeats_a_failed_check_once_and_then_at_the_usual_intervals(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    await from_snapshot(pair, delivered)
    services = pair[1].services
    read = services.database.read
    received_at = (await read(peers.received, SESSION)).received_at
    monkeypatch.setattr(WHOLE[1], raising(ERRORS["bug"]))
    now = received_at + timedelta(days=20)
    pair[1].clock = lambda: now
    await VerdictChecker(services).run()
    [stored] = await read(verdicts.marks_of, [SESSION])
    assert [mark["tone"] for mark in stored.marks] == ["open"] * 3
    assert await read(verdicts.next_due) == now + timedelta(minutes=10)
    now += timedelta(minutes=10)
    await VerdictChecker(services).run()
    assert await read(verdicts.next_due) == received_at + timedelta(minutes=4**8)  # 45 days


@pytest.mark.parametrize("step", [*VERIFIER, "server.verify.source.ZipSource.read"])
def test_chibo_verify_exits_with_2_when_it_fails_itself(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, step: str
) -> None:
    key = PrivateKey.generate()
    m = Meeting(convened(seal=key)).gather().open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    file = tmp_path / "report.zip"
    file.write_bytes(pack_report(build_signed_report(SESSION, m.entries, key), key.public.spki))
    assert main([str(file)], replay_findings) == 0
    for name in ("bug", "disk", "memory"):
        monkeypatch.setattr(step, raising(ERRORS[name]))
        assert main([str(file)], replay_findings) == 2, name
