"""Simulates a client of a session's live WebSocket, without a socket."""

import json
from typing import Any

from server.session.view.context import Viewer
from server.session.view.editions import ViewVersion
from server.session.view.patch import apply_patch
from tests.support.meeting import Meeting
from voting.translatable import Language


class Reader:
    """A simulated client that builds its view from snapshot and patch messages."""

    def __init__(self, person: str, language: Language = "vi") -> None:
        self.viewer = Viewer(person, "in1", None, language)
        self.edition: ViewVersion | None = None
        self.view: dict[str, Any] = {}
        self.headers: list[dict[str, Any]] = []
        self.patches: list[Any] = []
        self.heard: list[str] = []

    def follow(self, edition: ViewVersion, meeting: Meeting) -> None:
        """Receives the snapshot or patch that brings this client to the given view version."""
        if self.edition is None:
            after = self.headers[-1]["seq"] if self.headers else 0
            message: str | None = edition.snapshot(self.viewer, after, meeting.now)
        else:
            message = edition.update(self.edition, self.viewer, self.viewer)
        self.edition = edition
        if message is not None:
            self.take(message)

    def take(self, message: str) -> None:
        self.heard.append(message)
        parsed = json.loads(message)
        if parsed["kind"] == "snapshot":
            self.view = parsed["view"]
        else:
            self.patches.append(parsed["patch"])
            self.view = apply_patch(self.view, parsed["patch"])
        self.headers += parsed["headers"]

    def reconnect(self) -> None:
        self.edition = None


class Showing:
    """Produces numbered versions of a test meeting's view."""

    def __init__(self, meeting: Meeting) -> None:
        self.meeting = meeting
        self.number = 0

    def edition(self) -> ViewVersion:
        self.number += 1
        meeting = self.meeting
        return ViewVersion(self.number, meeting.parts(), lambda a, b: meeting.entries[a:b])


def still(view: dict[str, Any]) -> dict[str, Any]:
    """Returns the view without its `now` field, which is sent only with other changes."""
    return {name: value for name, value in view.items() if name != "now"}
