"""Loads speech recognition models on first use, and unloads them when idle."""

import threading
from typing import TYPE_CHECKING

from server.words.settings import WordsSettings

if TYPE_CHECKING:
    from server.scribe.embedded import Embedded
    from server.scribe.recogniser import Recogniser


class Ears:
    """Loads and caches the recognisers. Loading raises ModelUnavailable."""

    def __init__(self, settings: WordsSettings) -> None:
        self._settings, self._loading = settings, threading.Lock()
        self._embedded: Embedded | None = None
        self._chosen: Recogniser | None = None

    def embedded(self) -> "Embedded":
        from server.scribe.embedded import Embedded

        with self._loading:
            self._embedded = self._embedded or Embedded()
            return self._embedded

    def chosen(self) -> "Recogniser":
        from server.scribe.others import Remote, tried

        if self._settings.recogniser:
            return Remote(self._settings.recogniser)
        folder = self._settings.folder  # one thread asks, and captions must not wait for it
        self._chosen = self._chosen or (tried(folder) if folder else self.embedded())
        return self._chosen

    def rest(self) -> None:
        with self._loading:
            self._embedded = self._chosen = None
