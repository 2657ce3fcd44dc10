"""The player's timeline shows an agenda item's attachments while that item is discussed."""

from dataclasses import replace
from datetime import timedelta

from server.recordings.clock import RecordingClock
from server.recordings.timeline import marks
from server.session.log.events import DocumentLine
from tests.support.meeting import meeting


def paper(item: str | None, name: str) -> DocumentLine:
    return DocumentLine(
        id=name, item_id=item, name=name, pages=2, size=9, sha256="0" * 64, uploaded_at=""
    )


def test_attachment_mark_on_playback_timeline_spans_its_agenda_item():
    m = meeting().gather("p01", "p02", "p03", "p04").open().roll_call().to_items().item("i1")
    m.wait(59).give("p01", "finish-item", item="i1")
    start = m.state.waiting_at
    clock = RecordingClock(
        int(start.timestamp() * 1000), int((start + timedelta(hours=1)).timestamp()) * 1000
    )
    state = replace(
        m.state, added=(paper("i1", "Dự thảo"), paper("i2", "Khác"), paper(None, "Chung"))
    )
    timeline = list(marks(state, clock))
    [item] = [mark for mark in timeline if mark.kind == "item"]
    [shown] = [mark for mark in timeline if mark.kind == "paper"]
    assert (shown.label, shown.at_ms, shown.end_ms) == ("Dự thảo", item.at_ms, item.end_ms)
