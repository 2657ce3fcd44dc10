"""The review of a restore, for the administrator's page and for `chibo take-over`.

It gives a session's title only where the audit log or a notice shows it to administrators too.
"""

from collections.abc import Iterator
from datetime import datetime

from server.archive.queries import damaged, get_session
from server.base.errors import Conflict
from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.texts import say
from server.base.times import date_vi
from server.base.user_text import shorten
from server.http.call import Call
from server.ops.recovery import outcomes
from server.ops.recovery.declarations import Effect, topics
from server.ops.recovery.queries import leader_names, sessions_returned_since
from server.secret_ballots.retention import sessions_with_expired_ballots
from server.store import revocations
from server.store.accounts import assignments
from server.store.accounts.security_log import write_audit
from server.store.archive import disposals, gate, retention
from server.store.database import Connection
from server.store.federation import peers, restore_waits, restores
from server.store.federation.restores import Restore
from voting.translatable import join

MAX_NAMES_LENGTH = 1000  # characters in a list of names
NEEDS_ACTION = ("assign_again", "locked", "manager_lost")  # effects of returned records


class RestoreSection(Model):
    title: InterfaceText
    lines: list[InterfaceText]


class RestoreReview(Model):
    """The last restore. It stays readable after its review, as a peer may answer late."""

    backup_at: datetime | None  # null: never restored
    pending: bool
    silent_peers: list[str]
    sections: list[RestoreSection]


class RestoreConfirmation(Model):
    without_peers: bool = False


async def show_restore_review(call: Call) -> RestoreReview:
    """Lists what came back after the last restore, what to check, and what will be destroyed."""
    kind = call.services.config.installation_kind
    return await call.services.database.read(load, kind, call.now)


async def confirm_restore_review(call: Call[RestoreConfirmation]) -> RestoreReview:
    """Confirms the review of a restore, so that destruction and the pruning of backups resume."""
    account_id = call.principal.account_id
    address = call.actor.address
    await call.services.database.write(
        confirm, account_id, call.now, call.body.without_peers, address
    )
    return await show_restore_review(call)


def confirm(
    conn: Connection, account_id: str | None, now: datetime, without_peers: bool, address: str = ""
) -> None:
    """Ends a pending review. Raises Conflict while a peer may hold more."""
    if not restore_waits.review_pending(conn):
        return
    silent_names = shorten(
        "; ".join(peer.name for peer in outcomes.silent_peers(conn)), MAX_NAMES_LENGTH
    )
    if outcomes.silent_peers(conn) and not without_peers:
        raise Conflict("review_waits", names=silent_names)
    restore_waits.set_review_pending(conn, False, now)
    subject = say("restore_review.without", names=silent_names) if silent_names else ""
    write_audit(
        conn, now, account_id, "copy.reviewed", subject, address=address, command=account_id is None
    )


def load(conn: Connection, kind: str, now: datetime) -> RestoreReview:
    is_pending = restore_waits.review_pending(conn)
    if not (known_restores := restores.own(conn) or restores.own(conn, restores.TAKEOVERS)):
        return RestoreReview(backup_at=None, pending=is_pending, silent_peers=[], sections=[])
    last_restore = known_restores[-1]
    silent_names = [peer.name for peer in outcomes.silent_peers(conn)]
    effects = {
        effect: say(f"recovery.again.{effect}", names=names)
        for effect, names in outcomes.names_by_effect(conn, outcomes.kept(conn)).items()
    }
    actions = [effects.pop(effect) for effect in NEEDS_ACTION if effect in effects]
    is_paired = any(peer.confirmed_at for peer in peers.peers(conn))
    sections = {
        "silent": silent_names,
        "back": [*effects.values(), *_describe_returned_sessions(conn, last_restore)],
        "check": [
            *actions,
            *_describe_losses(conn, last_restore),
            *declared("review", kind),
            *_whom_to_ask(conn),
        ],
        "returned": declared("returned", kind) if is_paired else [],
        "destroyed": list(_describe_pending_destruction(conn, kind, now)) if is_pending else [],
    }
    return RestoreReview(
        backup_at=last_restore.backup_at,
        pending=is_pending,
        silent_peers=silent_names,
        sections=[
            RestoreSection(title=say(f"restore_review.title.{name}"), lines=lines)
            for name, lines in sections.items()
            if lines
        ],
    )


def as_text(review: RestoreReview) -> str:
    parts: list[str] = []
    for section in review.sections:
        parts += ["\n", section.title, ":\n"]
        parts += (join(["- ", line, "\n"], "") for line in section.lines)
    return join(parts, "")


def declared(effect: Effect, kind: str) -> list[str]:
    return [say(f"restore_review.topic.{topic}") for topic in topics(effect, kind)]


def _cell_and_date(conn: Connection, session_id: str) -> str:
    row = get_session(conn, session_id)
    return f"{row.cell_name}, {date_vi(row.meets_at)}" if row else session_id


def _describe_returned_sessions(conn: Connection, restore: Restore) -> Iterator[str]:
    if ids := sessions_returned_since(conn, restore.restored_at):
        names = sorted(_cell_and_date(conn, session_id) for session_id in ids)
        yield say("restore_review.sessions", names="; ".join(names))


def _describe_losses(conn: Connection, restore: Restore) -> Iterator[str]:
    for answer in restores.answers(conn).values():
        if answer.failed:
            yield say("recovery.failed", titles="; ".join(answer.failed))
        if answer.unreported:
            yield say("recovery.unreported", titles="; ".join(answer.unreported))
    if names := [f"{row.cell_name}, {date_vi(row.meets_at)}" for row in damaged(conn)]:
        yield say("restore_review.damaged", names="; ".join(names))
    if revocations.omits_card_codes(conn, restore.backup_at):
        yield say("restore_review.card_codes")


def _whom_to_ask(conn: Connection) -> Iterator[str]:
    if names := [*leader_names(conn), *assignments.officers(conn).values()]:
        yield say("restore_review.ask", names=shorten(", ".join(names), MAX_NAMES_LENGTH))


def _describe_pending_destruction(conn: Connection, kind: str, now: datetime) -> Iterator[str]:
    if gate.RETENTION in gate.reasons(conn):
        yield say("restore_review.unreadable")
        return
    approved_disposals = [("recording", row.session_id) for row in retention.to_destroy(conn)]
    for files in disposals.pending(conn):
        recording = retention.get_row(conn, files.session_id)  # its hold covers the session
        if files.destroyed or (files.approved and not (recording and recording.hold)):
            approved_disposals.append((files.kind, files.session_id))
    for material, session_id in approved_disposals:
        yield say("restore_review.approved", name=outcomes.of_session(conn, material, session_id))
    for session_id in sessions_with_expired_ballots(conn, now):
        if not disposals.is_held(conn, session_id):
            yield say("restore_review.ballots", name=_cell_and_date(conn, session_id))
    if kind == "committee":
        yield say("restore_review.consent")
    yield say("restore_review.backups")
