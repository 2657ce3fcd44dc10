"""Invites a Party body's people who have not set up an account, and reports the progress."""

from collections import Counter, defaultdict
from datetime import timedelta
from itertools import product
from typing import NamedTuple

from server.accounts.identity import access_grants, second_person
from server.accounts.identity.queries import approvals, control
from server.accounts.messages import direct
from server.accounts.messages.invitations import token_of
from server.accounts.messages.queries import invitations
from server.accounts.messages.queries.invitations import Invitee, Stage, Tally, Way
from server.accounts.messages.timing import INVITATION_LASTS
from server.base.errors import Conflict
from server.base.keys import Keyring, token_hash
from server.base.names import title_order
from server.base.texts import say
from server.base.tree import Tree
from server.base.user_text import shorten
from server.config import Config
from server.ops.onboarding import models
from server.store.accounts import accounts
from server.store.bodies.administration import managed_by
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.database import Connection

AT_ONCE = 1000  # invitations per transaction and per PDF of cards
WAYS: tuple[Way, ...] = ("email", "sms", "card")
_NAMES_LENGTH = 1000  # characters of the list of invitees in a notice to a cell's leaders
_SHOWN_CAUSES = 10  # the progress report has only the most common causes of failure


class _Part(NamedTuple):
    """A row of the progress report: a body or a cell directly below the reported body."""

    is_cell: bool
    id: str
    name: str


def usable_ways(config: Config) -> list[Way]:
    return [way for way in WAYS if way == "card" or way in direct.channels(config)]


def invite(
    conn: Connection,
    config: Config,
    keys: Keyring,
    actor: Actor,
    body_id: str,
    request: models.InvitationsBody,
) -> models.InvitationsMade:
    """Invites a batch of a Party body's people to set up their accounts.

    The same permission checks apply as for a single invitation. Raises Refused.
    """
    if request.way not in usable_ways(config):
        raise Conflict(f"invitations_no_{request.way}")
    access_grants.require_recent_factor(conn, actor)
    scope = managed_by(conn, actor.account_id, actor.today)
    now = actor.now
    candidates = invitations.to_invite(
        conn,
        scope.tree.subtree([body_id]) & scope.bodies,
        actor.today,
        now,
        way=request.way,
        stages=_stages(again=request.again),
        leaders_only=request.leaders_only,
        before=min(request.as_of, now),
        most=AT_ONCE + 1,
    )
    people = {invitee.account_id: invitee for invitee in candidates[:AT_ONCE]}
    unenrolled_ids = invitations.lock_without_password(conn, people)
    # Shared accounts and leaders need a check of their own. For everybody else, the query has
    # already checked that the actor administers their cell.
    leader_ids = {account_id for account_id, invitee in people.items() if invitee.leads}
    ids_to_check = invitations.shared_among(conn, people) | leader_ids

    def may_invite(account_id: str) -> bool:
        if account_id not in unenrolled_ids:
            return False
        if account_id in ids_to_check:
            return control.administers(conn, scope, account_id, actor.today)
        return True

    invitees_by_link = {
        actor.new_id(): invitee for invitee in people.values() if may_invite(invitee.account_id)
    }
    if not invitees_by_link:
        return models.InvitationsMade(invited=0, more=False)
    issue_links(conn, keys, actor, request.way, invitees_by_link)
    body = scope.tree.bodies[body_id].name
    way = say(f"invitations.way.{request.way}")
    actor.audit(
        conn, "invite.list", say("invitations.audit", body=body, n=len(invitees_by_link), way=way)
    )
    return models.InvitationsMade(invited=len(invitees_by_link), more=len(candidates) > AT_ONCE)


def issue_links(
    conn: Connection, keys: Keyring, actor: Actor, way: Way, invitees_by_link: dict[str, Invitee]
) -> None:
    """Stores links under the given ids, and tells those concerned. Checks no permission."""
    _write_links(conn, keys, actor, way, invitees_by_link)
    words = {"by": accounts.name_of(conn, actor.account_id)}
    account_ids = [invitee.account_id for invitee in invitees_by_link.values()]
    access_grants.notify_accounts(conn, "given_invitation", account_ids, words, actor.now)
    _involve_second_persons(conn, actor, invitees_by_link, invitations.cells_of(conn, account_ids))


def _stages(*, again: bool) -> tuple[Stage, ...]:
    return (*invitations.WITHOUT_LINK, *(invitations.WITH_LINK if again else ()))


