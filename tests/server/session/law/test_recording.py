"""What the recorder's reports permit, and which of them are logged."""

from dataclasses import replace

import pytest

from server.session.law import recording
from server.session.law.context import ExternalFacts, RecorderFacts, TrackFact
from server.session.log import events
from tests.server.session.law.scripted import after, clock, result_of
from tests.support.meeting import START

STATUS = RecorderFacts(START, "recording", (), 10**10)
SOUND = replace(STATUS, tracks=(TrackFact("p01", "microphone", False, True),))
WAITING = replace(STATUS, state="waiting")
POINT = events.Checkpointed(
    hash="0" * 64,
    key_id="key",
    manifest_seq=1,
    manifest_head="0" * 64,
    nonce="",
    tracks=1,
    media=("sound",),
    segments=1,
    bytes=1,
)
STOPPED = "opened, recorder_on_off stopped disk"
REPORTED = "opened, recorder_returns"


def obstacle(status, script="opened", switched_on=()):
    m = after(script)
    facts = ExternalFacts(recorder=status, switched_on=frozenset(switched_on))
    refusal = recording.recording_obstacle(m.state, facts, m.now)
    return refusal and (refusal.code, refusal.params)


@pytest.mark.parametrize(
    ("script", "status", "expected"),
    [
        ("opened, later 7.5", STATUS, None),
        ("opened, later 7.6", STATUS, ("recorder_silent", {"seconds": 7})),
        (
            "opened",
            replace(STATUS, disk_free=200 * 2**20),
            ("recorder_disk_full", {"megabytes": 200}),
        ),
        ("opened", WAITING, ("recorder_not_recording", {})),
        (STOPPED, STATUS, ("recorder_not_recording", {})),
        (f"{STOPPED}, abandon", STATUS, None),
    ],
)
def test_report_must_be_recent_and_agree_with_a_running_log(script, status, expected):
    assert obstacle(status, script) == expected


@pytest.mark.parametrize(
    "tracks",
    [
        [("p04", "microphone", False)],
        [("p01", "screen_share", False)],
        [("p01", "microphone", False), ("p01", "microphone", True)],
        [("p04", "camera", True)],
    ],
)
def test_only_cameras_and_one_microphone_of_the_speaker_must_be_fresh(tracks):
    sent = tuple(TrackFact(person, source, False, fresh) for person, source, fresh in tracks)
    assert obstacle(replace(STATUS, tracks=sent)) is None


@pytest.mark.parametrize(("person", "name"), [("p04", "Đảng viên 04"), ("room", "phòng họp")])
def test_unrecorded_camera_is_named(person, name):
    code, params = obstacle(STATUS, switched_on=[(person, "camera")])
    assert (code, params["name"]) == ("camera_not_recorded", name)


@pytest.mark.parametrize(
    ("script", "status", "expected"),
    [
        ("waiting", STATUS, "nothing"),
        ("opened", STATUS, "checkpointed"),
        (REPORTED, STATUS, "checkpointed"),
        (REPORTED, replace(SOUND, at=clock("19:30:59")), "nothing"),
        (REPORTED, replace(SOUND, at=clock("19:31")), "checkpointed"),
        (REPORTED, WAITING, "recorder-changed checkpointed"),
        (STOPPED, WAITING, "nothing"),
        (STOPPED, STATUS, "recorder-changed checkpointed"),
    ],
)
def test_report_is_logged_once_a_minute_and_with_every_change(script, status, expected):
    state = after(script).state
    assert result_of(recording.statement_events, state, status, "", POINT, []) == expected


def test_first_report_that_answers_a_votes_challenge_is_logged():
    m = after("vote, recorder_returns")
    answer = replace(POINT, nonce=m.state.recorder.nonce)
    assert recording.statement_events(m.state, SOUND, "", POINT, []) == []
    assert recording.statement_events(m.state, SOUND, "", answer, []) == [answer]
    m.append([answer], events.RECORDER)
    assert recording.statement_events(m.state, SOUND, "", answer, []) == []


def test_gaps_are_logged_once_and_in_order():
    one, two, three = (
        events.RecordingGap(number=n, track="t", participant="p04", from_ms=0, to_ms=1, reason="")
        for n in (1, 2, 3)
    )
    m = after(REPORTED)
    m.append([one], events.RECORDER)
    logged = recording.statement_events(m.state, SOUND, "", POINT, [three, one, two])
    assert logged == [two, three, POINT]


def test_recorders_problem_is_cut_to_200_characters():
    change, _ = recording.statement_events(after("opened").state, WAITING, "x" * 300, POINT, [])
    assert change == events.RecorderChanged("stopped", "x" * 200)


@pytest.mark.parametrize("script", ["one-room: opened", "rehearsal: opened", "waiting", STOPPED])
def test_silence_is_not_logged_when_no_recording_is_under_way(script):
    assert recording.recorder_timeout_events(after(script).state, START, clock("20:00")) == []


@pytest.mark.parametrize(
    ("heard", "utc"), [(None, "12:30"), (clock("19:00"), "12:30"), (clock("19:40"), "12:40")]
)
def test_silence_dates_from_the_last_report_but_not_before_the_opening(heard, utc):
    logged = recording.recorder_timeout_events(after("opened").state, heard, clock("20:00"))
    assert logged == [events.RecorderChanged("stopped", "silent", f"2026-12-03T{utc}:00.000Z")]


@pytest.mark.parametrize(
    ("script", "status", "reason"),
    [
        ("opened", None, ""),
        ("opened, later 12.5", STATUS, ""),
        ("opened, later 13", STATUS, "silent"),
        ("opened, at 20:00", replace(STATUS, at=clock("20:00")), ""),
        ("opened", replace(WAITING, problem="disk"), "disk"),
        ("opened, abandon", WAITING, ""),
        (STOPPED, WAITING, ""),
    ],
)
def test_outage_has_a_reason_while_a_running_log_lacks_it(script, status, reason):
    m = after(script)
    assert recording.unlogged_outage_reason(m.state, status, m.now) == reason
