"""A member list may name its cells in a column, in headings or in the names of its sheets."""

import io
import unicodedata

import pytest
import xlsxwriter

from server.accounts.people.lists.party_cells import key_of
from tests.support.member_lists import findings, read

HEAD = "Họ tên;Điện thoại;Loại"
AN, BINH = "Lò Văn An;0912000001;chính thức", "Vi Thị Bình;0912000002;dự bị"
CUONG = "Hà Văn Cường;0912000003;chính thức"
SEVERAL = {
    "column": f"{HEAD};Chi bộ\n{AN};Nà Lầu\n{CUONG};Nà Lâu\n{BINH};CB NÀ LẦU",
    "merged column": f"{HEAD};Sinh hoạt tại chi bộ\n{AN};Nà Lầu\n{BINH};\n{CUONG};Nà Lâu",
    "unit": f"{HEAD};Đơn vị\n{AN};Chi bộ Nà Lầu\n{BINH};Chi bộ Nà Lầu\n{CUONG};Chi bộ Nà Lâu",
    "headings": f"{HEAD}\nI. Chi bộ Nà Lầu (2 đảng viên)\n{AN}\n{BINH}\nII. Chi bộ Nà Lâu\n{CUONG}",
    "numbered": f"TT;{HEAD}\n1;Chi bộ Nà Lầu\n1;{AN}\n2;{BINH}\n2;Chi bộ Nà Lâu\n1;{CUONG}",
    "repeated titles": f"DANH SÁCH ĐẢNG VIÊN CHI BỘ Nà Lầu NĂM 2026\n{HEAD}\n{AN}\n{BINH}\n"
    f"DANH SÁCH ĐẢNG VIÊN CHI BỘ Nà Lâu\n{HEAD}\n{CUONG}",
}


def names_by_cell(source: str | bytes) -> dict[str, list[str]]:
    reading = read(source)
    assert findings(reading) == []
    names: dict[str, list[str]] = {}
    for person in reading.people:
        assert person.place.cell
        names.setdefault(person.place.cell.key, []).append(person.name)
    return names


def assert_divided(source: str | bytes) -> None:
    assert names_by_cell(source) == {
        key_of("Nà Lầu"): ["Lò Văn An", "Vi Thị Bình"],
        key_of("Nà Lâu"): ["Hà Văn Cường"],
    }


@pytest.mark.parametrize("form", SEVERAL)
def test_list_of_several_cells_is_divided(form: str) -> None:
    assert_divided(SEVERAL[form])
    assert_divided(unicodedata.normalize("NFD", SEVERAL[form]))


@pytest.mark.parametrize("prefix", ["", "CB "])
def test_workbook_with_sheet_per_cell_is_divided(prefix: str) -> None:
    file = io.BytesIO()
    with xlsxwriter.Workbook(file) as book:
        for name, lines in {"Nà Lầu": (HEAD, AN, BINH), "Nà Lâu": (HEAD, CUONG)}.items():
            sheet = book.add_worksheet(prefix + name)
            for n, line in enumerate(lines):
                sheet.write_row(n, 0, line.split(";"))
    assert_divided(file.getvalue())


def test_signature_and_former_cell_name_no_second_cell() -> None:
    for source in (
        f"CHI BỘ NÀ LẦU\n{HEAD}\n{AN}\nT/M CHI BỘ;;Bí thư",
        f"{HEAD};Chi bộ\n{AN};bản Nà Lầu",
        f"{HEAD};Chi bộ cũ;Ghi chú\n{AN};Chi bộ Nà Lâu;Chi bộ Nà Lâu giới thiệu",
    ):
        assert list(names_by_cell(source).values()) == [["Lò Văn An"]], source
        assert len(read(source).places) == 1, source
