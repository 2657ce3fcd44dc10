"""Matters that are not heard on the telephone."""

import pytest

from voting.telephone import barred_from_telephone


@pytest.mark.parametrize(
    ("decisions", "contents", "barred"),
    [
        (["ordinary", "resolution"], [], False),
        (["ordinary", "classify_member"], [], True),
        (["ordinary"], ["personnel"], True),
        ([], ["state_secret"], True),
    ],
)
def test_one_secret_ballot_or_barred_subject_is_enough(rules, decisions, contents, barred):
    assert barred_from_telephone(decisions, contents, rules) is barred
