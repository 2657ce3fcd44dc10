"""Parsing a whole organisation's member list in each common layout."""

import io
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

import pytest
import xlsxwriter

from server.accounts.people.lists import organisation
from server.accounts.people.lists.organisation import Organisation, read_organisation
from server.accounts.people.lists.places import normalise_code
from server.ops.onboarding.sheets import template

TODAY = date(2026, 11, 2)
PERSON = "Họ và tên;Số điện thoại;Chức vụ;Loại"
HEAD = f"Đảng bộ xã;Đảng bộ cơ sở;Chi bộ;{PERSON}"
AN, BINH = "Lò Văn An;0912000001;Bí thư;CT", "Hà Thị Bình;0912000002;;CT"
CUC, DUNG = "Vàng Thị Cúc;0912000003;PBT;CT", "Cà Văn Dũng;0912000004;;DB"
EM = "Tòng Thị Em;0912000005;Bí thư chi bộ, trưởng bản;CT"
THA, TAU, SCHOOL = "Xã Mường Tha", "Xã Nà Tấu", "Đảng bộ Trường Nội trú"
EXPECTED = [
    ("Lò Văn An", "Mường Tha", "Nội trú", "1", "secretary"),
    ("Hà Thị Bình", "Mường Tha", "Nội trú", "1", ""),
    ("Vàng Thị Cúc", "Mường Tha", "Nội trú", "2", "deputy"),
    ("Cà Văn Dũng", "Mường Tha", "", "1", ""),
    ("Tòng Thị Em", "Nà Tấu", "", "1", "secretary"),
]
EVERY_ROW = f"""{HEAD}
{THA};{SCHOOL};Chi bộ 1;{AN}
{THA};{SCHOOL};Chi bộ 1;{BINH}
{THA};{SCHOOL};Chi bộ 2;{CUC}
{THA};;Chi bộ 1;{DUNG}
{TAU};;Chi bộ 1;{EM}"""
FILLED_DOWN = f"""{HEAD}
{THA};{SCHOOL};Chi bộ 1;{AN}
;;nt;{BINH}
;;Chi bộ 2;{CUC}
;Trực thuộc;Chi bộ 1;{DUNG}
{TAU};;Chi bộ 1;{EM}"""
HEADINGS = f"""TỈNH ỦY ĐIỆN BIÊN
DANH SÁCH ĐẢNG VIÊN
{PERSON}
I. ĐẢNG BỘ XÃ MƯỜNG THA (4 đảng viên)
1. {SCHOOL}
Chi bộ 1
{AN}
{BINH}
Chi bộ 2
{CUC}
2. Các chi bộ trực thuộc
Chi bộ 1
{DUNG}
II. Xã Nà Tấu
Chi bộ 1
{EM}
Tổng cộng: 5"""


def workbook(sheets: dict[str, str], merged: Sequence[tuple[str, str]] = ()) -> bytes:
    file = io.BytesIO()
    with xlsxwriter.Workbook(file, {"in_memory": True}) as book:
        for name, text in sheets.items():
            sheet = book.add_worksheet(name)
            for line, row in enumerate(text.splitlines()):
                sheet.write_row(line, 0, row.split(";"))
            for cells, value in merged:
                sheet.merge_range(cells, value)
    return file.getvalue()


def read(source: str | bytes, *, officers: bool = False) -> Organisation:
    data = source.encode() if isinstance(source, str) else source
    return read_organisation(data, TODAY, officers=officers)


def errors(parsed: Organisation) -> list[tuple[str, int, str]]:
    wrong = (finding for finding in parsed.findings if finding.severity == "error")
    return [(error.source.sheet, error.source.line, error.text) for error in wrong]


def without_commune(rows: Sequence[str]) -> str:
    return "\n".join(row.partition(";")[2] for row in rows)


ROWS = EVERY_ROW.splitlines()
MERGED = workbook(
    {"Sheet1": FILLED_DOWN.replace("Trực thuộc", "").replace(";nt;", ";;")},
    [("A2:A5", THA), ("B2:B4", SCHOOL), ("C2:C3", "Chi bộ 1")],
)
BY_SHEET = workbook(
    {"Mường Tha": without_commune(ROWS[:5]), "Nà Tấu": without_commune([ROWS[0], ROWS[5]])}
)


@pytest.mark.parametrize(
    "source",
    [EVERY_ROW, FILLED_DOWN, HEADINGS, MERGED, BY_SHEET],
    ids=["every row", "filled down", "headings", "merged", "a sheet for each commune"],
)
def test_every_list_layout_assigns_members_to_right_cell(source: str | bytes) -> None:
    parsed = read(source)
    assert errors(parsed) == []
    for person, (name, commune, base, cell, office) in zip(parsed.people, EXPECTED, strict=True):
        assert (person.name, person.office) == (name, office)
        assert person.place.commune.name.casefold().endswith(commune.casefold())
        assert (person.place.base.name[-7:] if person.place.base else "") == base
        assert person.place.cell.name == f"Chi bộ {cell}"
    assert sum(place.cell is not None for place in parsed.places) == 4


TITLES = {
    "secretary": "Bí thư-Trưởng bản|BTCB, TB|Q. Bí thư|Bí thư thôn|ĐUV, Bí thư CB|Bí thư (chi bộ)"
    "|Trưởng thôn (Bí thư)|Bí thư (kiêm trưởng bản)|Bí thư thôn Đoàn Kết|Bí thư - Đảng ủy viên",
    "deputy": "P.Bí thư|P-BT|Phó bí thư phụ trách|PBT, Bí thư chi đoàn|Phó bí thư (nguyên bí thư)",
    "": "Bí thư chi đoàn|Nguyên bí thư|Bí thư Đảng ủy xã|Bí thư (chi đoàn)|Bí thư - Đoàn xã"
    "|Phó bí thư (Đảng ủy)|BT đoàn thôn|Trưởng bản",
    "unclear": "Bí thư (đã nghỉ)|Bí thư chi bộ (2020-2022)|Bí thư xã|BTCĐ|Bí thư (hội nông dân)"
    "|Phụ trách chi bộ",
}


