"""Queries for bulk invitations: who has activated their account, and the queued links.

An invitation's message has the id of its link. It is `held` until the sender has room for it.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any, Literal

from sqlalchemy import (
    Connection,
    Select,
    Subquery,
    case,
    delete,
    exists,
    func,
    insert,
    literal,
    select,
    update,
)

from server.store.bodies.administration import ADMINISTRATORS
from server.store.bodies.tree import OWN_BODY, body_of_cell, on_day
from server.store.rows import Values, fetch_all
from server.store.tables.accounts import account, approval, factor, one_time_link, reset
from server.store.tables.bodies import cell_body
from server.store.tables.messages import message
from server.store.tables.people import cell, member, role

KIND = "invite"
Way = Literal["email", "sms", "card"]
# `unfinished` has a password and no second factor. `reset` needs a two-person reset link.
Stage = Literal[
    "in",
    "unfinished",
    "reset",
    "uninvited",
    "expired",
    "failed",
    "queued",
    "unknown",
    "sent",
    "handed",
]
WITHOUT_LINK: tuple[Stage, ...] = ("uninvited", "expired", "failed")
WITH_LINK: tuple[Stage, ...] = ("queued", "unknown", "sent", "handed")
_INVITES = message.c.kind == KIND


@dataclass(frozen=True, slots=True)
class Invitee:
    """A member, or an officer or administrator who is in no cell."""

    account_id: str
    name: str
    phone: str
    email: str
    body_id: str
    member_id: str
    cell_id: str
    cell_name: str
    leads: bool  # holds any role
    stage: Stage
    error: str
    link_id: str | None
    invited_at: datetime | None
    expires_at: datetime | None


@dataclass(frozen=True, slots=True)
class Tally:
    """A count of a cell's invitees with the same activation stage, send error and channels."""

    body_id: str
    cell_id: str
    cell_name: str
    leads: bool
    stage: Stage
    error: str
    by_email: bool
    by_sms: bool
    n: int


def _trusted_email() -> Any:
    """Returns an SQL expression for the e-mail address that an invitation may be sent to.

    Any cell can enter any address, so only the managing cell's counts, and none for staff.
    """
    in_body = role.c.cell_id.is_(None), role.c.ended_at.is_(None)
    is_staff = exists().where(role.c.account_id == member.c.account_id, *in_body)
    return case(((member.c.control != "manages") | is_staff, ""), else_=member.c.email)


def _has_lost_issuer() -> Any:
    """Returns an SQL condition for links that are void because their issuer may not invite now."""
    inviting = role.c.role.in_(ADMINISTRATORS) | role.c.cell_id.is_not(None)
    issuers = select(role.c.account_id).where(role.c.ended_at.is_(None), inviting)
    return one_time_link.c.given_by.is_not(None) & one_time_link.c.given_by.not_in(issuers)


def _people(bodies: Collection[str], today: date, now: datetime) -> Subquery:
    is_placement_of_cell = (cell_body.c.cell_id == cell.c.id) & (cell_body.c.peer_id == "")
    stays = member.c.left_at.is_(None), member.c.temporary != "here"
    members = (
        select(
            member.c.account_id,
            _trusted_email().label("email"),
            member.c.id.label("member_id"),
            member.c.cell_id,
            cell.c.name.label("cell_name"),
            func.coalesce(cell_body.c.body_id, OWN_BODY).label("body_id"),
        )
        .join_from(member, cell)
        .outerjoin(cell_body, is_placement_of_cell & on_day(cell_body, today))
        .where(*stays)
    )
    active = role.c.ended_at.is_(None)
    blank = literal("")
    in_a_cell = exists().where(member.c.account_id == role.c.account_id, *stays)
    staff = (
        select(
            role.c.account_id,
            blank,
            blank,
            blank,
            blank,
            func.min(func.coalesce(role.c.body_id, OWN_BODY)),
        )
        .where(active, role.c.cell_id.is_(None), ~in_a_cell)
        .group_by(role.c.account_id)
    )
    placed_people = members.union_all(staff).subquery()
    link = one_time_link
    is_unused_link = (link.c.account_id == account.c.id) & link.c.used_at.is_(None)
    usable = factor.c.confirmed_at.is_not(None), factor.c.revoked_at.is_(None)
    has_factor = exists().where(factor.c.account_id == account.c.id, *usable)
    was_reset = exists().where(reset.c.account_id == account.c.id, reset.c.approved_at.is_not(None))
    stage = case(
        (account.c.password_hash.is_not(None), case((has_factor, "in"), else_="unfinished")),
        (was_reset, "reset"),
        (link.c.id.is_(None), "uninvited"),
        (_has_lost_issuer(), "expired"),
        (message.c.state.in_(("held", "waiting", "sending")), "queued"),
        (message.c.state == "failed", "failed"),
        (link.c.expires_at <= now, "expired"),
        (message.c.state.is_(None) | (message.c.way == "card"), "handed"),
        else_=message.c.state,
    )
    return (
        select(
            placed_people,
            *account.c["name", "phone"],
            exists().where(role.c.account_id == account.c.id, active).label("leads"),
            stage.label("stage"),
            func.coalesce(message.c.error, "").label("error"),
            link.c.id.label("link_id"),
            link.c.created_at.label("invited_at"),
            link.c.expires_at,
        )
        .join_from(placed_people, account, account.c.id == placed_people.c.account_id)
        .outerjoin(link, is_unused_link)
        .outerjoin(message, message.c.id == link.c.id)
        .where(placed_people.c.body_id.in_(bodies), account.c.disabled.is_(False))
        .subquery()
    )


