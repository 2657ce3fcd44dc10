"""A rule whose source document is replaced."""

from datetime import date

import pytest

from voting.rules_renewed import Renewal, renewed
from voting.ruleset import Confidence, dated


@pytest.mark.parametrize(
    ("adjustable", "opened", "afterwards"),
    [(False, False, False), (True, False, True), (False, True, True)],
)
def test_renewal_ends_the_rule_on_the_eve_and_may_open_it(adjustable, opened, afterwards):
    rule = dated("key", 3, "cũ", Confidence.SEEN, date(2020, 1, 1), "", adjustable)
    old, new = renewed([rule], [Renewal("key", date(2026, 3, 1), "mới", Confidence.SEEN, opened)])
    assert (old.effective_to, old.adjustable) == (date(2026, 2, 28), adjustable)
    assert (new.effective_from, new.adjustable) == (date(2026, 3, 1), afterwards)
