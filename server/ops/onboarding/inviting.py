"""Invites a Party body's people who have not set up an account, and reports the progress."""

from collections import Counter, defaultdict
from datetime import timedelta
from itertools import product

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
    managed = managed_by(conn, actor.account_id, actor.today)
    now = actor.now
    candidates = invitations.to_invite(
        conn,
        managed.tree.subtree([body_id]) & managed.bodies,
        actor.today,
        now,
        way=request.way,
        stages=_stages(again=request.again),
        leaders_only=request.leaders_only,
        before=min(request.as_of, now),
        most=AT_ONCE + 1,
    )
    people = {invitee.account_id: invitee for invitee in candidates[:AT_ONCE]}
    unenrolled = invitations.lock_without_password(conn, people)
    # For everybody else, the query has already checked that the actor administers their cell.
    unclear = invitations.shared_among(conn, people) | {key for key in people if people[key].leads}
    invited = {
        actor.new_id(): invitee
        for invitee in people.values()
        if invitee.account_id in unenrolled
        and (
            invitee.account_id not in unclear
            or control.administers(conn, managed, invitee.account_id, actor.today)
        )
    }
    if not invited:
        return models.InvitationsMade(invited=0, more=False)
    issue_links(conn, keys, actor, request.way, invited)
    body = managed.tree.bodies[body_id].name
    way = say(f"invitations.way.{request.way}")
    actor.audit(conn, "invite.list", say("invitations.audit", body=body, n=len(invited), way=way))
    return models.InvitationsMade(invited=len(invited), more=len(candidates) > AT_ONCE)


def issue_links(
    conn: Connection, keys: Keyring, actor: Actor, way: Way, invited: dict[str, Invitee]
) -> None:
    """Stores links under the given ids, and tells those concerned. Checks no permission."""
    _write_links(conn, keys, actor, way, invited)
    words = {"by": accounts.name_of(conn, actor.account_id)}
    to = [invitee.account_id for invitee in invited.values()]
    access_grants.notify_accounts(conn, "given_invitation", to, words, actor.now)
    _involve_second_persons(conn, actor, invited, invitations.cells_of(conn, to))


def _stages(*, again: bool) -> tuple[Stage, ...]:
    return (*invitations.WITHOUT_LINK, *(invitations.WITH_LINK if again else ()))


def _write_links(
    conn: Connection, keys: Keyring, actor: Actor, way: Way, invited: dict[str, Invitee]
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
        for link_id, invitee in invited.items()
    ]
    state = "sent" if way == "card" else "held"
    common = {"kind": invitations.KIND, "way": way, "state": state, "starts_at": now, "due_at": now}
    messages = [
        {
            **common,
            "id": link_id,
            "recipient": {"email": invitee.email, "sms": invitee.phone}.get(way, ""),
            "next_try_at": now + timedelta(microseconds=turn),
        }
        for turn, (link_id, invitee) in enumerate(invited.items())
    ]
    invitations.replace_links(conn, links, messages, now)


def _involve_second_persons(
    conn: Connection, actor: Actor, invited: dict[str, Invitee], cells: dict[str, set[str]]
) -> None:
    """Requests a second person's approval of sensitive invitations, or else notifies leaders.

    An invitation is sensitive if it is for staff, or for a cell that has session content.
    """
    with_content = approvals.cells_with_content(conn)
    staff = invitations.staff_among(conn, cells)
    names_by_cell = defaultdict[str, list[str]](list)
    for link_id, invitee in invited.items():
        cell_ids = cells[invitee.account_id] & with_content
        if not cell_ids and invitee.account_id not in staff:
            continue
        if not second_person.ask_about_invitation(conn, actor, invitee.account_id, link_id):
            for cell_id in cell_ids:
                names_by_cell[cell_id].append(invitee.name)
    by = accounts.name_of(conn, actor.account_id)
    for cell_id, names in names_by_cell.items():
        leaders = set(accounts.leaders_of(conn, cell_id))
        if actor.account_id not in leaders:
            cell = accounts.cell_name(conn, cell_id) or ""
            listed = shorten(", ".join(names), 1000)
            words = {"by": by, "name": listed, "cell": cell}
            access_grants.notify_accounts(conn, "invited_by_outsider", leaders, words, actor.now)


def progress(
    conn: Connection, config: Config, actor: Actor, body_id: str
) -> models.InvitationProgress:
    tree = tree_on(conn, actor.today)
    now = actor.now
    tallies = invitations.tallies(conn, tree.subtree([body_id]), actor.today, now)
    stages = Counter[Stage]()
    failures = Counter[str]()
    people = Counter[tuple[bool, str, str]]()
    come_in = Counter[tuple[bool, str, str]]()
    for tally in tallies:
        stages[tally.stage] += tally.n
        if tally.error and tally.stage in ("failed", "unknown", "queued"):
            failures[tally.error] += tally.n
        chain = tree.chain(tally.body_id)
        below = chain[: chain.index(body_id)]
        part = (False, below[-1], tree.bodies[below[-1]].name) if below else None
        if part := part or ((True, tally.cell_id, tally.cell_name) if tally.cell_id else None):
            people[part] += tally.n
            come_in[part] += tally.n * (tally.stage == "in")
    ways = usable_ways(config)
    since = now - second_person.WAITS
    return models.InvitationProgress(
        people=stages.total(),
        stages=[models.StageCount(stage=stage, n=n) for stage, n in stages.most_common()],
        failures=[models.FailureCount(cause=cause, n=n) for cause, n in failures.most_common(10)],
        awaiting_approval=invitations.count_awaiting_approval(
            conn, actor.required_account_id, since
        ),
        ways=ways,
        reach=[
            _reach(tallies, *options) for options in product(ways, (False, True), (False, True))
        ],
        parts=[
            models.PartProgress(
                is_cell=part[0],
                id=part[1],
                name=part[2],
                people=people[part],
                come_in=come_in[part],
            )
            for part in sorted(people, key=lambda key: (key[0], title_order(key[2])))
        ],
        as_of=now,
    )


def _reach(tallies: list[Tally], way: Way, leaders_only: bool, again: bool) -> models.Reach:
    stages = _stages(again=again)
    n = sum(
        tally.n
        for tally in tallies
        if tally.stage in stages
        and (tally.leads or not leaders_only)
        and (way == "card" or (tally.by_email if way == "email" else tally.by_sms))
    )
    return models.Reach(way=way, leaders_only=leaders_only, again=again, n=n)
