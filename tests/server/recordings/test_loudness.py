"""The gains that follow from a manifest's speech rows."""

from recording.playback import PlaybackSegment, PlaybackSpeech, PlaybackTrack, Timeline
from server.recordings.loudness import voice_gains


def gains(device: str, *rows: tuple[int, int, int]) -> list[tuple[int, int, float]]:
    """Returns the gains for rows of start and end in seconds, and level in dBov."""
    segment = PlaybackSegment(0, 0, 200_000, 0, 0, 0, "")
    tracks = tuple(
        PlaybackTrack(source, device, source, "audio", (segment,))
        for source in ("microphone", "screen_share_audio")
    )
    speech = tuple(PlaybackSpeech(device, a * 1000, b * 1000, 1 + db / 127) for a, b, db in rows)
    found = voice_gains(Timeline(0, 200_000, tracks, (), speech, True))
    return [(gain.at_ms, gain.end_ms, gain.decibels) for gain in found]


def test_own_microphone_keeps_one_gain_unless_it_would_be_too_loud() -> None:
    rows = (10, 70, -35), (70, 80, -38), (100, 103, -20)
    assert gains("p01.a", *rows) == [
        (9000, 70_200, 23),
        (70_200, 80_200, 23),
        (99_000, 103_200, 10),
    ]


def test_noise_knocks_and_background_voices_are_not_raised() -> None:
    assert gains("p01.a", (10, 70, -45), (80, 80, -30)) == []
    assert gains("p01.a", (10, 70, -9), (80, 90, -35)) == [(9000, 70_200, -3)]


def test_each_speaker_at_a_meeting_rooms_microphone_gets_their_own_gain() -> None:
    assert gains("room.a", (10, 70, -9), (80, 90, -35)) == [
        (9000, 70_200, -3),
        (79_000, 90_200, 23),
    ]
