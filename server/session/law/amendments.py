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
    """Validates an amended roster and returns its event; none if unchanged. Raises Unlawful."""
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
    actual, logged = current_eligibility(after), event.eligibility
    if not actual.eligible and not convened.one_room:
        raise Unlawful("not_eligible", sentence=actual.sentence_vi)
    counted = (actual.denominator, actual.cannot_meet, actual.arithmetic.needed, actual.eligible)
    if counted != (logged.denominator, logged.cannot_meet, logged.needed, logged.eligible):
        raise Unlawful("roster_invalid")
    return [event]


def _require_same_pseudonyms(state: State, event: e.SummonsAmended) -> None:
    """Raises Unlawful if a member is listed twice or a pseudonym passes to another member."""
    listed = {line.id: line.member_id for line in event.roster}
    known = {p: member.line.member_id for p, member in {**state.former, **state.members}.items()}
    everybody = known | listed
    once = len(listed) == len(event.roster) and len(set(everybody.values())) == len(everybody)
    kept = known.items() <= everybody.items()
    if not (once and kept and {event.chair, event.deputy or event.chair} <= listed.keys()):
        raise Unlawful("roster_invalid")
