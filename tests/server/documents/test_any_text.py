"""PDFs made from any valid text keep its meaning and pass the visible-text check."""

import io
import json
from dataclasses import replace
from pathlib import Path

import pypdfium2
import pytest
from docx import Document as opened
from hypothesis import given, settings
from hypothesis import strategies as st

from server.base.names import normalise_name
from server.base.texts import in_wording, say
from server.base.user_text import one_line, paragraphs
from server.documents.issuing.text_check import first_difference
from server.documents.render.docx import render_docx
from server.documents.render.glyphs import is_mark, printable, printable_characters
from server.documents.render.pdf import footer_of, render_pdf
from server.documents.signatures.messages import SignatureFault
from server.documents.signatures.visible_text import extract_visible_text
from server.session.minutes.document import Heading, Signature, Table, paragraph, sentence
from server.session.minutes.phrases import within_sentence
from tests.server.documents import characters
from tests.server.documents.issuing.samples import documents, empty, set_otherwise
from tests.support.meeting import START

pytestmark = pytest.mark.slow

NAMES = (
    "Y Dhăm Ênuô̆l",
    "H’Ƀlă Niê Kdăm",
    "Ksor Čư̆ H'Ĕm",
    "Đinh Ơ̆i B̆ơ̆ng",
    "Rơ Châm Ñŭ Ĭch Ê̆ban",
    "Thạch Sô Phêa",
    "Inrasara Pô Klŏng",
    "Vàng A Ntxhoo",
)
RIGHT_MARGIN = 558  # points, with the punctuation that hangs over it
EXAMPLES = 5 if settings.default.derandomize else 300

signs = st.sampled_from(sorted(printable_characters()))
marks = st.text(st.characters(min_codepoint=0x300, max_codepoint=0x36F), min_size=1, max_size=4)
pieces = st.one_of(
    st.sampled_from((*NAMES, "nghị quyết", "✅", "❌", "\t", "\n", "ស្រី", "שלום", "👍🏽", "1️⃣")),
    st.text(signs, max_size=12),
    st.text(max_size=6),
    st.text(st.characters(min_codepoint=0xF020, max_codepoint=0xF0FF), max_size=3),
    st.builds(str.__add__, st.sampled_from("aiÔơđWqẬ1 "), marks),
    st.builds(
        str.__mul__,
        signs | st.sampled_from(("…", "_", ". ", "! ", "( ", "W", "ô̆", "-", "/ ", "1")),
        st.integers(2, 150),
    ),
)
typed = st.builds(str.join, st.sampled_from((" ", "")), st.lists(pieces, min_size=1, max_size=6))


@pytest.fixture(scope="module")
def notice():
    *_, (document, _) = documents(empty())
    return document


def with_text(document, *lines: str):
    return replace(document, blocks=(*map(paragraph, lines), paragraph("Hết.")))


def checked(document) -> bytes:
    pdf = render_pdf(document, START)
    printed = extract_visible_text(pdf)
    assert first_difference(document, printed) is None
    assert max(span.right for page in printed for span in page) < RIGHT_MARGIN + 10
    return pdf


def copied(pdf: bytes) -> str:
    pages = pypdfium2.PdfDocument(pdf)
    return "".join("".join(page.get_textpage().get_text_range() for page in pages).split())


@settings(max_examples=EXAMPLES)
@given(long=typed, short=typed)
def test_pdf_with_arbitrary_text_passes_visible_text_check(notice, long, short):
    text, title = paragraphs(long), one_line(short)[:200].strip()
    assert paragraphs(text) == text
    name = title[:80]
    table = Table((6, 4, 3, 6), ("Việc", "Ai", "Hạn", "Kết quả"), ((text, name, "", title),))
    document = replace(
        notice,
        issuer=name.upper(),
        place_date=f"{name}, ngày 03",
        subject=title,
        addressee=title,
        blocks=(Heading(title), paragraph(text, title), table, paragraph("Hết.")),
        recipients=("Nơi nhận:", f"- {title};"),
        right=Signature(("BÍ THƯ",), name),
        footer=f"{name} · trang",
    )
    checked(document)


