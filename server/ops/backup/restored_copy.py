"""Split-brain protection: a restored installation must be told to take over.

If the original and the copy both ran, both would lead the running session and both
would write to the committee with the same key.
"""

from contextlib import closing
from datetime import datetime
from itertools import product

from server.base.errors import Conflict
from server.base.machine import start_command
from server.base.texts import say
from server.base.times import VIETNAM, hour_vi
from server.config import Config
from server.documents.issuing.queries import register
from server.federation.peers.formats import announced_formats
from server.ops.alarm_texts import describe_gate
from server.ops.backup import queries
from server.ops.backup.contents import warn_of_other_backups
from server.ops.backup.copy_marker import StillACopy, explain_wrong_kind
from server.ops.recovery import notices, outcomes, review
from server.session.minutes.numbers import SYMBOLS, register_years
from server.store import key_values, revocations
from server.store.accounts.rulings import RuleBook
from server.store.accounts.security_log import write_audit
from server.store.archive import gate
from server.store.database import Connection, Database
from server.store.federation import peer_releases, peers, restore_waits, restores
from server.store.installation_keys import require_keys
from server.store.meeting import sessions
from server.store.schema import require_current
from voting.translatable import join


def take_over(
    config: Config, now: datetime, skip_numbers: int | None = None, allow_sign_in: bool = False
) -> str:
    """Makes a restored copy the live installation and returns a report for the operator.

    Skipping document numbers means continuing without the committee, so it allows sign-in too.
    """
    if warning := warn_of_other_backups(config):
        raise StillACopy(warning)
    with closing(Database(config.database_url)) as database:
        lines = [database.write_blocking(_take_over, config, now)]
        if skip_numbers is not None:
            lines.append(database.write_blocking(_skip_numbers, skip_numbers, now))
        if database.write_blocking(restore_waits.sign_in_waits, now):
            if allow_sign_in or skip_numbers is not None:
                lines.append(database.write_blocking(_allow_sign_in, now))
            else:
                lines += [say("recovery.sign_in_waits"), say("recovery.sole_administrator")]
        return join(lines, "\n")


def confirm_review(config: Config, now: datetime, without_peers: bool = False) -> str:
    """Lets destruction and the pruning of backups resume. Raises StillACopy before `take_over`."""
    with closing(Database(config.database_url)) as database:
        return database.write_blocking(_confirm_review, config, now, without_peers)


def _confirm_review(conn: Connection, config: Config, now: datetime, without_peers: bool) -> str:
    require_current(conn)
    if key_values.get(conn, "copy") and not config.demo:  # nobody can have entered a hold yet
        raise StillACopy(say("recovery.review_too_early"))
    review_reasons = gate.awaiting_review(conn)
    try:
        review.confirm(conn, None, now, without_peers)
    except Conflict as conflict:
        raise StillACopy(say("recovery.review_waits", **conflict.params)) from None
    gate.record_review(conn)
    remaining_reasons = describe_gate(
        gate.reasons(conn, pruning=config.upkeep.backup_dir is not None)
    )
    if not review_reasons:
        return join(remaining_reasons, "\n") or say("recovery.nothing_to_review")
    if gate.RESTORE not in review_reasons:
        write_audit(conn, now, None, "copy.reviewed", "", command=True)
    lines = [say("gate.clock_accepted", now=hour_vi(now))] if gate.CLOCK in review_reasons else []
    return join(
        [
            *lines,
            say("gate.still_shut" if remaining_reasons else "recovery.reviewed"),
            *remaining_reasons,
        ],
        "\n",
    )


def _allow_sign_in(conn: Connection, now: datetime) -> str:
    restore_waits.allow_sign_in(conn)
    write_audit(conn, now, None, "copy.allow_sign_in", "", command=True)
    return say("recovery.sign_in_allowed")


def _skip_numbers(conn: Connection, count: int, now: datetime) -> str:
    """Skips `count` document numbers after a restore, as they may have been used already.

    This replaces waiting for the upper committee to say which were used.
    """
    if not restores.numbers_wait(conn):
        return say("recovery.not_waiting")
    waiting_cell_ids = [
        cell for cell in register.cell_ids(conn) if restores.numbers_wait(conn, cell)
    ]
    restores.release_numbers(conn)
    book = RuleBook(conn)
    today = now.astimezone(VIETNAM).date()
    for cell_id, kind, _ in product(waiting_cell_ids, SYMBOLS, range(count)):
        years = register_years(book.of_cell(("", cell_id), today), now)
        register.take(conn, "", cell_id, years, kind)
    write_audit(conn, now, None, "copy.skip_numbers", str(count), command=True)
    notices.tell(conn, now, [say("recovery.skipped", count=count)], waiting_cell_ids)
    return say("recovery.skipped", count=count)


def _take_over(conn: Connection, config: Config, now: datetime) -> str:
    require_current(conn)
    kind = config.installation_kind
    if (marker := key_values.get(conn, "copy")) is None:
        if not restore_waits.review_pending(conn):
            return say("copy.original")
        review_text = review.as_text(review.load(conn, kind, now))
        return join([review_text, "\n", say("alarm.restore_unreviewed.todo")], "")
    details, made_at = marker
    if wrong_kind := explain_wrong_kind(config, details.get("kind", "")):
        raise StillACopy(wrong_kind)
    require_keys(conn, config)
    key_values.forget(conn, "copy")
    write_audit(conn, now, None, "copy.take_over", "", command=True)
    queries.end_outstanding(conn, now)
    holders = [peer.id for peer in peers.peers(conn) if announced_formats(conn, peer.id)]
    restore_waits.begin(conn, holders, now)
    peer_releases.forget_too_old(conn)
    revocations.begin_epoch(conn, now)
    outcomes.begin(conn, now)
    # A copy that was restored before 0.3.0 has recorded only when its backup ended.
    own_restores = restores.own(conn)
    backup_at = own_restores[-1].backup_at if own_restores else made_at
    restores.append(conn, restores.TAKEOVERS, restores.Restore(backup_at, now))
    notices.send_checklist(conn, now, backup_at, review.declared("review", kind))
    review_text = review.as_text(review.load(conn, kind, now))
    lines = [join([say("copy.signed_out", made=hour_vi(backup_at)), "\n", review_text], "")]
    if titles := sessions.due(conn, now):
        lines.append(say("copy.held_meanwhile", titles="; ".join(titles)))
    if restores.numbers_wait(conn):
        notices.tell_waiting(conn, now, "asking")
        lines.append(say("recovery.asking"))
    lines.append(say("copy.taken_over", command=start_command()))
    return join([*lines, say("alarm.restore_unreviewed.todo")], "\n")
