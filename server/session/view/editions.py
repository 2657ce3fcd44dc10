"""One version of a session's views, built once and shared by all its WebSockets.

The fields common to all viewers are built and diffed once, and a member's own fields
once for all their sockets. So a ballot costs little more with five hundred sockets than
with fifty.
"""

import time
from collections.abc import Callable, Iterator, Set
from contextlib import contextmanager
from datetime import datetime
from typing import Any

from pydantic_core import to_json

from server.base.interface_text import translate_model
from server.session.log.chain import Entry
from server.session.view.context import Viewer
from server.session.view.patch import UNCHANGED, diff
from server.session.view.shared_parts import SharedViewParts
from server.session.view.signed import header_of
from server.session.view.view import view_of
from voting.translatable import Language

EntryReader = Callable[[int, int], list[Entry]]  # log entries after the first up to the second
Audience = tuple[Language, bool]  # viewers with the same shared fields; True: with excuses
_CLOCK = "now"  # sent with every message, but triggers no update by itself


class ViewVersion:
    """One version of a session's views for all viewers; `cost` is its CPU time in seconds."""

    def __init__(
        self, number: int, parts: SharedViewParts, read_entries: EntryReader, cost: float = 0.0
    ) -> None:
        self.number = number
        self.state = parts.state
        self.cost = cost
        self._parts = parts
        self._fields = set(parts.shared_fields)  # those that are the same for all
        self._read_entries = read_entries
        self._alike: dict[Audience, dict[str, Any]] = {}
        self._views: dict[Viewer, dict[str, Any]] = {}
        self._headers: dict[int, list[dict[str, Any]]] = {}  # of the entries after that one
        # By the older version's number, and the audience then and now.
        self._alike_changed: dict[tuple[int, Audience, Audience], dict[str, Any]] = {}
        self._messages: dict[tuple[int, Viewer], str | None] = {}

    @contextmanager
    def measure_cost(self) -> Iterator[None]:
        """Adds the block's duration to `cost`. The block must not wait for anything."""
        begun = time.perf_counter()
        try:
            yield
        finally:
            self.cost += time.perf_counter() - begun

    def audience(self, viewer: Viewer) -> Audience:
        return viewer.language, self._parts.shows_excuses(viewer.person)

    def view(self, viewer: Viewer) -> dict[str, Any]:
        """Returns the viewer's whole view as JSON values; cached, so callers must not modify it."""
        if viewer not in self._views:
            fields = self._fields
            audience = self.audience(viewer)
            shown = translate_model(view_of(self._parts, viewer), viewer.language)
            if audience not in self._alike:
                self._alike[audience] = shown.model_dump(mode="json", by_alias=True, include=fields)
            own = shown.model_dump(mode="json", by_alias=True, exclude=fields)
            self._views[viewer] = self._alike[audience] | own
        return self._views[viewer]

    def snapshot(self, viewer: Viewer, after: int, now: datetime) -> str:
        """The message with the whole view, and the headers of the entries after `after`."""
        view = self.view(viewer) | {_CLOCK: now}
        return _text({"kind": "snapshot", "view": view, "headers": self._headers_after(after)})

    def update(self, since: ViewVersion, viewer: Viewer, then: Viewer) -> str | None:
        """Returns the patch from view version `since`, built for viewer `then`; None if equal."""
        key = (since.number, viewer)
        if key not in self._messages or viewer != then:
            self._messages[key] = self._update(since, viewer, then)
        return self._messages[key]

    def _update(self, since: ViewVersion, viewer: Viewer, then: Viewer) -> str | None:
        patch = self._patch(since, viewer, then)
        if not patch and self.state.seq == since.state.seq:
            return None
        patch[_CLOCK] = self.view(viewer)[_CLOCK]
        headers = self._headers_after(since.state.seq)
        return _text({"kind": "update", "patch": patch, "headers": headers})

    def _patch(self, since: ViewVersion, viewer: Viewer, then: Viewer) -> dict[str, Any]:
        old = since.view(then)
        new = self.view(viewer)
        key = since.number, since.audience(then), self.audience(viewer)
        if key not in self._alike_changed:
            self._alike_changed[key] = _changes(old, new, self._fields - {_CLOCK})
        own = _changes(old, new, new.keys() - self._fields)
        return self._alike_changed[key] | own

    def _headers_after(self, seq: int) -> list[dict[str, Any]]:
        if seq not in self._headers:
            entries = self._read_entries(seq, self.state.seq)
            self._headers[seq] = [header_of(entry).model_dump() for entry in entries]
        return self._headers[seq]


def _changes(old: dict[str, Any], new: dict[str, Any], fields: Set[str]) -> dict[str, Any]:
    patches = {name: diff(old[name], new[name]) for name in new if name in fields}
    return {name: part for name, part in patches.items() if part is not UNCHANGED}


def _text(message: dict[str, Any]) -> str:
    return to_json(message).decode()
