"""A whole room's attendance or hands in one command."""

import pytest

from server.session.law.sheets import command_behind
from server.session.log.events import CheckedIn, HandEntered, HandStruck
from tests.server.session.law.voters import cell


def test_room_is_entered_at_once_from_law_2():
    m = cell(law=2, absent=("p04", "p05")).give("p03", "mark-all-in-room", people=["p04", "p05"])
    assert all(member.present for member in m.state.members.values())


@pytest.mark.parametrize(
    ("events", "command"),
    [
        ([HandEntered("m1", "p04", "approve")], None),
        ([HandEntered("m1", "p04", "approve"), HandEntered("m1", "p05", "abstain")], "enter-hands"),
        ([HandStruck("m1", "p04")], "enter-hands"),
        ([CheckedIn("p04", "in_room", "secretary")], None),
        ([CheckedIn(p, "in_room", "secretary") for p in ("p04", "p05")], "mark-all-in-room"),
    ],
)
def test_two_entries_or_a_struck_hand_come_from_a_bulk_command(events, command):
    found = command_behind(events)
    assert (found and found[0]) == command
