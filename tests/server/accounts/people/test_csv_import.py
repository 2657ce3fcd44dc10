import csv
import io
import time
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from server.accounts.people.lists.cells import CIRCUMSTANCES, FLAGS, KINDS, TEMPORARY
from server.accounts.people.lists.rows import MAX_LINES, ParsedLine, read_list
from tests.support.desk import NOW, Desk
from voting.eligibility import Circumstance

pytestmark = pytest.mark.slow

TODAY = NOW.date()
HEADER = "họ tên;điện thoại;loại;miễn;đình chỉ;nơi;hoàn cảnh"
GOOD = f"""{HEADER}
Lò Văn An;0912 000 001;chính thức;;;;làm việc xa nơi cư trú
Vi Thị Bình;0912000002;Dự bị;x;;tạm thời nơi khác;
Hà Văn Cường;+84912000003;chính thức;không;có;;ở nước ngoài
"""


def parse(source: str | bytes) -> list[ParsedLine]:
    return read_list(source, TODAY).lines


async def load(desk: Desk, cell_id: str, text: str, *, preview: bool = False) -> Any:
    path = "/api/cells/{cell_id}/members/csv" + ("/preview" if preview else "")
    return await desk("POST", path, {"text": text}, cell_id=cell_id)


async def roster(desk: Desk, cell_id: str) -> list[Any]:
    return (await desk("GET", "/api/cells/{cell_id}/members", cell_id=cell_id)).members


async def test_import_preview_shows_all_lines_and_writes_nothing(desk: Desk, cell_id: str) -> None:
    shown = await load(desk, cell_id, GOOD, preview=True)
    assert (shown.errors, shown.written) == (0, 0)
    assert [(line.line, line.name) for line in shown.lines] == [
        (2, "Lò Văn An"),
        (3, "Vi Thị Bình"),
        (4, "Hà Văn Cường"),
    ]
    assert await roster(desk, cell_id) == []


async def test_roster_import_is_idempotent(desk: Desk, cell_id: str) -> None:
    assert (await load(desk, cell_id, GOOD)).written == 3
    first = await roster(desk, cell_id)
    assert (await load(desk, cell_id, "\ufeff" + GOOD.replace("\n", "\r\n"))).written == 0
    assert await roster(desk, cell_id) == first
    binh = next(m for m in first if m.name == "Vi Thị Bình")
    assert (binh.kind, binh.exempt, binh.temporary) == ("probationary", True, "elsewhere")
    cuong = next(m for m in first if m.name == "Hà Văn Cường")
    assert (cuong.exempt, cuong.suspended, cuong.circumstance) == (False, True, "abroad")


async def test_import_keeps_existing_email_and_skips_invalid_one(desk: Desk, cell_id: str) -> None:
    text = "họ tên;sđt;loại;Địa chỉ email\nLò Văn An;0912000001;ct;an@example.vn\n"
    assert (await load(desk, cell_id, text)).written == 1
    assert (await load(desk, cell_id, GOOD)).errors == 0
    assert (await roster(desk, cell_id))[0].email == "an@example.vn"
    shown = await load(desk, cell_id, text.replace("an@example", "an@@example"))
    assert shown.errors == 0
    assert "Bỏ qua địa chỉ e-mail chưa đúng: an@@example.vn." in shown.notes


async def test_invalid_line_aborts_import_and_all_errors_are_listed(desk: Desk, cell_id: str):
    wrong = GOOD + "=HYPERLINK();09;đảng viên;có lẽ;;sao Hỏa;bận\nLò Văn An;0912000001;ct;;;;\n"
    shown = await load(desk, cell_id, wrong)
    assert (shown.errors, shown.written) == (2, 0)
    assert len(shown.lines[3].errors) == 6
    assert shown.lines[4].errors == ["Số điện thoại này đã có ở dòng 2."]
    assert await roster(desk, cell_id) == []


async def test_import_updates_member_and_keeps_omitted_fields(desk: Desk, cell_id: str) -> None:
    body = {
        "name": "Lò Văn An",
        "phone": "0912000001",
        "kind": "probationary",
        "honour": "Huy hiệu 50 năm tuổi Đảng",
        "detained": True,
    }
    await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=cell_id)
    assert (await load(desk, cell_id, GOOD)).written == 3
    an = next(m for m in await roster(desk, cell_id) if m.name == "Lò Văn An")
    assert (an.kind, an.honour, an.detained) == ("official", "Huy hiệu 50 năm tuổi Đảng", True)


async def test_import_without_status_columns_keeps_member_status(desk: Desk, cell_id: str) -> None:
    await load(desk, cell_id, GOOD)
    before = await roster(desk, cell_id)
    names = "họ tên;sđt;loại\n" + "".join(f"{m.name};{m.phone};{m.kind}\n" for m in before)
    names = names.replace("official", "ct").replace("probationary", "db")
    assert (await load(desk, cell_id, names)).written == 0
    assert await roster(desk, cell_id) == before
    assert (await load(desk, cell_id, GOOD.replace(";x;", ";;"))).written == 1  # says: not exempt


