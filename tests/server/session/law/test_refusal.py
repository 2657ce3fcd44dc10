"""What a refusal tells the sender."""

import pytest

from server.session.law.refusal import Unlawful


@pytest.mark.parametrize(("code", "status"), [("not_secretary", 403), ("floor_free", 409)])
def test_wrong_sender_is_forbidden_and_anything_else_is_a_conflict(code, status):
    assert Unlawful(code).status == status


def test_refusal_gives_figures_only_if_it_has_any():
    refusal = Unlawful("too_few_present", missing=1, present=2, base=5, needed=3)
    assert refusal.details["arithmetic"] == "Có 2/5, cần 3."
    assert Unlawful("floor_free").details["arithmetic"] == ""
