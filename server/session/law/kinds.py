"""Checks of what a session may discuss and decide, given its kind and whether it is online."""

from collections.abc import Iterable

from server.base.texts import say
from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from server.session.log.events import Convened
from server.session.log.events_convened import RoundLine
from server.session.log.state import State
from voting.decision import Content, DecisionKind, OnlineBar, bars_in
from voting.kinds import may_decide
from voting.ruleset import RuleSet


def content_bars(mode: str, contents: Iterable[str], rules: RuleSet) -> tuple[OnlineBar, ...]:
    """Returns the rules that forbid these agenda topics in this meeting mode, such as online."""
    return bars_in(mode, DecisionKind.ORDINARY, [Content(name) for name in contents], rules)


def kind_bars(kind: str, mode: str, rules: RuleSet) -> tuple[OnlineBar, ...]:
    return content_bars(mode, [Content.CONGRESS] if kind == "congress" else [], rules)


def require_fit_kind(convened: Convened, rules: RuleSet) -> None:
    declared = [name for item in convened.items for name in item.contents]
    declared += [name for attachment in convened.documents for name in attachment.contents]
    mode = convened.mode
    if bars := (*kind_bars(convened.kind, mode, rules), *content_bars(mode, declared, rules)):
        raise Unlawful("barred_online", why=bars[0].text_vi)
    least = rules.number("eligibility.party_group_min_members")
    if convened.kind == "group" and convened.cell_members < least:
        raise Unlawful("too_few_for_groups", members=convened.cell_members, needed=least)
    if convened.round and not _is_fit_round(convened, convened.round, least):
        raise Unlawful("roster_invalid")


def _is_fit_round(convened: Convened, line: RoundLine, least_members: int) -> bool:
    """Whether the round divides the cell, and the roster has nobody of another group."""
    ids = {group.id for group in line.groups}
    members = [member for group in line.groups for member in group.members]
    return (
        convened.kind == "group"
        and line.group in ids
        and len(ids) == len(line.groups) > 1
        and len(set(members)) == len(members) >= least_members
        and line.in_other_groups.isdisjoint(row.member_id for row in convened.roster)
    )


def draft_decision(state: State) -> DecisionKind:
    """The kind of a vote on a whole draft. In a round it is only the group's opinion."""
    return DecisionKind.ORDINARY if state.convened.round else DecisionKind.RESOLUTION


def require_competent(state: State, decision: str) -> None:
    kind = state.convened.kind
    if not may_decide(kind, decision, state.rules):
        raise Unlawful("for_the_whole_cell", kind=say(f"course.kind.{kind}"))


def require_remote_participation(context: CommandContext) -> None:
    if context.state.convened.one_room:
        raise Unlawful("one_room")
