"""`make words`: real engines and models that are too large for `make test`."""

from tests.server.recordings.transcription.conftest import sitting  # noqa: F401
