"""Loads speech recognition models on first use, and unloads them when idle."""

import threading
from typing import TYPE_CHECKING

from server.base.settings.transcription import TranscriptionSettings

if TYPE_CHECKING:
    from server.recordings.recogniser.embedded import EmbeddedRecogniser
    from server.recordings.recogniser.interface import Recogniser


class ModelLoader:
    """Loads and caches the recognisers. Loading raises ModelUnavailable."""

    def __init__(self, settings: TranscriptionSettings) -> None:
        self._settings, self._loading = settings, threading.Lock()
        self._embedded: EmbeddedRecogniser | None = None
        self._chosen: Recogniser | None = None

    def embedded(self) -> "EmbeddedRecogniser":
        from server.recordings.recogniser.embedded import EmbeddedRecogniser

        with self._loading:
            self._embedded = self._embedded or EmbeddedRecogniser()
            return self._embedded

    def configured_recogniser(self) -> "Recogniser":
        from server.recordings.recogniser.external import RemoteRecogniser, load_sherpa_safely

        if self._settings.recogniser:
            return RemoteRecogniser(self._settings.recogniser)
        folder = self._settings.folder  # one thread asks, and captions must not wait for it
        self._chosen = self._chosen or (load_sherpa_safely(folder) if folder else self.embedded())
        return self._chosen

    def unload(self) -> None:
        with self._loading:
            self._embedded = self._chosen = None
