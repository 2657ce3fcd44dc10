"""Reads the shipped Compose files and LiveKit settings, with an operator's values filled in."""

import re
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

PACKAGING = Path(__file__).parents[2] / "server/packaging"
COMPOSE_FILES = sorted(file.name for file in PACKAGING.glob("compose*.yaml"))
SECRETS = {
    "DATABASE_PASSWORD": "1d" * 32,
    "LIVEKIT_SECRET": "2c" * 32,
    "TURN_SECRET": "3b" * 32,
    "BACKUP_PASSPHRASE": "4a" * 32,
}
VALUES = {"DOMAIN": "hop.example.vn", "ADDRESS": "10.77.0.1", **SECRETS}
INNERMOST_VARIABLE = re.compile(r"\$\{(\w+)(?::([-+?])([^{}]*))?\}")


def interpolate(text: str, values: Mapping[str, str]) -> str:
    def replace(match: re.Match[str]) -> str:
        value = values.get(match[1], "")
        return {"-": value or match[3], "+": value and match[3]}.get(match[2], value)

    while INNERMOST_VARIABLE.search(text):
        text = INNERMOST_VARIABLE.sub(replace, text)
    return text.replace("$$", "$")


def compose_services(file: str, values: Mapping[str, str] = VALUES) -> dict[str, Any]:
    text = interpolate((PACKAGING / file).read_text("utf-8"), values)
    services: dict[str, Any] = yaml.safe_load(text)["services"]
    return services


def livekit_settings(address: str) -> dict[str, dict[str, Any]]:
    """Returns LiveKit's settings in each file that has some, for a machine at `address`."""
    texts = {}
    for file in PACKAGING.rglob("livekit*.yaml"):
        name = file.relative_to(PACKAGING).as_posix()
        texts[name] = file.read_text("utf-8").replace("203.0.113.21", address)
    for name in COMPOSE_FILES:
        services = compose_services(name, VALUES | {"ADDRESS": address, "DOMAIN": address})
        if "livekit" in services:
            texts[name] = services["livekit"]["environment"]["LIVEKIT_CONFIG"]
    return {name: yaml.safe_load(text) for name, text in texts.items()}
