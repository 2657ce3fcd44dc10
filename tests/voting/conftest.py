"""The rules of a fixed day, and a small session in which members sign ballots."""

from datetime import date

import pytest

from tests.voting.room import Room
from voting.rules import RuleSet, rules_at

DAY = date(2026, 11, 22)


@pytest.fixture(scope="session")
def rules() -> RuleSet:
    return rules_at(DAY)


@pytest.fixture
def room(rules: RuleSet) -> Room:
    return Room(rules)
