"""The stories of the sample use every command and every type of log entry."""

import pytest

from server.session.law.commands import LAWS
from server.session.log.events import BY_TYPE
from tests.stories.driver import play
from tests.stories.generator import SAMPLE, story_of

AFTER_SEALING = "It follows the sealed documents, which are all that a story compares."
ONLY_A_DELAY = "It only delays an ending, and no document tells of it. See test_idle_close.py."
ENTRIES_LEFT_OUT = {
    "kept-open": ONLY_A_DELAY,
    "recording-gap": "It comes from the recording's files. tests/honest has a model of them.",
    "recording-finished": "It comes from the recording's files. tests/honest has a model of them.",
    "transcript-made": AFTER_SEALING,
    "head-witnessed": "It is the committee's, and says nothing about the session.",
    "documents-numbered": "The cell's register gives the numbers, as in test_officer.py.",
    "report-sealed": AFTER_SEALING,
    "report-received": AFTER_SEALING,
    "report-reviewed": AFTER_SEALING,
    "report-corrected": AFTER_SEALING,
}
COMMANDS_LEFT_OUT = {"keep-open": ONLY_A_DELAY, "correct-report": AFTER_SEALING}


@pytest.mark.slow
def test_sample_produces_every_command_and_entry_type_that_is_not_listed():
    """For a new one, add an episode in `episodes/`, and its consequences in `truth/`."""
    commands, types = set(), set()
    for seed in SAMPLE:
        m = play(story_of(seed))
        commands |= m.commands
        types |= {entry.logged().event.TYPE for entry in m.entries}
    assert LAWS.keys() - commands == COMMANDS_LEFT_OUT.keys()
    assert BY_TYPE.keys() - types == ENTRIES_LEFT_OUT.keys()
