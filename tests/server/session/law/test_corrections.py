"""Readmitting a member, returning to an item and adding one."""

import pytest

from server.session.law.corrections import previous_item
from server.session.log import events
from tests.server.session.law.scripted import after, outcome


@pytest.mark.parametrize(
    ("command", "script", "people"),
    [
        ("readmit", "report", ""),
        ("readmit", "report, remove p04", "p01"),
        ("reopen-item", "report", ""),
        ("reopen-item", "motion", "p01"),
    ],
)
def test_correction_is_offered_once_there_is_something_to_correct(command, script, people):
    assert after(script).offered_to(command) == people


@pytest.mark.parametrize(
    ("script", "expected"),
    [
        ("report, readmit p04", "nothing"),
        ("report, reopen-item i1", "nothing"),
        ("report, reopen-item i2", "item_not_reached"),
        ("report, add-item title='   '", "text_missing"),
        ("report, add-item before=i1", "item_begun"),
    ],
)
def test_correction_without_an_object_logs_nothing(script, expected):
    assert outcome(script) == expected


@pytest.mark.parametrize(
    ("script", "item"),
    [
        ("report", None),
        ("report, postpone-item i3", None),
        ("motion", "i1"),
        ("motion, postpone-item i2", "i2"),
        ("motion, postpone-item i2, later 1, reopen-item i1, finish-item i1", "i1"),
    ],
)
def test_previous_item_is_the_ended_one_that_was_taken_up_last(script, item):
    previous = previous_item(after(script).state)
    assert (previous and previous.line.id) == item


def test_item_added_to_an_empty_agenda_is_number_one():
    logged = after("no-items: agenda").logged("add-item")
    assert logged == [events.ItemAdded("added-1", 1, "Việc khác", 10, None, True)]
