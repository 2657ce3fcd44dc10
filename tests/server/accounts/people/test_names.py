import time
from collections.abc import Callable

import pytest

from server.base.names import (
    fold_for_matching,
    name_order,
    normalise_name,
    normalise_phone,
    same_name,
    sign_in_number,
)
from server.base.user_text import one_line, paragraphs


@pytest.mark.parametrize(
    ("typed", "kept"),
    [
        ("0912 345 678", "0912345678"),
        ("+84 912.345.678", "0912345678"),
        ("0084912345678", "0912345678"),
        ("+84(0)912345678", "0912345678"),
        ("84912345678", "0912345678"),
        ("912345678", "0912345678"),  # as a spreadsheet leaves it
        ("０９１２３４５６７８", "0912345678"),
        ("900000401.0", "0900000401"),
        ("'0912345678", "0912345678"),
        ("‘0912345678", "0912345678"),
        ("\u202a0912 345 678\u202c", "0912345678"),  # copied from a telephone's contacts
        ("02438234567", "02438234567"),
        ("+49 151 2345678", "+491512345678"),
        ("0049 151 2345678", "+491512345678"),
        ("+44 (0)7911 123456", "+447911123456"),  # the zero is dialled only inside the country
        ("+82 010-1234-5678", "+821012345678"),
        ("+886 0912 345 678", "+886912345678"),
        ("+850 2 381 7980", "+85023817980"),
        ("+39 06 1234 5678", "+390612345678"),  # but in Italy it belongs to the number
        ("12345", None),
        ("", None),
        ("0912345678; DROP", None),
        ("٠٩١٢٣٤٥٦٧٨", None),
    ],
)
def test_phone_numbers_are_normalised(typed: str, kept: str | None) -> None:
    assert normalise_phone(typed) == kept


def test_sign_in_number_normalises_phone_and_generated_six_digit_number() -> None:
    assert sign_in_number("+84 912 345 678") == "0912345678"
    assert sign_in_number("204 518") == "204518"


def test_phone_normalisation_is_idempotent() -> None:
    for phone in ("0912345678", "+491512345678", "02438234567"):
        assert normalise_phone(phone) == phone


@pytest.mark.parametrize(
    "name",
    [
        "Lò Văn Én",
        "Y'Moan",
        "H’Hen Niê",
        "K. Brêu",
        "Tòng Thị O.",
        "Y Brô̆ Êban",
        "H' Kơ̆ng Niê",
        "H‘Lan Mlô",
        "Hʼ Mrư̆ Ƀuôn Krông",
        "Khải",
    ],
)
def test_ethnic_minority_names_are_valid(name: str) -> None:
    assert normalise_name(f"  {name.replace(' ', '   ')} ") == name


@pytest.mark.parametrize("text", ["", "A", "=1+2", "Lò Văn 3", "Lò\x00Văn", "<b>Lò</b>", "a" * 81])
def test_normalise_name_returns_none_for_invalid_names(text: str) -> None:
    assert normalise_name(text) is None


def test_decomposed_unicode_name_matches_composed_name() -> None:
    assert normalise_name("Lo\u0300 Va\u0306n E\u0301n") == "Lò Văn Én"
    assert same_name("LÒ VĂN ÉN", "Lo\u0300 Va\u0306n  E\u0301n")


@pytest.mark.parametrize(
    ("name", "other"),
    [
        ("Lường Văn Hòa", "Lường Văn Hoà"),
        ("Cà Thị Thúy", "CÀ THỊ THUÝ"),
        ("Quàng Văn Đức", "Quàng Văn Ðức"),  # the Icelandic letter
        ("H' Hen Niê", "H’Hen Niê"),
        ("Lường Văn Hòa", "Hòa Lường Văn"),
    ],
)
def test_spelling_variants_match_same_name(name: str, other: str) -> None:
    assert same_name(name, other)
    assert same_name(other, name)


@pytest.mark.parametrize(
    ("name", "other"),
    [("Lò Văn Hòa", "Lò Văn Hoa"), ("Lò Văn Hóa", "Lò Văn Hòa"), ("Lò Thị Ân", "Lò Thị Ăn")],
)
def test_names_with_different_diacritics_do_not_match(name: str, other: str) -> None:
    assert not same_name(name, other)


def test_icelandic_eth_is_normalised_to_vietnamese_d() -> None:
    assert normalise_name("Ðinh Văn Thử") == "Đinh Văn Thử"
    assert name_order("Lò Ðạo") == name_order("Lò Đạo")


def test_members_sort_by_given_name_in_vietnamese_order() -> None:
    names = ["Vi Đạo", "Lò Ân", "Hà An", "Vi Dũng", "Lò Ăm", "Bùi Ánh", "Lò Ấm", "Ao Anh"]
    assert sorted(names, key=name_order) == [
        "Hà An",
        "Ao Anh",
        "Bùi Ánh",
        "Lò Ăm",
        "Lò Ấm",
        "Lò Ân",
        "Vi Dũng",
        "Vi Đạo",
    ]


def test_namesake_suffix_letter_is_not_sorted_as_given_name() -> None:
    names = [
        "Vàng Thị A",
        "Lò Văn An",
        "Lò Văn An A",
        "Lò Văn An B",
        "Lò Văn An Đ",
        "Vi Thị An",
        "Lò Văn An Bình",
        "Hà Sen B",
        "Lò Thị Kim Y",
        "Lò Thị Như Ý",
    ]
    backwards = names[::-1]
    assert sorted(backwards, key=name_order) == names


def test_fold_for_matching_strips_diacritics_case_and_punctuation() -> None:
    assert fold_for_matching("  Họ_và  TÊN: ") == "ho va ten"
    assert fold_for_matching("Đình chỉ") == "dinh chi"


@pytest.mark.slow
@pytest.mark.parametrize(
    "read", [normalise_phone, normalise_name, fold_for_matching, one_line, paragraphs]
)
def test_many_combining_marks_normalise_quickly(read: Callable[[str], object]):
    """Slow normalisation would block the event loop: sign-in takes 64 kB, uploads 1 MB."""
    heaped = "a" + "\u0300" * 20_000 + "\u0323" * 20_000
    began = time.thread_time()
    read(heaped)
    assert time.thread_time() - began < 0.5  # it was three seconds


def test_normalisation_keeps_ordinary_diacritics() -> None:
    assert normalise_name("Lo\u0300 Va\u0306n Thi\u0323nh") == "Lò Văn Thịnh"
    assert one_line("Te\u0302\u0301t") == "Tết"
