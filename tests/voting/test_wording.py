"""Detecting the kind of decision, and any named person, from a motion's wording."""

import unicodedata

import pytest

from voting.wording import read


@pytest.mark.parametrize(
    ("text", "kind", "named"),
    [
        ("Khiển trách đồng chí An", "discipline", True),
        (unicodedata.normalize("NFD", "CẢNH  CÁO\nlò văn an"), "discipline", True),
        ("khien trach dong chi An", "discipline", True),
        ("Thi hành kỷ luật bằng hình thức khai\u200b trừ", "expulsion", False),
        ("Xoá tên đ/c An", "strike_probationary", True),
        ("Công nhận đồng chí An đã sửa chữa, tiến bộ", "recognise_progress", True),
        ("Đánh giá, xếp loại chất lượng đảng viên năm 2026", "classify_member", False),
        ("Bầu bổ sung phó bí thư", "elect_committee", False),
        ("Bầu ban kiểm phiếu", "elect_presidium", False),
        ("Đề nghị kết nạp quần chúng Hoa", "admit_member", True),
        ("Đề nghị công nhận đảng viên chính thức", "recognise_official", False),
        ("Giao đồng chí An giữ quỹ", None, True),
        ("Các đồng chí giữ nghiêm kỷ luật, kỷ cương", None, False),
        ("Tỉa cành cao dọc đường điện", None, False),
        ("Tuyên truyền bầu cử đại biểu Quốc hội", None, False),
        ("Phấn đấu kết nạp hai đảng viên mới", None, False),
        ("Xếp loại buổi sinh hoạt", None, False),
    ],
)
def test_decision_kind_and_named_person_are_detected_from_motion_text(text, kind, named):
    reading = read(text, ["Lò Văn An"])
    assert (reading.kind, bool(reading.person)) == (kind, named)


@pytest.mark.parametrize("name", ["H'Bia", "H\u2019Bia"])
def test_detected_name_keeps_its_apostrophe(name):
    assert read(f"Giao đ/c {name} giữ quỹ").person == f"đ/c {name}"
