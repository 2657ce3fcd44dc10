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
    are_leaders_listed = convened.chair in ids and (
        convened.deputy is None or convened.deputy in ids
    )
    are_ids_unique = len(ids) == len(set(ids)) == len({line.member_id for line in convened.roster})
    if not are_ids_unique or not are_leaders_listed or rules.version != convened.rule_version:
        raise Unlawful("roster_invalid")
    standings = [standing(line) for line in convened.roster]
    if not can_decide(standings, rules):
        minimum_members = rules.number("cell.min_official_members")
        raise Unlawful(
            "cell_too_small", official=official_members(standings, rules), needed=minimum_members
        )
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
        is_late = needs_late_reason(rules, starts_at, from_text(attachment.uploaded_at))
        if is_late and not attachment.late_reason:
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
    is_unmoved = (from_text(to.starts_at), to.place) == (state.starts_at, state.place)
    # From law 4 on, rescheduling may also change the month or the title.
    if (to.month or to.title) and not state.convened.under_law(4):
        raise Unlawful("heading_fixed")
    # Before law 4, a session could not be moved to rules that a later document has changed.
    if to.rules and not state.convened.under_law(4) and replaced_keys(rules_of_log(to.rules)):
        raise Unlawful("guidance_changed")
    if to.month and state.convened.round:
        raise Unlawful("month_unfit")
    if (to.month or to.title) and is_unmoved:
        raise Unlawful("heading_without_move")
    require_fit_month(to.month or state.convened.month, from_text(to.starts_at))
    return [] if is_unmoved else [to]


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
    if any(attachment.id == document.id for attachment in state.documents):
        return []
    addition_events: Events = [events.DocumentAdded(document, actor)]
    if replaces is None:
        return addition_events
    return [
        *addition_events,
        events.DocumentWithdrawn(_document(state, replaces), reason, document.id),
    ]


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
    convening = state.convened
    current_summons = (convening.chair, convening.deputy, set(convening.roster))
    if current_summons == (event.chair, event.deputy, set(event.roster)):
        return []
    _require_same_pseudonyms(state, event)
    new_state = amended(state, event, actor, state.time)
    author = new_state.member(actor)
    is_group_convener = actor == events.CONVENER and convening.kind == "group"
    if (author is None or author.is_excluded) and not is_group_convener:
        raise Unlawful("not_participant")
    if new_state.members[event.chair].is_excluded or not event.reason.strip():
        raise Unlawful("roster_invalid")
    require_enough_members(new_state)
    require_fit_kind(new_state.convened, new_state.rules)
    actual_eligibility = current_eligibility(new_state)
    logged_eligibility = event.eligibility
    if not actual_eligibility.eligible and not convening.one_room:
        raise Unlawful("not_eligible", sentence=actual_eligibility.sentence_vi)
    actual_figures = (
        actual_eligibility.denominator,
        actual_eligibility.cannot_meet,
        actual_eligibility.arithmetic.needed,
        actual_eligibility.eligible,
    )
    if actual_figures != (
        logged_eligibility.denominator,
        logged_eligibility.cannot_meet,
        logged_eligibility.needed,
        logged_eligibility.eligible,
    ):
        raise Unlawful("roster_invalid")
    return [event]


def _require_same_pseudonyms(state: State, event: events.SummonsAmended) -> None:
    """Raises Unlawful if a member is listed twice or a pseudonym passes to another member."""
    listed_members = {line.id: line.member_id for line in event.roster}
    known_members = {
        p: member.line.member_id for p, member in {**state.former, **state.members}.items()
    }
    all_members = known_members | listed_members
    are_ids_unique = len(listed_members) == len(event.roster) and len(
        set(all_members.values())
    ) == len(all_members)
    are_pseudonyms_kept = known_members.items() <= all_members.items()
    if not (
        are_ids_unique
        and are_pseudonyms_kept
        and {event.chair, event.deputy or event.chair} <= listed_members.keys()
    ):
        raise Unlawful("roster_invalid")
