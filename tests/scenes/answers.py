"""Writes what the server would answer in each scene, for `web/mock/scenes.ts` to read."""

import os
from functools import cache
from pathlib import Path
from typing import Any

from pydantic_core import to_json

from server.session.view.guest_screen import GuestScreen, guest_screen
from server.session.view.models import MediaToken
from tests.scenes import dossiers, moments
from tests.scenes.board import board
from tests.scenes.catalogue import SCENES
from tests.scenes.cell import COMMITTEE_KEY, SEAL
from tests.support.guests import NAMES
from voting.signing import PrivateKey, to_base64url

FILE = Path(__file__).parents[2] / "build" / "scenes.json"


def public_part(key: PrivateKey) -> dict[str, str]:
    return {"key_id": key.key_id, "spki": to_base64url(key.public.spki)}


def screen_of_guest() -> GuestScreen:
    m = moments.with_guest()
    media = MediaToken(url="/api/guest", token="mock", ice_servers=[])
    screen = guest_screen(m.state, "g1", NAMES["g1"])
    return screen.model_copy(update={"media": media, "recorded": True, "now": m.now})


def answers() -> dict[str, Any]:
    views, logs = {}, {}
    for name, (play, viewer) in SCENES.items():
        m = play()
        views[name] = m.seen_by(viewer)
        if m.session_id == name:
            logs[name] = m.entries
    return {
        "views": views,
        "logs": logs,
        "guest": screen_of_guest(),
        "verdicts": dossiers.verdicts(),
        "charts": dossiers.charts(),
        "board": board(),
        "seal": public_part(SEAL),
        "witness": public_part(COMMITTEE_KEY),
    }


@cache
def write_answers() -> None:
    """Replaces the file in one step, because another test process may be reading it."""
    FILE.parent.mkdir(exist_ok=True)
    partial = FILE.with_suffix(f".{os.getpid()}")
    partial.write_bytes(to_json(answers()))
    partial.replace(FILE)
