"""Fixtures: a cell that may convene sessions, generated PDFs, and rulings."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from server.meeting.convening import preparation
from tests.support.convening import STARTS, cell, pdf
from voting.rules import RuleSet, rules_at

__all__ = ["cell", "pdf"]


@pytest.fixture
def ruled(monkeypatch: pytest.MonkeyPatch) -> Callable[..., Any]:
    """A function that overrides the rules used to prepare sessions; `__` stands for a dot."""

    def in_force(**settings: Any) -> None:
        changed = {key.replace("__", "."): value for key, value in settings.items()}
        old = rules_at(STARTS.date())
        entries = [replace(r, value=changed.get(r.key, r.value)) for r in old.entries]
        rules = RuleSet.of(old.label, entries)
        monkeypatch.setattr(preparation, "rules_of_cell", lambda _conn, _cell, _day: rules)

    return in_force
