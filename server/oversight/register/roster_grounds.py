"""Compares a session's roster with the committee's member list and earlier logs. Pure."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import timedelta

from server.base.names import is_respelling, normalise_phone
from server.base.times import stamp_vi
from server.federation.committee.register_history import Change, Members, Step, compare_members
from server.federation.protocol.register import RosterMember, RosterStanding
from server.oversight.register.session_claims import SessionClaims
from server.verify.answers import Ground, ground
from server.verify.catalogue import phrase
from server.verify.log.amendments import STANDING_CHANGES
from voting.translatable import join

LARGE_PART = 1 / 4  # of the voters, or of the roster
SEVERAL = 3  # members whose contacts are all replaced in one month
MAX_HOUSEHOLD = 3  # members who may well share one telephone or mailbox
COUNTED = ("added", "left", "standing")  # changes of who counts and votes
SINCE_LAST_MONTH = timedelta(days=35)  # back to the monthly session before
GMAIL = ("gmail.com", "googlemail.com")
MAX_LISTED = 5


def roster_grounds(
    session: SessionClaims, steps: Sequence[Step], recent: timedelta
) -> Iterator[Ground]:
    """Yields verdict notes comparing a session's roster with the committee's member list.

    `steps`, the list's versions, end shortly after the report arrived, as a change may have been
    queued with it.
    """
    if not steps:
        yield ground("committee_register.register_none")
        return
    prior_steps = [step for step in steps if step.entry.at <= session.opened_at]
    if not prior_steps:
        roster_agrees = not _differences(session, steps)
        code = "register_later" if roster_agrees else "register_later_differs"
        yield ground(f"committee_register.{code}", at=stamp_vi(steps[0].entry.at))
        return
    # The roster may match any version from the one in force at the summons onwards.
    summons_index = max(sum(step.entry.at <= session.summoned_at for step in prior_steps) - 1, 0)
    unregistered_changes = _differences(session, steps[summons_index:])
    differences_at_opening = _differences(session, prior_steps[summons_index:])
    if unregistered_changes:
        yield ground(
            "committee_register.register_differs", changes=_describe_changes(unregistered_changes)
        )
    if late_changes := [
        change for change in differences_at_opening if change not in unregistered_changes
    ]:
        yield _ground_on_changes("register_late", late_changes, session)
    if not differences_at_opening:
        yield ground("committee_register.register_agrees", count=len(session.roster))
    yield from _recent_changes(session, prior_steps[1:], recent)
    yield from _fewer_voters(session, prior_steps[1:], recent)


def _recent_changes(
    session: SessionClaims, steps: Sequence[Step], period: timedelta
) -> Iterator[Ground]:
    """Reports changes of who counts and votes that were made shortly before the session."""
    recent_steps = [step for step in steps if session.opened_at - step.entry.at <= period]
    for code, is_restore in (("register_recent", False), ("register_restored", True)):
        changes = [
            change
            for step in recent_steps
            for change in step.changes
            if step.entry.restored == is_restore and change.kind in COUNTED
            if session.whole_cell or change.member.id in session.roster
        ]
        if changes:
            yield _ground_on_changes(code, changes, session, days=period.days)


def _fewer_voters(
    session: SessionClaims, steps: Sequence[Step], recent: timedelta
) -> Iterator[Ground]:
    """Reports voters removed since last month, if enough to have changed a vote's result."""
    voters = {member.id for member in session.roster.values() if _is_voter(member)}
    losses = {
        change.member.id: change
        for step in steps
        if session.opened_at - step.entry.at <= max(recent, SINCE_LAST_MONTH)
        for change in step.changes
        if change.kind in COUNTED and change.before and _is_voter(change.before)
        if change.member.id not in voters
    }
    # If all the losses are recent, `_recent_changes` has reported them already.
    older_steps = (step for step in steps if session.opened_at - step.entry.at > recent)
    has_older_loss = any(
        change in losses.values() for step in older_steps for change in step.changes
    )
    if not (has_older_loss and session.whole_cell and session.margin):
        return
    if len(losses) < session.margin:
        return
    former_voter_count = len(voters) + len(losses)
    is_large_loss = len(losses) > 1 and len(losses) >= former_voter_count * LARGE_PART
    yield ground(
        "committee_register.register_far_fewer"
        if is_large_loss
        else "committee_register.register_fewer",
        days=SINCE_LAST_MONTH.days,
        changes=_describe_changes([*losses.values()]),
        effect=_effect(len(losses), session.margin),
    )


def _is_voter(member: RosterMember) -> bool:
    return member.standing == RosterStanding(official=True)


def name_grounds(
    session: SessionClaims,
    steps: Sequence[Step],
    logged_names: Mapping[str, str],
    recent: timedelta,
) -> Iterator[Ground]:
    """Reports members whose name differs from earlier logs or the committee's member list."""
    older_steps = [row for row in steps if session.opened_at - row.entry.at > recent] or steps[:1]
    names = {row.id: row.name for row in older_steps[-1].members.values()} if older_steps else {}
    renamings = []
    respellings = []
    for member in session.roster.values():
        registered_name = names.get(member.id, member.name)
        old_name = logged_names.get(member.id, registered_name)
        if old_name == member.name:
            continue
        description = phrase("committee_register.names", before=old_name, name=member.name)
        if is_respelling(old_name, member.name):
            respellings.append(description)
        else:
            renamings.append(description)
    if renamings:
        yield ground("committee_register.renamed", count=len(renamings), names=listed(renamings))
    if respellings:
        yield ground("committee_register.respelled", names=listed(respellings))


