"""A note that names no item belongs to the item under way."""

from server.session.record.record import SessionRecord
from server.session.view.closing_check import _without_notes
from tests.support.evidence import faults
from tests.support.meeting import meeting


def test_note_without_an_item_counts_for_the_current_item():
    m = meeting().gather().open().roll_call().to_items().item("i1")
    assert _without_notes(m.state) == ["i1"]
    m.give("p03", "note", person="p02", text="Nhất trí.")
    assert _without_notes(m.state) == []
    assert [note.item_id for note in m.view("p03").notes] == ["i1"]
    assert "p02" in SessionRecord(m.state).speakers
    assert faults(m.entries) == []
