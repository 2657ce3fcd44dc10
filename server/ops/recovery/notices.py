"""Notifies administrators and leaders about the progress and losses of a restore."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from datetime import datetime

from server.accounts.identity.access_grants import notify_accounts
from server.base.texts import say
from server.base.times import hour_vi
from server.base.user_text import shorten
from server.documents.issuing.queries import register
from server.ops.recovery.outcomes import Outcome, names_by_effect
from server.store.accounts import accounts, assignments
from server.store.database import Connection
from server.store.federation import restores

CODE = "restored"


def tell(
    conn: Connection, now: datetime, sentences: Sequence[str], cells: Iterable[str] | None = None
) -> None:
    """Sends a restore notice to the administrators and the leaders of these cells, or of all."""
    tell_administrators(conn, now, sentences)
    tell_leaders(conn, now, sentences, register.cell_ids(conn) if cells is None else cells)


def tell_administrators(conn: Connection, now: datetime, sentences: Sequence[str]) -> None:
    _replace(conn, now, sentences, set(accounts.administrator_ids(conn)))


def tell_leaders(
    conn: Connection, now: datetime, sentences: Sequence[str], cells: Iterable[str]
) -> None:
    """Sends a restore notice to the cells' leaders, except those who are administrators."""
    leaders = {leader for cell_id in cells for leader in accounts.leaders_of(conn, cell_id)}
    _replace(conn, now, sentences, leaders - set(accounts.administrator_ids(conn)))


def _replace(conn: Connection, now: datetime, sentences: Sequence[str], people: set[str]) -> None:
    """Sends each account a restore notice that replaces any earlier one."""
    params = {"backup": hour_vi(restores.own(conn)[-1].backup_at), "what": " ".join(sentences)}
    accounts.replace_notices(conn, CODE, sorted(people), params, now)


def send_checklist(
    conn: Connection, now: datetime, backup_at: datetime, lines: Sequence[str]
) -> None:
    """Sends officers and leaders the list of what to redo by hand after a restore."""
    people = set(assignments.officers(conn))
    for cell_id in register.cell_ids(conn):
        people.update(accounts.leaders_of(conn, cell_id))
    what = " ".join(f"({number}) {line}" for number, line in enumerate(lines, 1))
    params = {"backup": hour_vi(backup_at), "what": what}
    accounts.replace_notices(conn, "restore_checklist", sorted(people), params, now)


def tell_reapplied(conn: Connection, now: datetime, outcomes: Sequence[Outcome]) -> None:
    """Reports what was applied again after a restore. Leaders see only their own cell."""
    administrators = accounts.administrator_ids(conn)
    by_recipient = defaultdict[str, list[Outcome]](list)
    for outcome in outcomes:
        leaders = (accounts.leaders_of(conn, cell_id) for cell_id in outcome.cell_ids)
        for account_id in set(administrators).union(*leaders):
            by_recipient[account_id].append(outcome)
    for account_id, own in by_recipient.items():
        notify_accounts(conn, "revoked_again", [account_id], {"what": describe(conn, own)}, now)


def describe(conn: Connection, outcomes: Sequence[Outcome]) -> str:
    return " ".join(
        say(f"recovery.again.{what}", names=shorten(names, 500))
        for what, names in names_by_effect(conn, outcomes).items()
    )


def tell_waiting(
    conn: Connection, now: datetime, why: str, cells: Iterable[str] | None = None
) -> None:
    tell(conn, now, [say(f"recovery.{why}"), say("recovery.way_on")], cells)
