import csv
import io
import time
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from server.accounts.people.lists.cells import CIRCUMSTANCES, FLAGS, KINDS, TEMPORARY
from server.ops.onboarding.own_cell import MAX_LINES
from tests.support.desk import Desk
from tests.support.member_lists import TODAY, findings, load, read
from voting.eligibility import Circumstance

pytestmark = pytest.mark.slow

HEADER = "họ tên;điện thoại;loại;miễn;đình chỉ;nơi;hoàn cảnh"
GOOD = f"""{HEADER}
Lò Văn An;0912 000 001;chính thức;;;;làm việc xa nơi cư trú
Vi Thị Bình;0912000002;Dự bị;x;;tạm thời nơi khác;
Hà Văn Cường;+84912000003;chính thức;không;có;;ở nước ngoài
"""


async def roster(desk: Desk, own_cell: str) -> list[Any]:
    return (await desk("GET", "/api/cells/{cell_id}/members", cell_id=own_cell)).members


async def test_import_preview_shows_all_lines_and_writes_nothing(desk: Desk, own_cell: str) -> None:
    shown = await load(desk, own_cell, GOOD, preview=True)
    added = [row.source for row in shown.findings if row.severity == "changed"]
    assert [(source.line, source.name) for source in added] == [
        (2, "Lò Văn An"),
        (3, "Vi Thị Bình"),
        (4, "Hà Văn Cường"),
    ]
    assert await roster(desk, own_cell) == []


async def test_roster_import_is_idempotent(desk: Desk, own_cell: str) -> None:
    assert (await load(desk, own_cell, GOOD)).counts["members"] == 3
    first = await roster(desk, own_cell)
    assert (await load(desk, own_cell, "\ufeff" + GOOD.replace("\n", "\r\n"))).counts[
        "unchanged"
    ] == 3
    assert await roster(desk, own_cell) == first
    binh = next(m for m in first if m.name == "Vi Thị Bình")
    assert (binh.kind, binh.exempt, binh.temporary) == ("probationary", True, "elsewhere")
    cuong = next(m for m in first if m.name == "Hà Văn Cường")
    assert (cuong.exempt, cuong.suspended, cuong.circumstance) == (False, True, "abroad")


async def test_import_keeps_existing_email_and_skips_invalid_one(desk: Desk, own_cell: str) -> None:
    text = "họ tên;sđt;loại;Địa chỉ email\nLò Văn An;0912000001;ct;an@example.vn\n"
    assert (await load(desk, own_cell, text)).counts["members"] == 1
    assert not (await load(desk, own_cell, GOOD)).has_errors
    assert (await roster(desk, own_cell))[0].email == "an@example.vn"
    shown = await load(desk, own_cell, text.replace("an@example", "an@@example"))
    assert not shown.has_errors
    assert "Bỏ qua địa chỉ e-mail chưa đúng: an@@example.vn." in shown.notes


async def test_invalid_line_aborts_import_and_all_errors_are_listed(desk: Desk, own_cell: str):
    wrong = GOOD + "=HYPERLINK();09;đảng viên;có lẽ;;sao Hỏa;bận\nLò Văn An;0912000001;ct;;;;\n"
    shown = await load(desk, own_cell, wrong)
    assert [row.source.line for row in shown.findings if row.severity == "error"] == [5] * 6 + [6]
    assert findings(shown)[-1] == "Số điện thoại này đã có ở dòng 2."
    assert await roster(desk, own_cell) == []


async def test_import_updates_member_and_keeps_omitted_fields(desk: Desk, own_cell: str) -> None:
    body = {
        "name": "Lò Văn An",
        "phone": "0912000001",
        "kind": "probationary",
        "honour": "Huy hiệu 50 năm tuổi Đảng",
        "detained": True,
    }
    await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=own_cell)
    assert (await load(desk, own_cell, GOOD)).counts["corrected"] == 1
    an = next(m for m in await roster(desk, own_cell) if m.name == "Lò Văn An")
    assert (an.kind, an.honour, an.detained) == ("official", "Huy hiệu 50 năm tuổi Đảng", True)


async def test_import_without_status_columns_keeps_member_status(desk: Desk, own_cell: str) -> None:
    await load(desk, own_cell, GOOD)
    before = await roster(desk, own_cell)
    names = "họ tên;sđt;loại\n" + "".join(f"{m.name};{m.phone};{m.kind}\n" for m in before)
    names = names.replace("official", "ct").replace("probationary", "db")
    assert (await load(desk, own_cell, names)).counts["unchanged"] == 3
    assert await roster(desk, own_cell) == before
    not_exempt = GOOD.replace(";x;", ";;")
    assert (await load(desk, own_cell, not_exempt)).counts["corrected"] == 1


async def test_imported_phone_of_other_member_is_line_error(desk: Desk, own_cell: str) -> None:
    body = {"name": "Quàng Thị Dung", "phone": "0912000002", "kind": "official"}
    await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=own_cell)
    shown = await load(desk, own_cell, GOOD, preview=True)
    assert [row.source.line for row in shown.findings if row.severity == "error"] == [3]
    assert "Quàng Thị Dung" in findings(shown)[0]
    assert (await load(desk, own_cell, GOOD)).has_errors
    assert len(await roster(desk, own_cell)) == 1


