"""The secrets that `chibo serve` keeps in the key folder, as defaults for their settings."""

import os
from collections.abc import Mapping
from functools import partial
from pathlib import Path

from server.base.texts import say
from signaling.shared.settings import SettingsReader

API_KEY = "chibo"
METRICS_TOKEN = "CHIBO_METRICS_TOKEN"
METRICS_FILE = "metrics.key"
# The other files that `chibo serve` creates in a cell's key folder, by setting.
SECRET_FILES = {
    "CHIBO_SERVICE_KEY": "service.key",
    "CHIBO_SIP_SERVICE_KEY": "gateway.key",
    "LIVEKIT_API_SECRET": "livekit.key",
}
RECORDER_FILES = {
    "CHIBO_RECORDER_KEY_FILE": "recorder.pem",
    "CHIBO_RECORDER_SPKI_FILE": "recorder.spki",
}


def settings_reader(env: Mapping[str, str]) -> SettingsReader:
    return SettingsReader(env, unreadable=partial(say, "config.secret_file"))


def with_key_folder(env: Mapping[str, str]) -> dict[str, str]:
    """Returns the settings with each unset secret taken from the key folder, if it is there.

    Creates nothing: a secret made on one host would differ from that of the others.
    """
    read = settings_reader(env)
    full = dict(env)
    is_cell = read.text("CHIBO_KIND", "cell") == "cell"
    keys = read.path("CHIBO_KEYS", read.path("CHIBO_DATA", Path("data")) / "keys")
    secrets = {METRICS_TOKEN: METRICS_FILE} | (SECRET_FILES if is_cell else {})
    unset = {f"{name}_FILE": file for name, file in secrets.items() if not read.text(name)}
    for name, file in (unset | (RECORDER_FILES if is_cell else {})).items():
        if not read.text(name) and os.access(keys / file, os.R_OK):
            full[name] = str(keys / file)
    if is_cell and settings_reader(full).has_secret("LIVEKIT_API_SECRET"):
        full["LIVEKIT_API_KEY"] = read.text("LIVEKIT_API_KEY", API_KEY)
    return full
