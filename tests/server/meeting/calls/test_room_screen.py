"""What a room system's screen shows at each step of a session, and how it is drawn."""

import base64
import io

from PIL import Image

from server.base.gateway_protocol import Screen
from server.documents.papers.text import TextBlock, TextRun
from server.gateway.screen import banner, card
from server.meeting.calls.room_systems.content import Hall, Paper, passage, session_screen
from server.session.view.agenda_models import ShownPlace
from server.session.view.context import Viewer
from server.session.view.projection import for_audience
from server.session.view.view import view_of
from tests.support.callers import with_callers
from tests.support.drafting import LABOUR, amend, at_draft, words
from tests.support.hall import classified
from tests.support.meeting import Meeting, at_vote

LONG = " ".join(f"Mỗi đảng viên góp {n} ngày công làm mương." for n in range(35))


def shown(m: Meeting, turns: int = 0) -> Screen:
    return session_screen(for_audience(view_of(m.parts(), Viewer(None))), Hall(), Paper(), turns)


def test_open_vote_shows_the_turnout_and_no_choice():
    yes, no = (shown(at_vote().open_vote().cast("p02", c)) for c in ("approve", "disapprove"))
    assert yes == no
    assert yes.lines[-1] == "Đã biểu quyết: 1/5"


def test_result_stays_until_somebody_speaks():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve", p04="disapprove")
    assert shown(m, 9).heading == "Đã thông qua"
    assert "Tán thành: 3 · Không tán thành: 1" in shown(m).lines
    m.wait(1).give("p04", "ask-floor").give("p01", "give-floor", person="p04")
    assert (shown(m).shows, shown(m).floor) == ("speaker", "p04")


def test_secret_result_has_the_verdict_of_each_name():
    m = classified()
    lines, motion = shown(m).lines, m.view("p01").motion
    assert motion
    assert motion.paper
    assert f"{m.state.name('p02')}: {motion.paper.rows[1].words}" in lines


def test_draft_gives_way_to_an_open_amendment():
    m = at_draft()
    assert str(words(m, "levy")) in " ".join(shown(m).lines)
    assert f"thành “{LABOUR}”" in shown(amend(m)).lines[0]


def test_footer_counts_the_telephones_that_are_in_the_room():
    m = with_callers("p04")
    assert shown(m).footer == "1 điện thoại đang nối"
    assert not shown(m.give("p01", "hold-telephones", held=True)).footer


def test_long_text_turns_its_pages_and_each_is_drawn_to_its_end():
    m = amend(at_draft(), text=LONG)
    pages = [shown(m, turns) for turns in range(3)]
    assert LONG in " ".join(line.strip() for page in pages for line in page.lines)
    assert pages[1].footer == "Trang 2/3, tự chuyển"
    full = pages[1].model_copy(update={"heading": LONG})
    assert card(full) != card(full.model_copy(update={"lines": [full.lines[0][:-2]]}))


def test_paper_is_text_unless_it_has_a_table_or_its_page_is_sparse():
    short, long = (TextBlock(kind="paragraph", runs=[TextRun(text=t)]) for t in ("Một", LONG))
    table = TextBlock(kind="table")
    page, first = (ShownPlace(document="d", page=1, block=b, mark="") for b in (None, 0))
    assert passage([short, short, long], first) == ["Một", "Một"]
    assert passage([short, long], page) == ["Một", LONG]
    assert passage([short], page) == passage([long, table], page) == passage([table], first) == []


def test_card_draws_the_page_or_else_the_text():
    file = io.BytesIO()
    Image.new("RGB", (70, 100), "red").save(file, "WEBP", lossless=True)
    drawn = card(Screen(page=base64.b64encode(file.getvalue()).decode()))
    assert (drawn.size, drawn.getpixel((640, 360))) == ((1280, 720), (255, 0, 0))
    assert card(Screen(lines=["Một"], page="AAAA")) == card(Screen(lines=["Một"]))
    assert card(Screen(qr="123456")) != card(Screen())
    assert banner(Screen(footer=LONG), "x" * 200).size == (1280, 64)
