"""The defaults that let a separately started process run on the settings of `chibo serve`."""

import os
from collections.abc import Mapping
from pathlib import Path

from server.config import Config, settings_reader

API_KEY = "chibo"
# The files that `chibo serve` creates in the key folder, by setting.
SECRET_FILES = {
    "CHIBO_SERVICE_KEY": "service.key",
    "CHIBO_SIP_SERVICE_KEY": "gateway.key",
    "LIVEKIT_API_SECRET": "livekit.key",
}
RECORDER_FILES = {
    "CHIBO_RECORDER_KEY_FILE": "recorder.pem",
    "CHIBO_RECORDER_SPKI_FILE": "recorder.spki",
}


def with_key_folder(env: Mapping[str, str]) -> dict[str, str]:
    """Returns the settings with each unset secret taken from the key folder, if it is there.

    Creates nothing: a secret made on one host would differ from that of the others.
    """
    read, full = settings_reader(env), dict(env)
    if read.text("CHIBO_KIND", "cell") != "cell":
        return full
    keys = read.path("CHIBO_KEYS", read.path("CHIBO_DATA", Path("data")) / "keys")
    unset = {f"{name}_FILE": file for name, file in SECRET_FILES.items() if not read.text(name)}
    for name, file in (unset | RECORDER_FILES).items():
        if not read.text(name) and os.access(keys / file, os.R_OK):
            full[name] = str(keys / file)
    if settings_reader(full).has_secret("LIVEKIT_API_SECRET"):
        full["LIVEKIT_API_KEY"] = read.text("LIVEKIT_API_KEY", API_KEY)
    return full


def recorder_settings(env: Mapping[str, str]) -> dict[str, str]:
    """Like `with_key_folder`, and adds the application's address and the recording folder."""
    full = with_key_folder(env)
    if not (env.get("CHIBO_APP_URL") and env.get("CHIBO_RECORDING_DIR")):
        # Unlike the application, the recorder also accepts ws:// for the engine.
        config = Config.load(full | {"LIVEKIT_INTERNAL_URL": ""}, at_work=False)
        full |= {"CHIBO_APP_URL": config.app_url, "CHIBO_RECORDING_DIR": str(config.recording_dir)}
    return full
