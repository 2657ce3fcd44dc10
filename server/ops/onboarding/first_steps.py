"""The state from which the administrator's checklist of a new installation ticks its steps."""

from datetime import timedelta

from server.accounts.bodies.queries import cells_without_committee
from server.accounts.identity import sign_in
from server.accounts.identity.queries import approvals
from server.accounts.messages.queries import invitations
from server.accounts.people import first_answers
from server.base.names import names_a_committee
from server.config import Config
from server.federation.peers.formats import announced_formats
from server.http.call import Call
from server.ops.backup.schedule import backup_status, folder_on_data_disk
from server.ops.onboarding.models import FirstLeader, FirstSteps, FirstStepsState
from server.store.accounts import accounts, people
from server.store.bodies import received
from server.store.bodies.tree import own_body, tree_on
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation import peers

NEW_FOR = timedelta(days=45)  # after this, an installation that holds sessions or reports is in use
MOST_LEADERS = 6  # more are invited together, on the page for invitations


async def show_first_steps(call: Call) -> FirstSteps:
    """Returns what a new installation has so far; no state once it is in use, or in the demo."""
    if call.services.config.demo:
        return FirstSteps(state=None)
    return FirstSteps(
        state=await call.services.database.read(_state, call.actor, call.services.config)
    )


def _state(conn: Connection, actor: Actor, config: Config) -> FirstStepsState | None:
    if _is_in_use(conn, actor):
        return None
    bodies = tree_on(conn, actor.today).bodies.keys()
    leaders = invitations.leaders(conn, bodies, actor.today, actor.now, most=MOST_LEADERS + 1)
    factors = sign_in.usable_factors(conn, actor.required_account_id)
    confirmed = [peer for peer in peers.peers(conn) if peer.confirmed_at]
    is_paired = any(_has_confirmed_us(conn, peer.id) for peer in confirmed)
    return FirstStepsState(
        has_recovery_codes=any(factor.kind == "recovery" for factor in factors),
        has_members=any(cell.official for cell in people.cells(conn)),
        leaders=[FirstLeader.from_row(leader) for leader in leaders[:MOST_LEADERS]],
        more_leaders=len(leaders) > MOST_LEADERS,
        is_paired=is_paired,
        awaited_peer=confirmed[-1].name if confirmed and not is_paired else "",
        has_backup=backup_status(conn).good_at is not None and not folder_on_data_disk(conn),
        has_committee_name=_has_committee_name(conn, config),
        awaits_ruling=_awaits_ruling(conn, actor),
    )


def _has_confirmed_us(conn: Connection, peer_id: str) -> bool:
    """Returns whether a signed request was accepted, for which both sides must have confirmed."""
    return announced_formats(conn, peer_id) is not None


def _has_committee_name(conn: Connection, config: Config) -> bool:
    if config.installation_kind == "committee":
        return names_a_committee(config.name)
    return not cells_without_committee(conn)


def _awaits_ruling(conn: Connection, actor: Actor) -> bool:
    """Returns whether a paired committee has yet to say if unlocking a phone is enough."""
    committees = peers.committees(conn)
    if not committees or any(received.rulings(conn, committee.id) for committee in committees):
        return False
    questions = first_answers.unanswered(conn, actor.today, own_body(conn)).questions
    return any(question.key == sign_in.PASSKEY_ALONE for question in questions)


def _is_in_use(conn: Connection, actor: Actor) -> bool:
    installation = accounts.installation_row(conn)
    if installation is None or actor.now - installation.created_at < NEW_FOR:
        return False
    return approvals.has_reports(conn) or bool(approvals.cells_with_content(conn))
