"""Loads, changes and describes the retention state of a recording."""

import json
from collections.abc import Iterator
from datetime import date, datetime

from server.accounts.access import queries as access_log
from server.base.errors import NotFound
from server.base.texts import say, stored_text
from server.base.times import date_vi, from_text, to_text
from server.base.user_text import one_line
from server.recordings.retention.remains import describe_remains
from server.recordings.retention.rules import (
    ActionRecord,
    RetentionPeriod,
    RetentionRole,
    RetentionState,
    allowed_actions,
    changes_for_action,
)
from server.recordings.retention_models import Keeping, KeepingBody, Keepings
from server.store.accounts import accounts, assignments, people, permissions
from server.store.accounts.rulings import rules_of_session, rules_on
from server.store.accounts.security_log import write_audit
from server.store.archive import disposals, holds, retention
from server.store.archive.retention import RetainedSession, RetentionSubject
from server.store.caller import Actor
from server.store.database import Connection
from server.verify.recording.destruction import describe_certificate, loss_sentences, months_after
from voting.translatable import join

MAX_DUE_LISTED = 50


def load_retention_state(
    conn: Connection, session_id: str, today: date
) -> tuple[RetentionState, RetainedSession]:
    """Returns a recording's retention state and its session's row. Raises NotFound."""
    row = retention.subject(conn, session_id)
    if row is None:
        raise NotFound("no_recording")
    reviews = [
        review["state"] for review in retention.logged_payloads(conn, session_id, "report-reviewed")
    ]
    term = RetentionPeriod.from_rules(rules_of_session(conn, session_id, today, row.peer_id))
    is_accepted = "accepted" in (row.review, *reviews)
    actions = row.hold, row.asked, row.approved
    return RetentionState(term, row.since, is_accepted, *actions, bool(row.certificate)), row


def apply_retention_action(
    conn: Connection, session_id: str, body: KeepingBody, actor: Actor, admin: bool
) -> Keeping:
    """Applies a retention action, audits it and notifies the others involved. Raises Refused."""
    load_retention_state(conn, session_id, actor.today)  # raises for an unknown session
    retention.lock_row(conn, session_id)
    state, row = load_retention_state(conn, session_id, actor.today)
    action = build_action_record(conn, actor, body)
    role = retention_role(conn, row, actor, admin)
    changes = changes_for_action(state, body.act, role, action, actor.today)
    retention.change(conn, session_id, changes)
    holds.record(conn, row, "recording", state.asked, changes, actor.now)
    audit_and_notify(
        conn, actor, row, f"recording.{body.act}", f"{row.cell_name}, {row.title}", action
    )
    return describe_retention(conn, session_id, actor, admin)


def cancel_request(conn: Connection, session_id: str, what: holds.Holdable, now: datetime) -> None:
    """Cancels a cell's request for destruction and its approval, because of a committee's hold."""
    recording = retention.lock_row(conn, session_id)
    changes = {"asked": None, "approved": None}
    files = None if what == "recording" else disposals.get_disposal(conn, session_id, what)
    is_destroyed = files.destroyed if files else recording.certificate
    if is_destroyed:  # the peer has just returned the proof of destruction
        return
    if what == "recording":
        retention.change(conn, session_id, changes)
    else:
        disposals.change(conn, session_id, what, changes)
    if row := retention.subject(conn, session_id):
        holds.record(conn, row, what, (files or recording).asked, changes, now)
        action = "recording.withdraw" if what == "recording" else "disposal.withdraw"
        write_audit(conn, now, None, action, f"{row.cell_name}, {row.title}")


def build_action_record(conn: Connection, actor: Actor, body: KeepingBody) -> ActionRecord:
    account = actor.required_account_id
    name = access_log.name_of(conn, account)
    reason = one_line(body.reason)
    return {"account": account, "name": name, "time": to_text(actor.now), "reason": reason}


def audit_and_notify(
    conn: Connection,
    actor: Actor,
    row: RetainedSession,
    action: str,
    subject: str,
    record: ActionRecord,
) -> None:
    """Audits a retention decision, and notifies administrators and others who may decide."""
    reason = record["reason"]
    actor.audit(conn, action, f"{subject}: {reason}" if reason else subject)
    recipient_ids = {
        *_responsible_accounts(conn, row, actor.today),
        *(p.id for p in people.holders(conn, "administrator", None)),
    }
    words = {"name": record["name"], "title": row.title, "cell": row.cell_name}
    words |= {"subject": subject, "reason": reason}
    notice = {"code": action.replace(".", "_"), "params": words, "created_at": actor.now}
    accounts.notify(
        conn,
        [
            {"id": actor.new_id(), "account_id": account_id, **notice}
            for account_id in recipient_ids - {record["account"]}
        ],
    )


