import pytest

from signaling.sfu.speakers import WINDOW, Speakers


def talk(speakers: Speakers, now: float, sid: str, level: int, packets: int = 20) -> float:
    for _ in range(packets):
        speakers.level(sid, level)
    return now + WINDOW


def test_active_speaker_is_announced_and_cleared_when_silent() -> None:
    speakers, now = Speakers(), 0.0
    now = talk(speakers, now, "PA_a", 10)
    (first,) = speakers.changes(now)
    assert first.active
    assert 0 < first.level <= 1
    assert speakers.current()
    changes = []
    for _ in range(10):
        now = talk(speakers, now, "PA_a", 127)
        changes += speakers.changes(now)
    assert [s.active for s in changes][-1] is False
    assert not speakers.current()


def test_brief_noise_is_not_detected_as_speech() -> None:
    speakers = Speakers()
    now = talk(speakers, 0.0, "PA_a", 127, 18)
    talk(speakers, 0.0, "PA_a", 5, 2)
    assert speakers.changes(now) == []


def test_speaker_becomes_inactive_when_packets_stop() -> None:
    speakers = Speakers()
    now = talk(speakers, 0.0, "PA_a", 10)
    speakers.changes(now)
    changes = []
    for _ in range(10):
        now += WINDOW
        changes += speakers.changes(now)
    assert changes[-1].active is False


@pytest.mark.parametrize("packets", [20, 7, 3], ids=["20 ms", "60 ms", "120 ms"])
def test_speaker_is_detected_whatever_the_length_of_their_packets(packets: int) -> None:
    speakers = Speakers()
    now = talk(speakers, 0.0, "PA_a", 10, packets)
    assert [speaker.active for speaker in speakers.changes(now)] == [True]
