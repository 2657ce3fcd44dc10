"""Parsing a typed resolution into sections, points and tasks without losing words."""

import random
import re
import unicodedata
from collections import Counter

import docx
import pytest

from server.documents.papers.comparison import with_doubts
from server.documents.papers.pasted import pasted_text
from server.documents.papers.text import Doubt, TextBlock
from server.meeting.convening.resolution import lines
from server.meeting.convening.resolution.outline import read_outline
from tests.server.meeting.convening.outlines import (
    DAY,
    HEAD,
    ROSTER,
    add_table,
    read,
    read_word,
    shown,
)

TYPED = f"""ĐẢNG BỘ XÃ MƯỜNG THA\tĐẢNG CỘNG SẢN VIỆT NAM
CHI BỘ BẢN NÀ LÚA
*
Số 12-NQ/CB\tNà Lúa, ngày 17 tháng 12 năm 2026

DỰ THẢO NGHỊ QUYẾT
Lãnh đạo thực hiện nhiệm vụ tháng 01/2027
-----
Sau khi thảo luận, chi bộ quyết nghị:
I- KẾT QUẢ THÁNG 12
1/ Nước sạch
a) Khu dưới đã có nước.
- Còn thiếu 400 m ống;
+ đã đặt mua 200 m.
2/ Sản xuất đạt kế hoạch.
II- NHIỆM VỤ THÁNG 01
1.\tMỗi đảng viên góp 500.000 đồng.
{HEAD}1\tLắp ống nước\tĐ/c Hà Thị Mến\t31/01/2027
Nơi nhận:
- Đảng ủy xã (để b/c),
- Lưu chi bộ.
T/M CHI BỘ
BÍ THƯ
Lò Văn Chung
"""


@pytest.mark.parametrize(
    "saved",
    [TYPED, TYPED.replace("\n", "\r\n\r\n", 12), "\ufeff" + unicodedata.normalize("NFD", TYPED)],
)
def test_typed_resolution_is_parsed_into_sections_points_and_tasks(saved: str) -> None:
    outline = read(saved)
    assert outline.text.title == "Nghị quyết lãnh đạo thực hiện nhiệm vụ tháng 01/2027"
    assert shown(outline) == [
        "[] Sau khi thảo luận, chi bộ quyết nghị:",
        "[I-] KẾT QUẢ THÁNG 12",
        " [1/] Nước sạch",
        "  [a)] Khu dưới đã có nước.",
        "   [-] Còn thiếu 400 m ống;",
        "    [+] đã đặt mua 200 m.",
        " [2/] Sản xuất đạt kế hoạch.",
        "[II-] NHIỆM VỤ THÁNG 01",
        " [1.] Mỗi đảng viên góp 500.000 đồng.",
    ]
    (task,) = outline.text.tasks
    assert (task.text, task.person, task.due) == ("Lắp ống nước", "men", "2027-01-31")
    assert "Số 12-NQ/CB" in " ".join(outline.letterhead)
    assert outline.letterhead[-1] == "DỰ THẢO"
    assert (outline.closing[0], outline.closing[-1]) == ("Nơi nhận:", "Lò Văn Chung")
    assert outline.notes == []


@pytest.mark.parametrize(
    "line",
    [
        "1.500 hộ đã có nước.",
        "2/3 số hộ đã đóng góp.",
        "3-5 hộ mỗi tổ.",
        "19:30 hằng ngày mở nhà văn hóa.",
        "Thứ bảy, cả bản dọn đường.",
        "2027 là năm bản lề.",
        "V/v làm đường ống",
        "Đ/c Mến phụ trách.",
        "V.I. Lênin đã dạy.",
        "Điều 2 Quy chế vẫn áp dụng.",
        "Nghị quyết này có hiệu lực từ hôm nay.",
        "Chi bộ giao bí thư ký ban hành.",
    ],
)
def test_text_resembling_numbering_or_letterhead_is_kept_verbatim(line: str) -> None:
    assert shown(read(f"{line}\n1. Làm đường.")) == [f"[] {line}", "[1.] Làm đường."]


