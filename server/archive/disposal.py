"""Destruction of attachments, secondary documents and ballots after their retention period.

As with a recording, one person requests the destruction and another approves it.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import get_args

from server.archive import queries
from server.archive.ballot_periods import ballot_retention, considerations
from server.archive.metadata import Retention, retention_schedule
from server.archive.queries import ArchivedSession
from server.base.errors import Conflict
from server.base.interface_text import InterfaceText
from server.base.texts import say
from server.base.times import date_vi, from_text
from server.recordings.retention import status as retention_status
from server.recordings.retention.remains import describe_remains
from server.recordings.retention.rules import RetentionState, changes_for_action
from server.recordings.retention_models import Keeping, KeepingBody
from server.secret_ballots.queries import ballots
from server.store.accounts.rulings import rules_of_session
from server.store.archive import disposals as store
from server.store.archive import holds, retention
from server.store.archive.retention import RetainedSession
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.ops import DisposalKind, DisposalRow


class DisposalBody(KeepingBody):
    kind: DisposalKind


class Disposal(Keeping):
    kind: DisposalKind
    label: InterfaceText


@dataclass(frozen=True, slots=True, kw_only=True)
class DisposalState(RetentionState):
    """The retention state of a session's attachments, lesser documents or ballots."""

    kept: Retention
    held_with_session: bool  # a hold on another part of the session covers this one
    awaits_ruling: bool  # the period is only a default, which is no basis for destruction
    considerations: tuple[str, ...]  # for whoever requests or approves

    @property
    def until(self) -> date | None:
        last = self.kept.until
        return last + timedelta(days=1) if last and last < date.max else None

    def is_kept_on(self, day: date) -> bool:
        return self.until is None or day < self.until

    def is_request_overruled(self, today: date) -> bool:
        """Whether a later ruling keeps what somebody has asked to destroy."""
        return bool(self.asked) and not self.destroyed and self.is_kept_on(today)

    def destruction_blocker(self, today: date) -> Conflict | None:
        if self.hold or self.held_with_session:
            return Conflict("disposal_held")
        if self.is_kept_on(today):
            return Conflict("disposal_not_due", term=self.kept.words.lower())
        if self.awaits_ruling:
            return Conflict("disposal_unruled")
        return None if self.accepted else Conflict("disposal_not_accepted")


def load_disposal_state(
    conn: Connection, session_id: str, kind: DisposalKind, today: date
) -> tuple[DisposalState, RetainedSession]:
    """Returns the disposal state and its session. Raises Conflict if that has not ended."""
    ended = queries.get_session(conn, session_id)
    if ended is None:
        raise Conflict("archive_not_ended")
    recording, subject = retention_status.load_retention_state(conn, session_id, today)
    rules = rules_of_session(conn, session_id, today, ended.peer_id)
    row = store.get_disposal(conn, session_id, kind)
    if kind == "ballots":
        forms = ballots.kept_forms(conn, session_id)
        kept = ballot_retention(rules, forms, ended.starts_at, ended.since)
        to_consider = tuple(considerations(rules, forms, ended.starts_at))
        held_with_session = store.is_held(conn, session_id)
    else:
        terms = retention_schedule(rules, ended.starts_at)
        kept = next(term for term in terms if term.kind == kind)
        to_consider = ()
        held_with_session = bool(recording.hold)
    state = DisposalState(
        term=recording.term,
        since=ended.since,
        accepted=recording.accepted,
        hold=row.hold,
        asked=row.asked,
        approved=row.approved,
        destroyed=bool(row.destroyed),
        kept=kept,
        held_with_session=held_with_session,
        awaits_ruling=kept.uncertain and kind != "ballots",
        considerations=to_consider,
    )
    return state, subject


def _has_ballots_to_decide(conn: Connection, session_id: str) -> bool:
    """Whether the session has ballots that need approval, or a decision about such ballots."""
    row = store.get_disposal(conn, session_id, "ballots")
    return bool(row.hold or row.asked or row.destroyed or ballots.kept_forms(conn, session_id))


