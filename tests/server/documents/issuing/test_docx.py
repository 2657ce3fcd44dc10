"""DOCX output for text that Microsoft Word handles badly."""

from dataclasses import replace
from io import BytesIO

from docx import Document

from server.base.texts import say
from server.documents.render.docx import render_docx
from server.session.minutes.document import paragraph
from tests.server.documents.issuing.samples import documents, empty
from tests.support.meeting import START


def test_docx_drops_control_characters_and_leaves_short_lines_unjustified():
    document, _ = next(documents(empty()))
    odd = "".join(map(chr, range(32))) + "\uffff" + "Đ" * 300
    document = replace(document, subject=odd, blocks=(paragraph("Một\0 việc\nHai việc"),))
    file = Document(BytesIO(render_docx(document, START)))
    assert file.paragraphs[-1].text == "Một việc\nHai việc"
    assert file.settings.element.xpath("w:compat/w:doNotExpandShiftReturn")
    assert say("reports.unprintable") in file.sections[0].footer.paragraphs[0].text
