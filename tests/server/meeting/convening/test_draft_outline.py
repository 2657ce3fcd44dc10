"""Parsing a typed resolution into sections, points and tasks without losing words."""

import io
import random
import re
import unicodedata
from collections import Counter
from datetime import date

import docx
import pytest

from server.documents.papers.docx import docx_text
from server.meeting.convening.resolution.blocks import paper_blocks, pasted_blocks
from server.meeting.convening.resolution.outline import Outline, read_outline
from server.session.log.resolution import labels

DAY = date(2026, 12, 17)
ROSTER = {"men": "Hà Thị Mến", "binh": "Cà Văn Bình", "binh2": "Lò Thị Bình", "hoa": "Vi Văn Hòa"}
HEAD = "TT\tNội dung công việc\tNgười thực hiện\tThời hạn\n"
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


def read(text: str) -> Outline:
    return read_outline(pasted_blocks(text), ROSTER, DAY)


def shown(outline: Outline) -> list[str]:
    label = labels(outline.text.parts)
    return [f"[{label[part.id]}] {part.text}" for part in outline.text.parts]


@pytest.mark.parametrize(
    "saved",
    [TYPED, TYPED.replace("\n", "\r\n\r\n", 12), "\ufeff" + unicodedata.normalize("NFD", TYPED)],
)
def test_typed_resolution_is_parsed_into_sections_points_and_tasks(saved: str) -> None:
    outline = read(saved)
    assert outline.text.title == "Nghị quyết lãnh đạo thực hiện nhiệm vụ tháng 01/2027"
    assert shown(outline) == [
        "[] Sau khi thảo luận, chi bộ quyết nghị:",
        "[I.] KẾT QUẢ THÁNG 12",
        "[1.] Nước sạch",
        "[] a) Khu dưới đã có nước.",
        "[] - Còn thiếu 400 m ống;",
        "[] + đã đặt mua 200 m.",
        "[2.] Sản xuất đạt kế hoạch.",
        "[II.] NHIỆM VỤ THÁNG 01",
        "[1.] Mỗi đảng viên góp 500.000 đồng.",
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
        "1.2. Về sản xuất",
        "2027 là năm bản lề.",
        "V/v làm đường ống",
        "Đ/c Mến phụ trách.",
        "V.I. Lênin đã dạy.",
        "Điều 2. Giao chi ủy thực hiện.",
        "Nghị quyết này có hiệu lực từ hôm nay.",
        "Chi bộ giao bí thư ký ban hành.",
    ],
)
def test_text_resembling_numbering_or_letterhead_is_kept_verbatim(line: str) -> None:
    assert shown(read(f"{line}\n1. Làm đường.")) == [f"[] {line}", "[1.] Làm đường."]


def test_parser_keeps_sublist_numbers_and_warns_when_it_renumbers_point() -> None:
    outline = read(
        "I. Việc\n1. Làm đường:\n1) đổ đá;\n2) rải nhựa.\n2. Nước\nII. Nữa\n3. Điện lưới"
    )
    assert shown(outline)[2:5] == ["[] 1) đổ đá;", "[] 2) rải nhựa.", "[2.] Nước"]
    assert outline.notes == ["Đã đánh lại số: 3 thành 1 (“Điện lưới…”)."]


def test_draft_in_legacy_font_is_converted_to_unicode() -> None:
    typed = "1. Chi bé thèng nhÊt lµm ®\xadêng n\xadíc s¹ch cho b¶n."
    assert shown(read(typed)) == ["[1.] Chi bộ thống nhất làm đường nước sạch cho bản."]


def test_line_wrapped_sentence_is_joined_into_one_point() -> None:
    begun = "Mỗi đảng viên giúp một hộ khó khăn trong bản làm"
    outline = read(f"1. {begun}\nchuồng trại.\nb) Việc khác")
    assert shown(outline) == [f"[1.] {begun} chuồng trại.", "[] b) Việc khác"]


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


def test_tasks_are_parsed_from_appendix_but_not_results_table() -> None:
    results = "Nhiệm vụ\tNgười thực hiện\tKết quả thực hiện\nSửa mương\tHà Thị Mến\tXong"
    outline = read(f"1. Việc.\n{results}\nT/M CHI BỘ\nPHỤ LỤC\n{HEAD}1\tLàm đường\t\t")
    assert shown(outline)[2:] == ["[] Sửa mương | Hà Thị Mến | Xong", "[] PHỤ LỤC"]
    assert ([task.text for task in outline.text.tasks], outline.closing) == (
        ["Làm đường"],
        ["T/M CHI BỘ"],
    )


def test_docx_import_keeps_auto_numbers_and_shares_merged_assignee_cell() -> None:
    document, data = docx.Document(), io.BytesIO()
    document.add_heading("Nghị quyết tháng 12", 0)
    document.add_heading("Nhiệm vụ", 1)
    for point in ("Làm đường.", "Sửa mương."):
        document.add_paragraph(point, "List Number")
    table = document.add_table(3, 2)
    for at, words in enumerate(("Phụ trách", "Nhiệm vụ", "Hà Thị Mến", "Mua đá", "", "Thuê xe")):
        table.cell(*divmod(at, 2)).text = words
    table.cell(1, 0).merge(table.cell(2, 0))
    document.save(data)
    outline = read_outline(paper_blocks(docx_text(data.getvalue())), ROSTER, DAY)
    assert outline.text.title == "Nghị quyết tháng 12"
    assert shown(outline) == ["[I.] Nhiệm vụ", "[1.] Làm đường.", "[2.] Sửa mương."]
    assert [(t.text, t.person) for t in outline.text.tasks] == [
        ("Mua đá", "men"),
        ("Thuê xe", "men"),
    ]


def test_draft_parser_loses_no_words_in_any_line_order() -> None:
    def words(text: str) -> Counter[str]:
        return Counter(re.findall(r"[^\W\d_]{2,}|\d{3,}", re.sub(r"\bII\b", "", text).lower()))

    chance, lines = random.Random(29), TYPED.replace(HEAD, "").splitlines()
    for _ in range(300):
        typed = "\n".join(chance.sample(lines, chance.randint(1, len(lines))))
        outline = read(typed)
        parts = [part.text for part in outline.text.parts]
        kept = " ".join([outline.text.title, *parts, *outline.letterhead, *outline.closing])
        assert words(kept) == words(typed), typed
