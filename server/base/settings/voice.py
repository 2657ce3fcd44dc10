"""The setting that chooses the voice for reading papers aloud, if any."""

import os
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from server.base.texts import say
from signaling.shared.settings import SettingsReader

VOICES_FOLDER = "voices"  # in the data folder


@dataclass(frozen=True, slots=True)
class VoiceSettings:
    folder: Path  # need not exist

    @classmethod
    def read(cls, read: SettingsReader) -> Self:
        """Reads the voice folder's setting; adds to `read.problems` if it holds no voice."""
        path = read.text("CHIBO_VOICE_DIR")
        if not path:
            return cls(fetched_voice_folder(read.path("CHIBO_DATA", Path("data"))))
        folder = Path(os.path.abspath(path))
        if voice_in(folder) is None:
            read.problems.append(say("voice.setting", folder=folder))
        return cls(folder)


def fetched_voice_folder(data_dir: Path) -> Path:
    """Returns the path of the symlink to the voice that `chibo voice fetch` downloads."""
    return data_dir.absolute() / VOICES_FOLDER / "current"


def voice_in(folder: Path) -> Path | None:
    """Finds a Piper voice model in a folder: NAME.onnx beside NAME.onnx.json."""
    paths = sorted(folder.glob("*.onnx"))
    return next((path for path in paths if path.with_suffix(".onnx.json").is_file()), None)
