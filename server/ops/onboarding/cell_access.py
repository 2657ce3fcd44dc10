"""Shows a cell's leaders which members can sign in, and how many the quorum needs.

The leaders can also remind members to test their devices.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta
from typing import cast

from server.accounts.identity import access_grants, second_leader
from server.accounts.identity.queries import approvals, control
from server.accounts.messages import direct
from server.accounts.messages.queries import invitations
from server.accounts.messages.queries.invitations import Invitee, Stage
from server.accounts.people.roster import standing_of
from server.base.account_control import Power
from server.base.errors import Conflict
from server.base.names import is_generated_number, name_order, namesake_labels
from server.base.short_names import short_names
from server.base.times import hour_vi
from server.config import Config
from server.http.call import Call
from server.notebook.rehearsal import queries as tests
from server.notebook.rehearsal.models import Outcome
from server.notebook.rehearsal.tables import MediaCheckRow
from server.ops.onboarding.cell_models import CellAccess, Channel, ComingSession, MemberAccess
from server.session.log.stages import GATHERING
from server.store.accounts import accounts, people
from server.store.accounts.people import MemberWithFactor
from server.store.accounts.rulings import rules_of_cell
from server.store.caller import Actor
from server.store.database import Connection
from server.store.meeting.convening import cell_sessions
from voting.electorate import quorum, voting_base

WORKING: tuple[Outcome, ...] = ("passed", "slow")
REMINDER_PAUSE = timedelta(hours=24)
_UNENROLLED = (*invitations.WITHOUT_LINK, *invitations.WITH_LINK)


async def show_access(call: Call) -> CellAccess:
    services = call.services
    return await services.database.read(
        access_of, services.config, call.actor, call.path["cell_id"]
    )


async def remind_of_test(call: Call) -> CellAccess:
    """Notifies the members who have signed in and not passed the device test, once a day."""
    cell_id = call.path["cell_id"]

    def write(conn: Connection) -> None:
        people.lock_cell(conn, cell_id)
        access = access_of(conn, call.services.config, call.actor, cell_id)
        if access.session is None:
            raise Conflict("device_test_no_session")
        member_ids_to_remind = {member.id for member in access.members if member.to_remind}
        if not member_ids_to_remind:
            return
        tests.mark_reminded(conn, member_ids_to_remind, call.now)
        rows = people.current_members(conn, cell_id)
        owners = [
            row.account_id for row in rows if row.id in member_ids_to_remind and row.account_id
        ]
        words = {
            "by": accounts.name_of(conn, call.actor.account_id),
            "when": hour_vi(access.session.starts_at),
            "link": f"/phien/{access.session.id}/vao",
        }
        access_grants.notify_accounts(conn, "test_device", owners, words, call.now)

    await call.services.database.write(write)
    return await show_access(call)


def access_of(conn: Connection, config: Config, actor: Actor, cell_id: str) -> CellAccess:
    rows = sorted(people.current_members(conn, cell_id), key=lambda row: name_order(row.name))
    invitees = invitations.of_cell(conn, cell_id, actor.today, actor.now)
    test_by_member = tests.device_tests(conn, cell_id)
    rules = rules_of_cell(conn, cell_id, actor.today)
    expected_ids = [row.id for row in rows if not row.exempt]
    base = voting_base(map(standing_of, rows), expected_ids, rules)
    quorum_count = quorum(base, (), rules)
    labels = namesake_labels(rows)
    labelled_rows = [replace(row, name=labels.get(row.id, row.name)) for row in rows]
    shortened = short_names(row.name for row in labelled_rows)
    members = [
        _member_access(
            conn,
            config,
            actor,
            row,
            shortened[row.name],
            invitees.get(row.id),
            test_by_member.get(row.id),
            base.members,
        )
        for row in labelled_rows
    ]
    dependent_ids = second_leader.dependent_leaders(conn, cell_id, actor.today)
    return CellAccess(
        members=members,
        needed=max(quorum_count.needed_half, quorum_count.floor_needed or 0),
        session=_coming_session(conn, actor, cell_id),
        dependent_leaders=[accounts.name_of(conn, leader) for leader in dependent_ids],
    )


def _member_access(
    conn: Connection,
    config: Config,
    actor: Actor,
    row: MemberWithFactor,
    short_name: str,
    invitee: Invitee | None,
    test: MediaCheckRow | None,
    voting_base_ids: Sequence[str],
) -> MemberAccess:
    stage = _stage_of(row, invitee)
    outcome = cast(Outcome | None, test.outcome if test else None)
    was_reminded = bool(test and test.reminded_at and actor.now - test.reminded_at < REMINDER_PAUSE)
    needs_test = stage == "in" and outcome not in WORKING

    def may(power: Power) -> bool:
        if invitee is None or row.control != "manages":
            return False
        return control.allows(conn, actor.account_id, power, invitee.account_id, actor.today)

    return MemberAccess(
        id=row.id,
        name=row.name,
        short_name=short_name,
        phone=row.phone,
        probationary=row.kind == "probationary",
        counts=row.id in voting_base_ids,
        stage=stage,
        may_invite=stage in _UNENROLLED and may("link"),
        may_get_card=stage in (*_UNENROLLED, "unfinished") and may("card"),
        awaits_approval=invitee is not None and "waiting" in link_approvals(conn, invitee),
        channels=_channels(config, invitee) if invitee else [],
        device_test=outcome,
        ready=stage == "in" and outcome in WORKING,
        to_remind=needs_test and not was_reminded and row.account_id != actor.account_id,
    )


def _stage_of(row: MemberWithFactor, invitee: Invitee | None) -> Stage:
    if invitee:
        return invitee.stage
    # A guest from another cell is no invitee here, and neither is an entry that awaits consent.
    return "in" if row.has_factor else "uninvited"


def link_approvals(conn: Connection, invitee: Invitee) -> set[str]:
    """Returns the states of the requests for a second person's approval of the current link."""
    if invitee.link_id is None:
        return set()
    requests = approvals.find(conn, kind="invitation", account_id=invitee.account_id)
    return {row.state for row in requests if row.change["link_id"] == invitee.link_id}


def _channels(config: Config, invitee: Invitee) -> list[Channel]:
    has_address: dict[Channel, bool] = {
        "email": bool(invitee.email),
        "sms": not is_generated_number(invitee.phone),
    }
    return [way for way in has_address if has_address[way] and way in direct.channels(config)]


def _coming_session(conn: Connection, actor: Actor, cell_id: str) -> ComingSession | None:
    for row in cell_sessions(conn, cell_id):
        if row.stage in GATHERING and row.starts_at > actor.now and row.mode != "in_room":
            return ComingSession.from_row(row)
    return None
