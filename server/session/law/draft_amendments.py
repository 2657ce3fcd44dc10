"""Session commands to propose, accept and set aside amendments, and to answer comments."""

from dataclasses import replace

from server.session.law.context import (
    CommandContext,
    Events,
    RequiredRole,
    check_role,
    present_member,
)
from server.session.law.draft_requests import (
    AmendmentCommand,
    AnswerComment,
    ProposeAmendment,
    RestorePart,
)
from server.session.law.draft_text import require_fit_text
from server.session.law.drafts import (
    amendment_of,
    changeable_draft,
    checked_revision,
    has_changeable_draft,
    require_open,
    require_version,
)
from server.session.law.refusal import Unlawful
from server.session.log.drafts import CommentFate, Draft, DraftAmendment
from server.session.log.events import (
    AmendmentProposed,
    AmendmentSetAside,
    AmendmentWithdrawn,
    CommentAnswered,
)
from server.session.log.fold_drafts import proposed_amendment
from server.session.log.resolution import ResolutionText, lineages
from server.session.log.resolution_labels import parse_label, readings, split_label
from server.session.log.resolution_tree import branch
from server.session.log.state import State

MAX_OPEN = 5  # of one member, to one draft
MAX_PROPOSED = 20  # likewise, including those no longer open
MAX_IN_SESSION = 200  # the minutes quote each


def propose_amendment(context: CommandContext[ProposeAmendment]) -> Events:
    body = context.body
    state = context.state
    person = body.person or context.actor
    if person != context.actor:
        check_role(RequiredRole.CHAIR_OR_SECRETARY, context)
    present_member(state, person if body.comment is None else context.actor)
    draft = changeable_draft(state, body.item)
    if body.comment is not None:
        _answerable_fate(draft, body.comment)
        comment = context.facts.comments.get(body.comment)
        if comment is None or comment.person != person or person not in state.members:
            raise Unlawful("comment_of_another")
    _require_part_as_seen(draft, body)
    if body.action != "delete" and not body.text:
        raise Unlawful("text_missing")
    number = sum(len(other.amendments) for other in state.drafts.values()) + 1
    if number > MAX_IN_SESSION:
        raise Unlawful("amendments_full", most=MAX_IN_SESSION)
    event = AmendmentProposed(
        id=f"a{number}",
        item=body.item,
        version=draft.current.number,
        person=person,
        action=body.action,
        part=body.part,
        text="" if body.action == "delete" else body.text,
        comment=body.comment,
        cell=body.cell if body.action == "change" else None,
    )
    if body.action == "add" and draft.current.text.is_tree:
        event = _place_by_mark(draft.current.text, replace(event, inside=body.inside or None))
    amendment = proposed_amendment(draft, event, context.actor, context.now)
    if amendment.new == amendment.old:
        raise Unlawful("amendment_changes_nothing")
    require_fit_text(draft.amended(amendment))
    own_amendments = [other for other in draft.amendments if other.person == person]
    open_amendments = [other for other in own_amendments if other.fate == "open"]
    if body.comment is None and _content(amendment) in map(_content, open_amendments):
        return []  # the member and the session secretary both entered it
    if len(own_amendments) >= MAX_PROPOSED:
        raise Unlawful("amendments_too_many", most=MAX_PROPOSED, name=state.name(person))
    if len(open_amendments) >= MAX_OPEN:
        raise Unlawful("amendments_waiting", most=MAX_OPEN, name=state.name(person))
    return [event]


def _require_part_as_seen(draft: Draft, body: ProposeAmendment) -> None:
    """Raises Unlawful if the part to amend has changed since the version the member saw."""
    if not 1 <= body.version <= draft.current.number:
        raise Unlawful("draft_part_changed")
    if body.action == "add" and body.part is None:
        return
    text = draft.current.text
    seen_text = draft.text_of(body.version)
    if (part := text.part(body.part)) is None:
        raise Unlawful("draft_part_changed")
    # An addition depends on no existing words, a change on the part's own words, and a deletion on
    # the part's whole branch. None slices to the end.
    compared_count = {"add": 0, "change": 1, "delete": None}[body.action]
    current_wordings = [row.wording for row in branch(text, part.id)[:compared_count]]
    seen_wordings = [row.wording for row in branch(seen_text, part.id)[:compared_count]]
    if current_wordings != seen_wordings:
        raise Unlawful("draft_part_changed")
    cells = [(y, x) for y, row in enumerate(part.rows or ()) for x in range(len(row))]
    if body.action == "change" and (cells or body.cell) and body.cell not in cells:
        raise Unlawful("draft_cell_unknown")


def _place_by_mark(text: ResolutionText, event: AmendmentProposed) -> AmendmentProposed:
    """Puts words that begin with a mark, "c) …", into the nearest list that has such marks."""
    mark, words = split_label(event.text)
    label = parse_label(mark)
    lineage = lineages(text.parts).get(event.part or "", ())
    if label is None or split_label(words)[0]:
        return event
    children = [part for part in text.parts if part.parent == event.part][::-1]
    candidate_parts = children if event.inside else (*lineage[:1], *children, *lineage[1:])
    for part in candidate_parts:
        has_same_style = any(
            reading.style.level == label.style.level for reading in readings(part.label or "")
        )
        if has_same_style and part.kind != "section" and not part.footnote:
            return replace(event, part=part.id, text=words, inside=None)
    return event


