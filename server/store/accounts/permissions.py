"""Queries for authorisation: a caller's sign-in, roles and relation to a resource."""

import datetime as dt
import json
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Connection, and_, bindparam, select

from server.store.rows import KEYS, fetch_all, fetch_grouped
from server.store.tables.accounts import account
from server.store.tables.accounts import sign_in as sign_in_table
from server.store.tables.meeting import event, event_payload, summons
from server.store.tables.meeting import session as session_table
from server.store.tables.people import cell, member, role

LEADERS = ("secretary", "deputy")
Roles = frozenset[tuple[str, str | None]]  # (role, cell or None)
Memberships = dict[str, list[tuple[str, str]]]  # by account: (member, cell)
# The events that exclude a person from a session or let them back in; the latest counts.
REMOVED = "removed"
READMITTED = "readmitted"
STANDING = "standing-noted"

_STAYS = member.c.left_at.is_(None)  # `left_at` is never in the future
# Of those who left, only a member in good standing who transferred may still sign.
MAY_SIGN = _STAYS | and_(
    member.c.left_reason == "transferred", ~member.c.suspended, ~member.c.detained
)
# Prebuilt: they run for every ballot, and building them costs more than running them.
_SIGN_INS = (
    select(*sign_in_table.c["id", "account_id", "last_seen_at", "factor_at", "stepped_up_at"])
    .add_columns(*sign_in_table.c["sso_issuer", "provider_factor", "passkey_alone", "token_hash"])
    .add_columns(*sign_in_table.c["active_at", "locked"])
    .join(account, account.c.id == sign_in_table.c.account_id)
    .where(
        sign_in_table.c.token_hash.in_(KEYS),
        sign_in_table.c.revoked_at.is_(None),
        sign_in_table.c.expires_at > bindparam("now"),
        account.c.disabled.is_(False),
    )
)
_ROLES = select(*role.c["account_id", "role", "cell_id"]).where(
    role.c.account_id.in_(KEYS), role.c.ended_at.is_(None)
)
_MEMBERSHIPS = (
    select(*member.c["account_id", "id", "cell_id", "temporary"])
    .where(member.c.account_id.in_(KEYS), _STAYS)
    .order_by(member.c.control != "manages", member.c.created_at, member.c.id)
)
_SESSIONS = select(*session_table.c["id", "cell_id", "stage"]).where(session_table.c.id.in_(KEYS))
_SUMMONED = (
    select(member.c.account_id, summons.c.session_id, member.c.id, summons.c.person)
    .join(summons, summons.c.member_id == member.c.id)
    .where(summons.c.session_id.in_(bindparam("sessions", expanding=True)))
    .where(member.c.account_id.in_(KEYS), _STAYS)
)
# Sorted by the caller: with ORDER BY, SQLite would scan whole logs instead of the index of types.
_EVENTS = (
    select(*event.c["session_id", "seq", "type"], event_payload.c.body)
    .join(
        event_payload,
        and_(event.c.session_id == event_payload.c.session_id, event.c.seq == event_payload.c.seq),
    )
    .where(event.c.session_id.in_(KEYS))
)
_EXCLUSION_EVENTS = _EVENTS.where(
    (event.c.type == REMOVED) | (event.c.type == READMITTED) | (event.c.type == STANDING)
)
_BOX_REQUESTS = _EVENTS.where(event.c.type == "box-requested")


@dataclass(frozen=True, slots=True)
class SessionRelation:
    """An account's access to a session: whether it is on the roster, leads, or is excluded."""

    cell_id: str
    stage: str
    member_id: str | None  # on its roster
    leads: bool
    shut_out: str  # the error code; empty if the person may join

    @property
    def may_read(self) -> bool:
        """Whether the account may read the session and its papers."""
        on_roster = self.member_id is not None and self.stage != "draft"
        return (on_roster or self.leads) and not self.shut_out


@dataclass(frozen=True, slots=True)
class ActiveSignIn:
    """The columns of a sign-in that authentication reads on every request."""

    id: str
    token_hash: str
    account_id: str
    last_seen_at: dt.datetime
    factor_at: dt.datetime | None
    stepped_up_at: dt.datetime | None
    sso_issuer: str
    provider_factor: bool
    passkey_alone: bool
    active_at: dt.datetime | None
    locked: bool


def sign_ins_by_token(
    conn: Connection, token_hashes: list[str], now: datetime
) -> dict[str, ActiveSignIn]:
    """Returns the active sign-ins by token hash, omitting expired, revoked and disabled ones."""
    rows = fetch_all(conn, ActiveSignIn, _SIGN_INS, {"keys": token_hashes, "now": now})
    return {row.token_hash: row for row in rows}


def roles_by_account(
    conn: Connection, account_ids: Collection[str], homes: Memberships | None = None
) -> dict[str, Roles]:
    """Returns each account's current roles, except offices in cells that it has left.

    `homes` are the accounts' memberships, if this transaction has read them already.
    """
    roles = dict.fromkeys(account_ids, Roles())
    rows = fetch_grouped(conn, _ROLES, account_ids)
    homes = homes or memberships_by_account(conn, rows)
    for account_id in rows:
        cells = {cell_id for _, cell_id in homes[account_id]}
        roles[account_id] = frozenset(
            (name, of) for name, of in rows[account_id] if name not in LEADERS or of in cells
        )
    return roles


