"""The draft resolution of item 5, and its amendments."""

from server.session.law.drafts import circulate
from server.session.log.resolution import DraftTask, Part, ResolutionText
from tests.scenes.cell import CHAIR, MEMBER, Cell
from tests.support.drafting import LABOUR, LEVY

DRAFT = ResolutionText(
    "Nghị quyết tháng 12",
    (
        Part("p1", "point", "Lắp xong 400 m ống nước cho khu Nà Lúa trước ngày 31/01/2027."),
        Part("p2", "point", LEVY),
        Part("p3", "point", "Sửa xong mương đầu bản, bảo đảm nước tưới trước khi cấy vụ xuân."),
        Part("p4", "point", "Thăm hỏi, giúp đỡ 6 hộ khó khăn trước Tết Nguyên đán."),
    ),
    (DraftTask("t1", "p04", "Phụ trách lắp ống nước.", "2027-01-31"),),
)


def circulate_draft(m: Cell) -> Cell:
    m.append(circulate(m.state, CHAIR, "i5", DRAFT), CHAIR)
    return m


def propose_change(m: Cell, person: str, part: str, text: str) -> Cell:
    version = m.state.drafts["i5"].current.number
    change = {"action": "change", "part": part, "text": text}
    m.give(person, "propose-amendment", item="i5", version=version, **change)
    return m


def amend(m: Cell) -> Cell:
    propose_change(m, MEMBER, "p2", LABOUR).give(CHAIR, "take-amendment", amendment="a1")
    return m


def propose_second_change(m: Cell) -> Cell:
    return propose_change(m, "p02", "p4", "Thăm hỏi, giúp đỡ 8 hộ khó khăn trước Tết Nguyên đán.")
