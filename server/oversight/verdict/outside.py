"""Collects the committee's own evidence about a session, beyond its report, for the verdict."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from server.base.threads import in_long_task_pool
from server.base.times import vietnam_day
from server.documents.issuing.kinds import SessionHistory
from server.oversight.confirmations.witnesses import members_statements
from server.oversight.desk import queries as desk
from server.oversight.desk.anomalies import (
    BASELINE_PERIOD,
    AnomalyThresholds,
    always_unexcused,
    figure_grounds,
)
from server.oversight.desk.figures import StoredFigures, compute_figures
from server.oversight.desk.sittings import without_continued
from server.oversight.register.grounds import register_grounds
from server.oversight.verdict.own_records import own_record_grounds
from server.oversight.verdict.record_points import (
    NOBODY,
    RepeatedAbsence,
    record_facts,
    record_grounds,
)
from server.oversight.verdict.restores import restore_grounds
from server.oversight.verdict.secret_ballots import count_grounds
from server.oversight.verdict.sittings import finishing_ground, sitting_grounds
from server.recordings.committee.evidence_types import RecordingEvidence
from server.recordings.committee.unheard_opinions import unheard_opinions
from server.recordings.presence.grounds import recorded_presence
from server.session.log.stages import Stage
from server.session.record.record import SessionRecord
from server.store.accounts.rulings import RuleBook
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.peers import ReceivedReport
from server.verify.answers import Ground, Outside, ground
from server.verify.chain import VerifiedEntry
from server.verify.findings import Findings
from server.verify.guard import attempting

# Figures that a continued sitting does not settle, because the next one adds to them.
_OF_WHOLE_SESSION = (
    *("figures.short", "figures.silent", "figures.attendance", "figures.tasks"),
    *("record.unexcused", "record.always_unexcused"),
)


async def gather_outside(
    services: CoreServices,
    row: ReceivedReport,
    history: SessionHistory | None,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
    now: datetime,
    earlier: Sequence[Sequence[VerifiedEntry]],
    findings: Findings,
) -> Outside:
    """Combines the committee's own evidence about a session. `log` is untrusted.

    It is empty if it is invalid. What cannot be gathered is added to `findings`.
    """
    evidence = Outside()
    if log:
        with attempting("register", findings):
            evidence |= await register_grounds(services, row, log, earlier)
        with attempting("recording", findings):
            evidence |= await recorded_presence(services, row, log, recording)
        with attempting("recording", findings):
            evidence |= await unheard_opinions(services, row, log, recording)
        evidence |= note_reconnections(log)
    with attempting("witnesses", findings):
        evidence |= await members_statements(services, row)
    with attempting("own_records", findings):
        evidence |= await restore_grounds(services, row)
    with attempting("own_records", findings):
        evidence |= await own_record_grounds(services, row)
    if log:
        with attempting("secret_votes", findings):
            evidence |= await count_grounds(services, row, log)
    if history:
        state = history.state
        finishing = None
        with attempting("session", findings):
            evidence |= await _from_record(services, row, history, now)
        with attempting("other_sessions", findings):
            evidence |= await sitting_grounds(services, row.peer_id, state, log)
            finishing = await finishing_ground(services, row.peer_id, state)
        if finishing:
            evidence |= Outside(grounds=[finishing])
        if finishing or (state.stage is Stage.ADJOURNED and state.convened.under_law(5)):
            own_grounds = [
                found for found in evidence.grounds if found.key not in _OF_WHOLE_SESSION
            ]
            evidence = replace(evidence, grounds=own_grounds)
    return evidence


async def _from_record(
    services: CoreServices, row: ReceivedReport, history: SessionHistory, now: datetime
) -> Outside:
    record = SessionRecord(history.state)
    figures = await in_long_task_pool(compute_figures, record.logged)
    figure_points: list[Ground] = []
    repeated = NOBODY
    if figures.roll_at is not None:  # somebody was counted
        figure_points, repeated = await services.database.read(_from_figures, row, figures, now)

    def read() -> Outside:
        grounds = [*record_grounds(record, repeated), *figure_points]
        return Outside(grounds=grounds, facts=record_facts(record))

    return await in_long_task_pool(read)


def _from_figures(
    conn: Connection, row: ReceivedReport, figures: StoredFigures, now: datetime
) -> tuple[list[Ground], RepeatedAbsence]:
    followed = peers.followed_row(conn, row.peer_id, row.session_id)
    assert followed is not None
    book = RuleBook(conn)
    cell = (row.peer_id, followed.cell_id)
    begins = followed.starts_at
    limits = AnomalyThresholds.from_rules(book.of_records(cell, begins, vietnam_day(now)))
    # A reader may have been granted this session alone, so no figure of another is quoted.
    grounds = figure_grounds(
        figures.measured_by(book.of_cell(cell, vietnam_day(begins))), (), limits
    )
    rows = desk.summaries_before(conn, cell, begins - BASELINE_PERIOD, begins)
    earlier = [
        StoredFigures.model_validate(other.figures)
        for other in without_continued(rows)
        if other.figures and other.session_id not in figures.sittings
    ]
    repeated = RepeatedAbsence(always_unexcused(figures, earlier, limits.absences), limits.absences)
    return [found for found in grounds if found.weight == "point"], repeated


def note_reconnections(log: Sequence[VerifiedEntry]) -> Outside:
    """Adds a neutral, anonymous count of reconnections, which explain gaps in the recording."""
    away = set[str]()
    count = 0
    for entry in log:
        person = str((entry.data or {}).get("person"))
        if entry.type == "disconnected":
            away.add(person)
        elif entry.type == "connected" and person in away:
            away.remove(person)
            count += 1
    if not count:
        return Outside()
    return Outside(grounds=[ground("record.reconnected", count=count)])
