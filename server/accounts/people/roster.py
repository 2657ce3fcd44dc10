"""A cell's roster order, its members' standings and its eligibility to meet online."""

from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import date

from server.accounts.people.models import EligibilityRow, EligibilityView
from server.accounts.people.rules_view import format_value
from server.base.names import name_order
from server.base.texts import say
from server.store.tables.people import MemberRow, RoleRow
from voting.electorate import Category, MemberStanding
from voting.eligibility import (
    Circumstance,
    Eligibility,
    MemberCircumstance,
    NotCounted,
    eligibility,
)
from voting.guidance import SHARE, online_test_source
from voting.rules import RuleSet

_TITLE_ORDER = {"secretary": 0, "deputy": 1}


def standing_of(row: MemberRow) -> MemberStanding:
    return MemberStanding(
        member=row.id,
        category=Category(row.kind),
        exempt=row.exempt,
        suspended=row.suspended,
        prosecuted=row.detained,
        temporary_elsewhere=row.temporary == "elsewhere",
        temporary_here=row.temporary == "here",
    )


def in_roster_order[M: MemberRow](rows: Iterable[M], roles: Iterable[RoleRow]) -> list[M]:
    """Sorts members: the secretary, the deputies, then the others by given name."""
    rank: dict[tuple[str | None, str | None], int] = {}
    for role in roles:
        if role.role in _TITLE_ORDER:
            rank[role.account_id, role.cell_id] = _TITLE_ORDER[role.role]

    def order(row: MemberRow) -> tuple[object, ...]:
        return (rank.get((row.account_id, row.cell_id), 2), name_order(row.name))

    return sorted(rows, key=order)


def cell_eligibility(rows: Iterable[MemberRow], rules: RuleSet, day: date) -> Eligibility:
    members = (MemberCircumstance(standing_of(r), Circumstance(r.circumstance)) for r in rows)
    return eligibility(members, rules, day)


def eligibility_view(rows: Sequence[MemberRow], rules: RuleSet, day: date) -> EligibilityView:
    """Returns the cell's eligibility to meet online for display, with a line per member."""
    outcome = cell_eligibility(rows, rules, day)
    exclusions = dict(outcome.excluded)
    cannot = set(outcome.cannot_meet_members)
    count = Counter(exclusions.values())
    # People whom the rule does not regard as members of this cell are left out of the total.
    outside = count[NotCounted.TEMPORARY_HERE] + count[NotCounted.PROBATIONARY]
    return EligibilityView(
        eligible=outcome.eligible,
        members=outcome.total - outside,
        exempt=count[NotCounted.EXEMPT],
        suspended=count[NotCounted.SUSPENDED],
        denominator=outcome.denominator,
        cannot_meet=outcome.cannot_meet,
        needed=outcome.arithmetic.needed,
        sentence=_eligibility_sentence(outcome),
        rows=[
            EligibilityRow(
                member_id=row.id,
                name=row.name,
                counted=row.id not in exclusions,
                cannot_meet=row.id in cannot,
                circumstance=Circumstance(row.circumstance),
                excluded_why=exclusions.get(row.id),
            )
            for row in rows
        ],
        rule_version=rules.version,
        share=format_value(SHARE, rules.text(SHARE)),
        source=online_test_source(rules),
    )


def _eligibility_sentence(outcome: Eligibility) -> str:
    return say(
        "people.eligible" if outcome.eligible else "people.not_eligible",
        cannot_meet=outcome.cannot_meet,
        denominator=outcome.denominator,
        needed=outcome.arithmetic.needed,
    )
