"""Who is summoned to a session of the cell's committee or of a party group.

It also checks the rules on how often a cell may meet by groups.
"""

from collections.abc import Sequence

from server.base.errors import BadInput
from server.base.months import month_number
from server.base.texts import say
from server.meeting.convening.models import SessionBody
from server.store.accounts import people
from server.store.accounts.people import MemberWithFactor
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession
from server.store.tables.people import RoleRow
from voting.kinds import PARTIAL
from voting.ruleset import RuleSet


def validate_participants(conn: Connection, cell_id: str, body: SessionBody) -> list[str]:
    """Returns a committee or group session's participant ids. Raises BadInput for outsiders."""
    if body.kind not in PARTIAL:
        return []
    if not set(body.participants) <= {row.id for row in people.current_members(conn, cell_id)}:
        raise BadInput("participant_unknown")
    return list(dict.fromkeys(body.participants))


def participating_members(
    session: CellSession, members: Sequence[MemberWithFactor], roles: Sequence[RoleRow]
) -> list[MemberWithFactor]:
    """The members who take part in this kind of session.

    Secretary and deputy belong to the cell's committee without being named.
    """
    if session.kind not in PARTIAL or session.is_round_draft:
        return list(members)
    leading = {
        grant.account_id
        for grant in roles
        if session.kind == "committee"
        and grant.role in ("secretary", "deputy")
        and grant.cell_id == session.cell_id
    }
    participants = session.participants
    return [row for row in members if row.id in participants or row.account_id in leading]


def group_months(conn: Connection, session: CellSession) -> frozenset[int]:
    """Returns the other months of that year in which the cell meets in party groups."""
    if session.kind != "group":
        return frozenset()
    session_month = month_number(session.month)
    group_sessions = store.other_sessions(conn, session, ["group"])
    months = {month_number(other.month) for other in group_sessions} - {session_month}
    return frozenset(month % 12 + 1 for month in months if month // 12 == session_month // 12)


def group_rule_violations(members: int, months: frozenset[int], rules: RuleSet) -> list[str]:
    violations = []
    if members < (least := rules.number("eligibility.party_group_min_members")):
        violations.append(
            say("session.refused.too_few_for_groups.reason", members=members, needed=least)
        )
    if len(months) >= (most := rules.number("eligibility.party_group_max_per_year")):
        month_list = ", ".join(map(str, sorted(months)))
        violations.append(say("course.groups_too_often", most=most, months=month_list))
    return violations
