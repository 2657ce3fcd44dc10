"""No page of a printed document ends with a heading."""

from dataclasses import replace

import pypdfium2

from server.documents.render.pdf import render_pdf
from server.session.law.drafts import circulate
from server.session.log.events_convened import GroupLine, RoundLine
from server.session.log.resolution import Part, ResolutionText
from server.session.minutes.document import Paragraph, paragraph
from server.session.minutes.minutes import minutes_document
from tests.server.session.written import facts_of
from tests.support.drafting import adopt
from tests.support.meeting import AGENDA, Meeting, convened

TEXT = ResolutionText(
    "Nghị quyết tháng 12",
    (
        Part("enacts", "paragraph", "QUYẾT NGHỊ"),
        Part("review", "section", "ĐÁNH GIÁ"),
        Part("dues", "point", "Đã thu đủ đảng phí."),
    ),
)
HEADINGS = (
    *("I. ", "II. ", "III. ", "1. Kết quả", "2. Nghị quyết", "3. Đề nghị", "Ngoài các mục"),
    *("2. Ghi âm", "3. Văn bản", "4. Mã", "Dự thảo mà tổ đảng tán thành:", "QUYẾT NGHỊ"),
)


def group_session() -> Meeting:
    """A party group's session, whose annex prints the draft."""
    groups = tuple(GroupLine(name, name, tuple(f"{name}{n}" for n in range(25))) for name in "AB")
    items = tuple(replace(item, decision="ordinary") for item in AGENDA)
    first = convened(4, 0, items=items, kind="group", cell_members=50)
    m = Meeting(replace(first, round=RoundLine("r", "A", groups)))
    m.append(circulate(m.state, "p01", "i2", TEXT), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    adopt(m).give("p01", "finish-item", item="i2").give("p03", "note", text="Mời họp thôn")
    return m.give("p01", "abandon", reason="Mất điện")


def padding(lines: int) -> tuple[Paragraph, ...]:
    return (paragraph("Dòng đệm."),) * lines


def test_heading_moves_to_the_next_page_with_what_follows_it() -> None:
    m = group_session()
    minutes = minutes_document(facts_of(m))
    for lines in range(36):  # each heading passes the end of a page
        blocks = (*padding(lines), *minutes.blocks)
        annex = (*padding(lines), *minutes.annex)
        pdf = render_pdf(replace(minutes, blocks=blocks, annex=annex), m.now)
        for page in pypdfium2.PdfDocument(pdf):
            *_, last_line, _footer = page.get_textpage().get_text_range().splitlines()
            assert not last_line.startswith(HEADINGS), lines
