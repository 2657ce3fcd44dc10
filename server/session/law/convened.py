"""Validates the convening of a session, and changes made to it before it opens."""

from datetime import date, datetime, timedelta

from server.base.months import fitting_month
from server.base.texts import say
from server.base.times import VIETNAM, from_text
from server.session.law.context import Events
from server.session.law.kinds import require_fit_kind
from server.session.law.refusal import Unlawful
from server.session.law.standing import current_eligibility, require_enough_members
from server.session.log import events
from server.session.log.fold_people import amended
from server.session.log.stages import ENDED, GATHERING, Stage
from server.session.log.state import State, standing
from voting.electorate import can_decide, official_members
from voting.guidance import replaced_keys
from voting.kinds import held_under
from voting.rules import RuleSet, rules_of_log


def require_convenable(convened: events.Convened, now: datetime) -> None:
    """Raises Unlawful unless roster, online eligibility, permit and attachments allow convening."""
    ids = [line.id for line in convened.roster]
    rules = held_under(rules_of_log(convened.rules), convened.kind, convened.mode)
    known = convened.chair in ids and (convened.deputy is None or convened.deputy in ids)
    once = len(ids) == len(set(ids)) == len({line.member_id for line in convened.roster})
    if not once or not known or rules.version != convened.rule_version:
        raise Unlawful("roster_invalid")
    standings = [standing(line) for line in convened.roster]
    if not can_decide(standings, rules):
        needed = rules.number("cell.min_official_members")
        raise Unlawful("cell_too_small", official=official_members(standings, rules), needed=needed)
    require_fit_kind(convened, rules)
    if not convened.eligibility.eligible and not convened.one_room:
        raise Unlawful("not_eligible", sentence=convened.eligibility.sentence)
    starts_at = from_text(convened.starts_at)
    permit = convened.authorisation
    require_fit_month(convened.month, starts_at)
    if rules.flag("online.authorisation_required"):
        if date.fromisoformat(permit.valid_until) < now.astimezone(VIETNAM).date():
            raise Unlawful("authorisation_expired", number=permit.number)
        if date.fromisoformat(permit.date) > starts_at.astimezone(VIETNAM).date():
            raise Unlawful("authorisation_later", number=permit.number)
    for attachment in convened.documents:
        late = needs_late_reason(rules, starts_at, from_text(attachment.uploaded_at))
        if late and not attachment.late_reason:
            raise Unlawful("document_late", name=attachment.name)


def require_fit_month(month: str | None, starts_at: datetime) -> None:
    if month != fitting_month(month, starts_at):
        raise Unlawful("month_unfit")


def needs_late_reason(rules: RuleSet, starts_at: datetime, uploaded_at: datetime) -> bool:
    """Whether a document came later than the rules' lead time before the session."""
    return uploaded_at > starts_at - timedelta(days=rules.number("materials.lead_days"))


def reschedule(state: State, actor: str, to: events.Rescheduled, now: datetime) -> Events:
    """Changes the time or place, and with them the month or title.

    Refused once people gather: the chair then adjourns. The caller checks eligibility,
    authorisation and rules for the new day.
    """
    require_leader(state, actor)
    if state.stage is not Stage.CONVENED:
        require_before_opening(state)
        raise Unlawful("gathered_already")
    if from_text(to.starts_at) <= now:
        raise Unlawful("rescheduled_to_the_past")
    same = (from_text(to.starts_at), to.place) == (state.starts_at, state.place)
    if (to.month or to.title) and not state.convened.under_law(4):
        raise Unlawful("heading_fixed")
    if to.rules and not state.convened.under_law(4) and replaced_keys(rules_of_log(to.rules)):
        raise Unlawful("guidance_changed")
    if to.month and state.convened.round:
        raise Unlawful("month_unfit")
    if (to.month or to.title) and same:
        raise Unlawful("heading_without_move")
    require_fit_month(to.month or state.convened.month, from_text(to.starts_at))
    return [] if same else [to]


def cancel(state: State, actor: str, reason: str) -> Events:
    """Returns the event that cancels a session before its opening."""
    require_leader(state, actor)
    require_before_opening(state)
    return [events.Abandoned(reason)]


def add_document(
    state: State, actor: str, document: events.DocumentLine, replaces: str | None, reason: str
) -> Events:
    """Returns the events that add an attachment and withdraw the one it replaces, if any."""
    require_leader(state, actor)
    require_before_opening(state)
    if any(known.id == document.id for known in state.documents):
        return []
    added: Events = [events.DocumentAdded(document, actor)]
    if replaces is None:
        return added
    return [*added, events.DocumentWithdrawn(_document(state, replaces), reason, document.id)]


def withdraw_document(state: State, actor: str, document_id: str, reason: str) -> Events:
    require_leader(state, actor)
    require_before_opening(state)
    if any(withdrawal.document.id == document_id for withdrawal in state.withdrawn):
        return []
    return [events.DocumentWithdrawn(_document(state, document_id), reason, None)]


def _document(state: State, document_id: str) -> events.DocumentLine:
    for document in state.documents:
        if document.id == document_id:
            return document
    raise Unlawful("document_unknown")


def require_leader(state: State, actor: str) -> None:
    if actor != events.CONVENER and state.members[actor].is_excluded:
        raise Unlawful("not_participant")


def require_before_opening(state: State) -> None:
    stage = say(f"session.stage.{state.stage}")
    if state.stage in ENDED:
        raise Unlawful("ended", stage=stage)
    if state.stage not in GATHERING:
        raise Unlawful("opened_already", stage=stage)


def amend_summons(state: State, actor: str, event: events.SummonsAmended) -> Events:
    """Validates an amended roster and returns its event; none if unchanged. Raises Unlawful."""
    require_before_opening(state)
    convened = state.convened
    same = (convened.chair, convened.deputy, set(convened.roster))
    if same == (event.chair, event.deputy, set(event.roster)):
        return []
    _require_same_pseudonyms(state, event)
    after = amended(state, event, actor, state.time)
    author = after.member(actor)
    if (author is None or author.is_excluded) and (actor, convened.kind) != (
        events.CONVENER,
        "group",
    ):
        raise Unlawful("not_participant")
    if after.members[event.chair].is_excluded or not event.reason.strip():
        raise Unlawful("roster_invalid")
    require_enough_members(after)
    require_fit_kind(after.convened, after.rules)
    actual = current_eligibility(after)
    logged = event.eligibility
    if not actual.eligible and not convened.one_room:
        raise Unlawful("not_eligible", sentence=actual.sentence_vi)
    counted = (actual.denominator, actual.cannot_meet, actual.arithmetic.needed, actual.eligible)
    if counted != (logged.denominator, logged.cannot_meet, logged.needed, logged.eligible):
        raise Unlawful("roster_invalid")
    return [event]


def _require_same_pseudonyms(state: State, event: events.SummonsAmended) -> None:
    """Raises Unlawful if a member is listed twice or a pseudonym passes to another member."""
    listed = {line.id: line.member_id for line in event.roster}
    known = {p: member.line.member_id for p, member in {**state.former, **state.members}.items()}
    everybody = known | listed
    once = len(listed) == len(event.roster) and len(set(everybody.values())) == len(everybody)
    kept = known.items() <= everybody.items()
    if not (once and kept and {event.chair, event.deputy or event.chair} <= listed.keys()):
        raise Unlawful("roster_invalid")
