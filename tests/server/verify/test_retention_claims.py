"""A dossier's own claim that a retention period has ended."""

from datetime import UTC, datetime

import pytest

from server.verify.recording.destruction import retention_violation

CONVENED = datetime(2026, 12, 3, tzinfo=UTC)


@pytest.mark.parametrize(
    ("checked", "violation"),
    [
        ("2026-12-31T23:59+07:00", "phải lưu đến hết ngày 31/12/2026"),
        ("2027-01-01T00:00+07:00", ""),
    ],
)
def test_no_claimed_period_ends_within_the_year_of_the_session(checked, violation):
    absent = {"part": "papers/01.pdf", "until": "2000-12-31"}
    assert retention_violation(absent, {}, CONVENED, datetime.fromisoformat(checked)) == violation
