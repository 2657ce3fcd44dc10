"""Brings simulated people into a session while a visitor needs them, and prepares the tours.

It runs in the process of `chibo demo`. It watches the two databases, and acts over HTTP.
"""

import asyncio
from collections import defaultdict
from collections.abc import AsyncIterator, Callable, Collection, Coroutine, Sequence
from contextlib import asynccontextmanager, suppress
from datetime import UTC, datetime, timedelta
from typing import Any

from server.config import Config
from server.demo import follow_up, portraits, short_session, subtitles, terminal, tours
from server.demo.cast import scripted_member
from server.demo.chair import SimulatedChair
from server.demo.client import acting_as
from server.demo.dialogue import Dialogue
from server.demo.headless import ServerRefused
from server.demo.members import SimulatedMember
from server.demo.models import DemoTour
from server.demo.people import CHAIR, EXTRAS, OFFICER, TOUR_CAST, VISITORS, FictionalPerson
from server.demo.script import EXCUSES, TITLE
from server.demo.simulation import opened
from server.session.log.chain import Entry
from server.session.log.events import Connected, Disconnected, VoteAnnounced, VoteOpened
from server.session.log.fold import apply, initial_state
from server.session.log.stages import ENDED, RUNNING, Stage
from server.session.log.state import State
from server.store import key_values
from server.store.accounts import people
from server.store.core import CoreServices
from server.store.database import Connection, Database
from server.store.meeting import convening, events
from signaling.shared.tasks import shielded, spawn

SAMPLE_KEY = "demo/sample"  # the id of the session that was held without a visitor
STUCK_MINUTES = 20  # ten times what the sample session takes: by then it is stuck, not slow
POLL_SECONDS = 0.5
IDLE_LIMIT = timedelta(minutes=10)  # connected, but pressing nothing
AWAY_LIMIT = timedelta(minutes=1)  # disconnected, as during a reload


class DemoFailed(Exception):
    """A failure of the demo, with a message for the terminal."""


class SessionWatch:
    """Tracks a session's stage, and whether anybody outside the simulated `cast` attends."""

    def __init__(self, database: Database, id: str, cast: Collection[FictionalPerson]) -> None:
        self.id = id
        self._database = database
        self.stage = Stage.CONVENED
        self.first_vote_at = ""
        self.has_rejection = False
        self.attended_until: datetime | None = None  # unless a visitor acts again
        self._simulated = {person.name for person in cast}
        self._state: State | None = None

    async def is_open(self) -> bool:
        """Reads the new log entries. False once the session has ended."""
        seq = self._state.seq if self._state else 0
        for entry in await self._database.read(events.entries_after, self.id, seq):
            self.add(entry)
        return self.stage not in ENDED

    def is_attended(self) -> bool:
        return self.attended_until is not None and datetime.now(UTC) < self.attended_until

    def add(self, entry: Entry) -> None:
        logged = entry.logged()
        state = apply(self._state, logged) if self._state else initial_state(self.id, logged)
        self._state = state
        self.stage = state.stage
        event = logged.event
        if isinstance(event, VoteOpened):
            self.first_vote_at = self.first_vote_at or entry.time
        if isinstance(event, VoteAnnounced) and not event.passed:
            self.has_rejection = True
        visitors = {id for id in state.members if state.name(id) not in self._simulated}
        connected = {id for id in visitors if state.members[id].connected}
        came_or_left = isinstance(event, Connected | Disconnected) and event.person in visitors
        if came_or_left or logged.actor in connected:
            limit = IDLE_LIMIT if connected else AWAY_LIMIT
            self.attended_until = datetime.fromisoformat(entry.time) + limit

    async def wait_for_end(self, *, or_unattended: bool) -> None:
        while await self.is_open():
            if or_unattended and not self.is_attended():
                return
            await asyncio.sleep(POLL_SECONDS)


