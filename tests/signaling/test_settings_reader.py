"""The settings reader that the application, the engine and the recorder share."""

from pathlib import Path

import pytest

from signaling.config import MediaConfig
from signaling.errors import LocalError
from signaling.shared.settings import PORTS, SettingsReader

INVALID = "{name}={value}".format


def reader(**env: str) -> SettingsReader:
    return SettingsReader(env, unreadable="{name}: {file}: {reason}".format)


def test_an_empty_variable_counts_as_unset() -> None:
    read = reader(HOST="", PORT="", CODECS="", KEY_FILE="", DIR=" ")
    assert read.text("HOST", "localhost") == "localhost"
    assert read.number("PORT", 80, INVALID) == 80
    assert read.items("CODECS", "vp8") == ("vp8",)
    assert read.optional_path("DIR") is None
    assert not read.has_secret("KEY")
    assert read.problems == []


def test_secret_file_overrides_variable_and_is_stripped(tmp_path: Path) -> None:
    (tmp_path / "key").write_text("from the file\n")
    assert reader(KEY="direct", KEY_FILE=str(tmp_path / "key")).secret("KEY") == "from the file"
    assert reader(KEY="direct").secret("KEY") == "direct"


def test_invalid_settings_are_collected_and_fall_back_to_defaults(tmp_path: Path) -> None:
    missing = tmp_path / "missing"
    read = reader(A="-1", B="65536", C="3, x,,0", KEY_FILE=str(missing))
    assert read.number("A", 1, INVALID) == 1
    assert read.number("B", 2, INVALID, PORTS) == 2
    assert read.numbers("C", INVALID) == (3, 0)
    assert read.secret("KEY") == ""
    assert read.problems == [
        "A=-1",
        "B=65536",
        "C=x",
        f"KEY_FILE: {missing}: No such file or directory",
    ]


def test_engine_config_reports_all_problems_together() -> None:
    env = {"LIVEKIT_API_SECRET": "s" * 32, "CHIBO_MEDIA_PORT": "http", "CHIBO_MEDIA_WORKERS": "x"}
    with pytest.raises(LocalError) as caught:
        MediaConfig.from_env(env)
    assert str(caught.value).split("; ") == [
        "CHIBO_MEDIA_PORT is not a port number: 'http'",
        "CHIBO_MEDIA_WORKERS is not a number: 'x'",
        "LIVEKIT_API_KEY is empty",
    ]