def contact_grounds(
    session: SessionClaims, steps: Sequence[Step], recent: timedelta
) -> Iterator[Ground]:
    """Reports members' shared or changed contacts, as others could then confirm in their name."""
    summoned_members = [
        member for member in steps[-1].members.values() if member.id in session.roster
    ]
    for group in sharing_members(summoned_members):
        if len(group) > MAX_HOUSEHOLD:
            names = listed((member.name for member in group), ", ")
            yield ground("committee_register.contact_shared", count=len(group), names=names)
        else:
            yield ground("committee_register.household", count=len(group))
    yield from _contact_changes(session, steps, recent)


def _contact_changes(
    session: SessionClaims, steps: Sequence[Step], recent: timedelta
) -> Iterator[Ground]:
    """Reports that many members' contacts were replaced, or else that some changed recently."""
    changed_ids = {
        change.member.id
        for step in steps
        for change in step.changes
        if change.kind == "contact" and change.member.id in session.roster
        if session.opened_at - step.entry.at <= recent
    }
    names_by_id = {
        change.member.id: change.member.name
        for step in steps
        if session.opened_at - step.entry.at <= SINCE_LAST_MONTH and not step.entry.restored
        for change in step.changes
        if change.member.id in session.roster and _replaces_all_contacts(change)
    }
    if len(names_by_id) >= max(SEVERAL, len(session.roster) * LARGE_PART):
        names = listed(names_by_id.values(), ", ")
        yield ground("committee_register.contact_replaced", count=len(names_by_id), names=names)
    elif changed_ids:
        yield ground("committee_register.contact_changed", count=len(changed_ids))


def _replaces_all_contacts(change: Change) -> bool:
    """Checks if a change replaced all of a member's earlier phone and e-mail contacts."""
    if not change.before or change.kind != "contact":
        return False
    old_contacts = {change.before.email, change.before.phone} - {""}
    new_contacts = {change.member.email, change.member.phone}
    return bool(old_contacts) and old_contacts.isdisjoint(new_contacts)


def _differences(session: SessionClaims, steps: Sequence[Step]) -> list[Change]:
    """Returns where a session's roster differs from all these versions of the member list."""
    diffs = [_compare(session, step.members) for step in steps]
    always_differing_ids = set.intersection(
        *({change.member.id for change in diff} for diff in diffs)
    )
    return [change for change in diffs[0] if change.member.id in always_differing_ids]


def _compare(session: SessionClaims, member_list: Members) -> list[Change]:
    expected_roster = {
        row.id: RosterMember.model_construct(id=row.id, name=row.name, standing=row.standing)
        for row in member_list.values()
        if session.whole_cell or row.id in session.roster
    }
    return [
        row for row in compare_members(expected_roster, session.roster) if row.kind != "respelled"
    ]


def _ground_on_changes(
    code: str, changes: Sequence[Change], session: SessionClaims, **params: int
) -> Ground:
    """Builds a verdict note on roster changes: a warning if they could reverse a vote."""
    voters = {
        change.member.id
        for change in changes
        if change.member.standing.official or (change.before and change.before.standing.official)
    }
    note = ground(f"committee_register.{code}", changes=_describe_changes(changes), **params)
    if session.margin is None or len(voters) < session.margin:
        return note
    effect = _effect(len(voters), session.margin)
    return ground(f"{note.key}_decisive", note=note.sentence, effect=effect)


def _effect(voters: int, margin: int) -> str:
    return phrase("committee_register.could_matter", count=voters, margin=margin)


def _describe_changes(changes: Sequence[Change]) -> str:
    return listed(map(describe_change, changes))


def sharing_members(members: Iterable[RosterMember]) -> list[list[RosterMember]]:
    """Returns the groups of members who share a phone number or mailbox, largest first."""
    members_by_contact = defaultdict[str, list[RosterMember]](list)
    for member in members:
        if member.phone:
            members_by_contact[normalise_phone(member.phone) or member.phone].append(member)
        if member.email:
            members_by_contact[_mailbox(member.email)].append(member)
    shared_groups = [group for group in members_by_contact.values() if len(group) > 1]
    # Members who share both a phone number and a mailbox form one group, not two.
    groups = {tuple(row.id for row in group): group for group in shared_groups}
    return sorted(groups.values(), key=len, reverse=True)


def _mailbox(address: str) -> str:
    """Normalises an e-mail address by dropping any `+tag` and, for Gmail, the dots."""
    name, _, host = address.casefold().rpartition("@")
    name = name.partition("+")[0]
    return f"{name.replace('.', '')}@{GMAIL[0]}" if host in GMAIL else f"{name}@{host}"


def describe_change(change: Change) -> str:
    """Describes a roster change in a phrase that never includes a phone number or address."""
    member = change.member
    old_member = change.before or change.member
    old_standing = old_member.standing.model_dump()
    new_standing = member.standing.model_dump()
    standing_changes = join(
        (
            STANDING_CHANGES[name, new_standing[name]]
            for name in new_standing
            if old_standing[name] != new_standing[name]
        ),
        ", ",
    )
    return phrase(
        f"committee_register.change_{change.kind}",
        name=member.name,
        before=old_member.name,
        how=standing_changes,
    )


def listed(parts: Iterable[str], sep: str = "; ") -> str:
    """Joins the first few distinct parts, and adds how many more there are."""
    unique_parts = list(dict.fromkeys(parts))
    omitted_count = len(unique_parts) - MAX_LISTED
    suffix = phrase("committee_register.more", count=omitted_count) if omitted_count > 0 else ""
    return join([join(unique_parts[:MAX_LISTED], sep), suffix], "")
