"""A cell's installation that recognises speech, in the middle of a recorded session."""

from tests.server.recordings.transcription.sitting import ears, sitting
from tests.support.peers import committee

__all__ = ["committee", "ears", "sitting"]
