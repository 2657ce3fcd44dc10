"""Finds the changes of the roster that a cell's votes have proposed and nobody has answered.

They are read from the logs of ended sessions and have no table of their own.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from server.accounts.people import queries as roster_queries
from server.accounts.people.members import LEADERS
from server.accounts.people.tables import ChangeKind
from server.base.names import canonical_spelling
from server.base.times import VIETNAM
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.open_tasks import event_of
from server.meeting.followup.queries import EndedSessionEntry
from server.notebook.roster.models import RosterProposal
from server.session.log.events import CountAnnounced, MotionProposed, VoteAnnounced
from server.store.accounts import people
from server.store.database import Connection
from server.store.tables.people import MemberRow
from voting.decision import DecisionKind
from voting.matter import Purpose
from voting.paper import Verdict

# Older proposals lapse. Otherwise an upgrade would list every past vote as a proposal.
PROPOSAL_LIFETIME = timedelta(days=365)
_CHANGE_BY_DECISION: dict[str, ChangeKind] = {
    DecisionKind.ADMIT_MEMBER: "admission",
    DecisionKind.RECOGNISE_OFFICIAL: "official",
}
_CHANGE_BY_PURPOSE: dict[Purpose, ChangeKind] = {
    Purpose.SECRETARY: "secretary",
    Purpose.DEPUTY: "deputy",
    Purpose.REMOVAL: "removal",
    Purpose.STRIKE: "strike",
    Purpose.EXPULSION: "expulsion",
}


@dataclass(frozen=True, slots=True)
class _PassedVote:
    """A passed vote that calls for a change of the roster."""

    entry: EndedSessionEntry  # the log entry that announced the result
    motion: MotionProposed
    kind: ChangeKind
    pseudonym: str | None = None  # of the affected member, if the motion's matter names one

    @property
    def proposal_id(self) -> str:
        return f"{self.entry.session_id}.{self.motion.motion}"

    @property
    def day(self) -> date:
        return self.entry.opened_at.astimezone(VIETNAM).date()


def open_proposals(conn: Connection, cell_id: str, today: date) -> list[RosterProposal]:
    """Lists roster changes voted in sessions but not yet applied or dismissed, oldest first."""
    answered_ids = {change.proposal for change in roster_queries.changes(conn, cell_id)}
    votes = [
        vote
        for vote in _passed_votes(conn, cell_id)
        if today - vote.day <= PROPOSAL_LIFETIME and vote.proposal_id not in answered_ids
    ]
    if not votes:
        return []
    summoned_members = followup_queries.summoned_members(conn, cell_id)
    roster = {member.id: member for member in people.current_members(conn, cell_id)}
    leaders_by_role = _leaders_by_role(conn, cell_id, roster)
    proposals = []
    for vote in votes:
        member: MemberRow | None = None
        if vote.pseudonym:
            member_id, *_ = summoned_members[vote.entry.session_id, vote.pseudonym]
            member = roster.get(member_id)
            if member is None or not _still_applies(vote.kind, member, leaders_by_role):
                continue
        elif vote.kind == "official":
            member = _member_named_in(vote.motion.text, list(roster.values()))
        proposals.append(_build_proposal(vote, member, leaders_by_role))
    return proposals


def _leaders_by_role(
    conn: Connection, cell_id: str, roster: Mapping[str, MemberRow]
) -> dict[str, list[MemberRow]]:
    members_by_account = {member.account_id: member for member in roster.values()}
    leaders: dict[str, list[MemberRow]] = {}
    for role in LEADERS:
        account_ids = [account.id for account in people.holders(conn, role, cell_id)]
        leaders[role] = [
            members_by_account[id_] for id_ in account_ids if id_ in members_by_account
        ]
    return leaders


def _still_applies(
    kind: ChangeKind, member: MemberRow, leaders_by_role: Mapping[str, Sequence[MemberRow]]
) -> bool:
    """Returns whether the roster does not yet show this change to a current member."""
    if kind in ("strike", "expulsion"):
        return True
    if kind == "removal":
        return any(member in leaders for leaders in leaders_by_role.values())
    role = "secretary" if kind == "secretary" else "deputy"
    return member not in leaders_by_role[role]


def _build_proposal(
    vote: _PassedVote, member: MemberRow | None, leaders_by_role: Mapping[str, Sequence[MemberRow]]
) -> RosterProposal:
    is_at_congress = vote.entry.kind == "congress"
    replaces_leaders = vote.kind == "secretary" or (vote.kind == "deputy" and is_at_congress)
    outgoing_leaders = leaders_by_role[vote.kind] if replaces_leaders else ()
    return RosterProposal(
        id=vote.proposal_id,
        kind=vote.kind,
        session_id=vote.entry.session_id,
        voted_on=vote.day,
        text=vote.motion.text,
        member_id=member.id if member else None,
        name=member.name if member else "",
        replaces=[leader.name for leader in outgoing_leaders],
    )


def _passed_votes(conn: Connection, cell_id: str) -> Iterator[_PassedVote]:
    """Yields the passed votes of the cell's ended sessions that change the roster."""
    motions: dict[tuple[str, str], MotionProposed] = {}  # by session id and motion id
    types = ("motion-proposed", "vote-announced", "count-announced")
    for entry in followup_queries.log_entries(conn, cell_id, types):
        event = event_of(entry)
        if isinstance(event, MotionProposed):
            motions[entry.session_id, event.motion] = event
        elif isinstance(event, VoteAnnounced | CountAnnounced) and event.passed:
            motion = motions.get((entry.session_id, event.motion))
            if motion is not None and (vote := _roster_vote(entry, motion, event)):
                yield vote


def _roster_vote(
    entry: EndedSessionEntry, motion: MotionProposed, result: VoteAnnounced | CountAnnounced
) -> _PassedVote | None:
    """Returns the roster change that a passed motion calls for, or None if it calls for none."""
    if kind := _CHANGE_BY_DECISION.get(motion.decision):
        return _PassedVote(entry, motion, kind)
    if not motion.matter:
        return None
    kind = _CHANGE_BY_PURPOSE.get(motion.matter.purpose)
    if kind is None:
        return None
    pseudonyms = motion.matter.names
    if kind in LEADERS and isinstance(result, CountAnnounced):
        candidates = zip(pseudonyms, result.verdicts, strict=False)
        pseudonyms = tuple(name for name, verdict in candidates if verdict == Verdict.ELECTED)
    return _PassedVote(entry, motion, kind, pseudonyms[0]) if pseudonyms else None


def _member_named_in(text: str, members: Sequence[MemberRow]) -> MemberRow | None:
    """Returns the probationary member fully named in the text, if there is exactly one."""
    words = canonical_spelling(re.sub(r"[.,;:()“”]", " ", text))
    matches = [
        member
        for member in members
        if member.kind == "probationary"
        and re.search(rf"\b{re.escape(canonical_spelling(member.name))}\b", words)
    ]
    return matches[0] if len(matches) == 1 else None
