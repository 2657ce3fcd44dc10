"""Events that the application itself logs: presence and reports of other processes."""

from datetime import datetime, timedelta

from server.base.times import to_text
from server.session.law import box_entries, report
from server.session.law.context import Events
from server.session.law.opening import day_has_passed, is_opening_overdue, waiting_opens_at
from server.session.law.recording import recorder_timeout_events as silence
from server.session.law.refusal import Unlawful
from server.session.log import events as log_events
from server.session.log.events import Event
from server.session.log.stages import ENDED, RUNNING, Stage
from server.session.log.state import State

__all__ = ["Event", "presence_events", "restart_events", "silence", "system_events"]


def presence_events(state: State, alive: frozenset[str], now: datetime) -> Events:
    """Returns the connect and disconnect events that bring the log in line with `alive`.

    Before the waiting room opens, visitors only read: nothing is recorded or logged. The same
    holds once its day has passed, so that the session can still be moved.
    """
    # Before law 4, the waiting room could still open after the session's day had passed.
    late = state.convened.under_law(4) and day_has_passed(state.starts_at, now)
    shut = state.stage is Stage.CONVENED and (late or now < waiting_opens_at(state))
    if state.stage in ENDED or shut:
        return []
    events: Events = []
    for person, member in state.members.items():
        if member.is_excluded:
            continue
        if person in alive and not member.connected:
            events.append(log_events.Connected(person))
        elif member.connected and person not in alive:
            events.append(log_events.Disconnected(person))
    if state.stage is Stage.CONVENED and events:
        return [log_events.WaitingOpened(), *events]
    return events


FAILED_START = timedelta(seconds=5)  # a crash so soon after an outage continues that outage


def restart_events(state: State, now: datetime, heard_at: datetime, least: timedelta) -> Events:
    """Returns the entry for an outage of at least `least`, given the last heartbeat before it.

    A session in one room goes on without the server.
    """
    # Law 4 added the `server-restarted` entry.
    if state.convened.one_room or not state.convened.under_law(4):
        return []
    # From law 5 on, it is also logged while people wait for the opening, or may try to come.
    is_awaited = state.stage is Stage.WAITING or is_opening_overdue(state, now)
    if state.stage not in RUNNING and not (is_awaited and state.convened.under_law(5)):
        return []
    if state.stage is Stage.CONVENED:
        heard_at = max(heard_at, waiting_opens_at(state))
    acts = (step.at for step in state.history.steps if step.actor in state.members)
    restarts = [back for _, back in state.history.outages]
    if restarts and heard_at < restarts[-1] + FAILED_START:
        heard_at = restarts[-1]
    since = max([heard_at, *acts])
    return [log_events.ServerRestarted(to_text(since))] if now - since >= least else []


WITNESS_EVERY = timedelta(seconds=30)  # the upper committee answers more often than the log needs


def system_events(state: State, event: Event, now: datetime) -> Events:
    """Validates a log event sent by another server process and returns it, unless redundant."""
    match event:
        case log_events.HeadWitnessed(seq, head):
            if state.ledger.head_hash(seq) != head:
                raise Unlawful("witness_of_another_log")
            return [event] if _witness_due(state, seq, now) else []
        case log_events.ReportSealed(sha256=digest):
            return [] if digest == state.report_sealed else [event]
        case log_events.ReportReceived():
            return report.receipt_events(state, event)
        case log_events.DocumentsNumbered():
            return report.numbering_events(state, event)
        case log_events.ReportReviewed():
            return report.review_events(state, event)
        case log_events.TranscriptMade() if state.report_sealed:
            return [] if state.transcript else [event]
        case log_events.RecordingFinished():
            return [] if state.recording_finished else [event]
        case log_events.BoxKeyed():
            return box_entries.keyed_events(state, event)
        case log_events.BoxShare(trustee=log_events.CELL_TRUSTEE | log_events.COMMITTEE_TRUSTEE):
            return box_entries.share_events(state, event)
        case log_events.BoxCounted():
            return box_entries.counted_events(state, event)
        case _:
            raise Unlawful("not_for_others_to_note")


def _witness_due(state: State, seq: int, now: datetime) -> bool:
    if state.witnessed_at is None or now - state.witnessed_at >= WITNESS_EVERY:
        return state.stage not in ENDED or state.unwitnessed
    return state.stage in ENDED and state.unwitnessed and seq > state.witnessed_seq
