"""Worker job that advances unfinished ballot boxes and cleans up finished ones."""

import asyncio
from datetime import datetime, timedelta
from functools import partial
from typing import NamedTuple

import structlog

from server.base.errors import NotFound, Refused
from server.base.texts import say
from server.base.times import vietnam_day
from server.federation.cell.app_client import AppClient, AppUnavailable
from server.federation.protocol.client import PeerClient, PeerUnavailable
from server.jobs.scheduler import Job
from server.meeting.live.writer import SessionLog
from server.secret_ballots.cell.committee_client import BoxRefused, CommitteeTrustee
from server.secret_ballots.cell.current_box import CurrentBox
from server.secret_ballots.cell.trustee import CellTrustee
from server.secret_ballots.committee.api import erase_abandoned_parts
from server.secret_ballots.queries import ballots, secrets
from server.session.log.box_state import BoxStage
from server.store.core import CoreServices
from server.store.federation import routing
from server.store.meeting import cell_boxes
from server.store.tables.meeting import CellBoxRow
from voting.errors import VotingError

AFTER_OUTAGE = timedelta(seconds=1)  # people are waiting
AFTER_REFUSAL = timedelta(seconds=10)  # a ruling may be entered meanwhile
AFTER_FAILED_VOID = timedelta(minutes=1)
log = structlog.get_logger()


class _Retry(NamedTuple):
    """When to try a box again. The wait ends early if the box reaches another stage."""

    stage: BoxStage | None  # None if the box is finished and its clean-up failed
    due_at: datetime


class BoxJob:
    """Advances ballot boxes. Its memory is only a cache; a new worker resumes from the database."""

    def __init__(self, services: CoreServices, app: AppClient, client: PeerClient) -> None:
        self.services = services
        self.app = app
        self.client = client
        self._logs: SessionLog | None = None
        self._retries: dict[str, _Retry] = {}  # by box
        self._forwarded_seqs: dict[str, int] = {}  # by box: seq of the last ballot that was sent on

    async def parts(self) -> list[str]:
        """Returns the job's partitions: each committee's id, and "" for sessions without one.

        With fewer than two committees the job is not partitioned, and the list is empty.
        """
        committees = await self.services.database.read(routing.committee_ids)
        return [*committees, ""] if len(committees) > 1 else []

    async def run(self, part: str | None = None) -> datetime | None:
        """Advances each unfinished ballot box one step. Returns the next retry time, if any."""
        rows = await self.services.database.read(cell_boxes.all_boxes)
        if not rows:
            self._logs = None
            self._retries = {}
            self._forwarded_seqs = {}
            return None
        if part is not None:
            query = {row.session_id for row in rows}, vietnam_day(self.services.clock())
            committees = await self.services.database.read(routing.committees_of_sessions, *query)
            owners = {session_id: committee.id for session_id, committee in committees.items()}
            rows = [row for row in rows if owners.get(row.session_id, "") == part]
        self._logs = logs = self._logs or SessionLog(self.services.database, lambda _: None)
        outcomes = await asyncio.gather(
            *(self._advance(logs, row) for row in rows), return_exceptions=True
        )
        for outcome in outcomes:
            if isinstance(outcome, BaseException):
                raise outcome
        retries = filter(None, (self._retries.get(row.id) for row in rows))
        return min((retry.due_at for retry in retries), default=None)

    async def _advance(self, logs: SessionLog, row: CellBoxRow) -> None:
        try:
            current = CurrentBox.find(await logs.state(row.session_id), row.id)
        except NotFound:
            current = None
        stage = current.box.stage if current and current.is_live else None
        retry = self._retries.get(row.id)
        if retry and retry.stage is stage and self.services.clock() < retry.due_at:
            return
        self._retries.pop(row.id, None)
        committee = CommitteeTrustee(self.services, self.client, row.session_id, row.id)
        if current is None or stage is None:
            await self._clean_up(row, committee, current)
            return
        problem, pause = await self._step(CellTrustee(self.services, self.app, committee, current))
        if pause:
            self._retries[row.id] = _Retry(stage, self.services.clock() + pause)
        if problem != row.problem:
            await self.services.database.write(cell_boxes.set_problem, row.id, problem)

    async def _step(self, trustee: CellTrustee) -> tuple[str, timedelta | None]:
        """Runs one trustee step. Returns any problem to show the chair, and the retry delay."""
        box = trustee.current.box
        last_ballot_seq = max((cast.seq for cast in box.ballots.values()), default=0)
        if box.stage is BoxStage.OPEN and self._forwarded_seqs.get(box.id) == last_ballot_seq:
            return "", None
        try:
            await trustee.step()
        except AppUnavailable:
            return "", AFTER_OUTAGE
        except PeerUnavailable:
            return say("box_problem.committee_away"), AFTER_OUTAGE
        except BoxRefused as refusal:
            code = refusal.code
            sentence = refusal.sentence
        except Refused as refusal:
            code = refusal.code
            sentence = refusal.message
        except VotingError as error:
            code = type(error).__name__
            sentence = say("box_problem.unusable")
        else:
            self._forwarded_seqs[box.id] = last_ballot_seq
            return "", None
        log.warning("box_held_up", box=box.id, reason=code)
        return sentence, AFTER_REFUSAL

    async def _clean_up(
        self, row: CellBoxRow, committee: CommitteeTrustee, current: CurrentBox | None
    ) -> None:
        """Erases a finished box's secrets, then tells the committee to void it if uncounted."""
        database = self.services.database
        await secrets.erase(database, row.id)  # first: this alone closes the box for good
        await database.write(ballots.drop_box, row.id)
        try:
            if current is None or current.box.stage is not BoxStage.COUNTED:
                await committee.void()
        except PeerUnavailable:
            self._retries[row.id] = _Retry(None, self.services.clock() + AFTER_FAILED_VOID)
            return
        except BoxRefused as refusal:  # the committee's key part expires anyway
            log.warning("box_not_voided_above", box=row.id, reason=refusal.code)
        await database.write(cell_boxes.remove, row.id)


def jobs(services: CoreServices, client: PeerClient, app: AppClient) -> list[Job]:
    boxes = BoxJob(services, app, client)
    return [
        Job(
            name="boxes",
            run=boxes.run,
            woken_by=["session", "box_secret"],
            max_interval=60,
            min_interval=0.1,
            parts=boxes.parts,
        ),
        Job(
            name="abandoned_boxes",
            run=partial(erase_abandoned_parts, services),
            woken_by=["followed"],
            max_interval=600,
            min_interval=10,
        ),
    ]
