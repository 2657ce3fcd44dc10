"""Selects the full log entries that a phone needs to verify a ballot box. Pure.

Headers show only an entry's type, so a phone can tell that nothing is hidden only if it gets
every entry of a type.
"""

import json
from collections.abc import Sequence

from server.federation.protocol.models import KEY_EVENTS
from server.secret_ballots.cell.current_box import CurrentBox
from server.secret_ballots.cell.models import WholeEntry
from server.session.log import events
from server.session.log.chain import Entry

_FOR_KEY = {
    events.BoxRequested.TYPE,
    events.BoxKeyed.TYPE,
    events.BoxClosed.TYPE,
    events.DeviceKeyRevoked.TYPE,
}
_FOR_COUNT = {
    *(
        events.VoteOpened.TYPE,
        events.BoxBallot.TYPE,
        events.VoteClosed.TYPE,
        events.BoxClosed.TYPE,
        events.VoteVoided.TYPE,
    ),
    *KEY_EVENTS,
}


def for_key(log: Sequence[Entry], current: CurrentBox) -> list[WholeEntry]:
    """Returns the log entries that a voter needs to check the key and find their ballot."""

    def is_wanted(entry: Entry) -> bool:
        if entry.type == events.DeviceCertified.TYPE:
            return json.loads(entry.body)["data"]["person"] in current.box.board
        if entry.type == events.MotionProposed.TYPE:
            return bool(json.loads(entry.body)["data"]["motion"] == current.motion.id)
        return entry.type in _FOR_KEY

    return [WholeEntry.from_row(entry) for entry in log if is_wanted(entry)]


def for_count(log: Sequence[Entry]) -> list[WholeEntry]:
    """Returns the log entries that a vote counter's device needs to add up the ballots."""
    return [WholeEntry.from_row(entry) for entry in log if entry.type in _FOR_COUNT]
