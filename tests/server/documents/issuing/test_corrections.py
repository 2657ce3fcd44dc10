"""Which corrections of voted text count as merely editorial, and which get a warning."""

import pytest

from server.documents.issuing.corrections import Correction, corrections_of
from server.documents.issuing.decided import Passage
from server.documents.issuing.later_text import changes_in_words
from server.session.minutes.origins import Origin, TypedText

WORDS = (
    "Mỗi hộ góp 500.000 đồng, xong trước 31/01/2027. Không bán đất. Sửa chưa hai cầu,\n"
    "khôgn dùng xe. Giao đồng chí Lò Thị Mên và anh Sáu theo giõi 400 m mương."
)


def corrected(before: str, after: str) -> Correction:
    passage = Passage("p1", "điểm 1", TypedText(WORDS, Origin.VOTED))
    (correction,) = corrections_of([passage], {passage.key: WORDS.replace(before, after)})
    return correction


@pytest.mark.parametrize(
    ("before", "after", "weighty"),
    [
        ("Mên", "Mến", False),
        ("giõi", "dõi", True),
        ("đồng, xong", "đồng; xong", False),
        ("Sửa chưa", "Sửa chữa", True),
        ("khôgn", "không", True),
        ("Lò Thị Mên", "Cà Văn Bình", True),
        ("Sáu", "Sang", True),
        ("m mương", "m, mương", False),
        ("mương", "đường", True),
        ("đồng, xong", "đồng, làm xong", True),
        ("Mỗi hộ", "Mỗi người", True),
    ],
)
def test_small_wording_corrections_are_allowed_and_word_swaps_marked_weighty(
    before, after, weighty
):
    correction = corrected(before, after)
    assert (correction.excess, correction.weighty) == (None, weighty)


@pytest.mark.parametrize(
    ("before", "after", "excess"),
    [
        ("500.000", "50.000", "number"),
        ("500.000", "500,000", "number"),
        ("31/01", "13/01", "number"),
        ("400 m", "m", "number"),
        ("hai cầu", "ba cầu", "number"),
        ("đồng,", "nghìn đồng,", "number"),
        ("đồng,", "Triệu đồng,", "unit"),
        ("đồng,", "đô la,", "unit"),
        ("đồng,", "đồng mỗi tháng,", "unit"),
        ("đồng,", "đồng/tháng,", "unit"),
        ("400 m", "400 km", "unit"),
        ("m mương", "m kè", "unit"),
        ("Không bán", "Bán", "negation"),
        ("Không bán", "Chưa bán", "negation"),
        ("Giao", "KHÔNG giao", "negation"),
        (WORDS, " ", "point"),
        ("mương.", "mương.\nBán nhà.", "point"),
        ("mương.", "mương. Giao chi ủy bán nhà văn hóa của bản.", "length"),
    ],
)
def test_correction_exceeds_limits_on_number_unit_negation_point_or_length(before, after, excess):
    assert corrected(before, after).excess == excess


def test_correction_is_described_as_replaced_added_or_removed_words():
    correction = corrected("Lò Thị Mên và anh Sáu theo", "Lò Mến và anh Sáu cùng theo")
    assert changes_in_words(correction) == "“Thị Mên” thành “Mến”; thêm “cùng”"
    assert changes_in_words(corrected("anh ", "")) == "bỏ “anh”"
