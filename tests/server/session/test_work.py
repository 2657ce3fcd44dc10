"""Tasks, petitions, the score, steps of an item and corrected notes: law, minutes and report."""

import io
import zipfile
from typing import Any

import pytest

from server.documents.reports.bundle import report_contents
from server.session.law.replay import find_breaches
from server.session.log.chain import Entry
from server.verify.chain import read_log
from server.verify.files.documents import wording_faults
from server.verify.findings import Findings
from server.verify.source import ZipSource
from tests.server.session.kinds import YES, reported
from tests.support.evidence import faults, forged, lines
from tests.support.meeting import at_vote
from tests.support.sealed import sealed_texts
from tests.support.working import TASK, at_work, concluded, full_marks, worked


def test_minutes_include_task_reviews_new_tasks_petitions_and_score() -> None:
    m = worked()
    for words in (
        "“Sửa mương” (đồng chí Đảng viên 04, hạn 30/11/2026).",
        "ghi nhận: Đã hoàn thành. “Xong 200 m.”",
        "Chưa xong, tiếp tục thực hiện. Hạn mới: 20/12/2026.",
        "hạn 01/02/2027) chưa được kiểm điểm",
        "Cấp 5 tấn trong tháng 12",
        "tự phê bình và phê bình.",
        "Đảng viên 04 tự phê bình (thư ký ghi): “Còn chậm hai ngày.”",
        "không qua biểu quyết: “Vận động làm đường”, hạn ngày 25/12/2026.",
        "Sửa cầu treo",
        "tự chấm 82/100 điểm, xếp loại Khá",
    ):
        assert words in m.state.minutes_text
    assert "Ghi nhầm" not in m.state.minutes_text
    report = reported(m)
    assert all(
        words in report
        for words in ("Sửa cầu treo", "25/12/2026", "80 phút", "Tự ghi nhận hoàn thành 1/2 việc")
    )


@pytest.mark.parametrize("left_out", ["", "Sửa cầu treo", "Vận động làm đường"])
def test_verifier_detects_task_or_petition_missing_from_report(left_out: str) -> None:
    m = worked()
    _, files = report_contents("s1", m.entries)
    files["report.html"] = files["report.html"].replace(left_out.encode(), b"")
    with zipfile.ZipFile(io.BytesIO(), "w") as package:
        for name, data in files.items():
            package.writestr(name, data)
        log = read_log(lines(m.entries).splitlines(), Findings())
        assert len(wording_faults(ZipSource(package), log, m.state.minutes_hash)) == bool(left_out)


@pytest.mark.parametrize(
    ("command", "body", "code"),
    [
        ("give-task", TASK | {"due": "2026-12-02"}, "deadline_unfit"),
        ("give-task", TASK | {"due": "2062-12-25"}, "deadline_unfit"),
        ("give-task", TASK | {"text": " "}, "text_missing"),
        ("give-task", TASK | {"person": "p99"}, "person_unknown"),
        ("review-task", {"task": "s0:t1", "outcome": "dropped"}, "reason_missing"),
        ("review-task", {"task": "t1", "outcome": "done"}, "entry_unknown"),
        ("begin-step", {"item": "i2", "step": "questions"}, "item_not_current"),
        ("reserve-opinion", {"item": "i2", "text": "Không"}, "item_not_current"),
    ],
)
def test_invalid_task_and_item_commands_are_refused(command: str, body: dict[str, Any], code: str):
    assert at_work().refused("p01", command, **body).code == code


def test_failed_vote_assigns_no_task_and_duplicate_tasks_merge() -> None:
    m = at_vote().voted(p01="approve")
    assert m.refused("p01", "give-task", **TASK, motion="m1").code == "task_without_decision"
    m.give("p01", "give-task", **TASK).give("p03", "give-task", **TASK)
    assert len(m.view("p05").work.tasks) == 1


def test_secretary_cannot_edit_members_reserved_opinion() -> None:
    m = concluded()
    assert [(note.id, note.item_id) for note in m.view("p05").notes] == [("n3", "i2")]
    assert m.refused("p03", "correct-note", note="n3", text="").code == "opinion_is_the_members"


def test_note_is_timestamped_and_correcting_it_requires_rereading_minutes() -> None:
    m = concluded().give("p01", "read-minutes")
    assert m.view("p03").notes[0].said_at == m.state.turns[0].began_at
    m.give("p03", "correct-note", note="n1", text="Chậm một ngày")
    refusal = m.refused("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    assert refusal.code == "minutes_changed"


def test_measured_score_criteria_are_read_only_and_stale_total_is_refused() -> None:
    m = concluded()
    points = full_marks(m)
    for wrong, code in (({"length": 5}, "score_is_measured"), ({"closing.1": 3}, "points_unfit")):
        assert m.refused("p01", "claim-score", points=points | wrong).code == code
    m.give("p01", "claim-score", points=points)
    m.give("p03", "review-task", task="s0:t1", outcome="ongoing")
    assert m.refused("p01", "agree-score", total=82).code == "score_changed"


def test_inflated_score_is_detected_by_replay_and_verifier() -> None:
    def longer(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "score-claimed":
            data["lines"][0].update(part=100, points=5)
        if old.type.startswith("score-"):
            data["total"] += 1
        return True

    entries = forged(worked().entries, longer)
    assert any("ghi điểm khác" in fault for fault in faults(entries))
    assert next(find_breaches("s1", [entry.logged() for entry in entries])).type == "score-claimed"


def test_congress_refuses_session_self_scoring() -> None:
    m = at_vote(kind="congress", mode="in_room").voted(**YES).to_agreement()
    assert m.refused("p01", "claim-score", points={}).code == "kind_not_scored"


def test_petitions_have_a_section_of_their_own_in_the_report() -> None:
    before, petitions = sealed_texts(worked())[1].split("\n6. Kiến nghị\n")
    assert "Sửa cầu treo" in petitions.splitlines()[0]
    assert "Sửa cầu treo" not in before
