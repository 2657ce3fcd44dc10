"""Loads the speech model on first use, and unloads it when idle."""

import threading
from typing import TYPE_CHECKING

from server.base.settings.transcription import ModelUnavailable, TranscriptionSettings

if TYPE_CHECKING:
    from server.recordings.recogniser.interface import Recogniser
    from server.recordings.recogniser.transducer import SherpaRecogniser


class ModelLoader:
    """Loads and caches the recognisers. Loading raises ModelUnavailable."""

    def __init__(self, settings: TranscriptionSettings) -> None:
        self._settings = settings
        self._loading = threading.Lock()
        self._local: SherpaRecogniser | None = None

    def local_recogniser(self) -> SherpaRecogniser:
        """Returns the local speech model, used for captions, loading it on first use."""
        from server.recordings.recogniser.transducer import load_sherpa_safely

        if self._settings.folder is None:
            raise ModelUnavailable("no speech model on this machine: run chibo model fetch")
        with self._loading:
            if self._local is None:
                self._local = load_sherpa_safely(self._settings.folder)
            return self._local

    def configured_recogniser(self) -> Recogniser:
        """Returns the recogniser for transcripts: the remote server if set, else the local one."""
        from server.recordings.recogniser.remote import RemoteRecogniser

        server = self._settings.recogniser
        return RemoteRecogniser(server) if server else self.local_recogniser()

    def unload(self) -> None:
        with self._loading:
            self._local = None
