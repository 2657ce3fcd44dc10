"""Starts `chibo serve` as a process."""

import os
import subprocess
import sys
from pathlib import Path

from tests.support.ports import free_port

ROOT = Path(__file__).parents[3]
SOON = 40.0  # seconds; a guard for busy machines. Nothing here waits for a start to time out


def serving_environment(folder: Path) -> dict[str, str]:
    names = ("CHIBO_PORT", "CHIBO_MEDIA_PORT", "CHIBO_MEDIA_TCP_PORT", "CHIBO_MEDIA_UDP_PORT")
    inherited = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_"))}
    env = inherited | {name: str(free_port()) for name in names}
    env |= {"CHIBO_MEDIA_WORKERS": "1", "CHIBO_SETTINGS": ""}  # not this machine's own
    return env | {"CHIBO_DATA": str(folder / "data")}


def serve(folder: Path, redirections: str = "", /, **settings: str) -> subprocess.Popen[str]:
    return subprocess.Popen(
        ["sh", "-c", f'exec "$0" -m server.cli serve {redirections}', sys.executable],
        cwd=ROOT,
        env=serving_environment(folder) | settings,
        stdout=subprocess.PIPE,
        stderr=(folder / "log").open("w"),
        text=True,
    )
