"""Statistics of reported sessions, their anomalies, and the spreadsheet exports."""

import csv
import io
import zipfile
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from python_calamine import CalamineWorkbook

from server.base.keys import Keyring
from server.base.times import VIETNAM
from server.oversight.desk import queries, sheets
from server.oversight.desk.anomalies import AnomalyThresholds, find_anomalies
from server.oversight.desk.figures import StoredFigures, compute_figures
from server.oversight.desk.models import SessionFigures
from tests.server.oversight.portal.grants import standing
from tests.support.correspondence import CELL, DOSSIER
from tests.support.installations import SESSION, Pair, meeting_of, ok
from tests.support.meeting import Meeting
from tests.support.reported import delivered
from tests.support.working import worked

AT = datetime(2026, 3, 3, 12, tzinfo=UTC)
LIMITS = AnomalyThresholds(attendance=85, fall=15, speakers=20, left=20, absences=3)


def kept(**changed: Any) -> StoredFigures:
    """Returns session figures that lie exactly on every anomaly threshold, with changes."""
    figures = {"expected": 100, "attended": 85, "minutes": 90, "speakers": 17, "lead_hours": 24}
    figures |= {name: changed.pop(name) for name in SessionFigures.model_fields if name in changed}
    rest = {"opened_at": AT, "roll_at": AT, "ended_at": AT, "left": [AT] * 17} | changed
    return StoredFigures(
        figures=SessionFigures(**figures), least_minutes=90, least_lead_hours=24, **rest
    )


@pytest.mark.parametrize(
    ("changed", "arithmetic"),
    [
        ({}, []),
        ({"expected": 101}, ["85/101 = 84,15%, dưới mức 85%", "3 buổi trước là 300/300 = 100%"]),
        ({"expected": 101, "opened_at": AT + timedelta(days=200)}, ["85/101"]),
        ({"minutes": 89}, ["thiếu 1 phút so với mức 90 phút"]),
        ({"speakers": 16}, ["16/85 = 18,82%"]),
        ({"lead_hours": 23}, ["trước 23 giờ, dưới mức chấm điểm 24"]),
        ({"lead_hours": 0}, ["trước chưa đầy 1 giờ, dưới mức chấm điểm 24"]),
        ({"lead_hours": -1}, ["sau giờ triệu tập"]),
        ({"left": [AT] * 18}, ["18/85 = 21,17%"]),
        ({"unexcused": ["a", "b"]}, ["1 đảng viên vắng không lý do ở cả 3 buổi"]),
        ({"gaps": [(AT, 4), (AT, 9)]}, ["2 lần, cộng 13 giây; lâu nhất 9"]),
        ({"score_claimed": 95, "score_reckoned": 80}, ["được 80: cao hơn 15 điểm"]),
        ({"expected": 0, "attended": 0, "left": []}, []),
    ],
)
def test_session_anomaly_is_reported_with_its_calculation(changed: Any, arithmetic: list[str]):
    anomalies = find_anomalies(kept(**changed), [kept(attended=100, unexcused=["a"])] * 3, LIMITS)
    for anomaly, expected in zip(anomalies, arithmetic, strict=True):
        assert expected in anomaly.sentence


def test_session_score_is_recomputed_from_log_despite_claim() -> None:
    state = worked().state
    true = state.work.score
    boasted = replace(state.work, score=replace(true, total=true.total + 7))
    figures = compute_figures(replace(state, work=boasted)).figures
    assert (figures.score_claimed, figures.score_reckoned) == (true.total + 7, true.total)
    assert 0 < figures.tasks_done <= figures.tasks_due


def test_csv_and_xlsx_exports_prevent_formula_injection() -> None:
    typed = ["=1+1", "+84", "-1", "@A1", "{=A1}", "a;=1+1", "http://a.vn", "007", "<r>&</r>"]
    book = sheets.as_xlsx([[*typed, -3]])
    *read, number = (
        CalamineWorkbook.from_filelike(io.BytesIO(book))
        .get_sheet_by_index(0, load_merged_cells=False)
        .to_python()[0]
    )
    assert ([value.strip() for value in read], number) == (typed, -3)
    assert b"<f" not in zipfile.ZipFile(io.BytesIO(book)).read("xl/worksheets/sheet1.xml")
    for mark in ",;":
        (row,) = csv.reader([sheets.as_csv([typed]).decode("utf-8-sig")], delimiter=mark)
        assert not [value for value in row if value.startswith(tuple("=+-@"))]


async def test_reported_session_appears_in_statistics_and_exports(pair: Pair, reported: Meeting):
    month = f"/api/officer/periods/{reported.state.starts_at.astimezone(VIETNAM):%Y-%m}/figures"
    async with await pair[1].officer() as officer:
        (row,) = ok(await officer.get(f"{CELL}/figures"))["sessions"]
        assert [row["figures"][name] for name in ("expected", "attended", "speakers")] == [6, 4, 1]
        assert row["anomalies"][0]["sentence"] == (
            "Dự họp 4/6 = 66,66%, dưới mức 85%. Trong số không dự, 2 đồng chí không tính vắng."
        )
        assert datetime.fromisoformat(row["anomalies"][0]["at"]) == reported.state.roll_at
        for path in (month, f"{DOSSIER}/figures"):
            assert ok(await officer.get(path))["sessions"] == [row]
        assert '"Sinh hoạt thường kỳ tháng 12",6,4,' in (await officer.get(f"{month}.csv")).text
        assert (await officer.get(f"{CELL}/figures.xlsx")).content.startswith(b"PK")
        wrong = await officer.get("/api/officer/periods/2026-13/figures")
        assert wrong.json()["code"] == "period_unknown"
        await standing(pair[1], "another", "none")
        assert ok(await officer.get(month))["sessions"] == []
        assert "Thử" not in (await officer.get(f"{month}.csv")).text


async def test_three_absences_in_a_row_are_told_only_to_a_reader_of_the_whole_cell(pair: Pair):
    m = meeting_of(pair[0]).gather("p02", "p03", "p04").wait(600).open().roll_call().wait(600)
    m.to_items().to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    cell = (Keyring.open(pair[0].config.keys_dir).installation_id, "cell1")
    for days, unexcused in ((30, ["member5", "member6"]), (60, ["member6"])):
        held_at = m.state.starts_at - timedelta(days=days)
        row = queries.UnsummarisedSession(f"s-{days}", *cell, "Chi bộ bản Thử", "Họp", held_at, 1)
        figures = kept(opened_at=held_at, unexcused=unexcused).model_dump(mode="json")
        await pair[1].services.database.write(queries.put, row, 1, figures)
    await delivered(pair, m)
    repeated = "Vắng không lý do ở cả 3 buổi gần nhất đã báo cáo: Đảng viên 06."
    absent = "Vắng không lý do: Đảng viên 05, Đảng viên 06."
    dossier = f"/api/officer/sessions/{SESSION}"
    async with await pair[1].officer() as officer:
        for assigned, grant in (("me", "none"), ("another", "session"), ("another", "cell")):
            await standing(pair[1], assigned, grant)
            for method, path in (("GET", "verdict"), ("POST", "verdict"), ("GET", "chapters")):
                shown = str(ok(await officer.request(method, f"{dossier}/{path}")))
                assert absent in shown
                assert (repeated in shown) == (grant != "session"), (grant, method, path)
