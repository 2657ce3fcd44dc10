"""Queries for authorisation: a caller's sign-in, roles and relation to a resource."""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import Connection, and_, bindparam, select

from server.store.accounts.rows import ActiveSignIn
from server.store.rows import fetch_first
from server.store.tables.main import account, cell, event, event_payload, member, role, summons
from server.store.tables.main import session as session_table
from server.store.tables.main import sign_in as sign_in_table

LEADERS = ("secretary", "deputy")
# The events that exclude a person from a session; of the second kind, the latest counts.
REMOVED, STANDING = "removed", "standing-noted"

_STAYS = member.c.left_at.is_(None)  # it is never set ahead
# Of those who left, only a member in good standing who transferred may still sign.
MAY_SIGN = _STAYS | and_(
    member.c.left_reason == "transferred", ~member.c.suspended, ~member.c.detained
)
# Asked for every ballot, and dearer to build than to run.
_SIGN_IN = (
    select(*sign_in_table.c["id", "account_id", "last_seen_at", "factor_at", "stepped_up_at"])
    .add_columns(*sign_in_table.c["sso_issuer", "provider_factor"])
    .join(account, account.c.id == sign_in_table.c.account_id)
    .where(
        sign_in_table.c.token_hash == bindparam("token"),
        sign_in_table.c.revoked_at.is_(None),
        sign_in_table.c.expires_at > bindparam("now"),
        account.c.disabled.is_(False),
    )
)
_ROLES = select(role.c.role, role.c.cell_id).where(
    role.c.account_id == bindparam("account"), role.c.ended_at.is_(None)
)
_MEMBERSHIPS = (
    select(member.c.id, member.c.cell_id, member.c.temporary)
    .where(member.c.account_id == bindparam("account"), _STAYS)
    .order_by(member.c.created_at, member.c.id)
)
_SESSION = select(session_table.c.cell_id, session_table.c.stage).where(
    session_table.c.id == bindparam("session")
)
_SUMMONED = (
    select(member.c.id, summons.c.person)
    .join(summons, summons.c.member_id == member.c.id)
    .where(summons.c.session_id == bindparam("session"))
    .where(member.c.account_id == bindparam("account"), _STAYS)
)
_EVENTS = (
    select(event.c.type, event_payload.c.body)
    .join(
        event,
        and_(event.c.session_id == event_payload.c.session_id, event.c.seq == event_payload.c.seq),
    )
    .where(event.c.session_id == bindparam("session"))
    .order_by(event.c.seq)
)
_EXCLUSION_EVENTS = _EVENTS.where((event.c.type == REMOVED) | (event.c.type == STANDING))
_BOX_REQUESTS = _EVENTS.where(event.c.type == "box-requested")


@dataclass(frozen=True, slots=True)
class SessionRelation:
    """An account's relation to one session."""

    cell_id: str
    stage: str
    member_id: str | None  # on its roster
    leads: bool
    shut_out: str  # the error code; empty if the person may join


def sign_in_by_token(conn: Connection, token_hash: str, now: datetime) -> ActiveSignIn | None:
    """The active sign-in, or None: unknown, expired, revoked or disabled."""
    return fetch_first(conn, ActiveSignIn, _SIGN_IN, {"token": token_hash, "now": now})


def roles_held(conn: Connection, account_id: str) -> frozenset[tuple[str, str | None]]:
    """(role, cell or None) pairs. A leader who left the cell leads it no more."""
    held = conn.execute(_ROLES, {"account": account_id}).all()
    if not held:  # as with most members
        return frozenset()
    here = {cell_id for _, cell_id in memberships(conn, account_id)}
    return frozenset(
        (r.role, r.cell_id) for r in held if r.role not in LEADERS or r.cell_id in here
    )


def memberships(conn: Connection, account_id: str) -> list[tuple[str, str]]:
    """(member, cell) pairs the account has today, the home cell first."""
    rows = conn.execute(_MEMBERSHIPS, {"account": account_id}).all()
    return [(m, c) for m, c, _ in sorted(rows, key=lambda row: row[2] == "here")]


def member_in(conn: Connection, account_id: str, cell_id: str) -> str | None:
    """The account's member in this cell, unless they have left it."""
    query = select(member.c.id).where(
        member.c.account_id == account_id, member.c.cell_id == cell_id, _STAYS
    )
    return conn.execute(query).scalar()


