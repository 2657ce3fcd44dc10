"""Lets a leader invite several of the cell's members at once, on paper or by message.

Each member passes the same checks as for a single invitation or card.
"""

from dataclasses import dataclass

from server.accounts.identity import access_grants, codes, recovery
from server.accounts.identity.queries import control
from server.accounts.messages.invitations import link_of, token_of
from server.accounts.messages.queries import invitations
from server.accounts.messages.queries.invitations import Invitee, Way
from server.accounts.messages.timing import INVITATION_LASTS
from server.base.errors import Conflict
from server.base.keys import token_hash
from server.base.qr_codes import qr_svg
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.http.call import Call
from server.ops.onboarding import inviting
from server.ops.onboarding.cell_access import access_of, link_approvals
from server.ops.onboarding.cell_models import (
    CellInvitations,
    CellInvitationsBody,
    MemberAccess,
    MemberInvitation,
)
from server.store.accounts import accounts
from server.store.database import Connection

InvitingCall = Call[CellInvitationsBody]


@dataclass(frozen=True, slots=True)
class _Invitation:
    invitee: Invitee
    name: str  # as the leader's list shows it
    shows_link: bool
    awaits_approval: bool
    card_secret: str | None


async def invite_members(call: InvitingCall) -> CellInvitations:
    """Invites the chosen members, skipping those who cannot be invited in this way any more."""
    new_invitations = await call.services.database.write(_invite, call)
    descriptions = await in_thread_pool(
        lambda: [_describe(call, invitation) for invitation in new_invitations]
    )
    return CellInvitations(invitations=descriptions)


def _invite(conn: Connection, call: InvitingCall) -> list[_Invitation]:
    actor = call.actor
    cell_id = call.path["cell_id"]
    access_grants.require_recent_factor(conn, actor)
    invitees_before = _lock_invitees(conn, call)
    members = [
        member
        for member in access_of(conn, call.services.config, actor, cell_id).members
        if member.id in invitees_before and _can_invite(member, call.body)
    ]
    if not members:
        raise Conflict("nobody_to_invite")
    ids_with_link = _give_links(
        conn, call, [invitees_before[member.id] for member in members if member.may_invite]
    )
    invitees_after = invitations.of_cell(conn, cell_id, actor.today, actor.now)
    new_invitations = []
    for member in members:
        invitee = invitees_after[member.id]
        gets_card = call.body.way == "paper" and member.may_get_card
        new_invitations.append(
            _Invitation(
                invitee,
                member.name,
                shows_link=member.id in ids_with_link and call.body.way in ("link", "paper"),
                awaits_approval="waiting" in link_approvals(conn, invitee),
                card_secret=_give_card(conn, call, invitee) if gets_card else None,
            )
        )
    way = say(f"invitations.way.{call.body.way}")
    cell = accounts.cell_name(conn, cell_id) or ""
    actor.audit(
        conn, "invite.list", say("invitations.audit", body=cell, n=len(new_invitations), way=way)
    )
    return new_invitations


def _lock_invitees(conn: Connection, call: InvitingCall) -> dict[str, Invitee]:
    """Locks the chosen members' accounts, and then reads how far each has got."""

    def read_invitees() -> dict[str, Invitee]:
        invitees = invitations.of_cell(conn, call.path["cell_id"], call.actor.today, call.now)
        return {
            member_id: invitees[member_id]
            for member_id in call.body.member_ids
            if member_id in invitees
        }

    for account_id in sorted(invitee.account_id for invitee in read_invitees().values()):
        control.lock(conn, account_id)
    return read_invitees()


def _can_invite(member: MemberAccess, request: CellInvitationsBody) -> bool:
    if request.way == "paper":
        return member.may_invite or member.may_get_card
    if request.way == "link":
        return member.may_invite
    has_no_link = member.stage in invitations.WITHOUT_LINK
    return member.may_invite and has_no_link and request.way in member.channels


def _give_links(conn: Connection, call: InvitingCall, invitees: list[Invitee]) -> set[str]:
    """Renews the caller's own valid links, and makes the missing ones. Returns the members' ids.

    The caller never sees somebody else's link, because who has held a link decides when a second
    person must approve. Paper leaves such a link valid, and a private message replaces it.
    """
    invitee_by_new_link: dict[str, Invitee] = {}
    renewed_invitees: list[Invitee] = []
    for invitee in invitees:
        was_refused = "refused" in link_approvals(conn, invitee)
        is_valid = invitee.stage in invitations.WITH_LINK and not was_refused
        if is_valid and invitee.link_id and _is_own(conn, call, invitee.link_id):
            invitations.set_expiry(conn, invitee.link_id, call.now + INVITATION_LASTS)
            renewed_invitees.append(invitee)
        elif not is_valid or call.body.way != "paper":
            invitee_by_new_link[call.actor.new_id()] = invitee
    if invitee_by_new_link:
        way: Way = call.body.way if call.body.way in ("email", "sms") else "card"
        inviting.issue_links(conn, call.services.keys, call.actor, way, invitee_by_new_link)
    return {invitee.member_id for invitee in (*renewed_invitees, *invitee_by_new_link.values())}


def _is_own(conn: Connection, call: Call, link_id: str) -> bool:
    """Returns whether the caller issued the link, and its token can be derived again."""
    derived_hash = token_hash(token_of(call.services.keys, link_id))
    return invitations.issuer_of(conn, derived_hash) == call.actor.account_id


def _give_card(conn: Connection, call: Call, invitee: Invitee) -> str:
    account = accounts.by_id(conn, invitee.account_id)
    assert account is not None
    secret = codes.new_secret()
    recovery.write_card(conn, call.services.keys, call.actor, account, secret)
    return secret


def _describe(call: InvitingCall, invitation: _Invitation) -> MemberInvitation:
    invitee = invitation.invitee
    link = (
        link_of(call.services, invitee.link_id)
        if invitation.shows_link and invitee.link_id
        else None
    )
    return MemberInvitation(
        member_name=invitation.name,
        phone=invitee.phone,
        link=link,
        qr_svg=qr_svg(link) if link and call.body.way == "paper" else None,
        expires_at=invitee.expires_at,
        awaits_approval=invitation.awaits_approval,
        codes=codes.card_codes(invitation.card_secret) if invitation.card_secret else [],
    )
