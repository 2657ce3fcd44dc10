"""A short name is the one that the person is called by, and tells the cell's members apart."""

import random

import pytest

from server.base.short_names import short_name, short_names


@pytest.mark.parametrize(
    ("name", "called"),
    [
        ("Lường Thị Sen", "Sen"),
        ("Vàng A Páo", "Páo"),
        ("Vàng Thị A", "A"),
        ("Lò Thị Như Ý", "Ý"),
        ("Lò Văn Buôn", "Buôn"),
        ("Lò Văn B", "B"),
        ("Lò Văn An B", "An B"),
        ("Hà Sen B", "Sen B"),
        ("Lò Văn An (số 4)", "An (số 4)"),
        ("Lò Văn Em (0142)", "Em (0142)"),
        ("Y Thim Niê", "Y Thim"),
        ("Y-Thim Niê", "Y-Thim"),
        ("Y Thim", "Y Thim"),
        ("Y Thim Niê B", "Y Thim B"),
        ("Y Thanh Hà Niê Kdăm", "Y Thanh Hà"),
        ("Y Bhăm Buôn Yă", "Y Bhăm"),
        ("Y Wer Liêng Hót", "Y Wer"),
        ("H'Bia Niê", "H'Bia"),
        ("H’ Hen Mlô Duôn Du", "H’ Hen"),
        ("H Bia Êban", "H Bia"),
        ("Linh Nga Niê Kdăm", "Nga"),
        ("Niê Thị Hoa", "Hoa"),
        ("Y Thị Bích Thọ", "Thọ"),
        ("Ksor H'Bơ", "H'Bơ"),
        ("K'Brêu", "K'Brêu"),
        ("A Pớt", "A Pớt"),
        ("BS. Nguyễn Thị Hạnh, cán bộ thú y", "Hạnh"),
        ("Nguyễn Thị Hạnh - Thú y xã", "Hạnh"),
        ("Nguyễn Thị Hạnh (thú y) (khách mời)", "Hạnh"),
        ("(khách)", "(khách)"),
        ("-", "-"),
        ("", ""),
    ],
)
def test_person_is_called_by_the_given_name(name, called):
    assert short_name(name) == called


@pytest.mark.parametrize(
    "expected",
    [
        {"Y Thim Niê": "Y Thim", "H'Bia Niê": "H'Bia"},
        {"Y Thim Niê": "Y Thim Niê", "Y Thim Mlô": "Y Thim Mlô"},
        {"Lò Thị Hoa": "Lò Hoa", "Vi Thị Hoa": "Vi Hoa", "Lò Thị Sen": "Sen"},
        {"Lò Thị Thu Hoa": "Thu Hoa", "Lò Thị Mai Hoa": "Mai Hoa"},
        {"Lò Thị Hòa": "Lò Hòa", "Vi Thị Hoà": "Vi Hoà", "Hà Thị Hoa": "Hoa"},
        {"Lò Thị An": "Lò Thị An", "Lò Văn An": "Lò Văn An", "Vi Văn An": "Vi An"},
        {"Lò Văn An": "An", "Lò Văn An B": "An B"},
        {"Lò Văn An (số 4)": "An (số 4)", "Lò Văn An (số 7)": "An (số 7)"},
        {"Lò Văn An (số 4)": "Lò An (số 4)", "Vi Văn An": "Vi An"},
    ],
)
def test_shared_given_name_is_lengthened_only_as_far_as_needed(expected):
    assert short_names(expected) == expected


def test_different_names_never_get_the_same_short_name():
    chance = random.Random(7)
    words = ["Lò", "Vi", "Y", "H'Bia", "Văn", "Thị", "An", "Hoa", "Niê", "B"]
    for _ in range(200):
        names = {" ".join(chance.choices(words, k=chance.randint(1, 4))) for _ in range(20)}
        assert len(set(short_names(names).values())) == len(names)
