"""Settings that choose the speech recogniser, the language model and the text-to-speech voice."""

import fnmatch
import ipaddress
import json
import os
from collections.abc import Collection
from contextlib import suppress
from dataclasses import dataclass, field
from importlib.util import find_spec
from pathlib import Path
from typing import Self
from urllib.parse import urlsplit

from server.base.texts import say
from signaling.shared.files import children, is_dir, is_file
from signaling.shared.settings import SettingsReader

MODELS_FOLDER = "speech-models"  # in the data folder
MODEL_RECORD = "chibo-model.json"  # in a downloaded model's folder

# The private networks are listed explicitly, because the definition that libraries use also
# includes the link-local addresses of cloud hosts' services.
_PRIVATE_NETWORKS = (
    "127.0.0.0/8",
    "10.0.0.0/8",
    "172.16.0.0/12",
    "192.168.0.0/16",
    "::1/128",
    "fc00::/7",
)
VOICES_FOLDER = "voices"  # in the data folder


class ModelUnavailable(Exception):
    """A recogniser or language model is failing. The message never contains speech."""


@dataclass(frozen=True, slots=True)
class ModelServer:
    """An OpenAI-compatible model server; `url` is the base of its routes, usually /v1."""

    url: str
    model: str
    key: str = field(default="", repr=False)


@dataclass(frozen=True, slots=True)
class ModelRecord:
    """Where a downloaded model came from."""

    name: str
    revision: str
    licence: str


@dataclass(frozen=True, slots=True)
class TranscriptionSettings:
    recognises: bool = False
    captions: bool = False  # live captions, which need a local model
    folder: Path | None = None
    recogniser: ModelServer | None = None
    language_model: ModelServer | None = None
    enabled: bool = False  # transcription is switched on, with or without a model

    @classmethod
    def read(cls, read: SettingsReader) -> Self:
        """Reads the transcription settings, adding each invalid one to `read.problems`."""
        switch = read.text("CHIBO_SCRIBE", "on")
        path = read.text("CHIBO_SCRIBE_DIR")
        if switch not in ("on", "off"):
            read.problems.append(say("words.setting.switch", value=switch))
        is_enabled = switch == "on" and read.text("CHIBO_KIND") != "committee"
        remote_recogniser = _read_server(
            read, "CHIBO_SCRIBE_URL", "CHIBO_SCRIBE_MODEL", "CHIBO_SCRIBE_TOKEN"
        )
        folder = Path(os.path.abspath(path)) if path else None
        if folder and remote_recogniser:
            read.problems.append(say("words.setting.both"))
        elif is_enabled and folder:
            read.problems += _model_folder_problems(folder)
        fetched_folder = fetched_model_folder(read.path("CHIBO_DATA", Path("data")))
        with suppress(PermissionError):  # `chibo check` says who may not use the data folder
            if folder is None and is_dir(fetched_folder) and has_sherpa():
                folder = fetched_folder
        has_local_model = is_enabled and folder is not None
        model = _read_server(read, "CHIBO_LLM_URL", "CHIBO_LLM_MODEL", "CHIBO_LLM_TOKEN")
        return cls(
            recognises=has_local_model or (is_enabled and bool(remote_recogniser)),
            captions=has_local_model,
            folder=folder,
            recogniser=remote_recogniser,
            language_model=model,
            enabled=is_enabled,
        )


def _read_server(
    read: SettingsReader, url_setting: str, model_setting: str, key_setting: str
) -> ModelServer | None:
    """Reads the settings of one model server. Returns None if its URL is unset or not allowed."""
    url = read.text(url_setting).strip().rstrip("/")
    if not url:
        return None
    if not is_allowed_url(url):
        read.problems.append(say("words.setting.address", name=url_setting))
        return None
    if not read.text(model_setting):
        read.problems.append(say("words.setting.model", name=url_setting, model=model_setting))
    base_url = url if urlsplit(url).path else f"{url}/v1"
    return ModelServer(base_url, read.text(model_setting), read.secret(key_setting))


def is_private_address(address: str) -> bool:
    """Returns whether an IP address is loopback or private. Raises ValueError for a name."""
    ip = ipaddress.ip_address(address)
    return any(ip in ipaddress.ip_network(network) for network in _PRIVATE_NETWORKS)


def is_allowed_url(url: str) -> bool:
    """Validates a model server's URL. A host name's addresses are checked on each request."""
    try:
        parts = urlsplit(url)
        has_forbidden_part = parts.port == 0 or "@" in parts.netloc or parts.query or parts.fragment
    except ValueError:
        return False
    if has_forbidden_part or parts.scheme not in ("http", "https") or not parts.hostname:
        return False
    try:
        return is_private_address(parts.hostname)
    except ValueError:
        return True


def has_sherpa() -> bool:
    return find_spec("sherpa_onnx") is not None


def fetched_model_folder(data_dir: Path) -> Path:
    """Returns the path of the symlink to the model that `chibo model fetch` downloads."""
    return data_dir / MODELS_FOLDER / "current"


def read_model_record(folder: Path) -> ModelRecord | None:
    """Reads a downloaded model's name, revision and licence; None if there is no such record."""
    try:
        return ModelRecord(**json.loads((folder / MODEL_RECORD).read_bytes()))
    except OSError, ValueError, TypeError:
        return None


def choose_transducer_files(names: Collection[str]) -> dict[str, str]:
    """Picks a sherpa-onnx model's files, preferring int8. Raises ModelUnavailable."""
    patterns = {part: f"{part}*.onnx" for part in ("encoder", "decoder", "joiner")}
    files = {}
    for part, pattern in (patterns | {"tokens": "tokens.txt"}).items():
        if not (candidates := fnmatch.filter(names, pattern)):
            raise ModelUnavailable(pattern)
        files[part] = min(candidates, key=lambda name: ("int8" not in name, name))
    return files


def find_transducer_files(folder: Path) -> dict[str, str]:
    """Returns the paths of a model's files. Raises ModelUnavailable if one is missing."""
    file_names = choose_transducer_files([file.name for file in children(folder)])
    return {part: str(folder / name) for part, name in file_names.items()}


def _model_folder_problems(folder: Path) -> list[str]:
    try:
        find_transducer_files(folder)
    except ModelUnavailable as lacking:
        return [say("words.setting.folder", folder=folder, file=lacking)]
    return [] if has_sherpa() else [say("words.setting.sherpa")]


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
    paths = children(folder, "*.onnx")
    return next((path for path in paths if is_file(path.with_suffix(".onnx.json"))), None)
