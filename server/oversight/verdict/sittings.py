"""Compares a sitting with the reports and verdicts of its session's other sittings."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

from server.base.threads import in_long_task_pool
from server.base.times import date_vi, from_text, stamp_vi
from server.documents.reports.bundle import PackageUnusable, unpack_report
from server.federation.committee.document_check import entries_of
from server.oversight.desk.queries import sittings_near
from server.oversight.desk.sitting_chains import are_rivals
from server.oversight.verdict.reported_logs import log_of_package
from server.session.log.events import Sitting
from server.session.log.stages import BROKEN_OFF, Stage
from server.session.log.state import State
from server.session.minutes.facts import SessionFacts, fold_ended_entries
from server.session.record.sittings import sitting_of
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.federation.verdicts import StoredMarks
from server.verify.answers import Ground, Outside, ground
from server.verify.chain import VerifiedEntry
from server.verify.log.vote_history import read_history
from server.verify.malformed import DATA_ERRORS
from server.verify.verdict.continued_votes import continued_vote_grounds

_QUESTIONS = ("lawful", "intact", "witnesses")  # in the order of a verdict's stored marks


async def sitting_grounds(
    services: CoreServices, peer_id: str, state: State, log: Sequence[VerifiedEntry]
) -> Outside:
    grounds: list[Ground] = []
    for index, sitting in enumerate(state.convened.sittings):
        at = stamp_vi(from_text(sitting.opened_at))
        reported = await _reported_facts(services, peer_id, sitting.session)
        if reported is None:
            grounds.append(ground("sittings.unreported", at=at))
            continue
        agrees = await in_long_task_pool(is_stated_truly, state, index, reported)
        grounds.append(ground("sittings.checked" if agrees else "sittings.differs", at=at))
        marks = await services.database.read(verdicts.marks_of, [sitting.session])
        grounds += _inherited_grounds([row for row in marks if row.peer_id == peer_id], at)
    if state.convened.sittings:
        grounds += await services.database.read(_rival_grounds, peer_id, state.session)
    if state.convened.sittings and state.stage is Stage.CLOSED:
        logs = [
            await _reported_log(services, peer_id, key) for key in _ids(state.convened.sittings)
        ]
        grounds += await in_long_task_pool(_vote_grounds, state.convened.sittings, [*logs, log])
    return Outside(grounds=grounds)


def _vote_grounds(
    sittings: Sequence[Sitting], logs: Sequence[Sequence[VerifiedEntry]]
) -> list[Ground]:
    """Follows each earlier sitting's voided votes, if its log and all later ones can be read."""
    grounds: list[Ground] = []
    with suppress(*DATA_ERRORS):  # that sitting's own verdict reports such a log
        later_histories = [read_history(logs[-1])]
        for sitting, log in zip(reversed(sittings), reversed(logs[:-1]), strict=True):
            if not log:
                break
            history = read_history(log)
            at = stamp_vi(from_text(sitting.opened_at))
            grounds = [*continued_vote_grounds(history, later_histories, at), *grounds]
            later_histories.insert(0, history)
    return grounds


async def _reported_log(
    services: CoreServices, peer_id: str, session_id: str
) -> list[VerifiedEntry]:
    if row := await services.database.read(peers.inbox_row, peer_id, session_id):
        with suppress(BlobMissing):
            return await in_long_task_pool(log_of_package, await services.blobs.get(row.blob))
    return []


def _rival_grounds(conn: Connection, peer_id: str, session_id: str) -> list[Ground]:
    rows = sittings_near(conn, peer_id, session_id)
    (own,) = (row for row in rows if row.session_id == session_id)
    rivals = (row for row in rows if are_rivals(own, row))
    return [ground("sittings.continued_twice", at=stamp_vi(row.meets_at)) for row in rivals]


async def finishing_ground(services: CoreServices, peer_id: str, state: State) -> Ground | None:
    """Says when a sitting that was broken off was finished, if the closing log has come."""
    if state.stage not in BROKEN_OFF:
        return None
    for row in await services.database.read(sittings_near, peer_id, state.session):
        if state.session not in (row.earlier_sittings or ()):
            continue
        later = await _reported_facts(services, peer_id, row.session_id)
        if later and _finishes(later.record.state, state):
            return ground(f"sittings.{state.stage}_finished", day=date_vi(later.record.ended_at))
    return None


def _finishes(later: State, state: State) -> bool:
    return (
        later.stage is Stage.CLOSED
        and _session_of(later) == _session_of(state)
        and state.session in _ids(later.convened.sittings)
    )


async def _reported_facts(
    services: CoreServices, peer_id: str, session_id: str
) -> SessionFacts | None:
    """Reads a sitting from its report; None if that has not come, or cannot be read."""
    if row := await services.database.read(peers.inbox_row, peer_id, session_id):
        with suppress(BlobMissing, PackageUnusable, *DATA_ERRORS):
            package = await in_long_task_pool(unpack_report, await services.blobs.get(row.blob))
            entries = tuple(entries_of(package))
            return (await in_long_task_pool(fold_ended_entries, session_id, entries)).ended
    return None


def is_stated_truly(state: State, index: int, reported: SessionFacts) -> bool:
    """Whether `reported` is that earlier sitting of this session, with the stated figures."""
    stated = state.convened.sittings[index]
    earlier_state = reported.record.state
    actual = sitting_of(reported.record, reported.numbers)
    if stated.minutes_number is None:  # it was numbered after this sitting was convened
        actual = replace(actual, minutes_number=None, resolution_number=None)
    return (
        actual == stated
        and earlier_state.stage in BROKEN_OFF
        and _session_of(earlier_state) == _session_of(state)
        and _ids(earlier_state.convened.sittings) == _ids(state.convened.sittings[:index])
    )


def _session_of(state: State) -> tuple[str, str]:
    return state.convened.cell_id, state.convened.kind


def _ids(sittings: Sequence[Sitting]) -> list[str]:
    return [sitting.session for sitting in sittings]


def _inherited_grounds(stored: Sequence[StoredMarks], at: str) -> Iterator[Ground]:
    """Yields a doubt for each question on which the earlier sitting's verdict has one."""
    if not stored:
        yield ground("sittings.verdict_awaited", at=at)
        return
    for question, mark in zip(_QUESTIONS, stored[0].marks, strict=True):
        if mark["tone"] in ("doubt", "bad"):
            yield ground(f"sittings.doubt_{question}", at=at)
