"""The names of all settings, as settings.toml declares them."""

import tomllib
from difflib import get_close_matches
from pathlib import Path

GROUPS = tomllib.loads(Path(__file__).with_name("settings.toml").read_text("utf-8"))
_SETTINGS = {
    name: setting
    for group in GROUPS.values()
    for first_name, setting in group.items()
    for name in (first_name, *setting.get("also", ()))
}
NAMES: frozenset[str] = frozenset(_SETTINGS)
SECRETS = frozenset(name for name in NAMES if _SETTINGS[name].get("secret"))
# Set by a supervisor for its children only.
INTERNAL = frozenset(("CHIBO_MEDIA_FDS", "CHIBO_PROCESS", "CHIBO_SEAT", "CHIBO_SETTINGS_READ"))


def is_known_setting(name: str) -> bool:
    return name in NAMES or name.removesuffix("_FILE") in SECRETS


def is_path(name: str) -> bool:
    """Whether the setting's value names a file or a folder."""
    if name in ("CHIBO_DATA", "CHIBO_KEYS", "CHIBO_WEB_DIST", "SSL_CERT_FILE"):
        return True
    return is_known_setting(name) and name.endswith(("_DIR", "_FILE", "_CERT", "_TLS_KEY"))


def closest_setting(name: str) -> str:
    """Returns the setting name most similar to a misspelt one, or ""."""
    matches = get_close_matches(name, sorted(NAMES), n=1, cutoff=0.75)
    return matches[0] if matches else ""
