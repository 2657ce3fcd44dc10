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
    before = [step for step in steps if step.entry.at <= session.opened_at]
    if not before:
        agrees = not _differences(session, steps)
        code = "register_later" if agrees else "register_later_differs"
        yield ground(f"committee_register.{code}", at=stamp_vi(steps[0].entry.at))
        return
    at_summons = max(sum(step.entry.at <= session.summoned_at for step in before) - 1, 0)
    unregistered = _differences(session, steps[at_summons:])
    differing = _differences(session, before[at_summons:])
    if unregistered:
        yield ground("committee_register.register_differs", changes=_described(unregistered))
    if late := [change for change in differing if change not in unregistered]:
        yield _weighed("register_late", late, session)
    if not differing:
        yield ground("committee_register.register_agrees", count=len(session.roster))
    lately = [step for step in before[1:] if session.opened_at - step.entry.at <= recent]
    for code, restored in (("register_recent", False), ("register_restored", True)):
        changes = [
            change
            for step in lately
            for change in step.changes
            if step.entry.restored == restored and change.kind in COUNTED
            if session.whole_cell or change.member.id in session.roster
        ]
        if changes:
            yield _weighed(code, changes, session, days=recent.days)
    yield from _fewer_voters(session, before[1:], recent)


def _fewer_voters(
    session: SessionClaims, steps: Sequence[Step], recent: timedelta
) -> Iterator[Ground]:
    """Reports voters removed since last month, if enough to have changed a vote's result."""
    voters = {member.id for member in session.roster.values() if _votes(member)}
    lost = {
        change.member.id: change
        for step in steps
        if session.opened_at - step.entry.at <= max(recent, SINCE_LAST_MONTH)
        for change in step.changes
        if change.kind in COUNTED and change.before and _votes(change.before)
        if change.member.id not in voters
    }
    earlier = (step for step in steps if session.opened_at - step.entry.at > recent)
    unmentioned = any(change in lost.values() for old in earlier for change in old.changes)
    if unmentioned and session.whole_cell and session.margin and len(lost) >= session.margin:
        many = len(lost) > 1 and len(lost) >= (len(voters) + len(lost)) * LARGE_PART
        yield ground(
            "committee_register.register_far_fewer"
            if many
            else "committee_register.register_fewer",
            days=SINCE_LAST_MONTH.days,
            changes=_described([*lost.values()]),
            effect=_effect(len(lost), session.margin),
        )


def _votes(member: RosterMember) -> bool:
    return member.standing == RosterStanding(official=True)


def name_grounds(
    session: SessionClaims, steps: Sequence[Step], earlier: Mapping[str, str], recent: timedelta
) -> Iterator[Ground]:
    """Reports members whose name differs from earlier logs or the committee's member list."""
    settled = [row for row in steps if session.opened_at - row.entry.at > recent] or steps[:1]
    names = {row.id: row.name for row in settled[-1].members.values()} if settled else {}
    pairs: dict[bool, list[str]] = {False: [], True: []}
    for member in session.roster.values():
        if (old := earlier.get(member.id, names.get(member.id, member.name))) != member.name:
            pair = phrase("committee_register.names", before=old, name=member.name)
            pairs[is_respelling(old, member.name)].append(pair)
    if pairs[False]:
        yield ground(
            "committee_register.renamed", count=len(pairs[False]), names=listed(pairs[False])
        )
    if pairs[True]:
        yield ground("committee_register.respelled", names=listed(pairs[True]))


def contact_grounds(
    session: SessionClaims, steps: Sequence[Step], recent: timedelta
) -> Iterator[Ground]:
    """Reports members' shared or changed contacts, as others could then confirm in their name."""
    summoned = [member for member in steps[-1].members.values() if member.id in session.roster]
    for group in sharing_members(summoned):
        if len(group) > MAX_HOUSEHOLD:
            names = listed((member.name for member in group), ", ")
            yield ground("committee_register.contact_shared", count=len(group), names=names)
        else:
            yield ground("committee_register.household", count=len(group))
    changed = {
        change.member.id
        for step in steps
        for change in step.changes
        if change.kind == "contact" and change.member.id in session.roster
        if session.opened_at - step.entry.at <= recent
    }
    replaced = {
        change.member.id: change.member.name
        for step in steps
        if session.opened_at - step.entry.at <= SINCE_LAST_MONTH and not step.entry.restored
        for change in step.changes
        if change.member.id in session.roster and _lost_contact(change)
    }
    if len(replaced) >= max(SEVERAL, len(session.roster) * LARGE_PART):
        names = listed(replaced.values(), ", ")
        yield ground("committee_register.contact_replaced", count=len(replaced), names=names)
    elif changed:
        yield ground("committee_register.contact_changed", count=len(changed))