def test_every_printable_character_passes_pdf_text_check(notice):
    every = ["o" + char if is_mark(char) else char for char in sorted(printable_characters())]
    checked(with_text(notice, " ".join(every)))


def test_left_shifted_combining_marks_pass_pdf_text_check(notice):
    odd = "i\u0336\u0338 Æy\u0345/1 " * 3
    checked(replace(with_text(notice, odd), subject=odd, addressee=odd))


def test_ethnic_minority_names_and_symbols_are_preserved_in_pdf_and_docx(notice):
    assert [normalise_name(name) for name in NAMES] == list(NAMES)
    runs = ("a··b", "Ghi chú: " + "…" * 40, "_" * 140, "Ký tên" + " ." * 150)
    document = with_text(notice, *NAMES, "✅ xong ❌ chưa ✓ ✗ ☑ ☐ ⇒ ①", *runs)
    in_pdf = copied(checked(document))
    file = opened(io.BytesIO(render_docx(document, START)))
    in_docx = "".join("".join(para.text for para in file.paragraphs).split())
    for words in (*NAMES, "✔ xong ✘ chưa ✓ ✗ ☑ ☐ ⇒ ①", *runs):
        assert "".join(words.split()) in in_pdf
        assert "".join(words.split()) in in_docx
    assert footer_of(document) == document.footer


def test_missing_glyph_gets_placeholder_and_footer_note(notice):
    assert printable("Sơn ស្រី, v\u20d7, ❤️ 1️⃣") == "Sơn □□, v□, ❤ 1"
    assert footer_of(with_text(notice, "v\u20d7")).endswith(say("reports.unprintable"))


@pytest.mark.parametrize(
    "rules",
    [
        '#show "\u0306": set text(white)',
        '#show "✘": set text(white)',
        '#show "✘": it => box(it + place(horizon, rect(width: 12pt, height: 14pt, fill: white)))',
    ],
)
def test_hidden_diacritic_or_symbol_in_pdf_is_detected(notice, rules):
    with pytest.raises(SignatureFault, match="disguised"):
        extract_visible_text(set_otherwise(with_text(notice, "Ênuô̆l ❌"), rules))


@pytest.mark.parametrize(
    "rules", ['#show "\u0306": it => move(dy: 6pt, it)', '#show "\u0306": none', '#show "✘": [✔]']
)
def test_moved_or_changed_diacritic_or_symbol_is_detected(notice, rules):
    document = with_text(notice, "Ênuô̆l ❌")
    printed = extract_visible_text(set_otherwise(document, rules))
    assert first_difference(document, printed) == "Ênuô̆l ❌"


def test_title_inside_sentence_keeps_capitals_of_names_and_abbreviations():
    for title in ("UBND xã dự họp", "Hồ Chí Minh với bản", "Tết trồng cây", "Y Dhăm", "HỌP CHI BỘ"):
        assert within_sentence(title) == title
    assert within_sentence("Sinh hoạt tháng 12") == "sinh hoạt tháng 12"
    assert within_sentence("Bầu Ban chi ủy") == "bầu Ban chi ủy"


def test_full_stop_is_added_only_when_punctuation_is_missing():
    for ended in ("Thu quỹ;", "Gồm:", "Nói: “Làm ngay.”", "Ban | 200 |"):
        assert sentence(ended) == ended
    assert sentence("Thu quỹ (đợt 2)") == "Thu quỹ (đợt 2)."
    assert say("course.minutes.petition", number=1, text="Sửa cầu;") == "(1) Sửa cầu;"


def test_old_wording_version_keeps_old_text_formatting(notice):
    with in_wording(1):
        assert (within_sentence("UBND"), sentence("Thu quỹ;")) == ("uBND", "Thu quỹ;.")
        assert "□xong□chưa" in copied(checked(with_text(notice, "✅ xong ✗ chưa")))


def test_web_clients_generated_character_tables_match_servers():
    """Regenerate the table with `python -m tests.server.documents.characters`."""
    assert json.loads(Path(characters.FILE).read_text("utf-8")) == characters.tables()
