"""Reading the tables of an imported resolution as tasks."""

import docx
import pytest

from server.meeting.convening.resolution.outline import Outline
from tests.server.meeting.convening.outlines import (
    HEAD,
    add_table,
    read,
    read_word,
    shown,
)


def table_in_word(*rows: str) -> Outline:
    document = docx.Document()
    add_table(document, *rows)
    return read_word(document)


def table_pasted(*rows: str) -> Outline:
    return read("\n".join(rows).translate(str.maketrans("|", "\t", "<^")))


def tasks(outline: Outline) -> list[tuple[str, str | None, str | None]]:
    assert outline.doubts == {}
    return [(task.text, task.person, task.due) for task in outline.text.tasks]


@pytest.mark.parametrize(
    ("who", "person", "text", "noted"),
    [
        ("đồng chí HÀ THỊ MẾN", "men", "Làm đường", ""),
        ("Vi Văn Hoà", "hoa", "Làm đường", ""),
        ("Đ/c Mến", "men", "Làm đường", "được hiểu là đồng chí Hà Thị Mến"),
        (
            "Hà Thị Mến (Phó Bí thư)",
            "men",
            "Làm đường (Người thực hiện: Hà Thị Mến (Phó Bí thư))",
            "",
        ),
        ("Đ/c Bình", None, "Làm đường (Người thực hiện: Đ/c Bình)", "nhiều người"),
        ("Đ/c Mến, Hòa", None, "Làm đường (Người thực hiện: Đ/c Mến, Hòa)", "nhiều người"),
        ("Hà Thị Men", None, "Làm đường (Người thực hiện: Hà Thị Men)", "không khớp"),
        ("Chi đoàn", None, "Làm đường (Người thực hiện: Chi đoàn)", "không khớp"),
        ("", None, "Làm đường", ""),
    ],
)
def test_task_assignee_is_set_only_when_one_member_matches(
    who: str, person: str | None, text: str, noted: str
) -> None:
    outline = read(f"1. Việc.\n{HEAD}1\tLàm đường\t{who}\t31/01/2027")
    assert [(task.person, task.text) for task in outline.text.tasks] == [(person, text)]
    assert noted in "".join(outline.notes)
    assert bool(noted) == bool(outline.notes)


@pytest.mark.parametrize(
    ("when", "due", "noted"),
    [
        ("Trước ngày 05/01/2027", "2027-01-05", False),
        ("ngày 5 tháng 1 năm 2027", "2027-01-05", False),
        ("5.1.2027", "2027-01-05", False),
        ("15/01", "2027-01-15", True),
        ("15/12", None, True),
        ("31/02/2027", None, True),
        ("Tháng 1/2027", None, True),
        ("Từ 02/01 đến 15/01/2027", None, True),
        ("Thường xuyên", None, True),
    ],
)
def test_task_deadline_is_parsed_only_from_single_valid_date(
    when: str, due: str | None, noted: bool
) -> None:
    outline = read(f"1. Việc.\n{HEAD}1\tLàm đường\tHà Thị Mến\t{when}")
    (task,) = outline.text.tasks
    assert (task.due, when in task.text, bool(outline.notes)) == (due, due is None, noted)


@pytest.mark.parametrize(
    "draft",
    [f"1. Việc.\n{HEAD}1\tLàm đường\tHà Thị Mến\t", "1. Giao đồng chí Hà Thị Mến làm đường trước "],
)
@pytest.mark.parametrize(
    ("day", "note"),
    [
        ("15/01/2026", "Hạn 15/01/2026 ở trước ngày họp"),
        ("16/12/2026", "Hạn 16/12/2026 ở trước ngày họp"),
        ("17/12/2026", ""),
        ("15/01/2072", "Hạn 15/01/2072 cách ngày họp hơn năm năm"),
    ],
)
def test_deadline_that_the_vote_would_refuse_gets_a_note(draft: str, day: str, note: str) -> None:
    notes = read(draft + day).notes
    assert len(notes) == bool(note)
    assert note in "".join(notes)


def test_tasks_are_parsed_from_appendix_but_not_results_table() -> None:
    results = "Nhiệm vụ\tNgười thực hiện\tKết quả thực hiện\nSửa mương\tHà Thị Mến\tXong"
    outline = read(f"1. Việc.\n{results}\nT/M CHI BỘ\nPHỤ LỤC\n{HEAD}1\tLàm đường\t\t")
    assert shown(outline)[1:] == [" [] " + results.replace("\t", " | "), "[] PHỤ LỤC"]
    assert ([task.text for task in outline.text.tasks], outline.closing) == (
        ["Làm đường"],
        ["T/M CHI BỘ"],
    )