def _lost_contact(change: Change) -> bool:
    """Checks if a change replaced all of a member's earlier phone and e-mail contacts."""
    old = change.before
    new = change.member
    had = {old.email, old.phone} - {""} if old and change.kind == "contact" else set()
    return bool(had) and had.isdisjoint({new.email, new.phone})


def _differences(session: SessionClaims, steps: Sequence[Step]) -> list[Change]:
    """Returns where a session's roster differs from all these versions of the member list."""
    diffs = [_compare(session, step.members) for step in steps]
    always = set.intersection(*({change.member.id for change in diff} for diff in diffs))
    return [change for change in diffs[0] if change.member.id in always]


def _compare(session: SessionClaims, registered: Members) -> list[Change]:
    expected = {
        row.id: RosterMember.model_construct(id=row.id, name=row.name, standing=row.standing)
        for row in registered.values()
        if session.whole_cell or row.id in session.roster
    }
    return [row for row in compare_members(expected, session.roster) if row.kind != "respelled"]


def _weighed(code: str, changes: Sequence[Change], session: SessionClaims, **params: int) -> Ground:
    """Builds a verdict note on roster changes: a warning if they could reverse a vote."""
    voters = {
        change.member.id
        for change in changes
        if change.member.standing.official or (change.before and change.before.standing.official)
    }
    note = ground(f"committee_register.{code}", changes=_described(changes), **params)
    if session.margin is None or len(voters) < session.margin:
        return note
    effect = _effect(len(voters), session.margin)
    return ground(f"{note.key}_decisive", note=note.sentence, effect=effect)


def _effect(voters: int, margin: int) -> str:
    return phrase("committee_register.could_matter", count=voters, margin=margin)


def _described(changes: Sequence[Change]) -> str:
    return listed(map(describe_change, changes))


def sharing_members(members: Iterable[RosterMember]) -> list[list[RosterMember]]:
    """Returns the groups of members who share a phone number or mailbox, largest first."""
    reached = defaultdict[str, list[RosterMember]](list)
    for member in members:
        if member.phone:
            reached[normalise_phone(member.phone) or member.phone].append(member)
        if member.email:
            reached[_mailbox(member.email)].append(member)
    groups = {tuple(row.id for row in group): group for group in reached.values() if group[1:]}
    return sorted(groups.values(), key=len, reverse=True)


def _mailbox(address: str) -> str:
    """Normalises an e-mail address by dropping any `+tag` and, for Gmail, the dots."""
    name, _, host = address.casefold().rpartition("@")
    name = name.partition("+")[0]
    return f"{name.replace('.', '')}@{GMAIL[0]}" if host in GMAIL else f"{name}@{host}"


def describe_change(change: Change) -> str:
    """Describes a roster change in a phrase that never includes a phone number or address."""
    member = change.member
    before = change.before or change.member
    old = before.standing.model_dump()
    new = member.standing.model_dump()
    how = join((STANDING_CHANGES[name, new[name]] for name in new if old[name] != new[name]), ", ")
    return phrase(
        f"committee_register.change_{change.kind}", name=member.name, before=before.name, how=how
    )


def listed(parts: Iterable[str], sep: str = "; ") -> str:
    """Joins the first few distinct parts, and adds how many more there are."""
    unique = list(dict.fromkeys(parts))
    more = len(unique) - MAX_LISTED
    rest = phrase("committee_register.more", count=more) if more > 0 else ""
    return join([join(unique[:MAX_LISTED], sep), rest], "")
