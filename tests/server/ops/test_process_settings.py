"""Separately started processes find what `chibo serve` left in the key folder."""

from pathlib import Path

import pytest

from recording.config import RecorderConfig
from server.base.settings.key_folder import with_key_folder
from server.config import Config
from server.ops.launch import with_secrets
from server.ops.process_settings import recorder_settings
from signaling.config import MediaConfig


def test_second_host_needs_only_the_key_folder(tmp_path: Path) -> None:
    with_secrets({"CHIBO_DATA": str(tmp_path / "first")})
    keys = (tmp_path / "first/keys").rename(tmp_path / "copied")
    env = {"CHIBO_DATA": str(tmp_path / "second"), "CHIBO_KEYS": str(keys), "CHIBO_PORT": "8123"}
    app, media = Config.load(env), MediaConfig.from_env(with_key_folder(env))
    recorder = RecorderConfig.from_env(recorder_settings(env))
    service_key = (keys / "service.key").read_text()
    assert app.recorder_service_key.value == recorder.service_key == service_key
    assert app.livekit_api_secret.value == media.api_secret == (keys / "livekit.key").read_text()
    assert app.metrics_token.value == media.metrics_token == (keys / "metrics.key").read_text()
    assert app.livekit_api_key == media.api_key == "chibo"
    assert app.recorder_spki_file == keys / "recorder.spki"
    assert recorder.key_file == keys / "recorder.pem"
    assert recorder.app_url == "http://127.0.0.1:8123"
    assert recorder.directory == tmp_path / "second/recordings"

    own = {"LIVEKIT_API_KEY": "own", "LIVEKIT_API_SECRET": "s" * 32}
    media = MediaConfig.from_env(with_key_folder(env | own))
    assert (media.api_key, media.api_secret) == ("own", "s" * 32)


@pytest.mark.parametrize("kind", ["cell", "committee"])
def test_existing_installation_gets_a_metrics_token_at_its_next_start(tmp_path: Path, kind: str):
    env = {"CHIBO_DATA": str(tmp_path), "CHIBO_KIND": kind}
    chosen = with_secrets(env | {"CHIBO_METRICS_TOKEN": "chosen"})
    assert Config.load(chosen).metrics_token.value == "chosen"
    assert not Config.load(env).metrics_token
    token = Config.load(with_secrets(env)).metrics_token.value
    assert len(token) >= 32
    assert Config.load(env).metrics_token.value == token


def test_host_without_keys_creates_none(tmp_path: Path) -> None:
    assert "CHIBO_RECORDER_KEY_FILE" not in recorder_settings({"CHIBO_DATA": str(tmp_path)})
    assert list(tmp_path.iterdir()) == []