def periods_of_session(conn: Connection, session: ArchivedSession, today: date) -> list[Retention]:
    """Returns how long each part of a session is kept, including ballots that need approval."""
    rules = rules_of_session(conn, session.session_id, today, session.peer_id)
    periods = retention_schedule(rules, session.starts_at)
    if _has_ballots_to_decide(conn, session.session_id):
        state, _ = load_disposal_state(conn, session.session_id, "ballots", today)
        periods.append(state.kept)
    return periods


def apply_disposal_action(
    conn: Connection, session_id: str, body: DisposalBody, actor: Actor, admin: bool
) -> Disposal:
    """Applies and audits a hold, request or approval of a disposal. Raises Refused."""
    load_disposal_state(conn, session_id, body.kind, actor.today)  # validate before locking
    retention.lock_row(conn, session_id)
    state, row = load_disposal_state(conn, session_id, body.kind, actor.today)
    if state.destroyed:
        raise Conflict("disposal_done")
    if body.kind == "ballots" and not _has_ballots_to_decide(conn, session_id):
        raise Conflict("disposal_without_ballots")
    action = retention_status.build_action_record(conn, actor, body)
    role = retention_status.retention_role(conn, row, actor, admin)
    changes = changes_for_action(state, body.act, role, action, actor.today)
    store.change(conn, session_id, body.kind, changes)
    holds.record(conn, row, body.kind, state.asked, changes, actor.now)
    retention_status.audit_and_notify(
        conn, actor, row, f"disposal.{body.act}", subject_of(state, row), action
    )
    return describe_disposal(conn, session_id, body.kind, actor, admin)


def subject_of(now: DisposalState, row: RetainedSession) -> str:
    return say("archive.disposal.subject", what=now.kept.label, title=row.title, cell=row.cell_name)


def describe_disposal(
    conn: Connection, session_id: str, kind: DisposalKind, actor: Actor, admin: bool
) -> Disposal:
    state, row = load_disposal_state(conn, session_id, kind, actor.today)
    sentences = _sentences(conn, state, store.get_disposal(conn, session_id, kind), actor.today)
    view = retention_status.build_retention_view(conn, state, row, actor, admin, sentences)
    if state.is_request_overruled(actor.today):
        view = view.model_copy(update={"state": "kept"})
    values = dict(view)
    values["ended_at"] = state.since
    return Disposal(**values, kind=kind, label=state.kept.label)


def of_session(conn: Connection, session_id: str, actor: Actor) -> list[Disposal]:
    """Lists a session's disposal states, omitting records that are kept permanently."""
    views = (
        describe_disposal(conn, session_id, kind, actor, False)
        for kind in get_args(DisposalKind)
        if kind != "ballots" or _has_ballots_to_decide(conn, session_id)
    )
    return [view for view in views if view.kept_until or view.sentences]


def pending(conn: Connection, actor: Actor) -> list[Disposal]:
    """Lists the pending disposals for an administrator, who may be the second approver."""
    return [
        describe_disposal(conn, row.session_id, row.kind, actor, True)
        for row in store.pending(conn)
    ]


def _sentences(
    conn: Connection, state: DisposalState, row: DisposalRow, today: date
) -> Iterator[str]:
    if done := row.destroyed:
        day = date_vi(from_text(done["time"]))
        # Records up to release 0.5.0 name their ruling only inside the sentence `rule`.
        if ruling := done.get("ruling", done["rule"]):
            yield say("archive.disposal.done", day=day, rule=ruling)
        else:
            yield say("archive.disposal.done_by_default", day=day)
        yield from retention_status.describe_actions(state)
        if row.wiped_at:
            yield from describe_remains(conn, row.wiped_at)
        else:
            yield say("archive.disposal.wiping")
        return
    if state.is_request_overruled(today):
        yield say("archive.disposal.kept", source=state.kept.source, words=state.kept.words)
        yield from retention_status.describe_actions(state)
        return
    yield from state.considerations
    yield from retention_status.describe_actions(state)
    if row.waits:
        yield retention_status.describe_wait(row.waits)
    elif (
        not state.hold
        and state.until
        and state.until <= today
        and (obstacle := state.destruction_blocker(today))
    ):
        yield obstacle.message
