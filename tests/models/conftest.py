"""`make words`: real engines and models that are too large for `make test`."""

from tests.server.recordings.transcription.sitting import sitting

__all__ = ["sitting"]
