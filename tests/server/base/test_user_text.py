"""What is pasted from Word reads as if it had been typed."""

import pytest
from pydantic import ValidationError

from server.base.user_text import one_line, paragraphs, without_number
from server.session.law.bodies import Conclude, ProposeMotion

PASTED = (
    "Thông qua nghi\u0323 quy\u00ade\u0302\u0301t:\r\n"
    "\uf0b7\tLàm đường\u00a0nước sạch;\v-  Góp\u200b công.\r\n"
)
TIDY = "Thông qua nghị quyết:\n- Làm đường nước sạch;\n- Góp công."


def test_nothing_hidden_parts_a_word() -> None:
    assert one_line("Nghị quy\u00adết\u00a0số\t12\n\ufeff") == "Nghị quyết số 12"
    assert one_line(PASTED) == "Thông qua nghị quyết: Làm đường nước sạch; - Góp công."


def test_lines_stay_where_they_mean_something() -> None:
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
        ("2026, năm của bản", "2026, năm của bản"),
        ("12.5 triệu đồng cho đường", "12.5 triệu đồng cho đường"),
        ("3 việc tháng tới", "3 việc tháng tới"),
        ("V. I. Lênin với giai cấp nông dân", "V. I. Lênin với giai cấp nông dân"),
        ("V.I. Lênin với giai cấp nông dân", "V.I. Lênin với giai cấp nông dân"),
        ("1. ", "1. "),
    ],
)
def test_a_heading_leaves_the_number_it_had(pasted: str, kept: str) -> None:
    assert without_number(pasted) == kept


def test_what_a_session_is_told_is_tidy_too() -> None:
    body = {"command_id": "12345678", "item": "i", "text": PASTED}
    assert ProposeMotion.model_validate(body).text == TIDY
    assert Conclude(command_id="12345678", text=PASTED).text == TIDY
    with pytest.raises(ValidationError):
        ProposeMotion.model_validate(body | {"text": "ab"})
