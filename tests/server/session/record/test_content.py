"""The minutes say who presented what, and leave the clock times to the annex."""

import re
from dataclasses import replace

import pytest

from server.documents.render.html import render_html
from server.session.log.resolution import DraftCell, Part, table_part
from server.session.minutes.minutes import minutes_document
from tests.server.session.law.scripted import after
from tests.server.session.written import facts_of
from tests.support.item_texts import REPORT, prepare
from tests.support.meeting import AGENDA, Meeting, convened, meeting
from tests.support.sealed import sealed_texts
from tests.support.sites import MAIN, SCHOOL, STATION, with_sites_named

LINE = (Part("a", "paragraph", "Cần thay 40 m² tôn", label=""),)
TABLE = table_part("t", ((DraftCell("Tổ"), DraftCell("Hộ")), (DraftCell("Một"), DraftCell("18"))))


def at_first_item(m: Meeting) -> Meeting:
    return m.gather().open().roll_call().to_items().item("i1")


def presented(parts: tuple[Part, ...]) -> Meeting:
    m = at_first_item(prepare(meeting(), parts))
    return m.give("p03", "present-text", item="i1", person="p04")


@pytest.mark.parametrize(
    ("parts", "passage"),
    [
        (LINE, " “Cần thay 40 m² tôn.”"),
        (
            REPORT,
            "\n“Bản đã cày ải 18 ha ruộng.\nCòn hai việc chưa xong:"
            "\n- Sửa mương đầu bản.\n- Lắp ống nước khu trên.”",
        ),
        ((*LINE, TABLE), "\nCần thay 40 m² tôn\nTổ · Hộ\nMột · 18\n(Hết nội dung soạn trước.)"),
    ],
    ids=["line", "list", "table"],
)
def test_presented_text_is_in_the_minutes_and_not_in_the_report(parts, passage):
    minutes, report = sealed_texts(presented(parts))
    assert f"\nĐồng chí Đảng viên 04 trình bày (soạn trước):{passage}\n" in minutes
    assert parts[0].text not in report


@pytest.mark.parametrize("parts", [LINE, REPORT], ids=["line", "list"])
@pytest.mark.parametrize("name", ["Lò Văn An", "Lò Văn An (B)", "Lò Văn “An”", "An (B): “Ba”"])
def test_only_the_source_is_in_italics(name, parts):
    first = convened()
    roster = tuple(replace(one, name=name) if one.id == "p04" else one for one in first.roster)
    m = at_first_item(prepare(Meeting(replace(first, roster=roster)), parts))
    m.give("p03", "present-text", item="i1", person="p04").give("p01", "abandon", reason="Mưa")
    page = render_html(minutes_document(facts_of(m))).decode()
    assert f"Đồng chí {name} trình bày <em>(soạn trước):</em>" in page


def test_presenter_who_had_the_floor_is_not_called_unnoted():
    m = presented(LINE).give("p01", "give-floor", person="p04")
    assert "không có ghi chép" not in sealed_texts(m)[0]


def test_planned_presenter_is_given_no_words_that_were_not_entered():
    first = convened()
    item = replace(AGENDA[0], presenter_id=first.roster[3].member_id)
    m = at_first_item(prepare(Meeting(replace(first, items=(item, *AGENDA[1:])))))
    minutes, _ = sealed_texts(m)
    assert "Người được phân công trình bày: đồng chí Đảng viên 04." in minutes
    assert REPORT[0].text not in minutes
    minutes, _ = sealed_texts(m.give("p03", "present-text", item="i1", person="p02"))
    assert "Đảng viên 02 trình bày" in minutes
    assert "được phân công trình bày" not in minutes


def test_recess_across_midnight_has_the_day_of_its_end():
    minutes, _ = sealed_texts(after("report, at 20:20, recess, later 39600, resume"))
    assert "giải lao từ 20 giờ 20 đến 07 giờ 20 ngày 04/12/2026." in minutes


def test_site_that_was_emptied_is_still_described():
    m = with_sites_named().give("p03", "mark-all-in-room", people=MAIN + SCHOOL + STATION)
    m.give("p01", "finish-roll-call").to_items().wait(80 * 60)
    m.give("p01", "name-site", site="s1", name="Điểm trường bản", people=[]).wait(10 * 60)
    minutes, report = sealed_texts(m)
    for document in (minutes, report):
        assert "với 3 điểm cầu" in document
        assert "Dự tại điểm cầu “Điểm trường bản” có 4 đồng chí" in document
        assert "Có 4 đồng chí đổi điểm cầu" in document
    places = r"Tại điểm cầu “Điểm trường bản”\. Từ 20 giờ \d\d tại phòng họp chính"
    assert len(re.findall(places, minutes)) == 4
