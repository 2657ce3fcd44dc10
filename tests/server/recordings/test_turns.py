"""A session's turns, and the turn that each line of the minutes plays.

A script's steps are separated by commas, and its numbers are seconds into the first item:
`p04 10-100` is speech, `floor p04 2-60` the floor, `note p04 110` a note, and `end 450` the
chair's conclusion. The chair is p01. Where `room` speaks, everybody sits in the meeting room.
"""

import pytest

from recording.playback import PlaybackSpeech, Timeline
from server.base.times import epoch_ms
from server.recordings.minutes_lines import minutes_lines
from server.recordings.turns import session_turns, speech_by_microphone
from server.session.log.state import State
from tests.support.meeting import Meeting, convened


def held(script: str) -> tuple[State, Timeline]:
    meeting = Meeting(convened(6, 0)).gather().open()
    if "room" in script:
        meeting.give("p01", "start-roll-call")
        meeting.give("p03", "mark-all-in-room", people=list(meeting.state.members))
        meeting.give("p01", "finish-roll-call")
    else:
        meeting.roll_call()
    meeting.to_items().item("i1")
    zero = epoch_ms(meeting.state.time)
    speech = []
    acts = []
    for step in script.split(", "):
        *words, times = step.split()
        seconds = [int(second) for second in times.split("-")]
        match words:
            case ["floor", person]:
                acts.append((seconds[0], "give-floor", {"person": person}))
                acts.append((seconds[1], "end-floor", {}))
            case ["note", person]:
                acts.append((seconds[0], "note", {"person": person, "text": step}))
            case ["end"]:
                acts.append((seconds[0], "finish-item", {"item": "i1", "conclusion": step}))
            case [microphone]:
                first, last = (zero + 1000 * second for second in seconds)
                speech.append(PlaybackSpeech(f"{microphone}.a", first, last, 0.5))
    for second, command, body in sorted(acts, key=lambda act: act[0]):
        meeting.wait(second - (epoch_ms(meeting.now) - zero) // 1000 - 1)  # a command takes one
        meeting.give("p01", command, **body)
    return meeting.state, Timeline(zero, zero + 3_600_000, (), (), tuple(speech), ended=True)


TURNS = {
    "speech without the floor": ("p04 10-100, p05 110-120", "p04 10-100, p05 110-120"),
    "a cough": ("p04 10-11", ""),
    "a pause": ("p04 10-50, p04 56-90", "p04 10-90"),
    "a long pause": ("p04 10-50, p04 70-90", "p04 10-50, p04 70-90"),
    "an answer": ("p04 10-50, p05 51-55, p04 56-90", "p04 10-50, p05 51-55, p04 56-90"),
    "a remark meanwhile": ("p04 10-50, p05 20-23, p04 56-90", "p04 10-90, p05 20-23"),
    "the floor": ("floor p04 2-60, p04 9-20, p04 40-55", "floor p04 9-60"),
    "speech around the floor": ("floor p04 20-60, p04 10-70", "floor p04 10-70"),
    "a silent floor": ("floor p04 10-20, p04 25-90", "silent p04 10-20, p04 25-90"),
    "the item's end": ("p01 10-90, end 50", "p01 10-50, outside p01 50-90"),
    "a hall": (
        "room 5-200, floor p04 30-100, floor p05 120-200",
        "room 5-30, floor p04 30-100, room 100-120, floor p05 120-200",
    ),
}


@pytest.mark.parametrize(("script", "expected"), TURNS.values(), ids=TURNS)
def test_turns(script, expected):
    state, timeline = held(script)
    found = []
    for turn in session_turns(state, speech_by_microphone(timeline), timeline.end_ms):
        kind = "silent " if not turn.is_heard else "floor " if turn.has_floor else ""
        where = "" if turn.item == "i1" else "outside "
        first, last = ((at - timeline.start_ms) // 1000 for at in (turn.start_ms, turn.end_ms))
        found.append(f"{where}{kind}{turn.person or 'room'} {first}-{last}")
    assert ", ".join(found) == expected


# What the lines play, in the order of their writing.
LINES = {
    "a conclusion after an introduction": (
        "p01 5-300, p04 310-400, note p04 402, p01 410-440, end 447",
        "310-400, 410-440",
    ),
    "a short conclusion after an unnoted speech": (
        "p01 5-100, p05 110-150, p01 160-300, p04 310-400, p01 410-416, end 420",
        "410-416",
    ),
    "a conclusion that was only typed": ("p01 5-300, p04 310-400, end 420", "nothing"),
    "a word after the conclusion": ("p04 10-90, p01 100-130, p05 135-160, end 170", "100-130"),
    "two speeches": ("p04 10-100, note p04 110, p04 200-220, note p04 230", "10-100, 200-220"),
    "a short second speech": (
        "p04 10-100, note p04 110, p04 200-203, note p04 230",
        "10-100, 200-203",
    ),
    "two notes on one speech": (
        "p04 10-100, p04 120-122, note p04 130, note p04 140",
        "10-100, 10-100",
    ),
    "the floor, and later none": (
        "floor p04 2-60, p04 2-60, note p04 62, p04 300-360, note p04 362",
        "2-60, 300-360",
    ),
    "two speeches with one floor": (
        "floor p04 2-240, p04 10-100, note p04 110, p04 200-220, note p04 230",
        "10-100, 200-240",
    ),
    "a failed microphone": ("floor p04 10-20, p04 30-90, note p04 95", "30-90"),
    "a voice too quiet to detect": ("floor p04 10-60, p05 70-90, note p04 95", "10-60"),
    "one word": ("p04 10-11, note p04 20", "10-11"),
    "a note during the speech": ("p04 10-100, note p04 50", "10-100"),
    "a note before the speech": ("note p04 5, p04 10-100", "10-100"),
    "a remark since the last note": (
        "p04 10-100, p05 110-200, note p05 202, p04 205-213, note p04 215",
        "110-200, 205-213",
    ),
    "a minute-taker who is three turns behind": (
        "p04 10-100, p05 110-200, p04 203-205, p06 210-300, note p04 310, note p05 320, "
        "note p06 330",
        "10-100, 110-200, 210-300",
    ),
    "a hall with the floor": (
        "room 5-400, floor p04 30-100, floor p05 120-200, note p05 250, note p04 260",
        "120-200, 30-100",
    ),
    "a hall without the floor": (
        "room 5-300, room 310-400, note p04 402, room 405-440, end 447",
        "310-400, 405-440",
    ),
}


@pytest.mark.parametrize(("script", "expected"), LINES.values(), ids=LINES)
def test_each_line_plays_its_own_speech(script, expected):
    lines = minutes_lines(*held(script))
    lines.sort(key=lambda line: script.index(line.text))
    played = [
        f"{line.at_ms // 1000}-{line.end_ms // 1000}" if line.end_ms else "nothing"
        for line in lines
    ]
    assert ", ".join(played) == expected
