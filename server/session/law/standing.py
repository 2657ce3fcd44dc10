"""Logs that a member was suspended, prosecuted or detained after the session was convened.

Changes to the cell's roster are not in the log, and a recount must know who could vote when.
"""

from server.base.times import VIETNAM
from server.session.law.context import CommandContext, Events, member_of
from server.session.law.refusal import Unlawful
from server.session.law.requests import NoteStanding
from server.session.log.events import StandingNoted
from server.session.log.state import State
from voting.electorate import can_decide, official_members
from voting.eligibility import Circumstance, Eligibility, MemberCircumstance, eligibility


def ready_to_note_standing(context: CommandContext) -> None:
    """Refuses a change of a member's status during a vote, as the electorate must stay fixed."""
    if motion := context.state.pending:
        raise Unlawful("standing_during_vote", number=context.state.items[motion.item].label)


def note_standing(context: CommandContext[NoteStanding]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    if body.person == context.state.chair:
        raise Unlawful("standing_of_chair", name=member.line.name)
    if body.standing == "as_convened":
        event = StandingNoted(body.person, body.standing, None, body.document.strip())
        return [event] if member.noted else []
    if body.since is None or body.since > context.now.astimezone(VIETNAM).date():
        raise Unlawful("standing_since_when", name=member.line.name)
    since = body.since.isoformat()
    event = StandingNoted(body.person, body.standing, since, body.document.strip())
    as_convened = member.noted is None and getattr(member.standing, body.standing)
    return [] if as_convened or member.noted == event else [event]


def require_fit_cell(state: State) -> None:
    """Raises Unlawful if suspensions since convening leave the cell too small or ineligible."""
    if all(member.noted is None for member in state.members.values()):
        return
    require_enough_members(state)
    if state.convened.one_room:
        return
    current = current_eligibility(state)
    if not current.eligible:
        raise Unlawful("not_eligible", sentence=current.sentence_vi)


def current_eligibility(state: State) -> Eligibility:
    people = [
        MemberCircumstance(member.standing, Circumstance(member.line.circumstance))
        for member in state.members.values()
    ]
    return eligibility(people, state.rules, state.starts_at.astimezone(VIETNAM).date())


def require_enough_members(state: State) -> None:
    standings = [member.standing for member in state.members.values()]
    if not can_decide(standings, state.rules):
        needed = state.rules.number("cell.min_official_members")
        official = official_members(standings, state.rules)
        raise Unlawful("cell_too_small", official=official, needed=needed)
