"""The transcriber with the real speech model, on files written by the recorder."""

import math
from itertools import pairwise, zip_longest
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pytest

from recording.audio import RATE
from recording.disk import SessionDisk
from server.recordings.recogniser.app_client import AppRequestFailed
from server.recordings.recogniser.captioning import LiveCaptioner
from server.recordings.recogniser.interface import Samples, Syllable
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.service import TranscriptionService
from server.recordings.recogniser.transducer import RepeatedDecoding, TimedSyllable
from server.recordings.recogniser.voice_activity import detect_speech, has_voice
from tests.server.recordings.transcription.notebook import Notebook
from tests.server.recordings.transcription.recognising import BEGIN, catch_up
from tests.server.recordings.transcription.speaking import SAID, clip, silence, speak, speaking

pytestmark = pytest.mark.slow


@pytest.fixture
def disk(tmp_path: Path) -> SessionDisk:
    made = SessionDisk(tmp_path, "s1", "s1")
    made.open()
    return made


@pytest.fixture
def fast_machine(monkeypatch: pytest.MonkeyPatch) -> None:
    """Captions are decoded at every step, however long this machine takes for one."""
    monkeypatch.setattr("server.recordings.recogniser.transducer.CPU_SHARE", math.inf)


def test_sentence_spanning_segments_is_transcribed_once_despite_restarts(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    book = Notebook(disk.directory)
    for now in speaking(disk, "p04", np.r_[silence(7.5), clip(), silence(1)], BEGIN):
        if now % 4000 == 0:
            catch_up(book, ears)
    catch_up(book, ears)
    catch_up(book, ears)
    ((who, utterance),) = book.said
    assert who == "p04"
    assert SAID in utterance.text
    assert BEGIN + 7000 < utterance.from_ms < BEGIN + 10_000 < utterance.to_ms
    assert len(utterance.sure) == len(utterance.text.split())
    assert min(utterance.sure) < 80 < max(utterance.sure)
    assert book.texts[-1].recogniser == "sherpa-onnx model"


def test_transcriber_does_not_fetch_silent_segments_or_those_from_recess(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    speak(disk, "p01", silence(25), BEGIN)
    speak(disk, "p02", clip(), BEGIN + 40_000)
    book = Notebook(disk.directory, finished=True, spans=[(BEGIN, BEGIN + 30_000)])
    catch_up(book, ears)
    assert book.done
    assert book.fetched == []


def test_busy_machine_defers_transcription_until_session_ends(disk: SessionDisk, ears: ModelLoader):
    speak(disk, "p01", clip(), BEGIN)
    book = Notebook(disk.directory)
    catch_up(book, ears, busy=True)
    assert book.fetched == []
    book.finished = True
    catch_up(book, ears, busy=True)
    assert SAID in book.said[0][1].text


@pytest.mark.usefixtures("fast_machine")
def test_live_captions_appear_promptly_and_only_append(disk: SessionDisk, ears: ModelLoader):
    captioning, captions = LiveCaptioner(disk.directory, ears.local_recogniser), {}
    for now in speaking(disk, "p04", np.r_[silence(7), clip(), silence(2)], BEGIN):
        if captioning.process_new_audio(now * 10**6):
            captions[now] = " ".join(line.text for line in captioning.lines.values())
    captioning.close()
    assert len(captions) > 3
    assert all(later.startswith(f"{earlier} ") for earlier, later in pairwise(captions.values()))
    assert SAID in captions[max(captions)]
    ended = BEGIN + 7000 + 1000 * np.flatnonzero(abs(clip()) > clip().std())[-1] / RATE
    assert max(captions) - ended < 1200


def caption_last_words(captioning: LiveCaptioner, now: int) -> None:
    """Captions what is recorded so far, and lets a second pass without sound to end the line."""
    captioning.process_new_audio(now * 10**6)
    captioning.process_new_audio((now + 1000) * 10**6)


@pytest.mark.usefixtures("fast_machine")
def test_lagging_captions_mark_skipped_audio_with_ellipsis(disk: SessionDisk, ears: ModelLoader):
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    speech = np.r_[clip()[: 5 * RATE], clip()[2 * RATE : 5 * RATE]]
    for now in speaking(disk, "p04", speech, BEGIN):
        if now - BEGIN <= 4000:
            captioning.process_new_audio(now * 10**6)
        elif now - BEGIN == 7600:  # meanwhile it got no processor
            caption_last_words(captioning, now)
    captioning.close()
    before, after = (line.text for line in captioning.lines.values())
    assert before.endswith(" …")
    assert after.startswith("… ")


def test_captions_starting_mid_sentence_begin_with_ellipsis(disk: SessionDisk, ears: ModelLoader):
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    for now in speaking(disk, "p04", clip()[: 5 * RATE], BEGIN):
        if now - BEGIN == 4600:
            caption_last_words(captioning, now)
    captioning.close()
    assert next(iter(captioning.lines.values())).text.startswith("… ")


@pytest.mark.usefixtures("fast_machine")
def test_interrupted_speaker_continues_on_new_caption_line(disk: SessionDisk, ears: ModelLoader):
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    short = np.r_[silence(2), clip()[int(1.5 * RATE) :][:RATE]]
    long = clip()[: int(5.6 * RATE)]
    turns = {"p01": long, "p02": short + 1}  # no silence is left out: both keep step
    for now, _ in zip_longest(*(speaking(disk, *turn, BEGIN) for turn in turns.items())):
        captioning.process_new_audio(now * 10**6)
    captioning.close()
    assert [line.participant[:3] for line in captioning.lines.values()] == ["p01", "p02", "p01"]


def test_a_line_says_once_that_a_further_speaker_has_no_captions(
    disk: SessionDisk, ears: ModelLoader, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.recordings.recogniser.captioning.MAX_SPEAKERS", 1)
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    speech = clip()[int(1.5 * RATE) :]
    turns = {"p01": speech[: int(2.4 * RATE)], "p02": np.r_[silence(1), speech[:RATE]] + 1}
    for now, _ in zip_longest(*(speaking(disk, *turn, BEGIN) for turn in turns.items())):
        captioning.process_new_audio(now * 10**6)
    captioning.close()
    (text,) = (line.text for line in captioning.lines.values() if line.participant[:3] == "p02")
    assert "không có phụ đề" in text


def test_transcriber_reports_error_only_when_it_persists(
    tmp_path: Path, ears: ModelLoader, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.recordings.recogniser.service.RETRY", 0)
    book, reported = Notebook(tmp_path / "s1"), []
    scribe = TranscriptionService(tmp_path, book, ears, lambda: False)
    for turn in range(5):
        if turn == 3:
            SessionDisk(tmp_path, "s1", "s1").open()
        scribe.poll_jobs()
        scribe.transcribe()
        reported.append("No such file" in book.troubles.get("text", ""))
    assert reported == [False, False, False, True, False]


def test_transcriber_is_done_only_when_application_says_that_its_jobs_are_over(
    tmp_path: Path, ears: ModelLoader, monkeypatch: pytest.MonkeyPatch
) -> None:
    def refuse(*_: object) -> None:
        raise AppRequestFailed("ConnectError")

    book = Notebook(tmp_path / "s1", done=True)
    scribe = TranscriptionService(tmp_path, book, ears, lambda: False)
    scribe.poll_jobs()
    assert not scribe.is_done, "before its first job"

    book.done = False
    scribe.poll_jobs()
    assert not scribe.is_done, "during a session"

    with monkeypatch.context() as patch:
        patch.setattr(book, "jobs", refuse)
        scribe.poll_jobs()
    assert not scribe.is_done, "while the application restarts"

    book.done = True
    scribe.poll_jobs()
    assert scribe.is_done


def noises() -> Samples:
    """Returns a hiss, a knock and a beep, with pauses between them."""
    time, hiss = np.arange(RATE // 2) / RATE, np.random.default_rng(2).normal(0, 2000, RATE // 2)
    knock = (hiss + 6000 * np.sin(2 * np.pi * 180 * time)) * np.exp(-40 * time)
    beep = 3000 * np.sin(2 * np.pi * 440 * time)
    return np.concatenate([np.r_[silence(1), part] for part in (hiss, knock, beep, [])], dtype="f")


def test_noise_is_not_sent_to_speech_model(disk: SessionDisk) -> None:
    model = SimpleNamespace(
        name="inventive",
        recognise=lambda *_: [Syllable("ừ", 99)],
        open_stream=lambda _: RepeatedDecoding(lambda _: [TimedSyllable("ừ", 0.2)]),
    )
    captioning = LiveCaptioner(disk.directory, lambda: model)
    syllable = clip()[int(2.0 * RATE) :][: int(0.4 * RATE)]
    assert has_voice(np.pad(syllable, RATE // 3))
    turns = {"p01": noises(), "p02": np.r_[silence(1), syllable, silence(2.5)]}
    for number, turn in enumerate(turns.items()):
        for now in speaking(disk, *turn, BEGIN + 10_000 * number):
            captioning.process_new_audio(now * 10**6)
    captioning.close()
    book = Notebook(disk.directory, finished=True)
    catch_up(book, SimpleNamespace(configured_recogniser=lambda: model, unload=lambda: None))
    assert [who for who, _ in book.said] == ["p02"]
    assert [line.participant[:3] for line in captioning.lines.values()] == ["p02"]


@pytest.mark.parametrize(("cpu_per_second", "most_decodings"), [(0.01, 101), (0.1, 45)])
def test_non_streaming_model_captions_long_speech_at_bounded_cost(
    cpu_per_second: float, most_decodings: int
) -> None:
    """Sample values are timestamps; the fake model jitters and garbles cut syllables."""
    spoken = [TimedSyllable("rất" if n % 5 < 2 else f"w{n}", 0.3 + n / 4) for n in range(238)]
    lengths, random = [], np.random.default_rng(3)

    def decode(sound: Samples) -> list[TimedSyllable]:
        first, last = sound[0], sound.max()
        lengths.append(len(sound) / RATE)
        return [
            TimedSyllable(
                text if first <= start < last - 0.2 else "?",
                max(0, start - first + random.uniform(-0.04, 0.04)),
            )
            for text, start in spoken
            if first - 0.1 < start < last
        ]

    stream, shown = RepeatedDecoding(decode, lambda: sum(lengths) * cpu_per_second), []
    for part in np.split(np.arange(60 * RATE, dtype=np.float32) / RATE, 300):
        shown += stream.feed_audio(part)
        assert len(shown) >= 4 * (stream.seconds - 7)
    assert shown + stream.flush() == [syllable.text for syllable in spoken]
    assert max(lengths) < 9
    assert len(lengths) <= most_decodings


def test_speech_detection_skips_steady_noise_and_splits_long_speech() -> None:
    noise = np.random.default_rng(1).normal(0, 300, 50 * RATE).astype(np.float32)
    assert detect_speech(noise) == []
    cut = detect_speech(noise * (1.1 + np.sin(np.arange(len(noise)) * 12 / RATE)))
    assert (cut[0][0], cut[-1][1]) == (0, len(noise))
    assert all(span[1] == following[0] for span, following in pairwise(cut))
    assert max(last - first for first, last in cut) <= 18 * RATE
