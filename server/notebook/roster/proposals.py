"""Finds the changes of the roster that a cell's votes have proposed and nobody has answered.

They are read from the logs of ended sessions and have no table of their own.
"""

import re
from collections.abc import Iterator, Sequence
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

LAPSES = timedelta(days=365)  # older proposals lapse, or an upgrade would list all past votes
_BY_DECISION: dict[str, ChangeKind] = {
    DecisionKind.ADMIT_MEMBER: "admission",
    DecisionKind.RECOGNISE_OFFICIAL: "official",
}
_BY_PURPOSE: dict[Purpose, ChangeKind] = {
    Purpose.SECRETARY: "secretary",
    Purpose.DEPUTY: "deputy",
    Purpose.REMOVAL: "removal",
    Purpose.STRIKE: "strike",
    Purpose.EXPULSION: "expulsion",
}


def open_proposals(conn: Connection, cell_id: str, today: date) -> list[RosterProposal]:
    """Lists roster changes voted in sessions but not yet applied or dismissed, oldest first."""
    answered = roster_queries.changes(conn, cell_id)
    votes = [
        vote
        for vote in _passed_votes(conn, cell_id)
        if today - _day(vote[0]) <= LAPSES
        and _id(vote[0], vote[1]) not in {change.proposal for change in answered}
    ]
    if not votes:
        return []
    summoned = followup_queries.summoned_members(conn, cell_id)
    roster = {member.id: member for member in people.current_members(conn, cell_id)}
    accounts = {member.account_id: member for member in roster.values()}
    holders = {
        role: [
            accounts[row.id] for row in people.holders(conn, role, cell_id) if row.id in accounts
        ]
        for role in LEADERS
    }
    proposals = []
    for row, motion, kind, person in votes:
        member: MemberRow | None
        if person:
            member = roster.get(summoned[row.session_id, person][0])
            applies = kind in ("strike", "expulsion") or (
                any(member in leaders for leaders in holders.values())
                if kind == "removal"
                else member not in holders["secretary" if kind == "secretary" else "deputy"]
            )
            if member is None or not applies:
                continue
        else:
            member = _named_in(motion.text, list(roster.values())) if kind == "official" else None
        outgoing: list[MemberRow] = []
        if kind == "secretary" or (kind == "deputy" and row.kind == "congress"):
            outgoing += holders[kind]
        proposals.append(
            RosterProposal(
                id=_id(row, motion),
                kind=kind,
                session_id=row.session_id,
                voted_on=_day(row),
                text=motion.text,
                member_id=member.id if member else None,
                name=member.name if member else "",
                replaces=[leader.name for leader in outgoing],
            )
        )
    return proposals


def _passed_votes(
    conn: Connection, cell_id: str
) -> Iterator[tuple[EndedSessionEntry, MotionProposed, ChangeKind, str]]:
    """Yields passed votes that change the roster, with the affected member's pseudonym, if any."""
    motions: dict[tuple[str, str], MotionProposed] = {}
    types = ("motion-proposed", "vote-announced", "count-announced")
    for row in followup_queries.log_entries(conn, cell_id, types):
        event = event_of(row)
        if isinstance(event, MotionProposed):
            motions[row.session_id, event.motion] = event
        elif isinstance(event, VoteAnnounced | CountAnnounced) and event.passed:
            if (motion := motions.get((row.session_id, event.motion))) is None:
                continue
            if kind := _BY_DECISION.get(motion.decision):
                yield row, motion, kind, ""
            elif motion.matter and (kind := _BY_PURPOSE.get(motion.matter.purpose)):
                names = motion.matter.names
                if kind in LEADERS and isinstance(event, CountAnnounced):
                    rows = zip(names, event.verdicts, strict=False)
                    names = tuple(name for name, verdict in rows if verdict == Verdict.ELECTED)
                if names:
                    yield row, motion, kind, names[0]


def _named_in(text: str, members: Sequence[MemberRow]) -> MemberRow | None:
    """Returns the probationary member fully named in the text, if there is exactly one."""
    words = canonical_spelling(re.sub(r"[.,;:()“”]", " ", text))
    named = [
        member
        for member in members
        if member.kind == "probationary"
        and re.search(rf"\b{re.escape(canonical_spelling(member.name))}\b", words)
    ]
    return named[0] if len(named) == 1 else None


def _id(row: EndedSessionEntry, motion: MotionProposed) -> str:
    return f"{row.session_id}.{motion.motion}"


def _day(row: EndedSessionEntry) -> date:
    return row.opened_at.astimezone(VIETNAM).date()
