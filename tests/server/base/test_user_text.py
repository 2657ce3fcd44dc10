"""Tests the cleaning of text that users paste from Word."""

import pytest
from pydantic import ValidationError

from server.base.user_text import one_line, paragraphs, without_number
from server.session.law.requests import Conclude, ProposeMotion

PASTED = (
    "Thông qua nghi\u0323 quy\u00ade\u0302\u0301t:\r\n"
    "\uf0b7\tLàm đường\u00a0nước sạch;\v-  Góp\u200b công.\r\n"
)
TIDY = "Thông qua nghị quyết:\n- Làm đường nước sạch;\n- Góp công."


def test_invisible_characters_are_removed_from_pasted_text() -> None:
    assert one_line("Nghị quy\u00adết\u00a0số\t12\n\ufeff") == "Nghị quyết số 12"
    assert one_line(PASTED) == "Thông qua nghị quyết: - Làm đường nước sạch; - Góp công."


def test_paragraph_cleanup_keeps_meaningful_line_breaks() -> None:
    assert paragraphs(PASTED) == TIDY
    assert paragraphs("Một\n\n\n\n  Hai  ") == "Một\n\nHai"


@pytest.mark.parametrize(
    ("pasted", "kept"),
    [
        ("2. Kết quả tháng trước", "Kết quả tháng trước"),
        ("3) Nước sạch", "Nước sạch"),
        ("IV. Nước sạch", "Nước sạch"),
        ("b) Nước sạch", "Nước sạch"),
        ("• Nước sạch", "Nước sạch"),
        ("1.2. Nước sạch", "Nước sạch"),
        ("Mục 2: Kết quả", "Kết quả"),
        ("2. MỤC 2a. Kết quả", "Kết quả"),
        ("- Nội dung thứ hai: Kết quả", "Kết quả"),
        ("Phần II – Kết quả", "Kết quả"),
        ("2/ Thông tin", "Thông tin"),
        ("3.Đảng phí", "Đảng phí"),
        ("IV- Thông qua;", "Thông qua"),
        ("II.Đảng phí", "Đảng phí"),
        ("4 - Ý kiến", "Ý kiến"),
        ("(5) Bế mạc", "Bế mạc"),
        ("c. Bế mạc", "Bế mạc"),
        ("-Bế mạc", "Bế mạc"),
        ("2. 30 hộ nghèo", "30 hộ nghèo"),
        ("2026, năm của bản", "2026, năm của bản"),
        ("12.5 triệu đồng cho đường", "12.5 triệu đồng cho đường"),
        ("3 việc tháng tới", "3 việc tháng tới"),
        ("V. I. Lênin với giai cấp nông dân", "V. I. Lênin với giai cấp nông dân"),
        ("V.I. Lênin với giai cấp nông dân", "V.I. Lênin với giai cấp nông dân"),
        ("1. ", "1. "),
    ],
)
def test_list_number_is_stripped_from_heading(pasted: str, kept: str) -> None:
    assert without_number(pasted) == kept


@pytest.mark.parametrize(
    "title",
    [
        "3.5 tấn thóc",
        "2/9 ở bản",
        "2-3 hộ",
        "1 - 2 hộ",
        "-5% hộ nghèo",
        "V/v thu quỹ",
        "X-quang",
        "Mục 2.1 của quy chế",
        "Mục tiêu 2: giảm nghèo",
        "5S ở trường",
        "20/11: thăm trường",
        "3-D",
        "V.Lênin",
        "✓ Đã xong",
        "A. Lăng Nhơn báo cáo",
    ],
)
def test_leading_figure_or_initial_is_not_stripped_as_list_marker(title: str) -> None:
    assert without_number(title) == title


@pytest.mark.parametrize(
    ("pasted", "kept"),
    [
        ("giảm \uf0b3 2%, \uf0b1 5%, 25\uf0b0C \uf0e0 xong", "giảm ≥ 2%, ± 5%, 25°C → xong"),
        ("\uf0a3 3 hộ\n\uf02d5 độ", "≤ 3 hộ\n−5 độ"),
        ("\uf0fc\tMương\n\uf0fb\tCầu", "✓ Mương\n✗ Cầu"),
        ("xã \uf0ab bản \ue123", "xã \ufffd bản \ufffd"),  # ↔ or ★; no known font
        ("2025\x1e2030 \U0001fae9", "2025-2030 \U0001fae9"),
        ("Hộ\tNộp\tNợ\nAn\t\t200\nBan\t200\t", "Hộ | Nộp | Nợ\nAn | | 200\nBan | 200 |"),
        ("\tNộp\tNợ\nAn\t\t\n\t\t5", "| Nộp | Nợ\nAn | |\n| | 5"),
        ("1.\tMương\n\tThụt vào\nHạn:\t\tmai", "1. Mương\nThụt vào\nHạn: mai"),
        ("\uf0b7\tMương\no\tĐoạn 1\no   Đoạn 2\no Lan", "- Mương\n+ Đoạn 1\n+ Đoạn 2\no Lan"),
    ],
)
def test_pasted_symbols_table_cells_and_bullets_become_plain_text(pasted: str, kept: str) -> None:
    assert paragraphs(pasted) == kept
    assert paragraphs(kept) == kept  # as the committee replays it


def test_table_row_pasted_into_one_line_keeps_column_separators() -> None:
    assert one_line("An\t\t200") == "An | | 200"


def test_text_that_cleanup_expands_beyond_length_limit_fails_validation() -> None:
    with pytest.raises(ValidationError, match="string_too_long"):
        Conclude(command_id="12345678", text="1\t" * 1500)


def test_session_commands_clean_pasted_text() -> None:
    body = {"command_id": "12345678", "item": "i", "text": PASTED}
    assert ProposeMotion.model_validate(body).text == TIDY
    assert Conclude(command_id="12345678", text=PASTED).text == TIDY
    with pytest.raises(ValidationError):
        ProposeMotion.model_validate(body | {"text": "ab"})
