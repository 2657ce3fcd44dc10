"""A committee with a registered cell of five, its officer, and members' phones."""

import pytest

from tests.support.enrolment import above

__all__ = ["above"]


@pytest.fixture
def settings() -> dict[str, str]:
    return {}