TREES = {
    "parts": "[A.] KẾT QUẢ| [I.] Lúa| [II.] Ngô|[B.] NHIỆM VỤ| [I.] Lúa|  [1.] Cấy.",
    "parts in words": "[Phần thứ nhất] KẾT QUẢ| [I.] Lúa|[Phần thứ hai:] Nhiệm vụ| [I.] Ngô",
    "articles": "[Điều 1.] Lúa| [1.] Cấy.| [2.] Gặt.|[Điều 2.] Ngô| [1.] Gieo.| [2.] Bẻ| [3.] Sấy",
    "numbers run on": "[I.] Lúa| [1.] Cấy.|[II.] Ngô| [2.] Gieo.| [3.] Bẻ.",
    "mixed punctuation": "[1.] Lúa| [-] Cấy.| [–] Gặt.|[2/] Ngô|[3-] Sắn",
    "loose labels": "[I:] Lúa| [1.] Cấy|  [a,] mạ|  [b,] nước| [2 .] Gặt| [3] Sấy|[II] NGÔ",
    "loose bullets": "[1.] Lúa| [*)] Cấy|  [_] Mạ|   [+)] Giống",
    "amounts": "[1.] Lúa| [] 2 hộ đã cấy.| [] 2 - 3 hộ chưa cấy.|[2/] 30 hộ gặt.",
    "offices": "[] BÍ THƯ| [] Lò Văn Chung|  [-] Lúa.|[] PHÓ BÍ THƯ| [] Hà Thị Mến|  [-] Ngô.",
    "lead-in without colon": "[] Được:| [-] Lấy củi.|[] Không được| [-] Đốt nương.",
    "inner numbers": "[1.] Làm đường:| [1.] Đổ đá;| [2.] Rải nhựa.|[2.] Nước",
    "decimals": "[1.] Lúa| [1.1] Cấy|  [1.1.1.] Mạ| [1.2] Gặt|[2.] Ngô| [2.1] Gieo",
    "letter i": "|".join(f"[{letter})] Cấy:| [(i)] Mạ;| [(ii)] Nước." for letter in "abcdđeghik"),
    "lead-ins": "[1.] Rừng| [] Được:|  [-] Lấy củi.| [] Không được:|  [-] Đốt nương.",
    "lettered lead-ins": "[1.] Rừng| [] Được:|  [a)] Lấy củi| [] Không được:|  [a)] Đốt nương",
    "numbered lead-ins": "[I.] Rừng| [] Được:|  [1.] Lấy củi| [] Không được:|  [1.] Đốt nương",
    "stars": "[I.] Lúa| [-] Đạt.| [*] Ưu điểm:|  [1.] Sớm.| [*] Hạn chế:|  [-] Sâu.",
    "preamble": "[-] Căn cứ Điều lệ;|[-] Xét báo cáo, chi bộ quyết nghị:|[1.] Lúa| [-] Cấy.",
    "continuation": "[1.] Lúa| [a)] Cấy.|  [] Cấy thưa.| [b)] Gặt.|[2.] Ngô| [-] Bẻ.| [] Xã giúp."
    "|[3.] Sắn",
    "conclusion": "[I.] Lúa| [1.] Cấy.|[] Nghị quyết này được phổ biến đến các hộ.",
    "last article": "[Điều 1.] Lúa| [] Cấy.|[Điều 2.] Hiệu lực| [] Nghị quyết này áp dụng ngay.",
    "words as numbers": "[1.] Lúa| [Một là,] cấy.|  [-] Sớm.| [Hai là,] gặt.",
    "quotation": "[1.] Sửa như sau:| [] “1. Cấy.| [] 2. Gặt.”|[2.] Ngô",
    "straight quotes": '[1.] Sửa:| [] "b) Cấy "thưa".| [] c) Gặt.".|[2.] Ngô',
    "eth for đ": "[Điều 1.] Lúa| [1.] Cấy.|[\xd0iều 2.] Ngô| [1.] Gieo.|[Điều 3.] Sắn",
    "second list": "[] Gửi:| [-] Tổ 1.|[] Trời rét.|[] Đề nghị:| [-] Che mạ.|[] Xã giúp.",
    "final provision": "[1.] Cấy.|[] Trong quá trình thực hiện, có vướng mắc thì báo chi ủy.",
    "provision of an article": "[Điều 1.] Cấy.| [] Kế hoạch này áp dụng ngay.",
    "heading in a chapter": "[Chương I] SẢN XUẤT| [] LÚA|  [1.] Cấy.",
    "capitals": "[] KẾT QUẢ| [1.] Cấy.|[] NHIỆM VỤ| [1.] Gặt.",
    "footnote": "[1.] Có 45[1] hộ góp.|[[1]] Trừ hộ nghèo.",
}