def cell_exists(conn: Connection, cell_id: str) -> bool:
    return conn.execute(select(cell.c.id).where(cell.c.id == cell_id)).first() is not None


def cell_of_member(conn: Connection, member_id: str) -> str | None:
    return conn.execute(select(member.c.cell_id).where(member.c.id == member_id)).scalar()


def cell_manages_account(conn: Connection, member_id: str) -> bool:
    """Whether this member's cell manages their account.

    That is the first of their current cells to have added them: any cell may add anybody
    whose name and phone it knows.
    """
    of = conn.execute(select(member.c.account_id).where(member.c.id == member_id)).scalar()
    first = _managing_membership(conn, of) if of is not None else None
    return first is not None and first.id == member_id


def may_manage_account(conn: Connection, giver: str, account_id: str) -> bool:
    """Whether a leader alone may give access to this account or rename it.

    It must be their own, or one that their cell manages and that has no role beyond their
    own rights.
    """
    if giver == account_id:
        return True
    account_facts = _managing_membership(conn, account_id)
    if account_facts is None:
        return False
    own, held = roles_held(conn, giver), roles_held(conn, account_id)
    secretary, deputy = ("secretary", account_facts.cell_id), ("deputy", account_facts.cell_id)
    return (secretary in own and held <= {secretary, deputy}) or (
        deputy in own and held <= {deputy}
    )


def session_relation(conn: Connection, session_id: str, account_id: str) -> SessionRelation | None:
    """None when there is no such session."""
    found = conn.execute(_SESSION, {"session": session_id}).first()
    if found is None:
        return None
    cell_id, stage = found
    on_roster = conn.execute(_SUMMONED, {"session": session_id, "account": account_id}).first()
    held = roles_held(conn, account_id)
    leads = any((name, cell_id) in held for name in LEADERS)
    mine = on_roster.id if on_roster else member_in(conn, account_id, cell_id) if leads else None
    out = exclusion_reason(conn, session_id, on_roster.person) if on_roster else ""
    return SessionRelation(cell_id, stage, mine, leads, out)


def is_on_board(conn: Connection, session_id: str, box: str, account_id: str) -> bool | None:
    """Whether the account holds a part of that box's key. None when the log has no such box."""
    for _, body in conn.execute(_BOX_REQUESTS, {"session": session_id}).all():
        if box in body and (request := json.loads(body)["data"])["box"] == box:
            summoned = conn.execute(_SUMMONED, {"session": session_id, "account": account_id})
            return any(one.person in request["board"] for one in summoned.all())
    return None


def is_former_signer(conn: Connection, session_id: str, account_id: str) -> bool:
    """Whether the account was on the session's roster, has left the cell, and may still sign."""
    query = (
        select(summons.c.person)
        .join(member, member.c.id == summons.c.member_id)
        .where(summons.c.session_id == session_id, member.c.account_id == account_id)
        .where(~_STAYS, MAY_SIGN)
    )
    person = conn.execute(query).scalar()
    return person is not None and not exclusion_reason(conn, session_id, person)


def former_signers(conn: Connection, account_id: str) -> list[str]:
    """The account's memberships that have ended and may still sign."""
    query = select(member.c.id).where(member.c.account_id == account_id, ~_STAYS, MAY_SIGN)
    return list(conn.execute(query).scalars())


def removed_from(conn: Connection, session_ids: Iterable[str], account_id: str) -> set[str]:
    """Those of these sessions which this account was put out of."""
    found = {one: session_relation(conn, one, account_id) for one in session_ids}
    return {one for one, how in found.items() if how is not None and how.shut_out}


def exclusion_reason(conn: Connection, session_id: str, person: str) -> str:
    """The refusal code if the person was removed (final) or is barred, else ""."""
    exclusions = conn.execute(_EXCLUSION_EVENTS, {"session": session_id})
    about = {kind: body for kind, body in exclusions if f'"person":"{person}"' in body}
    if REMOVED in about:
        return "removed_from_session"
    barred = STANDING in about and '"standing":"as_convened"' not in about[STANDING]
    return "barred_from_session" if barred else ""


def _managing_membership(conn: Connection, account_id: str) -> Any:
    """The membership (id, cell) whose cell manages the account."""
    query = (
        select(member.c.id, member.c.cell_id)
        .where(member.c.account_id == account_id, _STAYS)
        .order_by(member.c.created_at, member.c.id)
    )
    return conn.execute(query.limit(1)).first()