@pytest.mark.parametrize(
    ("heading", "cell"),
    [
        *((heading, "05/01/2027") for heading in ("Thời gian bắt đầu", "Từ ngày", "Ngày giao")),
        *((f"Người {role}", "Hà Thị Mến") for role in ("chỉ đạo", "kiểm tra", "giao", "phối hợp")),
        ("Kinh phí", "2 triệu"),
        ("Số tấn", "2.5"),
    ],
)
def test_first_day_and_supervisor_stay_in_task_text(heading: str, cell: str) -> None:
    outline = table_pasted(
        f"Nội dung|{heading}|Người thực hiện|Thời gian hoàn thành",
        f"Nạo mương|{cell}|Cà Văn Bình|28/02/2027",
    )
    assert tasks(outline) == [(f"Nạo mương ({heading}: {cell})", "binh", "2027-02-28")]
    assert (outline.questions, outline.notes) == ([], [])


@pytest.mark.parametrize(
    ("headings", "cells", "field", "values"),
    [
        ("Phụ trách|Thực hiện", "Hà Thị Mến|Cà Văn Bình", "person", ["men", "binh"]),
        ("Người nhận báo cáo|Người làm", "Hà Thị Mến|Chi đoàn", "person", ["men", None]),
        ("Đầu mối", "Hà Thị Mến", "person", ["men"]),
        ("Phụ trách|Thời gian|Thời hạn", "|5/1/2027|9/1", "due", ["2027-01-05", "2027-01-09"]),
        ("Phụ trách|Thời gian báo cáo", "|5/1/2027", "due", ["2027-01-05"]),
    ],
)
def test_rival_or_unknown_column_is_asked_about_and_not_guessed(
    headings: str, cells: str, field: str, values: list[str | None]
) -> None:
    outline = table_pasted(f"Nội dung|{headings}", f"Nạo mương|{cells}")
    ((text, person, due),), (question,) = tasks(outline), outline.questions
    assert (person, due, question.field) == (None, None, field)
    assert [option.values["t1"].value for option in question.options] == values
    assert all(cell in text for cell in cells.split("|"))


@pytest.mark.parametrize("table", [table_in_word, table_pasted])
def test_tasks_are_read_under_two_heading_rows_and_group_rows(table) -> None:
    outline = table(
        "BẢNG PHÂN CÔNG|<|<|<|<",
        "TT|Nội dung|Người thực hiện|Thời gian|<",
        "^|^|^|Bắt đầu|Kết thúc",
        "(1)|(2)|(3)|(4)|(5)",
        "I|Kinh tế|<|<|<",
        "1|Nạo mương|Hà Thị Mến|05/01/2027|15/01/2027",
        "II|Xã hội|<|<|<",
        "2|Sửa cầu|Cà Văn Bình||20/01/2027",
        "Tổng cộng|<|2 người||",
    )
    assert tasks(outline) == [
        ("Nạo mương (I Kinh tế; Thời gian Bắt đầu: 05/01/2027)", "men", "2027-01-15"),
        ("Sửa cầu (II Xã hội)", "binh", "2027-01-20"),
    ]
    assert [part.text for part in outline.text.parts] == ["BẢNG PHÂN CÔNG", "Tổng cộng 2 người"]
    assert (outline.questions, outline.notes) == ([], [])


def test_pasted_group_row_is_read_but_row_that_lacks_cell_is_flagged() -> None:
    outline = read(f"{HEAD}I. Kinh tế\n1\tNạo mương\tHà Thị Mến\t15/01/2027")
    assert tasks(outline) == [("Nạo mương (I. Kinh tế)", "men", "2027-01-15")]
    outline = table_pasted("Việc|Người làm|Người kiểm tra", "Nạo mương|Hà Thị Mến")
    assert tasks(outline) == []
    assert "lệch cột" in outline.notes[0]


def test_table_with_more_tasks_than_draft_holds_stays_table() -> None:
    outline = table_pasted("Việc|Người làm", *["Nạo mương|Hà Thị Mến"] * 51)
    assert (tasks(outline), len(outline.text.parts[0].rows or ())) == ([], 52)
    assert "không thành việc giao" in outline.notes[0]


def test_table_of_figures_keeps_its_merged_headings() -> None:
    outline = table_in_word("Chỉ tiêu|2026|<|2027", "^|Kế hoạch|Thực hiện|^", "Lúa|10|11|12")
    head, _, figures = outline.text.parts[0].rows or ()
    assert [(cell.columns, cell.rows) for cell in head] == [(1, 2), (2, 1), (1, 2)]
    assert ([cell.text for cell in figures], outline.notes) == (["Lúa", "10", "11", "12"], [])


def test_table_of_tasks_that_leaves_its_article_is_noted() -> None:
    text = f"Điều 1. Phân công\n{HEAD}1\tLàm đường\tHà Thị Mến\t31/01/2027"
    assert read(text).notes == []
    (note,) = read(f"{text}\nĐiều 2. Hiệu lực").notes
    assert "sau “Điều 1. Phân công…” được chuyển xuống cuối" in note
