"""Every kind of document has the same text in PDF and DOCX, and space for signatures."""

import io
from dataclasses import replace

import pypdfium2
import pytest
from docx import Document as opened

from server.documents.issuing.text_check import first_difference
from server.documents.render.docx import render_docx
from server.documents.render.html import render_html
from server.documents.render.pdf import render_pdf
from server.documents.signatures.placement import signature_box, signature_page
from server.documents.signatures.visible_text import extract_visible_text
from tests.server.documents.issuing.samples import LONG, documents, empty, large
from tests.support.hall import classified, hall, people
from tests.support.meeting import START, Meeting, convened

pytestmark = pytest.mark.slow

WITHIN = (84, 50, 558, 789)  # the margins, in points; page number and footer stand outside


@pytest.fixture(scope="module")
def many():
    return list(documents(large()))


def test_each_document_kind_contains_its_expected_text(many):
    pages = {document.kind: render_html(document).decode() for document, _ in many}
    for kind, *wanted in (
        ("summons", "Số 05-TB/CB", "40. Tu sửa tuyến đường số 40.", "máy chép thành chữ"),
        ("resolution", "Số 05-NQ/CB", "số 1 trước mùa mưa", "5/7 đồng chí", "Lập dự toán"),
        ("decision", "Số 05-QĐ/CB", "Điều 1. </strong>Tu sửa tuyến đường số 2 ", "T/M CHI BỘ"),
        (
            "conclusion",
            "Số 05-KL/CB",
            "Làm ngay.",
            "Kết luận chung. </strong>“Tập trung thực hiện.",
        ),
        ("notice", "số 2 trước mùa mưa"),
        ("attendance", f"<td>60</td><td>{LONG} 60</td>", "<td>Dự bị", "NGƯỜI GHI BIÊN BẢN"),
        ("tally", "số 40 trước mùa mưa", "Không thông qua"),
    ):
        assert [words for words in wanted if words not in pages[kind]] == []
    assert "số 3 trước" not in pages["resolution"] + pages["notice"]  # it did not pass
    assert [doc.kind for doc, _ in documents(empty())] == ["summons", "minutes", "report", "notice"]


def test_pdf_and_docx_have_same_text_and_space_for_signatures(many):
    for document, signers in (*many, *documents(empty())):
        pdf = render_pdf(document, START)
        assert first_difference(document, extract_visible_text(pdf)) is None
        pages = [page.get_textpage() for page in pypdfium2.PdfDocument(pdf)]
        body = opened(io.BytesIO(render_docx(document, START))).element.body
        printed = "".join("".join(page.get_text_bounded(*WITHIN) for page in pages).split())
        typed = "".join("".join(body.xpath(".//w:t/text()")).split())
        for head in {
            "".join(getattr(block, "head", ())) for block in document.blocks + document.annex
        }:
            again = "".join(head.split())  # on each page of a table
            printed, typed = printed.replace(again, ""), typed.replace(again, "")
        printed = printed.replace("\x02", "-")  # as pdfium gives a hyphen at the end of a line
        assert sorted(printed) == sorted(typed), document.kind
        for paragraph in body.xpath("./w:p"):
            assert "".join(paragraph.text.split()) in printed
        assert not body.xpath(".//w:sz | .//w:rFonts")  # all of it by styles
        page = pages[signature_page(pdf)]
        for signer in signers:
            left, bottom, right, top = signature_box(pdf, signer)
            assert not page.get_text_bounded(left, bottom, right, top).strip()
            assert signer.name[:9] in page.get_text_bounded(left - 40, bottom - 45, right, bottom)


def test_documents_show_paper_ballot_counts_but_notice_omits_member_ratings():
    elected = hall("elect_committee").propose("committee", *people(1, 4), seats=3).board()
    elected.on_paper([9], [8], [6], [4])
    election, classes = (
        {document.kind: render_html(document).decode() for document, _ in documents(m.closed())}
        for m in (elected, classified())
    )
    assert "<td>Đảng viên 03</td><td>6" in election["tally"]
    assert "decision" not in election
    assert "<td>Đảng viên 02</td><td>1" in classes["decision"]
    assert "Đảng viên 02" not in classes["notice"]


@pytest.mark.parametrize(
    ("kind", "version", "decides", "announces"),
    [
        ("monthly", 4, "CHI BỘ BẢN THỬ", "Chi bộ"),
        ("committee", 4, "CHI ỦY CHI BỘ BẢN THỬ", "Chi ủy"),
        ("group", 4, None, None),
        ("group", 3, "CHI BỘ BẢN THỬ", "Chi bộ"),  # what was signed stays valid
    ],
)
def test_only_the_cell_decides_and_announces_in_its_name(kind, version, decides, announces):
    items = tuple(replace(item, decision="ordinary") for item in convened().items)
    first = convened(kind=kind, official=7, cell_members=50, items=items)
    m = Meeting(replace(first, law=version, wording=version))
    m.gather().open().roll_call().to_items().to_vote()
    m.voted(**dict.fromkeys(people(1, 7), "approve")).to_close()
    pages = {document.kind: render_html(document).decode() for document, _ in documents(m)}
    if decides:
        assert f">{decides} QUYẾT ĐỊNH<" in pages["decision"]
        assert f"{announces} thông báo để" in pages["notice"]
    else:
        assert not {"decision", "notice", "resolution"} & pages.keys()
