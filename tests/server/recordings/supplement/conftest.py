"""A speaker whose connection drops, recorded by the recorder's own code, and their device."""

import pytest

from tests.server.recordings.supplement.turn import SPEAKER, Turn
from tests.server.recordings.transcription.sitting import Sitting, ears, sitting
from tests.support.peers import committee

__all__ = ["committee", "ears", "sitting"]


@pytest.fixture
def turn(sitting: Sitting) -> Turn:
    sitting.meeting.give("p01", "give-floor", person=SPEAKER)
    return Turn(sitting, sitting.now_ms)