def _content(amendment: DraftAmendment) -> tuple[object, ...]:
    old_part = amendment.old
    new_part = amendment.new
    replaced_parts = [(part.id, part.wording) for part in (old_part, *amendment.removes) if part]
    return replaced_parts, amendment.after, new_part and (new_part.text, new_part.parent)


def withdraw_amendment(context: CommandContext[AmendmentCommand]) -> Events:
    """Withdraws an amendment. Only its proposer may, or whoever entered it for them."""
    state = context.state
    draft, amendment = amendment_of(state, context.body.amendment)
    if context.actor != amendment.person:
        if context.actor != amendment.entered_by:
            raise Unlawful("amendment_of_another", name=state.name(amendment.person))
        check_role(RequiredRole.CHAIR_OR_SECRETARY, context)
    if amendment.fate == "withdrawn":
        return []
    require_open(amendment)
    changeable_draft(state, draft.item)
    return [AmendmentWithdrawn(amendment.id, amendment.person)]


def take_amendment(context: CommandContext[AmendmentCommand]) -> Events:
    draft, amendment = amendment_of(context.state, context.body.amendment)
    if draft.contains(amendment):
        return []
    changeable_draft(context.state, draft.item)
    require_applicable(draft, amendment)
    event = checked_revision(context.state, draft.item, draft.amended(amendment), "amended")
    return [replace(event, asked_by=amendment.person, amendment=amendment.id)]


def require_applicable(draft: Draft, amendment: DraftAmendment) -> None:
    """Raises Unlawful unless the amendment is open or set aside, and still fits the draft."""
    if amendment.fate != "set_aside":
        require_open(amendment)
    if not draft.applies(amendment):
        raise Unlawful("amendment_outdated")
    require_fit_text(draft.amended(amendment))


def set_aside_amendment(context: CommandContext[AmendmentCommand]) -> Events:
    draft, amendment = amendment_of(context.state, context.body.amendment)
    if amendment.fate == "set_aside":
        return []
    changeable_draft(context.state, draft.item)
    if amendment.fate in ("taken", "reworded"):
        return _take_out_events(context.state, draft, amendment)
    require_open(amendment)
    return [AmendmentSetAside(amendment.id)]


def _take_out_events(state: State, draft: Draft, amendment: DraftAmendment) -> Events:
    if amendment.taken_in is None or not draft.contains(amendment):
        raise Unlawful("draft_part_changed")
    restore_events = _restore_events(state, draft, amendment.part, amendment.taken_in - 1)
    if not restore_events:
        raise Unlawful("amendment_taken_elsewhere")
    return [AmendmentSetAside(amendment.id), *restore_events]


def restore_part(context: CommandContext[RestorePart]) -> Events:
    """Undoes the last change to a draft's paragraph, and sets aside the amendment behind it."""
    body = context.body
    draft = changeable_draft(context.state, body.item)
    require_version(context.state, draft, body.version)
    if (origin := draft.origin(body.part)) is None:
        return []
    amendment = draft.amendment(origin.amendment)
    if amendment and amendment.part == body.part and amendment.fate in ("taken", "reworded"):
        return _take_out_events(context.state, draft, amendment)
    return _restore_events(context.state, draft, body.part, origin.number - 1)


def restored_text(draft: Draft, part: str, version: int) -> ResolutionText:
    if not draft.restorable(part, version):
        raise Unlawful("draft_not_restorable")
    return draft.restored(part, version)


def _restore_events(state: State, draft: Draft, part: str, version: int) -> Events:
    if (text := restored_text(draft, part, version)) == draft.current.text:
        return []
    return [replace(checked_revision(state, draft.item, text, "restored"), part=part)]


def answer_comment(context: CommandContext[AnswerComment]) -> Events:
    body = context.body
    fate = _answerable_fate(changeable_draft(context.state, body.item), body.comment)
    return [] if fate == body.answer else [CommentAnswered(body.item, body.comment, body.answer)]


def _answerable_fate(draft: Draft, comment: str) -> CommentFate:
    """Returns a comment's fate. Raises Unlawful if it is unknown or has become an amendment."""
    fate = dict(draft.comments).get(comment)
    if fate is None or fate == "amendment":
        raise Unlawful("comment_is_amendment" if fate else "comment_unknown")
    return fate


def has_comment_to_handle(context: CommandContext) -> bool:
    has_comments = any(draft.comments for draft in context.state.drafts.values())
    return has_comments and has_changeable_draft(context)


def may_amend(context: CommandContext) -> bool:
    return context.state.members[context.actor].checked_in and has_changeable_draft(context)


def has_amendment_to_handle(context: CommandContext) -> bool:
    has_amendments = any(draft.amendments for draft in context.state.drafts.values())
    return has_amendments and has_changeable_draft(context)


def has_own_open_amendment(context: CommandContext) -> bool:
    open_amendments = (
        amendment for draft in context.state.drafts.values() for amendment in draft.open_amendments
    )
    return any(
        context.actor in (amendment.person, amendment.entered_by) for amendment in open_amendments
    ) and may_amend(context)
