"""Runs the recogniser until it has read the whole recording."""

from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.service import TranscriptionService
from tests.server.recordings.transcription.notebook import Notebook

BEGIN = 1_800_000_000_000


def catch_up(book: Notebook, ears: ModelLoader | None, busy: bool = False) -> None:
    """Starts a new transcriber and runs it until nothing is left to transcribe."""
    scribe = TranscriptionService(book.directory.parent, book, ears, lambda: busy)
    scribe.poll_jobs()
    while scribe.transcribe() == 0:
        pass
