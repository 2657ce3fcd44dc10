"""Lines of the minutes that have no turn, or no speech."""

import pytest

from recording.playback import PlaybackGap, PlaybackSegment, PlaybackSpeech, PlaybackTrack, Timeline
from server.base.times import epoch_ms
from server.recordings.minutes_lines import minutes_lines
from server.verify.recording.supplement import TRACK_PREFIX
from tests.support.meeting import Meeting, convened


def in_first_item() -> tuple[Meeting, int]:
    """Returns the meeting two minutes into its first item, and when that began."""
    meeting = Meeting(convened(6, 0)).gather().open().roll_call().to_items().item("i1")
    began_ms = epoch_ms(meeting.state.time)
    return meeting.wait(120), began_ms


def lines_of(meeting: Meeting, began_ms: int, *speech: tuple[str, int, int], tracks=(), gaps=()):
    """`speech` has each speaker's first and last second in the item."""
    rows = tuple(
        PlaybackSpeech(f"{person}.a", began_ms + 1000 * first, began_ms + 1000 * last, 0.5)
        for person, first, last in speech
    )
    timeline = Timeline(began_ms, began_ms + 3_600_000, tracks, gaps, rows, ended=True)
    return minutes_lines(meeting.state, timeline)


def note(meeting: Meeting, person: str) -> Meeting:
    return meeting.give("p01", "note", item="i1", person=person, text="Nên làm trước mùa mưa.")


def test_opinion_without_a_turn_plays_the_longest_speech_and_not_a_cough():
    meeting, began_ms = in_first_item()
    speech = (("p04", 10, 14), ("p04", 30, 50), ("p04", 52, 60), ("p04", 110, 111))
    (line,) = lines_of(note(meeting, "p04"), began_ms, *speech)
    assert (line.at_ms, line.end_ms, line.is_unheard) == (30_000, 60_000, False)


def test_opinion_is_noted_if_its_author_spoke_only_outside_the_item():
    meeting, began_ms = in_first_item()
    (line,) = lines_of(note(meeting, "p04"), began_ms, ("p04", -50, -10), ("p05", 10, 50))
    assert (line.item, line.end_ms, line.is_unheard) == ("1", None, True)


def test_opinion_is_not_noted_if_the_recorder_detected_no_speech_at_all():
    meeting, began_ms = in_first_item()
    (line,) = lines_of(note(meeting, "p04"), began_ms)
    assert not line.is_unheard


def test_opinion_is_not_noted_if_the_recorder_was_down_in_the_item():
    meeting, began_ms = in_first_item()
    gap = PlaybackGap("", began_ms + 60_000, began_ms + 90_000, "crash")
    (line,) = lines_of(note(meeting, "p04"), began_ms, ("p05", 10, 50), gaps=(gap,))
    assert not line.is_unheard


def test_opinion_is_not_noted_if_its_author_sent_a_message_in_the_item():
    meeting, began_ms = in_first_item()
    meeting.give("p01", "allow-chat", allowed=True).give("p04", "say", text="Làm trước mùa mưa.")
    (line,) = lines_of(note(meeting, "p04"), began_ms, ("p05", 10, 50))
    assert not line.is_unheard


@pytest.mark.parametrize("is_back", [False, True])
def test_opinion_is_not_noted_if_its_author_lost_the_connection_in_the_item(is_back):
    meeting, began_ms = in_first_item()
    meeting.drop("p04").wait(60)
    if is_back:
        meeting.connect("p04").wait(60)
    (line,) = lines_of(note(meeting, "p04"), began_ms, ("p05", 10, 50))
    assert not line.is_unheard


def test_opinion_is_noted_if_its_author_was_back_before_the_item():
    meeting = Meeting(convened(6, 0)).gather().open().roll_call()
    meeting.drop("p04").wait(60).connect("p04").wait(60).to_items().item("i1")
    began_ms = epoch_ms(meeting.state.time)
    (line,) = lines_of(note(meeting.wait(120), "p04"), began_ms, ("p05", 10, 50))
    assert line.is_unheard


def test_speech_sent_after_a_drop_counts():
    meeting, began_ms = in_first_item()
    piece = PlaybackSegment(0, began_ms + 20_000, 8000, 1, 0, 0, "late-1.ogg")
    late = PlaybackTrack(f"{TRACK_PREFIX}p04", "p04", "microphone", "audio", (piece,))
    (line,) = lines_of(note(meeting, "p04"), began_ms, ("p01", 0, 5), tracks=(late,))
    assert (line.at_ms, line.is_unheard) == (20_000, False)


def test_conclusion_plays_the_chairs_speech_after_the_last_turn():
    meeting, began_ms = in_first_item()
    meeting.give("p01", "give-floor", person="p04").wait(60).give("p01", "end-floor").wait(60)
    meeting.give("p01", "finish-item", item="i1", conclusion="Làm đường ống trước.")
    (line,) = lines_of(meeting, began_ms, ("p01", 0, 100), ("p01", 190, 220), ("p01", 235, 238))
    assert (line.kind, line.name) == ("conclusion", "Đảng viên 01")
    assert (line.at_ms, line.end_ms) == (190_000, 220_000)


def test_conclusions_play_what_the_chair_said_after_the_vote_and_after_the_last_item():
    meeting, began_ms = in_first_item()
    meeting.give("p01", "finish-item", item="i1").item("i2")
    meeting.voted(**dict.fromkeys(meeting.state.members, "approve"))
    announced_ms = epoch_ms(meeting.state.time) - began_ms
    meeting.wait(30).give("p01", "finish-item", item="i2", conclusion="Chi bộ nhất trí.")
    for item in list(meeting.state.items)[2:]:
        meeting.item(item).wait(30).give("p01", "postpone-item", item=item, reason="Hết giờ")
    finished_ms = epoch_ms(meeting.state.time) - began_ms
    meeting.wait(30).give("p01", "conclude", text="Tập trung thực hiện nghị quyết.")
    of_item, of_session = lines_of(meeting, began_ms, ("p01", 0, 600))
    assert (of_item.at_ms, of_session.at_ms) == (announced_ms, finished_ms)


def test_conclusion_without_speech_after_the_vote_does_not_stand_before_the_vote():
    meeting, began_ms = in_first_item()
    meeting.give("p01", "finish-item", item="i1").item("i2").wait(60)
    meeting.voted(**dict.fromkeys(meeting.state.members, "approve"))
    meeting.give("p01", "finish-item", item="i2", conclusion="Chi bộ nhất trí.")
    (line,) = lines_of(meeting, began_ms, ("p01", 125, 170))
    assert (line.at_ms, line.end_ms) == (epoch_ms(meeting.state.time) - began_ms, None)