class Director:
    def __init__(self, cell: CoreServices, committee: CoreServices) -> None:
        self.cell = cell
        self.committee = committee
        self._tasks: set[asyncio.Task[Any]] = set()
        self._one_short_session = asyncio.Lock()
        self._one_follow_up = defaultdict[str, asyncio.Lock](asyncio.Lock)  # by session
        self._tours: list[asyncio.Task[None]] = []  # the last one, of either installation
        self._sample: asyncio.Task[SessionWatch] | None = None
        self._holding_sample: list[asyncio.Task[SessionWatch]] = []  # a visitor's tour cancels it
        self._running_sample_id = ""
        self._one_drawing = asyncio.Lock()

    def start[T](self, work: Coroutine[Any, Any, T]) -> asyncio.Task[T]:
        """Runs a coroutine in the background until `stop`, and logs its failure."""
        task = spawn(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return task

    async def stop(self) -> None:
        await _cancel(list(self._tasks))

    async def recover(self) -> None:
        """Ends a guided tour's session that a visitor, or the demo's last run, left open."""
        if self._one_short_session.locked():  # its holder has done that
            return
        async with self._one_short_session:
            for installation in (self.cell, self.committee):
                await installation.database.write(subtitles.set_speaking, is_speaking=False)
            if TITLE in (await self.cell.database.read(_open_sessions)).values():
                await self._end_unfinished()

    async def _end_unfinished(self) -> None:
        async for session_id in short_session.end_unfinished(self.cell.config):
            self.start(self._sign_and_accept(session_id))

    async def _sign_and_accept(self, session_id: str) -> None:
        """Signs and accepts an abandoned tour's documents, so that it leaves no open tasks."""
        await follow_up.sign_documents(self.cell.config, session_id, TOUR_CAST)
        await follow_up.review_dossiers(self.committee.config, [session_id])

    async def serve_tours(self, installation: CoreServices) -> None:
        """Starts each tour that is requested at this installation, and ends the one before."""
        running: list[asyncio.Task[None]] = []
        while True:
            idle = all(task.done() for task in running)
            tour = await installation.database.read(tours.current)
            if tour and tour.state == "requested":
                await _cancel(self._tours)
                await installation.database.write(tours.update, tour.id, state="preparing")
                running = self._tours = [self.start(self._run_tour(installation, tour))]
            elif tour and tour.state == "preparing" and idle:
                lost = {"state": "failed", "error": "it was interrupted"}
                await installation.database.write(tours.update, tour.id, **lost)
            await asyncio.sleep(POLL_SECONDS)

    async def _run_tour(self, installation: CoreServices, tour: DemoTour) -> None:
        write = installation.database.write
        try:
            if tour.role == "officer":
                await self._prepare_audit(tour)
            else:
                await self._hold_with_visitor(tour)
        except Exception as error:
            await write(tours.update, tour.id, state="failed", error=str(error))
            raise

    async def _prepare_audit(self, tour: DemoTour) -> None:
        """Takes the visitor's last session, or else the sample, and downloads its dossier."""
        config = self.committee.config
        await self.recover()
        if own := await self.cell.database.read(_last_visited):
            session = SessionWatch(self.cell.database, own, TOUR_CAST)
            await session.is_open()
            await shielded(self.start(_unless_stuck(self._deliver(session, lambda _: None))))
        else:
            async with self._running(self._offer_watching(tour)):
                session = await self.sample_session()
        async with acting_as(config, OFFICER) as officer:
            path = f"/api/officer/sessions/{session.id}/dossier?recording=1"
            await follow_up.download(officer, path, tours.dossier_file(config))
        await self.committee.database.write(
            tours.update,
            tour.id,
            state="ready",
            session_id=session.id,
            vote_at=session.first_vote_at,
            own=bool(own),
            watch_session_id="",
            watch_url="",
        )

    async def _offer_watching(self, tour: DemoTour) -> None:
        """Gives the officer's tour a guest's link to the sample session for as long as it runs."""
        offered_id = ""
        while True:
            if self._running_sample_id != offered_id:
                offered_id = self._running_sample_id
                url = ""
                if offered_id:
                    with suppress(ServerRefused):  # the session is about to close
                        url = await short_session.invite_officer(self.cell.config, offered_id)
                offer = {"watch_session_id": offered_id if url else "", "watch_url": url}
                await self.committee.database.write(tours.update, tour.id, **offer)
            await asyncio.sleep(POLL_SECONDS)

    async def _hold_with_visitor(self, tour: DemoTour) -> None:
        config = self.cell.config
        visitor = VISITORS[tour.role]
        cast = _cast_without(visitor)
        await _cancel(self._holding_sample)
        async with self._short_session(visitor, lambda _: None) as session:
            if visitor == CHAIR:
                await _unless_stuck(short_session.open_for_visitor(config, session.id))
            ready = {"state": "ready", "session_id": session.id}
            await self.cell.database.write(tours.update, tour.id, **ready)
            session.attended_until = datetime.now(UTC) + 2 * AWAY_LIMIT  # time to arrive
            await session.wait_for_end(or_unattended=True)
        self.start(self._follow_up(session, cast))

    @asynccontextmanager
    async def _short_session(
        self, visitor: FictionalPerson | None, report: Callable[[str], None]
    ) -> AsyncIterator[SessionWatch]:
        """Convenes a demo session with simulated members; ends it after the block if needed."""
        config = self.cell.config
        cast = _cast_without(visitor)
        dialogue = Dialogue([self.cell.database, self.committee.database], visitor)
        members = [
            SimulatedChair(config, dialogue, report)
            if person == CHAIR
            else scripted_member(config, person, dialogue)
            for person in cast
        ]
        drawing = self.start(self._draw_portraits(TOUR_CAST))
        async with self._one_short_session:
            await self._end_unfinished()
            session_id = await short_session.convene(self.cell)
            await shielded(drawing)
            attendances = (member.attend(session_id) for member in members)
            async with self._running(dialogue.run(), *attendances):
                yield SessionWatch(self.cell.database, session_id, cast)
                await self._end_unfinished()

    async def _draw_portraits(self, people: Sequence[FictionalPerson]) -> None:
        async with self._one_drawing:
            await portraits.draw_missing(self.cell.config, people)

    @asynccontextmanager
    async def _running(self, *works: Coroutine[Any, Any, None]) -> AsyncIterator[None]:
        """Runs the coroutines in the background until the end of the block."""
        tasks = [self.start(work) for work in works]
        try:
            yield
        finally:
            await _cancel(tasks)

    async def _follow_up(self, session: SessionWatch, cast: Collection[FictionalPerson]) -> None:
        if session.stage is Stage.CLOSED:
            async with self._one_follow_up[session.id]:
                await follow_up.sign_documents(self.cell.config, session.id, cast)
                await follow_up.confirm(self.committee.config, session.id, cast)

    async def sample_session(self) -> SessionWatch:
        """Holds the fully simulated sample session once; returns it after the committee's check.

        A visitor's tour ends a running sample. If the visitor then closes their own session, that
        one is returned instead, as it is.
        """
        if self._sample is None or (self._sample.done() and self._sample.exception()):
            self._sample = self.start(self._complete_sample())
        return await shielded(self._sample)

    async def _complete_sample(self) -> SessionWatch:
        """Runs the demo's sample session up to the committee's verdict, skipping done steps."""
        session = await self._closed_sample()
        while session is None:
            await self._wait_for_visitor_to_finish()
            if own := await self.cell.database.read(_last_visited):
                return SessionWatch(self.cell.database, own, TOUR_CAST)
            session = await self._hold_sample_unless_interrupted()
        terminal.show_verdict(await _unless_stuck(self._deliver(session, terminal.step)))
        return session

    async def _wait_for_visitor_to_finish(self) -> None:
        while True:
            tour = await self.cell.database.read(tours.current)
            is_starting = tour is not None and tour.state in ("requested", "preparing")
            if not is_starting and not self._one_short_session.locked():
                return
            await asyncio.sleep(POLL_SECONDS)

    async def _hold_sample_unless_interrupted(self) -> SessionWatch | None:
        holding = self.start(_unless_stuck(self._hold_sample()))
        self._holding_sample = [holding]
        await asyncio.wait([holding])
        if holding.cancelled():
            terminal.step("Ended early: a visitor holds this session in a tour.")
            return None
        return holding.result()

    async def _deliver(self, session: SessionWatch, report: Callable[[str], None]) -> Any:
        """Completes a closed session's signatures and confirmations; returns its verdict."""
        # A rejection rests also on those who were absent, so the committee needs their word too.
        witnesses = (*TOUR_CAST, *EXCUSES) if session.has_rejection else TOUR_CAST
        async with acting_as(self.committee.config, OFFICER) as officer:
            dossier = await follow_up.wait_for_dossier(officer, session.id)
            report(f"Receipt: the committee has the report, {dossier['receipt_number']}")
            files, _ = await asyncio.gather(
                follow_up.fetch_recording(officer, session.id), self._follow_up(session, witnesses)
            )
            report(f"Recording: {files} files of sound and picture are at the committee")
            report(f"Signatures: documents signed; {len(witnesses)} members have confirmed")
            return await follow_up.final_verdict(officer, session.id)

    async def _closed_sample(self) -> SessionWatch | None:
        if stored := await self.cell.database.read(key_values.get, SAMPLE_KEY):
            session = SessionWatch(self.cell.database, stored[0], TOUR_CAST)
            if not await session.is_open() and session.stage is Stage.CLOSED:
                terminal.say("The sample session, held at an earlier start:")
                return session
        return None

    async def _hold_sample(self) -> SessionWatch:
        terminal.say("Simulated people now hold a short online session (about two minutes):")
        async with self._short_session(None, terminal.step) as session:
            now = datetime.now(UTC)
            await self.cell.database.write(key_values.put, SAMPLE_KEY, session.id, now)
            self._running_sample_id = session.id
            try:
                await session.wait_for_end(or_unattended=False)
            finally:
                self._running_sample_id = ""
        if session.stage is not Stage.CLOSED:
            raise DemoFailed("Somebody ended the sample session before its close.")
        return session

    async def fill_other_sessions(self, count: int, *, always: bool) -> None:
        """Adds `count` simulated members to each non-tour session while a visitor is in it."""
        known: set[str] = set()
        while True:
            for session_id, title in (await self.cell.database.read(_open_sessions)).items():
                if session_id not in known and title != TITLE:
                    known.add(session_id)
                    self.start(self._fill(session_id, EXTRAS[:count], always))
            await asyncio.sleep(4 * POLL_SECONDS)

    async def _fill(self, session_id: str, cast: Sequence[FictionalPerson], always: bool) -> None:
        session = SessionWatch(self.cell.database, session_id, cast)
        members = [SimulatedMember(self.cell.config, person) for person in cast]
        while await session.is_open():
            if always or session.is_attended():
                await self._draw_portraits(cast)
                async with self._running(*(member.attend(session_id) for member in members)):
                    await session.wait_for_end(or_unattended=not always)
            await asyncio.sleep(2 * POLL_SECONDS)
        await self._follow_up(session, cast)


@asynccontextmanager
async def directing(cell: Config, committee: Config) -> AsyncIterator[Director]:
    async with opened(cell) as cell_services, opened(committee) as committee_services:
        director = Director(cell_services, committee_services)
        try:
            yield director
        finally:
            await director.stop()


def _cast_without(visitor: FictionalPerson | None) -> list[FictionalPerson]:
    return [person for person in TOUR_CAST if person != visitor]


def _open_sessions(conn: Connection) -> dict[str, str]:
    """Maps the id of each session that can be joined online now to its title."""
    cells = [cell.id for cell in people.cells(conn)]
    return {
        session.id: session.title
        for session in convening.sessions_for(conn, "", cells)
        if session.stage in (Stage.WAITING, *RUNNING) and session.mode != "in_room"
    }


def _last_visited(conn: Connection) -> str | None:
    """Returns the id of the last session that a visitor's tour took to its close."""
    sample = key_values.get(conn, SAMPLE_KEY)
    for session in convening.sessions_for(conn, "", [cell.id for cell in people.cells(conn)]):
        is_sample = sample is not None and session.id == sample[0]
        if (session.title, session.stage) == (TITLE, Stage.CLOSED) and not is_sample:
            return session.id
    return None


async def _unless_stuck[T](work: Coroutine[Any, Any, T]) -> T:
    try:
        return await asyncio.wait_for(work, 60 * STUCK_MINUTES)
    except TimeoutError:
        message = f"The session was stuck for {STUCK_MINUTES} minutes; see the demo's log."
        raise DemoFailed(message) from None


async def _cancel(tasks: Sequence[asyncio.Task[Any]]) -> None:
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