def _reachable(people: Subquery, way: Way) -> Any:
    """Returns an SQL condition for people with an address or a real phone for the channel."""
    ways = {"email": people.c.email != "", "sms": func.length(people.c.phone) > 6}
    return ways.get(way, literal(True))


def tallies(conn: Connection, bodies: Collection[str], today: date, now: datetime) -> list[Tally]:
    people = _people(bodies, today, now)
    alike = select(
        *people.c["body_id", "cell_id", "cell_name", "leads", "stage", "error"],
        _reachable(people, "email").label("by_email"),
        _reachable(people, "sms").label("by_sms"),
    ).subquery()
    return fetch_all(conn, Tally, select(alike, func.count().label("n")).group_by(*alike.c))


def not_in_yet(
    conn: Connection, bodies: Collection[str], today: date, now: datetime
) -> list[Invitee]:
    people = _people(bodies, today, now)
    return fetch_all(conn, Invitee, select(people).where(people.c.stage != "in"))


def of_cell(conn: Connection, cell_id: str, today: date, now: datetime) -> dict[str, Invitee]:
    """Returns a cell's own current members by their ids."""
    people = _people([body_of_cell(conn, ("", cell_id), today)], today, now)
    rows = fetch_all(conn, Invitee, select(people).where(people.c.cell_id == cell_id))
    return {row.member_id: row for row in rows}


def issuer_of(conn: Connection, token_hash: str) -> str | None:
    issuer: str | None = conn.scalar(
        select(one_time_link.c.given_by).filter_by(token_hash=token_hash)
    )
    return issuer


def leaders(
    conn: Connection, bodies: Collection[str], today: date, now: datetime, *, most: int
) -> list[Invitee]:
    """Returns cells' secretaries and deputies. Those who have set up their account come first."""
    people = _people(bodies, today, now)
    in_cell = role.c.account_id == people.c.account_id, role.c.cell_id == people.c.cell_id
    holds_office = exists().where(*in_cell, role.c.ended_at.is_(None))
    is_secretary = holds_office.where(role.c.role == "secretary")
    order = people.c.stage != "in", people.c.cell_name, ~is_secretary, people.c.name
    query = select(people).where(holds_office).order_by(*order).limit(most)
    return fetch_all(conn, Invitee, query)


def to_invite(
    conn: Connection,
    bodies: Collection[str],
    today: date,
    now: datetime,
    *,
    way: Way,
    stages: Collection[Stage],
    leaders_only: bool,
    before: datetime,
    most: int,
) -> list[Invitee]:
    """Returns people not invited since `before`: leaders first, or by cell for printed cards."""
    people = _people(bodies, today, now)
    is_not_recently_invited = people.c.invited_at.is_(None) | (people.c.invited_at < before)
    query = select(people).where(
        people.c.stage.in_(stages), _reachable(people, way), is_not_recently_invited
    )
    query = query.where(people.c.leads) if leaders_only else query
    query = query if way == "card" else query.order_by(people.c.leads.desc())
    order = people.c["body_id", "cell_name", "cell_id", "account_id"]
    return fetch_all(conn, Invitee, query.order_by(*order).limit(most))


def latest_cards(
    conn: Connection,
    bodies: Collection[str],
    today: date,
    now: datetime,
    giver: str,
    since: datetime,
) -> list[Invitee]:
    """Returns the invitees of the giver's latest batch of invitation cards since `since`."""
    cards = (
        select(one_time_link.c.id)
        .join(message, message.c.id == one_time_link.c.id)
        .where(one_time_link.c.given_by == giver, _INVITES, message.c.way == "card")
        .where(one_time_link.c.created_at >= since)
    )
    latest = conn.scalar(cards.with_only_columns(func.max(one_time_link.c.created_at)))
    people = _people(bodies, today, now)
    in_batch = people.c.link_id.in_(cards), people.c.invited_at == latest
    return fetch_all(conn, Invitee, select(people).where(*in_batch)) if latest else []


