"""A member list that names several cells, or another cell, needs a choice of cell."""

import unicodedata
from dataclasses import replace

import pytest

from server.accounts.people.lists import rows
from server.accounts.people.lists.sheets import sheets_of_text
from tests.support.desk import NOW, Desk

OPEN = "Chi bộ bản Nà Lầu"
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


def read(source: str | bytes, only: str = "") -> rows.ParsedList:
    return rows.read_list(source, NOW.date(), None, OPEN, only)


def names(reading: rows.ParsedList) -> list[str]:
    return [line.member.name if line.member else line.errors[0] for line in reading.lines]


def assert_divided(source: str | bytes) -> None:
    first, second = read(source).party_cells
    (refusal,) = names(read(source))
    assert f"2 chi bộ: “{first}”, “{second}”" in refusal
    assert (first[-6:], second[-6:]) == ("Nà Lầu", "Nà Lâu")
    assert names(read(source, first)) == ["Lò Văn An", "Vi Thị Bình"]
    assert names(read(source, second)) == ["Hà Văn Cường"]


@pytest.mark.parametrize("form", SEVERAL)
def test_list_of_several_cells_needs_cell_choice_before_import(form: str) -> None:
    assert_divided(SEVERAL[form])
    assert_divided(unicodedata.normalize("NFD", SEVERAL[form]))


@pytest.mark.parametrize("prefix", ["", "CB "])
def test_workbook_with_sheet_per_cell_needs_cell_choice(
    prefix: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    parts = {"Nà Lầu": f"{HEAD}\n{AN}\n{BINH}", "Nà Lâu": f"{HEAD}\n{CUONG}"}
    sheets = [replace(sheets_of_text(text)[0], name=prefix + n) for n, text in parts.items()]
    monkeypatch.setattr(rows, "sheets_of_file", lambda _: sheets)
    assert_divided(b"workbook")


def test_list_naming_only_current_cell_needs_no_choice() -> None:
    for source in (
        f"CHI BỘ NÀ LẦU\n{HEAD}\n{AN}\nT/M CHI BỘ;;Bí thư",
        f"{HEAD};Chi bộ\n{AN};bản Nà Lầu",
        f"{HEAD};Chi bộ cũ;Ghi chú\n{AN};Chi bộ Nà Lâu;Chi bộ Nà Lâu giới thiệu",
    ):
        assert names(read(source)) == ["Lò Văn An"], source


async def test_list_of_other_cell_is_imported_only_when_chosen(desk: Desk, cell_id: str):
    path, body = "/api/cells/{cell_id}/members/csv", {"text": f"Chi bộ Pá Có\n{HEAD}\n{AN}"}
    stopped = await desk("POST", path, body | {"without_wrong": True}, cell_id=cell_id)
    assert (stopped.written, stopped.cells) == (0, ["Chi bộ Pá Có"])
    assert "“Chi bộ Pá Có”" in stopped.lines[0].errors[0]
    chosen = await desk("POST", path, body | {"only_cell": "Chi bộ Pá Có"}, cell_id=cell_id)
    assert chosen.written == 1