@pytest.mark.parametrize("tree", TREES.values(), ids=TREES)
def test_parts_are_nested_under_their_authors_labels(tree: str) -> None:
    typed = (re.sub(r"^ *\[(.*?)\] ", r"\1 ", line) for line in tree.split("|"))
    outline = read("\n".join(typed))
    assert (shown(outline), outline.notes, outline.doubts) == (tree.split("|"), [], {})


def test_heading_typed_on_several_lines_is_one_part() -> None:
    outline = read("Chương I\nTRÁCH NHIỆM TRONG VIỆC\nGIỮ RỪNG\nĐiều 1. Tuần tra.")
    assert shown(outline) == ["[Chương I] TRÁCH NHIỆM TRONG VIỆC GIỮ RỪNG", " [Điều 1.] Tuần tra."]


def test_letter_has_its_subject_as_title_and_its_text_outside_the_salutation() -> None:
    document = docx.Document()
    document.add_paragraph("THÔNG BÁO")
    document.add_paragraph("V/v che mạ")
    document.add_heading("Kính gửi:")
    document.add_paragraph("- Tổ 1.")
    document.add_paragraph("Trời rét.")
    outline = read_word(document)
    assert outline.text.title == "Thông báo V/v che mạ"
    assert shown(outline) == ["[] Kính gửi:", " [-] Tổ 1.", "[] Trời rét."]


def test_number_that_continues_two_lists_is_noted() -> None:
    (note,) = read("1. Lúa\n2. Ngô:\n1. Gieo.\n2. Bẻ.\n3. Sắn").notes
    assert "3. Sắn" in note


@pytest.mark.parametrize("label", ["1.", "3.", "b)"])
def test_number_out_of_sequence_is_kept_and_noted(label: str) -> None:
    outline = read(f"1. Cấy.\n{label} Gặt.")
    assert outline.text.parts[1].label == label
    assert outline.notes == [f"Số thứ tự của “{label} Gặt…” không liền với mục trước."]


@pytest.mark.parametrize(
    "closing",
    [
        "T/m Chi bộ\nBí thư\n(đã ký)\nLò Văn Chung",
        "T/M CHI BỘ\n[chưa đọc được hình]\nLò Văn Chung",
        "Thư ký      Chủ tọa\nHà Thị Mến      Lò Văn Chung",
        "Nơi nhận:\t\tT/M CHI BỘ\n- Đảng ủy;\t\t\tBÍ THƯ\n- Lưu.\n\t\t\tLò Văn Chung",
    ],
)
def test_signatures_are_left_out_in_any_layout(closing: str) -> None:
    assert shown(read(f"1. Cấy.\n{closing}")) == ["[1.] Cấy."]


def test_stamp_is_left_out_and_bold_lines_join_title() -> None:
    document = docx.Document()
    for line in ("NGHỊ QUYẾT", "DỰ THẢO", "Lãnh đạo làm đường ở bản", "Nà Lúa", "Nhiệm vụ"):
        document.add_paragraph().add_run(line).bold = True
    document.add_paragraph("1. Đổ đá.")
    outline = read_word(document)
    assert outline.text.title == "Nghị quyết lãnh đạo làm đường ở bản Nà Lúa"
    assert (outline.letterhead, shown(outline)) == (["DỰ THẢO"], ["[] Nhiệm vụ", " [1.] Đổ đá."])


