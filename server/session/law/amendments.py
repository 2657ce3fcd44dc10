"""Session law for amending the summons between the convening and the opening."""

from server.session.law.case import Events
from server.session.law.convened import require_before_opening
from server.session.law.kinds import require_fit_kind
from server.session.law.refusal import Unlawful
from server.session.law.standing import current_eligibility, require_enough_members
from server.session.log import events as e
from server.session.log.fold_amendments import amended
from server.session.log.state import State


def amend_summons(state: State, actor: str, event: e.SummonsAmended) -> Events:
    """Nothing if the roster is the same. Raises Unlawful if it could not be convened so."""
    require_before_opening(state)
    convened = state.convened
    same = (convened.chair, convened.deputy, set(convened.roster))
    if same == (event.chair, event.deputy, set(event.roster)):
        return []
    _require_same_pseudonyms(state, event)
    after = amended(state, event, actor, state.time)
    author = after.member(actor)
    if (author is None or author.is_excluded) and (actor, convened.kind) != (e.CONVENER, "group"):
        raise Unlawful("not_participant")
    if after.members[event.chair].is_excluded or not event.reason.strip():
        raise Unlawful("roster_invalid")
    require_enough_members(after)
    require_fit_kind(after.convened, after.rules)
    found, logged = current_eligibility(after), event.eligibility
    if not found.eligible and not convened.one_room:
        raise Unlawful("not_eligible", sentence=found.sentence_vi)
    counted = (found.denominator, found.cannot_meet, found.arithmetic.needed, found.eligible)
    if counted != (logged.denominator, logged.cannot_meet, logged.needed, logged.eligible):
        raise Unlawful("roster_invalid")
    return [event]


def _require_same_pseudonyms(state: State, event: e.SummonsAmended) -> None:
    """Each member stands once on the roster, and a pseudonym never passes to another member."""
    named = {line.id: line.member_id for line in event.roster}
    known = {p: one.line.member_id for p, one in {**state.former, **state.members}.items()}
    everybody = known | named
    once = len(named) == len(event.roster) and len(set(everybody.values())) == len(everybody)
    kept = known.items() <= everybody.items()
    if not (once and kept and {event.chair, event.deputy or event.chair} <= named.keys()):
        raise Unlawful("roster_invalid")
