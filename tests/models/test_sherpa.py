"""Tests loading a speech model from CHIBO_SCRIBE_DIR with the real sherpa-onnx."""

from itertools import pairwise
from pathlib import Path

import numpy as np
import pytest

from recording.disk import SessionDisk
from server.base.settings.transcription import ModelUnavailable
from server.config import Config
from server.recordings.recogniser.captioning import LiveCaptioner
from server.recordings.recogniser.model_cache import ModelLoader
from tests.server.recordings.transcription.notebook import Notebook
from tests.server.recordings.transcription.recognising import BEGIN, catch_up
from tests.server.recordings.transcription.speaking import SAID, clip, silence, speak, speaking


def ears_of(folder: Path) -> ModelLoader:
    return ModelLoader(Config.load({"CHIBO_SCRIBE_DIR": str(folder)}, at_work=False).words)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    transducer = pytest.importorskip("tests.models.transducer", reason="run by `make words`")
    return transducer.write(tmp_path_factory.mktemp("models") / "vi")


@pytest.fixture(scope="module")
def ears(folder: Path) -> ModelLoader:
    return ears_of(folder)


def test_configured_speech_model_transcribes_recording(ears: ModelLoader, tmp_path: Path) -> None:
    disk = SessionDisk(tmp_path, "s1", "s1")
    disk.open()
    speak(disk, "p04", np.r_[clip(), silence(1)], BEGIN)
    book = Notebook(disk.directory)
    catch_up(book, ears)
    ((_, utterance),) = book.said
    assert SAID in utterance.text
    assert book.texts[0].recogniser == "sherpa-onnx vi"
    assert len(utterance.sure) == len(utterance.text.split())
    assert min(utterance.sure) < 80 < max(utterance.sure)
    assert ears.configured_recogniser().recognise(silence(0.2), ["Lường Thị Sen"]) == []


def test_configured_model_produces_append_only_captions(ears: ModelLoader, tmp_path: Path) -> None:
    disk = SessionDisk(tmp_path, "s1", "s1")
    disk.open()
    captioning, seen = LiveCaptioner(disk.directory, ears.local_recogniser, ["Sức Đập vào"]), []
    for now in speaking(disk, "p04", np.r_[silence(1), clip(), silence(2)], BEGIN):
        if captioning.process_new_audio(now * 10**6):
            seen.append(" ".join(line.text for line in captioning.lines.values()))
    captioning.close()
    assert len(seen) > 1
    assert all(later.startswith(f"{earlier} ") for earlier, later in pairwise(seen))
    assert seen[-1].count(SAID) == 1


def test_hint_phrases_bias_recognition_and_are_not_logged(
    ears: ModelLoader, capfd: pytest.CaptureFixture[str]
) -> None:
    def heard(*phrases: str) -> str:
        return " ".join(
            word.text for word in ears.configured_recogniser().recognise(clip(), phrases)
        )

    assert "sức đập vào" not in heard()
    assert "sức đập vào" in heard("Sức Đập vào", "Mục 1/2: #3 @4", "会议", "12")
    assert capfd.readouterr().err == ""


@pytest.mark.parametrize(
    ("name", "instead"),
    [
        ("encoder.onnx", "tokens.txt"),
        ("decoder.onnx", "joiner.onnx"),
        ("tokens.txt", "decoder.onnx"),
    ],
)
def test_wrong_model_file_raises_model_unavailable(
    folder: Path, tmp_path: Path, name: str, instead: str
) -> None:
    for file in folder.iterdir():
        (tmp_path / file.name).symlink_to(folder / instead if file.name == name else file)
    with pytest.raises(ModelUnavailable, match="sherpa-onnx"):
        ears_of(tmp_path).configured_recogniser()