def roles_held(conn: Connection, account_id: str) -> Roles:
    return roles_by_account(conn, [account_id])[account_id]


def memberships_by_account(conn: Connection, account_ids: Collection[str]) -> Memberships:
    """Returns each account's current (member id, cell id) pairs, the home cell first."""
    rows = fetch_grouped(conn, _MEMBERSHIPS, account_ids)
    return {
        id_: [(m, c) for m, c, _ in sorted(rows[id_], key=lambda row: row[2] == "here")]
        for id_ in account_ids
    }


def memberships(conn: Connection, account_id: str) -> list[tuple[str, str]]:
    return memberships_by_account(conn, [account_id])[account_id]


def member_in(conn: Connection, account_id: str, cell_id: str) -> str | None:
    """Returns the account's member id in this cell, or None if not a current member."""
    query = select(member.c.id).where(
        member.c.account_id == account_id, member.c.cell_id == cell_id, _STAYS
    )
    return conn.execute(query).scalar()


def cell_exists(conn: Connection, cell_id: str) -> bool:
    return conn.execute(select(cell.c.id).where(cell.c.id == cell_id)).first() is not None


def cell_of_member(conn: Connection, member_id: str) -> str | None:
    return conn.execute(select(member.c.cell_id).where(member.c.id == member_id)).scalar()


def session_relations(
    conn: Connection, lookups: Sequence[tuple[str, str, Roles]]
) -> list[SessionRelation | None]:
    """Returns the relation for each (session, account, its roles); None for an unknown session."""
    sessions = fetch_grouped(conn, _SESSIONS, (session_id for session_id, _, _ in lookups))
    accounts = {account_id for _, account_id, _ in lookups}
    summonses_by_account = fetch_grouped(conn, _SUMMONED, accounts, sessions=list(sessions))
    exclusions = fetch_grouped(conn, _EXCLUSION_EVENTS, sessions)

    def relation(session_id: str, account_id: str, roles: Roles) -> SessionRelation | None:
        if session_id not in sessions:
            return None
        [(cell_id, stage)] = sessions[session_id]
        is_leader = any((name, cell_id) in roles for name in LEADERS)
        for summons_session_id, member_id, person in summonses_by_account[account_id]:
            if summons_session_id == session_id:
                exclusion = _exclusion(exclusions[session_id], person)
                return SessionRelation(cell_id, stage, member_id, is_leader, exclusion)
        own_id = member_in(conn, account_id, cell_id) if is_leader else None
        return SessionRelation(cell_id, stage, own_id, is_leader, "")

    return [relation(*lookup) for lookup in lookups]


def session_relation(conn: Connection, session_id: str, account_id: str) -> SessionRelation | None:
    return session_relations(conn, [(session_id, account_id, roles_held(conn, account_id))])[0]


def is_on_board(conn: Connection, session_id: str, box: str, account_id: str) -> bool | None:
    """Returns whether the account is on a ballot box's counting board; None if no such box."""
    for _, _, body in sorted(fetch_grouped(conn, _BOX_REQUESTS, [session_id])[session_id]):
        if box in body and (request := json.loads(body)["data"])["box"] == box:
            summoned = conn.execute(_SUMMONED, {"sessions": [session_id], "keys": [account_id]})
            return any(row.person in request["board"] for row in summoned.all())
    return None


def is_former_signer(conn: Connection, session_id: str, account_id: str) -> bool:
    """Whether a member who has left the cell may still sign this session's documents."""
    query = (
        select(summons.c.person)
        .join(member, member.c.id == summons.c.member_id)
        .where(summons.c.session_id == session_id, member.c.account_id == account_id)
        .where(~_STAYS, MAY_SIGN)
    )
    person = conn.execute(query).scalar()
    return person is not None and not exclusion_reason(conn, session_id, person)


def former_signers(conn: Connection, account_id: str) -> list[str]:
    """Returns the account's former member ids that may still sign past sessions' documents."""
    query = select(member.c.id).where(member.c.account_id == account_id, ~_STAYS, MAY_SIGN)
    return list(conn.execute(query).scalars())


def removed_from(conn: Connection, session_ids: Iterable[str], account_id: str) -> set[str]:
    """Returns the given sessions from which the account was removed or barred."""
    relations = {id_: session_relation(conn, id_, account_id) for id_ in session_ids}
    return {
        id_ for id_, relation in relations.items() if relation is not None and relation.shut_out
    }


def exclusion_reason(conn: Connection, session_id: str, person: str) -> str:
    """Returns the refusal code if the person is removed or barred, else ""."""
    return _exclusion(fetch_grouped(conn, _EXCLUSION_EVENTS, [session_id])[session_id], person)


def _exclusion(entries: Iterable[tuple[int, str, str]], person: str) -> str:
    removed = barred = False
    for _, kind, body in sorted(entries):
        if f'"person":"{person}"' not in body:
            continue
        if kind == STANDING:
            barred = '"standing":"as_convened"' not in body
        else:
            removed = kind == REMOVED
    if removed:
        return "removed_from_session"
    return "barred_from_session" if barred else ""