@pytest.mark.parametrize(
    ("after", "expected"),
    [
        ("Hộ nghèo được miễn.", ["[] Hộ nghèo được miễn."]),
        ("[1] Trừ hộ nghèo.", ["[[1]] Trừ hộ nghèo."]),
        ("MỨC GÓP\nHộ\tTiền\nKhá\t200", ["[] MỨC GÓP", " [] Hộ | Tiền\nKhá | 200"]),
        ("Phụ lục I\nMức góp\n- Hai công.", ["[Phụ lục I] Mức góp", " [-] Hai công."]),
        ("QUY ƯỚC\nChương I\nRỪNG\nT/M CHI BỘ", ["[] QUY ƯỚC", " [Chương I] RỪNG"]),
    ],
)
def test_text_after_signatures_stays_in_draft(after: str, expected: list[str]) -> None:
    assert shown(read(TYPED + after)) == [*shown(read(TYPED)), *expected]


def test_doubt_of_every_block_is_shown_at_its_part_or_task() -> None:
    paper = pasted_text(f"NGHỊ QUYẾT\n1. Lúa\n2. Ngô\n{HEAD}1\tGặt\t\t\nT/M CHI BỘ")
    doubts = [Doubt(kind="lost", original=str(at)) for at in range(5)]
    outline = read_outline(with_doubts(paper, enumerate(doubts)), ROSTER, DAY)
    expected = {"~all": doubts[:1], "p1": doubts[1:2], "p2": doubts[2:3], "t1": doubts[3:]}
    assert outline.doubts == expected


def test_word_that_import_drops_is_marked_at_its_part(monkeypatch: pytest.MonkeyPatch) -> None:
    def split_and_drop_word(block: TextBlock) -> lines._LabelledText:
        return lines._LabelledText(block.label, block.text.replace("không ", ""))

    monkeypatch.setattr(lines, "_split_block", split_and_drop_word)
    doubts = read("1. Các hộ được lấy củi.\n2. Các hộ không được đốt nương.").doubts
    assert doubts == {"p2": [Doubt(kind="lost", original="2. Các hộ không được đốt nương.")]}


def test_draft_in_legacy_font_is_converted_to_unicode() -> None:
    typed = "1. Chi bé thèng nhÊt lµm ®\xadêng n\xadíc s¹ch cho b¶n."
    assert shown(read(typed)) == ["[1.] Chi bộ thống nhất làm đường nước sạch cho bản."]


def test_line_wrapped_sentence_is_joined_into_one_point() -> None:
    begun = "Mỗi đảng viên giúp một hộ khó khăn trong bản làm"
    outline = read(f"1. {begun}\nchuồng trại.\nb) Việc khác")
    assert shown(outline) == [f"[1.] {begun} chuồng trại.", " [b)] Việc khác"]


def test_docx_import_keeps_auto_numbers_and_shares_merged_assignee_cell() -> None:
    document = docx.Document()
    document.add_heading("Nghị quyết tháng 12", 0)
    document.add_heading("Nhiệm vụ", 1)
    for point in ("Làm đường.", "Sửa mương."):
        document.add_paragraph(point, "List Number")
    add_table(document, "Phụ trách|Nhiệm vụ", "Hà Thị Mến|Mua đá", "^|Thuê xe")
    outline = read_word(document)
    assert outline.text.title == "Nghị quyết tháng 12"
    assert shown(outline) == ["[] Nhiệm vụ", " [1.] Làm đường.", " [2.] Sửa mương."]
    assert [(t.text, t.person) for t in outline.text.tasks] == [
        ("Mua đá", "men"),
        ("Thuê xe", "men"),
    ]


def test_draft_parser_loses_no_words_in_any_line_order() -> None:
    def words(text: str) -> Counter[str]:
        return Counter(re.findall(r"[^\W\d_]{2,}|\d{3,}", re.sub(r"\bII\b", "", text).lower()))

    chance, rows = random.Random(29), TYPED.replace(HEAD, "").splitlines()
    for _ in range(150):
        typed = "\n".join(chance.sample(rows, chance.randint(1, len(rows))))
        outline = read(typed)
        parts = [part.text for part in outline.text.parts]
        kept = " ".join([outline.text.title, *parts, *outline.letterhead, *outline.closing])
        assert (words(kept), outline.doubts) == (words(typed), {}), typed