def describe_retention(conn: Connection, session_id: str, actor: Actor, admin: bool) -> Keeping:
    state, row = load_retention_state(conn, session_id, actor.today)
    return build_retention_view(conn, state, row, actor, admin, _sentences(conn, state, row))


def build_retention_view(
    conn: Connection,
    retention_state: RetentionState,
    row: RetainedSession,
    actor: Actor,
    admin: bool,
    sentences: Iterator[str],
) -> Keeping:
    account = actor.required_account_id
    states = {
        "destroyed": retention_state.destroyed,
        "held": retention_state.hold,
        "approved": retention_state.approved,
        "asked": retention_state.asked,
        "due": retention_state.destruction_blocker(actor.today) is None,
    }
    return Keeping.model_validate(
        {
            "title": row.title,
            "cell_name": row.cell_name,
            "session_id": row.id,
            "ended_at": row.since,
            "kept_until": retention_state.until,
            "state": next((state for state, holds in states.items() if holds), "kept"),
            "sentences": list(sentences),
            "acts": allowed_actions(
                retention_state, retention_role(conn, row, actor, admin), account, actor.today
            ),
        }
    )


def list_pending_and_due(conn: Connection, actor: Actor) -> Keepings:
    term = RetentionPeriod.from_rules(rules_on(conn, actor.today))

    def months(row: RetentionSubject) -> int:
        rules = rules_of_session(conn, row.id, actor.today, row.peer_id)
        return RetentionPeriod.from_rules(rules).months

    due_ids = [
        row.id
        for row in retention.oldest(conn, MAX_DUE_LISTED)
        if row.since and months_after(row.since, months(row)) <= actor.today
    ]
    views = (
        describe_retention(conn, session_id, actor, True)
        for session_id in dict.fromkeys((*retention.pending(conn), *due_ids))
    )
    return Keepings(rule=_rule(term), recordings=[view for view in views if view.state != "kept"])


def retention_role(
    conn: Connection, row: RetainedSession, actor: Actor, admin: bool
) -> RetentionRole:
    if actor.account_id in _responsible_accounts(conn, row, actor.today):
        return "keeper"
    return "administrator" if admin else "reader"


def _responsible_accounts(conn: Connection, row: RetainedSession, today: date) -> set[str]:
    if not row.peer_id:
        by_role = (people.holders(conn, role, row.cell_id) for role in permissions.LEADERS)
        return {account.id for holders in by_role for account in holders}
    return set(assignments.followers(conn, (row.peer_id, row.cell_id), today))


def _sentences(conn: Connection, state: RetentionState, row: RetainedSession) -> Iterator[str]:
    for text in (row.certificate, row.cells_certificate):
        if text:
            yield describe_certificate(json.loads(text))
            yield from loss_sentences(json.loads(text))
    if state.destroyed:
        yield from describe_remains(conn, row.wiped_at) if row.wiped_at else [say("vault.wiping")]
        return
    yield _rule(state.term)
    if state.until and state.term.months:
        yield say("vault.until", day=f"{state.until:%d/%m/%Y}")
    yield from describe_actions(state)
    if row.waits:
        yield describe_wait(row.waits)


def describe_wait(reason: str) -> str:
    """Makes the stored reason why a destruction did not take place translatable."""
    return stored_text(reason, "vault.waits.", "refused.committee_paused", "refused.disposal_")


def _rule(term: RetentionPeriod) -> str:
    length = say("vault.months", n=term.months) if term.months else say("vault.no_months")
    source = say("vault.uncertain") if term.uncertain else say("vault.source", source=term.source)
    return join([length, source])


def describe_actions(state: RetentionState) -> Iterator[str]:
    for what, action in (
        ("hold", state.hold),
        ("asked", state.asked),
        ("approved", state.approved),
    ):
        if action:
            yield say(f"vault.{what}", day=date_vi(from_text(action["time"])), **action)