def replace_links(
    conn: Connection, links: Sequence[Values], messages: Sequence[Values], now: datetime
) -> None:
    """Stores new invitation links and messages, cancelling these accounts' earlier ones."""
    belongs_to_accounts = one_time_link.c.account_id.in_([link["account_id"] for link in links])
    earlier: Select[Any] = select(one_time_link.c.id).where(belongs_to_accounts)
    conn.execute(delete(message).where(message.c.id.in_(earlier), _INVITES))
    conn.execute(
        update(one_time_link)
        .where(belongs_to_accounts, one_time_link.c.used_at.is_(None))
        .values(used_at=now)
    )
    conn.execute(insert(one_time_link), [dict(link) for link in links])
    conn.execute(insert(message), [dict(row) for row in messages])


def lock_without_password(conn: Connection, account_ids: Collection[str]) -> set[str]:
    query = select(account.c.id).where(
        account.c.id.in_(account_ids), account.c.password_hash.is_(None)
    )
    return set(conn.scalars(query.order_by(account.c.id).with_for_update()))


def cells_of(conn: Connection, account_ids: Collection[str]) -> dict[str, set[str]]:
    """Returns each account's current and former cells."""
    cells: dict[str, set[str]] = {account_id: set() for account_id in account_ids}
    query = select(*member.c["account_id", "cell_id"]).where(member.c.account_id.in_(account_ids))
    for account_id, cell_id in conn.execute(query):
        cells[account_id].add(cell_id)
    return cells


def shared_among(conn: Connection, account_ids: Collection[str]) -> set[str]:
    """Returns the given accounts that are on the roster of a cell that does not manage them."""
    not_managed_conditions = member.c.account_id.in_(account_ids), member.c.control != "manages"
    return set(conn.scalars(select(member.c.account_id).where(*not_managed_conditions)))


def count_awaiting_approval(conn: Connection, giver: str, since: datetime) -> int:
    waiting_conditions = approval.c.kind == "invitation", approval.c.state == "waiting"
    giver_conditions = approval.c.asked_by == giver, approval.c.asked_at > since
    return (
        conn.scalar(
            select(func.count(approval.c.account_id.distinct())).where(
                *waiting_conditions, *giver_conditions
            )
        )
        or 0
    )


@dataclass(frozen=True, slots=True)
class Invited:
    name: str
    phone: str


def invited_by_link(conn: Connection, link_id: str) -> Invited | None:
    """Returns a link's invitee, or None if it is used or replaced, or either party has left."""
    link = one_time_link
    in_a_cell = exists().where(member.c.account_id == account.c.id, member.c.left_at.is_(None))
    has_role = exists().where(role.c.account_id == account.c.id, role.c.ended_at.is_(None))
    query = (
        select(*account.c["name", "phone"])
        .join_from(link, account)
        .where(link.c.id == link_id, link.c.used_at.is_(None))
        .where(in_a_cell | has_role, ~_has_lost_issuer())
    )
    return next(iter(fetch_all(conn, Invited, query)), None)


def end_link(conn: Connection, link_id: str, now: datetime) -> None:
    conn.execute(update(one_time_link).filter_by(id=link_id, used_at=None).values(used_at=now))


def end_links_sent_to(conn: Connection, account_id: str, email: str, now: datetime) -> None:
    """Invalidates the account's one-time links that were sent or queued to this address."""
    email_conditions = message.c.id == one_time_link.c.id, message.c.way == "email"
    query = update(one_time_link).filter_by(account_id=account_id, used_at=None)
    was_mailed = exists().where(*email_conditions, message.c.recipient == email)
    conn.execute(query.where(was_mailed).values(used_at=now))


def set_expiry(conn: Connection, link_id: str, expires_at: datetime) -> None:
    conn.execute(update(one_time_link).filter_by(id=link_id).values(expires_at=expires_at))


def has_held(conn: Connection, way: str) -> bool:
    held_ids = select(message.c.id).where(message.c.state == "held", message.c.way == way)
    return conn.scalar(held_ids.limit(1)) is not None


def release(conn: Connection, way: str, now: datetime, *, most: int, most_pending: int) -> None:
    """Moves the next batch of held invitations into the send queue, unless other messages are due
    or too many invitations are still pending.
    """
    pending = message.c.state.in_(("waiting", "sending")), message.c.way == way
    count = select(func.count()).select_from(message).where(*pending)
    if conn.scalar(count.where(message.c.next_try_at <= now)):
        return
    if (conn.scalar(count.where(_INVITES)) or 0) >= most_pending:
        return
    held_ids = select(message.c.id).where(message.c.state == "held", message.c.way == way)
    ids = conn.scalars(held_ids.order_by(message.c.next_try_at).limit(most)).all()
    release_statement = update(message).where(message.c.id.in_(ids), message.c.state == "held")
    conn.execute(release_statement.values(state="waiting", due_at=now, next_try_at=now))


def staff_among(conn: Connection, account_ids: Collection[str]) -> set[str]:
    held = role.c.account_id.in_(account_ids), role.c.cell_id.is_(None), role.c.ended_at.is_(None)
    return set(conn.scalars(select(role.c.account_id).where(*held)))