@pytest.mark.parametrize(
    ("typed", "noted"),
    [
        ("Điều 1. Giá\n1. Lúa.\n2. Ngô.\nĐã có thuế.\nĐiều 2. Thi hành.", True),
        ("1. Lúa:\n- Giống.\n2. Ngô:\n- Phân.\nĐã có thuế.", True),
        ("1. Lúa.\nMiễn phí.\n2. Ngô.\nĐã có thuế.", True),
        ("Điều 1. Giá\n1. Lúa.\nMiễn phí.\n2. Ngô.\nĐã có thuế.\nĐiều 2. Thi hành.", False),
        ("1. Lúa.\n2. Ngô:\nĐã có thuế.", False),
        ("Điều 1. Lúa.\nĐiều 2. Ngô.\nĐã có thuế.", False),
    ],
)
def test_paragraph_that_may_be_about_the_whole_list_gets_a_note(typed: str, noted: bool) -> None:
    assert ["Đã có thuế" in note for note in read(typed).notes] == [True] * noted


def test_heading_continues_after_a_comma_and_any_office_may_sign() -> None:
    outline = read("Chương I\nTHU,\nCHI\nĐiều 1. Góp quỹ./.\nTRƯỞNG BẢN\nCà Văn Bình")
    assert shown(outline) == ["[Chương I] THU, CHI", " [Điều 1.] Góp quỹ./."]
    assert outline.closing == ["TRƯỞNG BẢN", "Cà Văn Bình"]


def test_lowered_words_do_not_join_the_word_before() -> None:
    document = docx.Document()
    document.add_paragraph("Điểm giá").add_run("đang xét").font.subscript = True
    assert shown(read_word(document)) == ["[] Điểm giá_(đang xét)"]


def test_sentence_in_its_headings_style_is_no_section() -> None:
    document = docx.Document()
    for line in ("Điều 1. Từ ngữ", "Hiểu như sau:", "Điều 2. Quỹ"):
        document.add_heading(line, 2)
    assert shown(read_word(document)) == ["[Điều 1.] Từ ngữ", " [] Hiểu như sau:", "[Điều 2.] Quỹ"]


@pytest.mark.parametrize(
    "rows",
    [
        ("CHI BỘ|ĐẢNG CỘNG SẢN VIỆT NAM", "Kính gửi:|Các tổ."),
        ("CHI BỘ\nKính gửi:\nCác tổ.|ĐẢNG CỘNG SẢN VIỆT NAM",),
    ],
)
def test_addressees_in_the_letterheads_table_are_text(rows: tuple[str, ...]) -> None:
    add_table(document := docx.Document(), *rows)
    outline = read_word(document)
    assert outline.letterhead == ["CHI BỘ", "ĐẢNG CỘNG SẢN VIỆT NAM"]
    assert [part.text for part in outline.text.parts] == ["Kính gửi:", "Các tổ."]


def test_title_has_its_subject_but_not_the_issuer() -> None:
    document = docx.Document()
    for line in ("THÔNG TƯ LIÊN TỊCH", "GIÁ LÚA", "BỘ TRƯỞNG BỘ TÀI CHÍNH", "Căn cứ Luật giá;"):
        document.add_paragraph().add_run(line).bold = line.isupper()
    assert read_word(document).text.title == "Thông tư liên tịch GIÁ LÚA"


def test_form_number_after_the_signatures_begins_an_appendix() -> None:
    outline = read("1. Góp quỹ.\nBÍ THƯ\nCà Văn Bình\nMẪU SỐ 01A\n- Họ tên.\nMẪU SỐ 02A")
    assert shown(outline) == ["[1.] Góp quỹ.", "[] MẪU SỐ 01A", " [-] Họ tên.", "[] MẪU SỐ 02A"]
