"""Kinds of session, and how each modifies the rules of a monthly session."""

from dataclasses import replace
from typing import Final, Literal

from voting.ruleset import RuleSet, RuleValue

SessionKind = Literal[
    "monthly",
    "thematic",
    "monthly_thematic",  # one after the other in one sitting
    "extraordinary",
    "congress",  # đại hội đảng viên
    "committee",  # chi ủy; secretary and deputy where there is none
    "group",  # tổ đảng
    "review",  # the yearly review: kiểm điểm, đánh giá, xếp loại
]
# No draft can have this kind, so a session never becomes a rehearsal.
LoggedKind = Literal[SessionKind, "rehearsal"]
REHEARSAL: Final = "rehearsal"
ONE_ROOM = "in_room"  # the mode of a session without remote members

REGULAR = frozenset({"monthly", "monthly_thematic"})
THEMATIC = frozenset({"thematic", "monthly_thematic"})
PARTIAL = frozenset({"committee", "group"})  # only some of the cell are summoned
MONTHLY = REGULAR | {"group"}  # these have a least length and a score

_REHEARSED: dict[str, RuleValue] = {
    "recording.required": False,
    "words.recognised": False,
    "online.authorisation_required": False,
    "online.secret_ballot_allowed": False,  # it needs the committee, which hears of no rehearsal
    "cell.min_official_members": 1,
    "quorum.roll_call_half": False,
    "quorum.attendance_floor": None,
    "decision.ordinary.base": "present",
}


def held_under(rules: RuleSet, kind: str, mode: str) -> RuleSet:
    """Returns the rules adjusted for a session's kind and mode, under the same version."""
    values = dict(_REHEARSED) if kind == REHEARSAL else {}
    if mode == ONE_ROOM:
        values |= {"recording.required": False, "online.authorisation_required": False}
    if kind == "congress":
        values["base.clause_e_ordinary"] = True
    if kind == "congress" or kind in PARTIAL:
        values["quorum.of_summoned"] = rules.rule(f"kind.{kind}.quorum").value
    if kind in PARTIAL:
        values["cell.min_official_members"] = rules.number("kind.part_min_members")
    if not values:
        return rules
    entries = (replace(rule, value=values.get(rule.key, rule.value)) for rule in rules.entries)
    return replace(rules, entries=tuple(entries))


def may_decide(kind: str, decision: str, rules: RuleSet) -> bool:
    """Whether this kind of session may take a decision; a cell's subgroups may take only some."""
    return kind not in PARTIAL or decision in rules.names("kind.part_decisions")


def least_minutes(kind: str, rules: RuleSet) -> int:
    """Returns the minimum length of this kind of session in minutes; 0 if there is none."""
    if kind == "monthly_thematic":
        return rules.number("session.min_minutes_with_theme")
    return rules.number("session.min_minutes") if kind in MONTHLY else 0
