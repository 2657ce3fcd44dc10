"""The scribe with the real model, on what the recorder's own code wrote."""

from itertools import pairwise, zip_longest
from pathlib import Path
from types import SimpleNamespace

import numpy as np
import pytest

from recording.audio import RATE
from recording.disk import SessionDisk
from server.recordings.recogniser.captioning import LiveCaptioner
from server.recordings.recogniser.ctc import beam_search
from server.recordings.recogniser.interface import Samples, Syllable
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.repeated_decoding import RepeatedDecoding, TimedSyllable
from server.recordings.recogniser.service import TranscriptionService
from server.recordings.recogniser.voice_activity import detect_speech, has_voice
from tests.server.recordings.transcription.notebook import Notebook
from tests.server.recordings.transcription.recognising import BEGIN, catch_up
from tests.server.recordings.transcription.speaking import SAID, clip, silence, speak, speaking


@pytest.fixture
def disk(tmp_path: Path) -> SessionDisk:
    made = SessionDisk(tmp_path, "s1", "s1")
    made.open()
    return made


def test_a_sentence_across_two_segments_comes_once_however_often_the_scribe_dies(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    book = Notebook(disk.directory)
    for now in speaking(disk, "p04", np.r_[silence(7.5), clip(), silence(1)], BEGIN):
        if now % 4000 == 0:
            catch_up(book, ears)
    catch_up(book, ears)
    catch_up(book, ears)
    ((who, said),) = book.said
    assert who == "p04"
    assert SAID in said.text
    assert BEGIN + 7000 < said.from_ms < BEGIN + 10_000 < said.to_ms
    assert len(said.sure) == len(said.text.split())


def test_a_silent_microphone_and_a_recess_are_not_even_fetched(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    speak(disk, "p01", silence(25), BEGIN)
    speak(disk, "p02", clip(), BEGIN + 40_000)
    book = Notebook(disk.directory, finished=True, spans=[(BEGIN, BEGIN + 30_000)])
    catch_up(book, ears)
    assert book.done
    assert book.fetched == []


def test_on_a_busy_machine_it_waits_and_catches_up_after_the_session(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    speak(disk, "p01", clip(), BEGIN)
    book = Notebook(disk.directory)
    catch_up(book, ears, busy=True)
    assert book.fetched == []
    book.finished = True
    catch_up(book, ears, busy=True)
    assert SAID in book.said[0][1].text


def test_captions_come_while_it_is_said_and_take_nothing_back(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    captioning, seen = LiveCaptioner(disk.directory, ears.local_recogniser), {}
    for now in speaking(disk, "p04", np.r_[silence(7), clip(), silence(2)], BEGIN):
        if captioning.process_new_audio(now * 10**6):
            seen[now] = " ".join(one.text for one in captioning.lines.values())
    captioning.close()
    assert len(seen) > 3
    assert all(later.startswith(f"{earlier} ") for earlier, later in pairwise(seen.values()))
    assert SAID in seen[max(seen)]
    ended = BEGIN + 7000 + 1000 * np.flatnonzero(abs(clip()) > clip().std())[-1] / RATE
    assert max(seen) - ended < 1200


def test_captions_that_fell_behind_say_so_and_join_no_halves(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    speech = np.r_[silence(0.5), clip()[: 3 * RATE], silence(3), clip()[: 3 * RATE]]
    for now in speaking(disk, "p04", speech, BEGIN):
        if not 3400 < now - BEGIN < 9400:  # meanwhile it got no processor
            captioning.process_new_audio(now * 10**6)
    captioning.close()
    before, after = (one.text for one in captioning.lines.values())
    assert before.endswith(" …")
    assert after.startswith("… ")


def test_captions_that_begin_in_the_middle_say_so(disk: SessionDisk, ears: ModelLoader) -> None:
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    for now in speaking(disk, "p04", clip(), BEGIN):
        if now - BEGIN > 5000:
            captioning.process_new_audio(now * 10**6)
    captioning.close()
    assert next(iter(captioning.lines.values())).text.startswith("… ")


def test_who_is_interrupted_goes_on_below_the_interruption(
    disk: SessionDisk, ears: ModelLoader
) -> None:
    captioning = LiveCaptioner(disk.directory, ears.local_recogniser)
    short = np.r_[silence(2), clip()[int(1.5 * RATE) :][:RATE]]
    turns = {"p01": clip(), "p02": short + 1}  # no silence is left out: both keep step
    for now, _ in zip_longest(*(speaking(disk, *turn, BEGIN) for turn in turns.items())):
        captioning.process_new_audio(now * 10**6)
    captioning.close()
    assert [one.participant[:3] for one in captioning.lines.values()] == ["p01", "p02", "p01"]


def test_a_trouble_is_told_when_it_lasts(
    tmp_path: Path, ears: ModelLoader, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.recordings.recogniser.service.RETRY", 0)
    book, told = Notebook(tmp_path / "s1"), []
    scribe = TranscriptionService(tmp_path, book, ears, lambda: False)
    for turn in range(5):
        if turn == 3:
            SessionDisk(tmp_path, "s1", "s1").open()
        scribe.poll_jobs()
        scribe.transcribe()
        told.append("No such file" in book.troubles.get("text", ""))
    assert told == [False, False, False, True, False]


def noises() -> Samples:
    """A hiss, a knock and a beep, with pauses between them."""
    time, hiss = np.arange(RATE // 2) / RATE, np.random.default_rng(2).normal(0, 2000, RATE // 2)
    knock = (hiss + 6000 * np.sin(2 * np.pi * 180 * time)) * np.exp(-40 * time)
    beep = 3000 * np.sin(2 * np.pi * 440 * time)
    return np.concatenate([np.r_[silence(1), one] for one in (hiss, knock, beep, [])], dtype="f")


def test_noise_never_reaches_a_model_that_would_invent_text(disk: SessionDisk) -> None:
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
    assert [one.participant[:3] for one in captioning.lines.values()] == ["p02"]


@pytest.mark.parametrize(("cpu_per_second", "most_decodings"), [(0.01, 101), (0.1, 45)])
def test_an_offline_model_captions_a_long_speech_once_and_at_bounded_cost(
    cpu_per_second: float, most_decodings: int
) -> None:
    """Each sample is its own time. The model mishears what is cut off, and its times jitter."""
    said = [TimedSyllable("rất" if n % 5 < 2 else f"w{n}", 0.3 + n / 4) for n in range(238)]
    lengths, random = [], np.random.default_rng(3)

    def decode(sound: Samples) -> list[TimedSyllable]:
        first, last = sound[0], sound.max()
        lengths.append(len(sound) / RATE)
        return [
            TimedSyllable(
                text if first <= start < last - 0.2 else "?",
                max(0, start - first + random.uniform(-0.04, 0.04)),
            )
            for text, start in said
            if first - 0.1 < start < last
        ]

    stream, shown = RepeatedDecoding(decode, lambda: sum(lengths) * cpu_per_second), []
    for part in np.split(np.arange(60 * RATE, dtype=np.float32) / RATE, 300):
        shown += stream.feed_audio(part)
        assert len(shown) >= 4 * (stream.seconds - 7)
    assert shown + stream.flush() == [one.text for one in said]
    assert max(lengths) < 9
    assert len(lengths) <= most_decodings


def test_steady_noise_is_not_listened_to_and_who_never_pauses_is_cut_without_loss() -> None:
    noise = np.random.default_rng(1).normal(0, 300, 50 * RATE).astype(np.float32)
    assert detect_speech(noise) == []
    cut = detect_speech(noise * (1.1 + np.sin(np.arange(len(noise)) * 12 / RATE)))
    assert (cut[0][0], cut[-1][1]) == (0, len(noise))
    assert all(one[1] == other[0] for one, other in pairwise(cut))
    assert max(last - first for first, last in cut) <= 18 * RATE


@pytest.mark.parametrize(
    ("sen", "phrases", "heard"),
    [(0.3, [], "xen"), (0.3, ["Lường Thị Sen"], "sen"), (0.02, ["Lường Thị Sen"], "xen")],
)
def test_a_name_of_the_roster_wins_only_in_doubt(
    sen: float, phrases: list[str], heard: str
) -> None:
    frames = np.array([[0, 1, 0, 0, 0], [0, 0, sen, 1 - sen, 0], [0, 0, 0, 0, 1]]) + 1e-9
    found = beam_search(np.log(frames), ["", "▁thị", "▁s", "▁x", "en"], phrases)
    assert found == [("thị", 100), (heard, round(100 * (sen if heard == "sen" else 1 - sen)))]