@pytest.mark.parametrize(
    ("text", "part"),
    [
        ("", "không có dòng nào"),
        (HEADER, "không có dòng nào"),
        (HEADER + ";họ tên\nLò Văn An;0912000001", "có hai lần"),
        ("tuổi;điện thoại\n40;0912000001", "Chưa thấy dòng tên cột"),
        (HEADER + '\n"Lò Văn An;0912000001;ct', "không đọc được"),
        (HEADER + "\n" + "Lò Văn An;0912000001;ct\n" * (MAX_LINES + 1), "hơn 300 người"),
        (HEADER + "\n" + "x" * 200_000, "không đọc được"),
        (HEADER + "\nLò Văn An;0912000001;ct;;;;;thừa", "nhiều ô hơn số cột"),
    ],
)
async def test_malformed_csv_is_refused_with_explanation(
    desk: Desk, own_cell: str, text: str, part: str
) -> None:
    shown = await load(desk, own_cell, text)
    (error,) = findings(shown)
    assert part in error
    assert await roster(desk, own_cell) == []


def test_every_member_circumstance_has_csv_label() -> None:
    assert set(CIRCUMSTANCES.values()) == set(Circumstance)


LETTERS = "aăâbcdđeêghiklmnoôơpqrstuưvxyáàảãạ"
WORD = st.text(LETTERS, min_size=1, max_size=7)
PERSON = st.fixed_dictionaries(
    {
        "name": st.lists(WORD, min_size=2, max_size=4).map(lambda words: " ".join(words).title()),
        "kind": st.sampled_from(sorted(KINDS)),
        "exempt": st.sampled_from(sorted(FLAGS)),
        "suspended": st.sampled_from(sorted(FLAGS)),
        "temporary": st.sampled_from(sorted(TEMPORARY)),
        "circumstance": st.sampled_from(sorted(CIRCUMSTANCES)),
    }
)
TITLES = {
    "name": "Họ và tên",
    "phone": "ĐIỆN THOẠI",
    "kind": "loại",
    "exempt": "Miễn",
    "suspended": "đình chỉ",
    "temporary": "Nơi",
    "circumstance": "Hoàn cảnh",
}


@given(
    people=st.lists(PERSON, min_size=1, max_size=8),
    order=st.permutations(list(TITLES)),
    delimiter=st.sampled_from(";,\t"),
    bom=st.booleans(),
    newline=st.sampled_from(["\n", "\r\n"]),
    quoting=st.sampled_from([csv.QUOTE_ALL, csv.QUOTE_MINIMAL]),
)
def test_roster_round_trips_in_any_csv_dialect(
    people: list[dict[str, str]],
    order: list[str],
    delimiter: str,
    bom: bool,
    newline: str,
    quoting: Any,
) -> None:
    out = io.StringIO()
    writer = csv.writer(out, delimiter=delimiter, lineterminator=newline, quoting=quoting)
    writer.writerow([TITLES[field] for field in order])
    for n, person in enumerate(people):
        writer.writerow([{**person, "phone": f"09120000{n:02d}"}[field] for field in order])
    parsed = read("\ufeff" * bom + out.getvalue())
    assert findings(parsed) == []
    for n, (listed, person) in enumerate(zip(parsed.people, people, strict=True)):
        assert listed.source.line == n + 2
        assert (listed.name, listed.phone) == (person["name"], f"09120000{n:02d}")
        assert listed.details == {
            "kind": KINDS[person["kind"]],
            "exempt": FLAGS[person["exempt"]],
            "suspended": FLAGS[person["suspended"]],
            "temporary": TEMPORARY[person["temporary"]],
            "circumstance": CIRCUMSTANCES[person["circumstance"]],
        }


def test_csv_with_too_many_columns_is_refused_quickly() -> None:
    began = time.thread_time()
    (error,) = findings(read(";" * 200_000 + "sdt;" * 1500))
    assert time.thread_time() - began < 0.7  # guards against quadratic header matching
    assert "Chưa thấy dòng tên cột" in error


@given(st.text())
def test_arbitrary_text_parses_to_lines_with_member_or_errors(text: str) -> None:
    reading = read(text)
    assert reading.people or reading.findings


@given(st.text(), st.text(";,\t\n\"' 0123456789chínhtứdụ"))
def test_arbitrary_rows_after_valid_header_yield_either_member_or_errors(first: str, second: str):
    reading = read(f"{HEADER}\n{first}\n{second}")
    refused = {row.source.line for row in reading.findings if row.severity == "error"}
    assert refused.isdisjoint(person.source.line for person in reading.people)


@pytest.mark.parametrize(
    ("official", "expected"),
    [
        ("00/01/1900", None),
        ("30/12/1899", None),
        ("12/2026", ("probationary", "None")),
        ("ngày 3 tháng 12 năm 2026", ("probationary", "None")),
        ("ngày 3 tháng 10 năm 2026", ("official", "2026-10-03")),
        ("2026-10-03T00:00:00", ("official", "2026-10-03")),
    ],
)
def test_only_a_real_past_day_makes_a_member_official(official: str, expected: object) -> None:
    head = "Họ tên;SĐT;Ngày vào Đảng;Ngày chính thức\nLò Văn An;0912000001;1/2/2000;1/2/2001"
    listed = read(f"{head}\nVi Thị Bình;0912000002;3/10/2025;{official}").people
    details = listed[1].details if len(listed) == 2 else None
    assert (details and (details["kind"], str(details.get("official_on")))) == expected


@pytest.mark.parametrize("phone", ["0912000001", ""])
async def test_preview_names_what_an_old_list_undoes(desk: Desk, own_cell: str, phone: str) -> None:
    old = f"họ tên;sđt;loại\nLò Văn An;{phone};dự bị"
    await load(desk, own_cell, old)
    (member,) = await roster(desk, own_cell)
    for change, note in (
        ({"kind": "official"}, "Đang là đảng viên chính thức"),
        ({"left_at": TODAY, "left_reason": "died"}, "từ 02/11/2026 (lý do: từ trần)"),
    ):
        body = member.model_dump(include={"name", "phone", "kind"}) | change
        await desk("PUT", "/api/members/{member_id}", body, member_id=member.id)
        assert note in findings(await load(desk, own_cell, old, preview=True), "note")[-1]
