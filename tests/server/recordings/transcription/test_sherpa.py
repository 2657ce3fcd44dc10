"""Tests loading a speech model from CHIBO_SCRIBE_DIR with the real sherpa-onnx."""

from pathlib import Path

import pytest

from server.base.settings.transcription import ModelUnavailable
from server.config import Config
from server.recordings.recogniser.model_cache import ModelLoader
from tests.server.recordings.transcription.speaking import clip, silence
from tests.support.speech_model import SPEECH_MODEL

pytestmark = pytest.mark.slow


def test_short_silence_has_no_words_despite_hint_phrases(ears: ModelLoader) -> None:
    assert ears.configured_recogniser().recognise(silence(0.2), ["Lường Thị Sen"]) == []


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
def test_wrong_model_file_raises_model_unavailable(tmp_path: Path, name: str, instead: str) -> None:
    for file in SPEECH_MODEL.iterdir():
        (tmp_path / file.name).symlink_to(SPEECH_MODEL / instead if file.name == name else file)
    config = Config.load({"CHIBO_SCRIBE_DIR": str(tmp_path)}, at_work=False)
    with pytest.raises(ModelUnavailable, match="sherpa-onnx"):
        ModelLoader(config.words).configured_recogniser()
