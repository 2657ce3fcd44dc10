from recording.speech import Speech, SpeechLog
from signaling.wire.rtp import SILENT

SECOND = 1_000_000_000


def feed_levels(log: SpeechLog, levels: list[int]) -> list[Speech]:
    """Feeds one audio level a second, from second 1, and returns the detected speech spans."""
    out = []
    for now, level in enumerate(levels, 1):
        log.level("an", level, now * SECOND)
        out += log.tick(now * SECOND)
    return out


def test_speech_span_ends_at_long_pause_but_not_short_one() -> None:
    (speech,) = feed_levels(SpeechLog(), [20, SILENT, 15, 30, SILENT, SILENT, SILENT])
    assert (speech.from_ms, speech.to_ms) == (1000, 4000)
    assert speech.level == round(1 - 15 / 127, 3)


def test_long_speech_is_split_into_contiguous_spans() -> None:
    log = SpeechLog()
    parts = feed_levels(log, [20] * 130) + log.finish()
    assert len(parts) == 3
    assert [part.from_ms for part in parts[1:]] == [part.to_ms for part in parts[:-1]]
    assert (parts[0].from_ms, parts[-1].to_ms) == (1000, 130_000)


def test_active_speaker_updates_start_and_end_speech_span() -> None:
    log = SpeechLog()
    log.announced("an", 0.25, SECOND)
    assert log.tick(9 * SECOND) == []
    log.announced("an", 0.0, 9 * SECOND)
    (speech,) = log.tick(11 * SECOND)
    assert speech == Speech("an", 1000, 9000, 0.25)


def test_recent_speech_has_a_mark_for_each_second_of_three_minutes() -> None:
    log = SpeechLog()
    feed_levels(log, [SILENT, 20, 20, 20, SILENT, SILENT, SILENT, SILENT, 20, 20])
    assert log.recent(11_000) == {"an": "1110000110"}
    assert log.recent(188_000) == {"an": "11" + "0" * 178}
    assert log.recent(190_000) == {}
