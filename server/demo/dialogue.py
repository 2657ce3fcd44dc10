"""Has the simulated people of one session say the script's lines, one at a time."""

import asyncio
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from server.demo import cues, speech, subtitles
from server.demo.cues import View
from server.demo.members import SimulatedMember
from server.demo.models import DemoLine
from server.demo.people import CHAIR, MINUTE_TAKER, FictionalPerson
from server.demo.script import LINES, READ_OUT_LINES, Line
from server.store.database import Database

POLL_SECONDS = 0.1
ARRIVAL_SECONDS = 2.0  # for a visitor's browser to connect to the sound
PAUSE_SECONDS = 0.3  # between two lines, besides the silence that surrounds each


class Dialogue:
    """A line is said at most once and never cut off. One whose moment has passed is skipped."""

    def __init__(self, databases: Sequence[Database], visitor: FictionalPerson | None) -> None:
        self.visitor = visitor
        self.members: dict[FictionalPerson, SimulatedMember] = {}
        self.finished_lines: list[Line] = []
        self.asked_for_floor: set[FictionalPerson] = set()
        self.sounding_line: Line | None = None
        self._databases = databases  # each gets the subtitles
        self._is_marked_speaking = False

    @property
    def view(self) -> View:
        """The newest view that any simulated member has; empty until the first has joined."""
        views = (member.view for member in self.members.values() if member.view)
        return max(views, key=lambda view: view["head"]["seq"], default={})

    @property
    def is_busy(self) -> bool:
        return self.sounding_line is not None or any(map(self.is_due, LINES))

    def is_due(self, line: Line) -> bool:
        """Whether the line has not begun, fits the session's state, and has somebody to say it."""
        if line is self.sounding_line or line in self.finished_lines:
            return False
        return self.is_connected(self._speaker_of(line)) and cues.fits(line, self.view)

    def is_connected(self, person: FictionalPerson) -> bool:
        return person in self.members and self.members[person].devices is not None

    async def run(self) -> None:
        """Says each line when it is due, until cancelled."""
        try:
            await self._mark_speaking(self.visitor == CHAIR)  # that tour starts at the roll call
            await self._wait_for_visitor()
            while True:
                line = next(filter(self.is_due, LINES), None)
                if line is None:
                    await self._mark_speaking(False)
                    await asyncio.sleep(POLL_SECONDS)
                else:
                    await self._say(line)
        finally:
            await self._store_speaking(False)  # the cancellation may have interrupted a write

    async def _wait_for_visitor(self) -> None:
        if self.visitor is None:
            return
        while True:
            if self.view and cues.row_of(self.visitor, self.view)["connected"]:
                break
            await asyncio.sleep(POLL_SECONDS)
        await asyncio.sleep(ARRIVAL_SECONDS)

    def _speaker_of(self, line: Line) -> FictionalPerson:
        is_read_out = self.visitor == CHAIR and line in READ_OUT_LINES
        return MINUTE_TAKER if is_read_out else line.speaker

    async def _say(self, line: Line) -> None:
        speaker = self._speaker_of(line)
        sound = speech.sound_of(speaker, line.vi)
        starts_at = datetime.now(UTC) + _length_of(speech.LEAD_PACKETS)
        ends_at = starts_at + _length_of(len(sound))
        self.sounding_line = line
        self.members[speaker].say(sound)
        subtitle = DemoLine(
            session_id=self.view["id"],
            speaker=speaker.name,
            vi=line.vi,
            en=line.en,
            starts_at=starts_at,
            ends_at=ends_at,
        )
        await self._mark_speaking(True)
        for database in self._databases:
            await database.write(subtitles.add_line, subtitle)
        remaining = ends_at - datetime.now(UTC)
        await asyncio.sleep(remaining.total_seconds() + PAUSE_SECONDS)
        self.finished_lines.append(line)
        self.sounding_line = None

    async def _mark_speaking(self, is_speaking: bool) -> None:
        if is_speaking != self._is_marked_speaking:
            self._is_marked_speaking = is_speaking
            await self._store_speaking(is_speaking)

    async def _store_speaking(self, is_speaking: bool) -> None:
        for database in self._databases:
            await database.write(subtitles.set_speaking, is_speaking)


def _length_of(packets: int) -> timedelta:
    return timedelta(seconds=packets * speech.PACKET_SECONDS)