def _write_links(
    conn: Connection, keys: Keyring, actor: Actor, way: Way, invitees_by_link: dict[str, Invitee]
) -> None:
    now = actor.now
    link_fields = {"purpose": "invitation", "given_by": actor.account_id, "created_at": now}
    links = [
        {
            **link_fields,
            "id": link_id,
            "token_hash": token_hash(token_of(keys, link_id)),
            "account_id": invitee.account_id,
            "expires_at": now + INVITATION_LASTS,
        }
        for link_id, invitee in invitees_by_link.items()
    ]
    state = "sent" if way == "card" else "held"
    message_fields = {
        "kind": invitations.KIND,
        "way": way,
        "state": state,
        "starts_at": now,
        "due_at": now,
    }
    messages = [
        {
            **message_fields,
            "id": link_id,
            "recipient": {"email": invitee.email, "sms": invitee.phone}.get(way, ""),
            "next_try_at": now + timedelta(microseconds=position),
        }
        for position, (link_id, invitee) in enumerate(invitees_by_link.items())
    ]
    invitations.replace_links(conn, links, messages, now)


def _involve_second_persons(
    conn: Connection, actor: Actor, invitees_by_link: dict[str, Invitee], cells: dict[str, set[str]]
) -> None:
    """Requests a second person's approval of sensitive invitations, or else notifies leaders.

    An invitation is sensitive if it is for staff, or for a cell that has session content.
    """
    cells_with_content = approvals.cells_with_content(conn)
    staff = invitations.staff_among(conn, cells)
    names_by_cell = defaultdict[str, list[str]](list)
    for link_id, invitee in invitees_by_link.items():
        cell_ids = cells[invitee.account_id] & cells_with_content
        if not cell_ids and invitee.account_id not in staff:
            continue
        if not second_person.ask_about_invitation(conn, actor, invitee.account_id, link_id):
            for cell_id in cell_ids:
                names_by_cell[cell_id].append(invitee.name)
    inviter_name = accounts.name_of(conn, actor.account_id)
    for cell_id, names in names_by_cell.items():
        leaders = set(accounts.leaders_of(conn, cell_id))
        if actor.account_id not in leaders:
            cell = accounts.cell_name(conn, cell_id) or ""
            invitee_names = shorten(", ".join(names), _NAMES_LENGTH)
            words = {"by": inviter_name, "name": invitee_names, "cell": cell}
            access_grants.notify_accounts(conn, "invited_by_outsider", leaders, words, actor.now)


def progress(
    conn: Connection, config: Config, actor: Actor, body_id: str
) -> models.InvitationProgress:
    tree = tree_on(conn, actor.today)
    now = actor.now
    tallies = invitations.tallies(conn, tree.subtree([body_id]), actor.today, now)
    stages = Counter[Stage]()
    failures = Counter[str]()
    people_counts = Counter[_Part]()
    enrolled_counts = Counter[_Part]()
    for tally in tallies:
        stages[tally.stage] += tally.n
        if tally.error and tally.stage in ("failed", "unknown", "queued"):
            failures[tally.error] += tally.n
        if part := _part_of(tally, tree, body_id):
            people_counts[part] += tally.n
            if tally.stage == "in":
                enrolled_counts[part] += tally.n
    parts = sorted(people_counts, key=lambda part: (part.is_cell, title_order(part.name)))
    ways = usable_ways(config)
    since = now - second_person.WAITS
    return models.InvitationProgress(
        people=stages.total(),
        stages=[models.StageCount(stage=stage, n=n) for stage, n in stages.most_common()],
        failures=[
            models.FailureCount(cause=cause, n=n)
            for cause, n in failures.most_common(_SHOWN_CAUSES)
        ],
        awaiting_approval=invitations.count_awaiting_approval(
            conn, actor.required_account_id, since
        ),
        ways=ways,
        reach=[
            _reach(tallies, way, leaders_only, again)
            for way, leaders_only, again in product(ways, (False, True), (False, True))
        ],
        parts=[
            models.PartProgress(
                is_cell=part.is_cell,
                id=part.id,
                name=part.name,
                people=people_counts[part],
                come_in=enrolled_counts[part],
            )
            for part in parts
        ],
        as_of=now,
    )


def _part_of(tally: Tally, tree: Tree, body_id: str) -> _Part | None:
    """Returns the row that counts these people; None for the reported body's own staff."""
    chain = tree.chain(tally.body_id)
    bodies_below = chain[: chain.index(body_id)]
    if bodies_below:
        child_id = bodies_below[-1]
        return _Part(is_cell=False, id=child_id, name=tree.bodies[child_id].name)
    if tally.cell_id:
        return _Part(is_cell=True, id=tally.cell_id, name=tally.cell_name)
    return None


def _is_reachable(tally: Tally, way: Way) -> bool:
    if way == "card":
        return True
    return tally.by_email if way == "email" else tally.by_sms


def _reach(tallies: list[Tally], way: Way, leaders_only: bool, again: bool) -> models.Reach:
    """Counts the people whom an invitation with these options would reach."""
    stages = _stages(again=again)
    n = sum(
        tally.n
        for tally in tallies
        if tally.stage in stages and (tally.leads or not leaders_only) and _is_reachable(tally, way)
    )
    return models.Reach(way=way, leaders_only=leaders_only, again=again, n=n)
