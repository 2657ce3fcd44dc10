"""The months in an agenda that is copied from an earlier session."""

import pytest

from server.meeting.convening.named_months import month_changes, shift_months
from server.store.tables.meeting import AgendaItemRow

DECEMBER = 2026 * 12 + 11


@pytest.mark.parametrize(
    ("december", "january"),
    [
        ("Báo cáo tháng 11, việc tháng 12 năm 2026", "Báo cáo tháng 12, việc tháng 1 năm 2027"),
        ("Nhiệm vụ tháng 12, quý IV năm 2026", "Nhiệm vụ tháng 1, quý I năm 2027"),
        ("Nhiệm vụ tháng 12 và năm 2026", "Nhiệm vụ tháng 1 và năm 2027"),
        ("Kết quả tháng 12, quý 4 và cả năm 2026", "Kết quả tháng 1, quý 1 và cả năm 2027"),
        ("Kết quả quý IV và tháng 12/2026", "Kết quả quý I và tháng 1/2027"),
        ("KẾT QUẢ THÁNG 12 (QUÝ IV/2026)", "KẾT QUẢ THÁNG 1 (QUÝ I/2027)"),
        ("Kết quả tháng 11, quý IV năm 2026", "Kết quả tháng 12, quý IV năm 2026"),
        ("Nhiệm vụ tháng 12 và quý I năm 2027", "Nhiệm vụ tháng 1 và quý I năm 2027"),
        ("Kết quả quý III năm 2026 và tháng 12", "Kết quả quý III năm 2026 và tháng 1"),
        ("Kết quả năm 2026, nhiệm vụ tháng 12", "Kết quả năm 2026, nhiệm vụ tháng 1"),
        ("Kết quả tháng 12-2026", "Kết quả tháng 1-2027"),
        ("Kết quả tháng 11 đồng thời bàn việc", "Kết quả tháng 12 đồng thời bàn việc"),
        ("Bàn và ban hành Nghị quyết tháng 12", "Bàn và ban hành Nghị quyết tháng 1"),
        ("Kết quả tháng 12.2026", "Kết quả tháng 1.2027"),
        ("KẾT QUẢ THÁNG 12, NĂM 2026", "KẾT QUẢ THÁNG 1, NĂM 2027"),
        ("Nhiệm vụ Tháng 01 / 2027", "Nhiệm vụ Tháng 02 / 2027"),
        (
            "Nghị quyết tháng 12/2026: tuần tra mỗi tháng 2 lần, góp mỗi tháng 10.000 đồng.",
            "Nghị quyết tháng 1/2027: tuần tra mỗi tháng 2 lần, góp mỗi tháng 10.000 đồng.",
        ),
    ],
)
def test_reference_to_the_period_advances(december: str, january: str) -> None:
    assert shift_months(december, DECEMBER, DECEMBER + 1) == january


@pytest.mark.parametrize(
    "text",
    [
        "Kỷ niệm Cách mạng tháng 8",
        "Chuyên đề Cách mạng tháng 10 Nga",
        "Kết quả quý IV năm 2026",
        "Kế hoạch ngày 3 tháng 2",
        "Kế hoạch tuần tra tháng 2 lần",
        "Đảng phí tháng 10.000 đồng",
        "Đảng phí mỗi tháng 5",
        "Kế hoạch làm đường, xong trước tháng 6/2026",
        "Kế hoạch lễ hội tháng 3 âm lịch",
        "Kết quả tháng 11 và 12",
        "Kết quả tháng 11-12/2026",
        "Báo cáo tháng 8 năm 1945",
        "Báo cáo tháng 8 năm ngoái",
        "Đảng phí tháng 10, tháng 11 và tháng 12",
        "Kế hoạch tổ chức Đại hội chi bộ tháng 1/2027",
        "Việc đồng chí An vắng họp tháng 11",
        "Khắc phục sạt lở tháng 9",
    ],
)
def test_other_figure_stays_in_every_month(text: str) -> None:
    months = range(DECEMBER - 11, DECEMBER + 1)
    assert {shift_months(text, month, month + 1) for month in months} == {text}


def test_distant_month_stays_and_a_skipped_month_is_counted() -> None:
    shifted = shift_months("Kết quả tháng 11, kế hoạch tháng 6", DECEMBER, DECEMBER + 2)
    assert shifted == "Kết quả tháng 1, kế hoạch tháng 6"


def test_only_changed_months_of_repeated_texts_are_marked() -> None:
    def agenda(*motions: str) -> list[AgendaItemRow]:
        return [
            AgendaItemRow(f"i{n}", "s", n, "vote", "Nghị quyết", 5, motion, "ordinary", [], None)
            for n, motion in enumerate(motions, 1)
        ]

    old = agenda("Việc tháng 11", "Việc tháng 12", "Mỗi tháng 2 lần")
    new = agenda("Việc tháng 12", "Việc tháng 1", "Mỗi tháng 2 lần", "Quỹ tháng 1")
    assert [(c.item_id, c.field, c.start, c.was, c.text) for c in month_changes(new, old)] == [
        ("i1", "motion", 5, "tháng 11", "tháng 12"),
        ("i2", "motion", 5, "tháng 12", "tháng 1"),
    ]
