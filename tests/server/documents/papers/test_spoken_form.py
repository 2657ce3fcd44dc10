"""Preparing a document's text for speech synthesis."""

import pytest

from server.documents.papers.spoken_form import MAX_PASSAGE, passages, spoken
from server.documents.papers.text import Doubt, TextBlock, TextCell, TextRun


def block(text: str, **more) -> TextBlock:
    return TextBlock(kind="paragraph", runs=[TextRun(text=text)], **more)


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("Đ/c Bí thư báo cáo UBND xã", "đồng chí Bí thư báo cáo ủy ban nhân dân xã"),
        ("Chỉ thị 05-CT/TW", "Chỉ thị 05 chỉ thị Trung ương"),
        ("Đại hội XIV, quý IV", "Đại hội 14, quý 4"),
        ("trước ngày 03/01/2027", "trước ngày 3 tháng 1 năm 2027"),
        ("hạn 31-1-2027", "hạn ngày 31 tháng 1 năm 2027"),
        ("ngày 2/9 và tháng 12/2026", "ngày 2 tháng 9 và tháng 12 năm 2026"),
        ("có mặt 17/20, lúc 19h30", "có mặt 17 trên 20, lúc 19 giờ 30"),
        ("góp 500.000 đồng cho 3,5 ha", "góp 500.000 đồng cho 3,5 héc ta"),
        ("Lò Văn V và hai hộ khác", "Lò Văn V và hai hộ khác"),
        ("xem [[điểm 2]]", "xem điểm 2"),
    ],
)
def test_abbreviations_dates_and_numerals_are_expanded_for_speech(written, expected):
    assert spoken(written).strip() == expected


def test_read_aloud_text_skips_letterhead_and_ornaments():
    rows = [[TextCell(text="Việc"), TextCell(text="Hạn")], [TextCell(text="Sửa mương")]]
    blocks = [
        block("ĐẢNG CỘNG SẢN VIỆT NAM", aside=True),
        block("Kết quả", label="II."),
        block("-----"),
        block("Nước sạch.", label="1/"),
        block("Còn thiếu ống", label="-"),
        TextBlock(kind="table", rows=rows),
    ]
    assert [(passage.block, passage.words) for passage in passages(blocks)] == [
        (1, "Phần 2. Kết quả."),
        (3, "1. Nước sạch."),
        (4, "Còn thiếu ống."),
        (5, "Việc; Hạn. Sửa mương."),
    ]


@pytest.mark.parametrize("text", ["Chi bộ đã họp xong. " * 90, "làm đường " * 200, "a" * 1500])
def test_long_paragraph_is_split_for_speech_without_loss(text):
    cut = [passage.words for passage in passages([block(text)])]
    assert max(map(len, cut)) <= MAX_PASSAGE + 1
    assert "".join(filter(str.isalpha, "".join(cut))) == "".join(filter(str.isalpha, text))


def test_reading_aloud_says_where_it_skips_a_passage_or_a_page() -> None:
    blocks = [
        TextBlock(kind="paragraph", runs=[TextRun(text="Họp bản.")], doubts=[Doubt(kind="unread")]),
        TextBlock(kind="paragraph", runs=[TextRun(text="Làm đường.")], page=3),
    ]
    said = [passage.words[:14] for passage in passages(blocks, [2])]
    assert said == ["Họp bản.", "Bỏ qua một chỗ", "Bỏ qua trang 2", "Làm đường."]


def test_reading_aloud_announces_scanned_pages_once() -> None:
    head = block("Số: 12", aside=True, doubts=[Doubt(kind="lost")])
    pages = [block("Họp bản.", doubts=[Doubt(kind="scanned", page=n)]) for n in (1, 2)]
    notice, *rest = (passage.words for passage in passages([head, *pages]))
    assert "máy đọc từ ảnh" in notice
    assert rest == ["Họp bản."] * 2