async def test_imported_phone_of_other_member_is_line_error(desk: Desk, cell_id: str) -> None:
    body = {"name": "Quàng Thị Dung", "phone": "0912000002", "kind": "official"}
    await desk("POST", "/api/cells/{cell_id}/members", body, cell_id=cell_id)
    shown = await load(desk, cell_id, GOOD, preview=True)
    assert [line.line for line in shown.lines if line.errors] == [3]
    assert "Quàng Thị Dung" in shown.lines[1].errors[0]
    assert (await load(desk, cell_id, GOOD)).written == 0
    assert len(await roster(desk, cell_id)) == 1


@pytest.mark.parametrize(
    ("text", "part"),
    [
        ("", "không có dòng nào"),
        (HEADER, "không có dòng nào"),
        ("họ tên;loại\nLò Văn An;ct", "Chưa có số điện thoại"),
        (HEADER + ";họ tên\nLò Văn An;0912000001", "có hai lần"),
        ("tuổi;điện thoại\n40;0912000001", "Chưa thấy dòng tên cột"),
        (HEADER + '\n"Lò Văn An;0912000001;ct', "không đọc được"),
        (HEADER + "\n" + "Lò Văn An;0912000001;ct\n" * (MAX_LINES + 1), "quá nhiều dòng"),
        (HEADER + "\n" + "x" * 200_000, "không đọc được"),
        (HEADER + "\nLò Văn An;0912000001;ct;;;;;thừa", "nhiều ô hơn số cột"),
    ],
)
async def test_malformed_csv_is_refused_with_explanation(
    desk: Desk, cell_id: str, text: str, part: str
) -> None:
    shown = await load(desk, cell_id, text)
    assert (shown.errors, shown.written) == (1, 0)
    assert part in shown.lines[0].errors[0]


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
    parsed = parse("\ufeff" * bom + out.getvalue())
    assert [line.line for line in parsed] == list(range(2, len(people) + 2))
    for n, (line, person) in enumerate(zip(parsed, people, strict=True)):
        assert line.errors == ()
        assert line.member is not None
        assert line.member.model_dump() == {
            "effective_on": None,
            "name": person["name"],
            "phone": f"09120000{n:02d}",
            "email": None,
            "admitted_on": None,
            "official_on": None,
            "transferred_to": "",
            "kind": KINDS[person["kind"]],
            "exempt": FLAGS[person["exempt"]],
            "suspended": FLAGS[person["suspended"]],
            "detained": False,
            "temporary": TEMPORARY[person["temporary"]],
            "circumstance": CIRCUMSTANCES[person["circumstance"]],
            "honour": "",
            "left_at": None,
            "revision": None,
            "left_reason": None,
        }


def test_csv_with_too_many_columns_is_refused_quickly() -> None:
    began = time.thread_time()
    (line,) = parse(";" * 200_000 + "sdt;" * 1500)
    assert time.thread_time() - began < 0.7  # guards against quadratic header matching
    assert line.errors == ("Danh sách có quá nhiều cột: tối đa 100.",)


@given(st.text())
def test_arbitrary_text_parses_to_lines_with_member_or_errors(text: str) -> None:
    for line in parse(text):
        assert line.errors or line.member


@given(st.text(), st.text(";,\t\n\"' 0123456789chínhtứdụ"))
def test_arbitrary_rows_after_valid_header_yield_either_member_or_errors(first: str, second: str):
    for line in parse(f"{HEADER}\n{first}\n{second}"):
        assert (line.member is None) == bool(line.errors)
        assert line.line >= 1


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
    member = parse(f"{head}\nVi Thị Bình;0912000002;3/10/2025;{official}")[1].member
    assert (member and (member.kind, str(member.official_on))) == expected


@pytest.mark.parametrize("phone", ["0912000001", ""])
async def test_preview_names_what_an_old_list_undoes(desk: Desk, cell_id: str, phone: str) -> None:
    path = "/api/cells/{cell_id}/members/csv"
    old = {"text": f"họ tên;sđt;loại\nLò Văn An;{phone};dự bị", "notes_shown": True}
    await desk("POST", path, old, cell_id=cell_id)
    (member,) = await roster(desk, cell_id)
    for change, note in (
        ({"kind": "official"}, "Đang là đảng viên chính thức"),
        ({"left_at": TODAY, "left_reason": "died"}, "từ 02/11/2026 (lý do: từ trần)"),
    ):
        body = member.model_dump(include={"name", "phone", "kind"}) | change
        await desk("PUT", "/api/members/{member_id}", body, member_id=member.id)
        (line,) = (await desk("POST", f"{path}/preview", old, cell_id=cell_id)).lines
        assert note in line.notes[-1]
