"""The recorder's settings, read once from the environment and checked as a whole."""

import secrets
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path

from recording.errors import BadConfig
from signaling.shared.settings import SettingsReader


@dataclass(frozen=True, slots=True)
class RecorderConfig:
    """The recorder's settings.

    `livekit_url`, if set, overrides the jobs' address, as the engine often has an internal name. An
    installation's recorders share its sessions and `directory`; `name` tells them apart.
    """

    app_url: str
    service_key: str = field(repr=False)
    key_file: Path
    directory: Path
    livekit_url: str = ""
    name: str = field(default_factory=lambda: f"/{secrets.token_hex(8)}")  # seat and instance

    @classmethod
    def from_env(cls, environ: Mapping[str, str]) -> RecorderConfig:
        """Reads the settings from the environment. Raises BadConfig listing every problem."""
        read = SettingsReader(environ, unreadable="{name} cannot be read: {reason}".format)
        for name in ("CHIBO_APP_URL", "CHIBO_RECORDER_KEY_FILE", "CHIBO_RECORDING_DIR"):
            if not read.text(name):
                read.problems.append(f"{name} is not set")
        if not read.has_secret("CHIBO_SERVICE_KEY"):
            read.problems.append("CHIBO_SERVICE_KEY or CHIBO_SERVICE_KEY_FILE is not set")
        service_key = read.secret("CHIBO_SERVICE_KEY")
        app_url = read.text("CHIBO_APP_URL")
        if app_url and not app_url.startswith(("http://", "https://")):
            read.problems.append("CHIBO_APP_URL must begin with http:// or https://")
        if read.problems:
            raise BadConfig("; ".join(read.problems))
        return cls(
            app_url=app_url.rstrip("/"),
            service_key=service_key,
            key_file=Path(read.text("CHIBO_RECORDER_KEY_FILE")),
            directory=Path(read.text("CHIBO_RECORDING_DIR")),
            livekit_url=read.text("LIVEKIT_INTERNAL_URL"),
            name=f"{read.text('CHIBO_SEAT')}/{secrets.token_hex(8)}",
        )