@pytest.mark.parametrize("office", TITLES)
def test_title_gives_the_cells_office_or_a_question(office: str) -> None:
    for title in TITLES[office].split("|"):
        parsed = read(f"{HEAD}\n{THA};;Chi bộ 1;{AN.replace('Bí thư', title)}")
        assert parsed.people[0].office == office, title
        assert list(parsed.unclear_offices) == [title] * (office == "unclear")


def test_import_reads_only_officers_with_officers_flag_else_only_members() -> None:
    text = f"{EVERY_ROW}\n{TAU};;;Mùa A Phong;0912000009;Cán bộ theo dõi;"
    (officer,) = read(text, officers=True).people
    assert (officer.name, str(officer.place)) == ("Mùa A Phong", TAU)
    assert [person.name for person in read(text).people] == [row[0] for row in EXPECTED]


@pytest.mark.parametrize("written", ["04.001.002.000.012", "4001002000012", "04 001 002 000 012"])
def test_organisation_code_spellings_normalise_to_one_form(written: str) -> None:
    assert normalise_code(written) == "04.001.002.000.012"


def test_import_error_names_sheet_and_line() -> None:
    head = f"Chi bộ;Mã chi bộ;{PERSON}"
    first = f"{head}\nChi bộ thôn 1;14.001.000.000.001;{AN}\nChi bộ xóm 1;;{BINH}"
    second = f"{head}\nChi bộ 1;14001000000001;{CUC}\nChi bộ 2;1,4E+13;{DUNG.replace('0912', 'x')}"
    reported = errors(read(workbook({THA: first, TAU: second})))
    causes = ["Không phân biệt", "đã ghi cho Chi bộ thôn 1", "rút gọn mã", "Số điện thoại"]
    assert [error[:2] for error in reported] == [(THA, 3), (TAU, 2), (TAU, 3), (TAU, 3)]
    assert all(cause in error[2] for cause, error in zip(causes, reported, strict=True))


def test_file_over_row_limit_is_refused_not_truncated(monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(organisation, "MAX_ROWS", 4)
    monkeypatch.setattr(organisation, "LIMITS", replace(organisation.LIMITS, rows=5))
    for source in (EVERY_ROW, BY_SHEET):
        ((_, _, sentence),) = errors(read(source))
        assert sentence.startswith("Tệp quá lớn")


def test_import_template_has_header_and_no_members() -> None:
    assert errors(read(template())) == [("", 0, "Danh sách không có dòng nào để nhập.")]


@pytest.mark.parametrize("column", range(3))
def test_total_and_signature_rows_are_not_parsed_as_organisations(column: int) -> None:
    listed = f"{EVERY_ROW}\nCộng Hòa"
    ends = ["Tổng cộng: 5 đồng chí", "Cộng xã Nà Tấu", "TỔNG", "Người lập biểu", "Ghi chú: họp bù"]
    ends += ["T/M BAN TỔ CHỨC", "Nà Tấu, ngày 02 tháng 11 năm 2026"]
    ended = "\n".join([listed, *(";" * column + footer for footer in ends)])
    places = read_organisation(ended.encode(), TODAY).places
    assert places == read_organisation(listed.encode(), TODAY).places
    assert "Cộng Hòa" in map(str, places)


@pytest.mark.parametrize("row", [HEAD, "Toàn tỉnh", ";;Toàn xã: 5 đồng chí"])
def test_repeated_header_or_total_is_not_parsed_as_organisation(row: str) -> None:
    assert read(f"{EVERY_ROW}\n{row}").places == read(EVERY_ROW).places


@pytest.mark.parametrize("place", ["#N/A;;Chi bộ 1", f"{THA};#REF!;Chi bộ 1", f"{THA};;#NAME?"])
def test_formula_error_as_organisation_name_is_refused(place: str) -> None:
    ((_, line, sentence),) = errors(read(f"{HEAD}\n{THA};;Chi bộ 1;{AN}\n{place};{BINH}"))
    assert line == 3
    assert "công thức" in sentence


DATED = (
    "Xã;Chi bộ;Họ và tên;Điện thoại;Ngày vào Đảng;Ngày chính thức\nNà Tấu;1;Lò Văn An;0912000001"
)


@pytest.mark.parametrize("dates", ["38386;38751", "38386.0;38751.5", "2005/02/03;2006.2.3"])
def test_day_numbers_and_year_first_dates_are_read(dates: str) -> None:
    parsed = read(f"{DATED};{dates}")
    assert parsed.people[0].details == {
        "kind": "official",
        "admitted_on": date(2005, 2, 3),
        "official_on": date(2006, 2, 3),
    }
    assert any("03/02/2005" in note for note in parsed.notes) == dates.startswith("38386")


@pytest.mark.parametrize("others", ["", "\nNà Tấu;1;Hà Thị Bình;0912000002;3/2/2005;3/2/2006"])
def test_unreadable_date_is_named_when_the_standing_depends_on_it(others: str) -> None:
    (finding,) = read(f"{DATED};3/2/2025;3/2/26{others}").findings
    assert finding.severity == "error"
    assert "“3/2/26”" in finding.text
