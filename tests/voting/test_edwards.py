"""The neutral element of Ed25519, which libsodium refuses."""

import pytest

from voting.edwards import check, product

IDENTITY, GENERATOR = "00" * 31 + "01", "66" * 31 + "58"


def test_identity_is_in_the_group_and_a_point_of_order_four_is_not():
    assert [check(point) for point in (IDENTITY, GENERATOR, "00" * 32)] == [True, True, False]


@pytest.mark.parametrize("terms", [[], [(IDENTITY, 5)], [(GENERATOR, 0)]])
def test_trivial_product_is_the_identity(terms):
    assert product(terms) == IDENTITY
