"""Finds the members who missed much of the recent speech. Pure.

Devices report when they received no sound, and the recorder reports when somebody spoke. Times are
whole seconds since the epoch, by the application's clock.
"""

from collections.abc import Mapping, Sequence, Set
from datetime import datetime
from itertools import pairwise

from pydantic import Field

from server.base.model import Model
from server.session.log.stages import RUNNING
from server.session.log.state import Member, Place, State

MAX_GAPS = 60


class Hearing(Model):
    """A device's report of when it received no sound."""

    since: int  # it knows nothing about earlier times
    gaps: tuple[tuple[int, int], ...] = Field(max_length=MAX_GAPS)  # each from, and until before
    ongoing: bool  # the last gap has not ended

    def lacks(self, second: int) -> bool:
        return any(begin <= second < end for begin, end in self.gaps)


class MissedSound(Model):
    """A present member who missed much of the recent speech."""

    person: str
    ongoing: bool  # they still receive no sound


def missed_sound(
    state: State, speech: Mapping[str, Set[int]], reports: Mapping[str, Sequence[Hearing]], now: int
) -> tuple[MissedSound, ...]:
    """Returns who missed much of the recent speech, in the order of the roster.

    `speech` has the seconds in which each person spoke, and `reports` those of their devices.
    """
    if state.stage not in RUNNING or state.opened_at is None:
        return ()
    begin = max(now - state.rules.number("hearing.recent_seconds"), _second(state.opened_at))
    recent_speech = {
        speaker: {second for second in seconds if second > begin and not _is_recess(state, second)}
        for speaker, seconds in speech.items()
    }
    found = []
    for person, member in state.members.items():
        devices = reports.get(person, ())
        if not any(device.gaps for device in devices) or not _listens_in_browser(member):
            continue
        others_speech = (seconds for speaker, seconds in recent_speech.items() if speaker != person)
        listening_since = _listening_since(member)
        missed_seconds = sum(
            second >= listening_since and _is_missed(devices, second)
            for second in set[int]().union(*others_speech)
        )
        if missed_seconds >= state.rules.number("hearing.missed_seconds"):
            is_ongoing = all(device.ongoing for device in devices)
            found.append(MissedSound(person=person, ongoing=is_ongoing))
    return tuple(found)


def _is_missed(devices: Sequence[Hearing], second: int) -> bool:
    """Whether some devices report on this second, and none of them received sound in it."""
    reporting = [device for device in devices if device.since <= second]
    return bool(reporting) and all(device.lacks(second) for device in reporting)


def _listens_in_browser(member: Member) -> bool:
    """A browser's report says nothing about somebody who hears a room or a telephone."""
    return member.present and member.place is Place.REMOTE and member.call is None


def _listening_since(member: Member) -> int:
    """Returns when the member last left a meeting room or ended a call; 0 if never."""
    moves = [move.at for move in member.moves]
    call_ends = [link.at for before, link in pairwise(member.links) if before.call]
    return max(map(_second, moves + call_ends), default=0)


def _is_recess(state: State, second: int) -> bool:
    return any(
        _second(recess.start) <= second and (recess.end is None or second < _second(recess.end))
        for recess in state.recesses
    )


def _second(time: datetime) -> int:
    return int(time.timestamp())
