"""What is read from a point's words: who gets the work, and by when."""

from datetime import date

import pytest

from server.session.law.assignments import Reader, assigns

NAMES = {
    "men": "Hà Thị Mến",
    "binh": "Lò Văn Bình",
    "an1": "Lò Văn An",
    "an2": "Lò Văn An",
    "chi": "Cầm Thị Chi",
    "ha": "Vì Thị Hà",
}
READER = Reader(tuple(NAMES.items()), date(2026, 12, 3))


@pytest.mark.parametrize(
    ("words", "person"),
    [
        ("Giao đồng chí Hà Thị Mến lập danh sách.", "men"),
        ("Sửa mương. Phân công đ/c Mến theo dõi.", "men"),
        ("Giao cho Đ/c Văn Bình: lập danh sách.", "binh"),
        ("Giao nhiệm vụ cho đồng chí Hà thu tiền.", "ha"),
        ("Giao đồng chí Lò Văn An lập danh sách.", None),
        ("Giao đồng chí Hà Văn Nam lập danh sách.", None),
        ("Giao đồng chí Chi ủy viên lập danh sách.", None),
        ("Giao đồng chí Mến và Bình lập danh sách.", None),
        ("Giao đồng chí Mến, Bình lập danh sách.", None),
        ("Giao đồng chí Mến chủ trì, đồng chí Bình phối hợp.", None),
        ("Giao các đồng chí Mến lập danh sách.", None),
        ("Không giao đồng chí Mến lập danh sách.", None),
        ("Tháng trước đã giao đồng chí Mến lập danh sách.", None),
        ("Giao Chi đoàn lập danh sách, báo cáo đồng chí Mến.", None),
        ("Giao đồng chí ", None),
    ],
)
def test_assignee_is_read_only_where_it_is_certain(words: str, person: str | None) -> None:
    assert READER.terms(words).person == person


@pytest.mark.parametrize(
    ("words", "due"),
    [
        ("Lập danh sách trước ngày 15/01/2027.", "2027-01-15"),
        ("Lập danh sách, hạn 20/12.", "2026-12-20"),
        ("Chậm nhất là ngày 5 tháng 1 năm 2027 phải xong.", "2027-01-05"),
        ("Hoàn thành trước 25-1.", "2027-01-25"),
        ("Xong trong tháng 2.", "2027-02-28"),
        ("Nộp trước cuối tháng sau.", "2027-01-31"),
        ("Theo công văn ngày 01/12/2026, nộp trước 15/01/2027.", "2027-01-15"),
        ("Nộp trước 15/01, báo cáo trước 25/01.", None),
        ("Nộp trước ngày 23/12 âm lịch.", None),
        ("Nộp trước ngày 31/02/2027.", None),
        ("Nộp trước ngày 15/01/27.", None),
        ("Nộp trước ngày 30/11.", None),
        ("Nộp trước Tết.", None),
        ("Hoàn thành 2/3 kế hoạch.", None),
        ("Làm xong 1.5 km đường.", None),
    ],
)
def test_deadline_is_read_only_where_it_is_certain(words: str, due: str | None) -> None:
    assert READER.terms(words).due == due


def test_past_assignment_and_handover_assign_nothing() -> None:
    assert assigns("Giao đồng chí Bí thư theo dõi.")
    assert not assigns("Đã giao đồng chí Mến; bàn giao đồng chí Bình; sửa đường giao thông.")
