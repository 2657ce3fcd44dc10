"""Validates new versions of a draft resolution, made by editing or by a vote's result."""

from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from server.session.law import draft_tasks, draft_text
from server.session.law.assignments import Reader
from server.session.law.context import CommandContext, Events, item_of, member_of
from server.session.law.convened import require_before_opening, require_leader
from server.session.law.draft_requests import EditDraft
from server.session.law.draft_text import require_fit_text, require_summoned
from server.session.law.kinds import draft_decision, require_competent
from server.session.law.motions import PLAIN
from server.session.law.opening import abbreviate_names
from server.session.law.refusal import Unlawful
from server.session.law.requests import ItemCommand
from server.session.log import events
from server.session.log.drafts import Draft, DraftAmendment
from server.session.log.resolution import EMPTY, ResolutionText, text_hash
from server.session.log.resolution_nesting import flattened, nested
from server.session.log.resolution_tree import branch, without_branch
from server.session.log.state import ItemStage, Motion, State
from server.session.minutes.phrases import amendment_place, place_of

MAX_VERSIONS = 200  # of one item's draft


def circulate(state: State, actor: str, item: str, text: ResolutionText | None) -> Events:
    """Publishes a draft version to members before the opening; `text=None` withdraws it.

    Returns no events if nothing changes. Raises Unlawful.
    """
    require_leader(state, actor)
    require_before_opening(state)
    draft = state.draft_of(item)
    text = text and _in_form_of_law(state, draft, text)
    if text == (draft and draft.current.text):
        return []
    if text is None:
        return [events.DraftWithdrawn(item)]
    require_draftable(state, item)
    require_summoned(state, text)
    return [checked_revision(state, item, text, "circulated")]


def _in_form_of_law(state: State, draft: Draft | None, text: ResolutionText) -> ResolutionText:
    """Converts a text to the form in which it is logged.

    It is a tree from law 3 on, and from law 6 on its tasks follow its points.
    """
    before = draft.current.text if draft else EMPTY
    draft_text.require_fit_counts(text)
    if state.convened.under_law(6):
        return next_text(before, text, draft_tasks.reader_of(state))
    text = draft_tasks.with_copies(text)
    draft_text.require_fit_size(text)
    return nested(text) if state.convened.under_law(3) else flattened(text)


def next_text(before: ResolutionText, typed: ResolutionText, reader: Reader) -> ResolutionText:
    """Returns an edited text as a tree whose tasks follow its points. Raises Unlawful."""
    text = draft_tasks.joined(typed, before)
    draft_text.require_fit_size(text)
    return draft_tasks.followed([before], nested(text), reader)


def edit_draft(context: CommandContext[EditDraft]) -> Events:
    body = context.body
    state = context.state
    require_draftable(state, body.item)
    draft = state.draft_of(body.item)
    text = _in_form_of_law(state, draft, body.text.to_text())
    if draft and draft.current.text == text:
        return []
    if draft or body.version:
        require_version(state, changeable_draft(state, body.item), body.version)
    require_summoned(state, text, known=draft.current.text.tasks if draft else ())
    asked_by = body.asked_by
    if asked_by:
        asked_by = member_of(state, asked_by).line.id
    if body.amendment is not None:
        amended_draft, amendment = amendment_of(state, body.amendment)
        require_open(amendment)
        if amended_draft is not draft:
            raise Unlawful("amendment_unknown")
        asked_by = amendment.person
    event = checked_revision(state, body.item, text, "edited")
    return [replace(event, asked_by=asked_by or None, reason=body.reason, amendment=body.amendment)]


def withdraw_draft(context: CommandContext[ItemCommand]) -> Events:
    return [events.DraftWithdrawn(changeable_draft(context.state, context.body.item).item)]


def require_draftable(state: State, item: str) -> None:
    """Raises Unlawful unless this agenda item may have a draft resolution."""
    target = item_of(state, item)
    number = target.label
    if target.line.secret:
        raise Unlawful("secret_words", number=number)
    if target.line.decision not in PLAIN:
        raise Unlawful("draft_item_unfit", number=number)
    if target.stage is ItemStage.DONE:
        raise Unlawful("draft_item_done", number=number)
    require_competent(state, draft_decision(state))


def has_draftable_item(context: CommandContext) -> bool:
    for item in context.state.items:
        with suppress(Unlawful):
            require_draftable(context.state, item)
            return True
    return False


def changeable_draft(state: State, item: str) -> Draft:
    """Returns the item's draft. Raises Unlawful if it is missing, under vote or adopted."""
    require_draftable(state, item)
    if (draft := state.draft_of(item)) is None:
        raise Unlawful("draft_missing", number=state.items[item].label)
    if draft.adopted_by is not None:
        raise Unlawful("draft_adopted", version=draft.current.number)
    if (pending := state.pending) and pending.draft and pending.item == item:
        raise Unlawful("draft_in_vote")
    return draft


def has_changeable_draft(context: CommandContext) -> bool:
    state = context.state
    pending = context.state.pending
    item_under_vote = pending.item if pending and pending.draft else None
    return any(
        not (draft.withdrawn or draft.adopted_by or item == item_under_vote)
        and state.items[item].stage is not ItemStage.DONE
        for item, draft in state.drafts.items()
    )


def require_version(state: State, draft: Draft, seen_version: int) -> None:
    """Raises Unlawful unless the sender saw the draft's current version."""
    if seen_version != (current := draft.current).number:
        name = state.name(current.by) or state.name(state.chair)
        raise Unlawful("draft_stale", version=current.number, name=name)


def amendment_of(state: State, amendment_id: str) -> tuple[Draft, DraftAmendment]:
    for draft in state.drafts.values():
        if amendment := draft.amendment(amendment_id):
            return draft, amendment
    raise Unlawful("amendment_unknown")


def require_open(amendment: DraftAmendment) -> None:
    if amendment.fate != "open":
        raise Unlawful("amendment_closed")


def checked_revision(
    state: State, item: str, text: ResolutionText, cause: events.RevisionCause
) -> events.DraftRevised:
    """Validates an edit made without a vote and returns its DraftRevised event."""
    require_revisable(state.drafts.get(item), text)
    return revision(state, item, text, cause)


def require_revisable(draft: Draft | None, text: ResolutionText) -> None:
    """Raises Unlawful if an edit exceeds a limit or overturns what a vote has settled."""
    require_fit_text(text)
    if draft is None:
        return
    if len(draft.versions) >= MAX_VERSIONS:
        raise Unlawful("draft_versions_too_many", most=MAX_VERSIONS)
    old_text = draft.current.text
    for part in sorted(draft.settled):
        if _meaning(text, part) != _meaning(old_text, part):
            place = place_of(old_text if old_text.part(part) else text, part)
            raise Unlawful("draft_part_settled", place=place)
    for change in draft.amendments:
        if (
            change.fate == "rejected"
            and _reads_as(change, text)
            and not _reads_as(change, old_text)
        ):
            raise Unlawful("draft_part_settled", place=amendment_place(draft, change))


def _meaning(text: ResolutionText, part_id: str) -> object:
    """A part's words, and the point that they complete. Its section may change."""
    part = text.part(part_id)
    parent = text.part(part.parent) if part else None
    return text.wording(part_id), parent.id if parent and parent.kind != "section" else None


def _reads_as(amendment: DraftAmendment, text: ResolutionText) -> bool:
    if amendment.new is None:
        return text.part(amendment.part) is None
    return any(part.text == amendment.new.text for part in text.parts)


def revision(
    state: State, item: str, text: ResolutionText, cause: events.RevisionCause
) -> events.DraftRevised:
    """Builds the entry for a draft's next version. A typed text comes from `_in_form_of_law`."""
    draft = state.drafts.get(item)
    old_text = draft.current.text if draft else EMPTY
    if draft and state.convened.under_law(6) and cause not in ("circulated", "edited"):
        versions = [version.text for version in draft.versions]
        text = draft_tasks.followed(versions, text, draft_tasks.reader_of(state))
    old_parts = set(old_text.parts)
    return events.DraftRevised(
        item=item,
        version=len(draft.versions) + 1 if draft else 1,
        hash=text_hash(text),
        cause=cause,
        title=text.title,
        order=tuple(part.id for part in text.parts),
        parts=tuple(part for part in text.parts if part not in old_parts),
        tasks=None if text.tasks == old_text.tasks else text.tasks,
    )


def require_askable(state: State, motion: Motion, now: datetime) -> None:
    """Raises Unlawful if a draft's motion is outdated, or amendments or tasks block its vote."""
    if motion.draft is None:
        return
    draft = state.drafts[motion.item]
    if not draft.may_be_asked(motion.draft):
        raise Unlawful("draft_motion_outdated")
    if not motion.draft.whole:
        return
    if open_amendments := draft.open_amendments:
        names = abbreviate_names(
            list(dict.fromkeys(state.name(change.person) for change in open_amendments))
        )
        raise Unlawful("amendments_open", count=len(open_amendments), names=names)
    draft_text.require_givable_tasks(state, draft.current.text, now)


def wording_warning(state: State, item: str, question: events.DraftQuestion) -> Unlawful | None:
    """Returns a warning if the draft text under vote needs a stricter kind of decision."""
    draft = state.drafts[item]
    text = draft.text_of(question.version)
    if not question.whole:
        amendment = draft.amendment(question.amendment)
        new_parts = (amendment.new,) if amendment and amendment.new else ()
        text = ResolutionText("", new_parts or branch(text, question.part or ""))
    return draft_text.wording_warning(state, text)


def result_events(state: State, motion: Motion, passed: bool) -> Events:
    """Returns the events that follow a vote on a draft: adopted tasks, or the revised text."""
    if (question := motion.draft) is None:
        return []
    if question.whole:
        if state.convened.round and state.convened.under_law(5):
            return []  # a party group's vote assigns no task
        tasks = draft_text.cell_tasks(state.drafts[motion.item].current.text) if passed else []
        numbered_tasks = enumerate(tasks, state.work.tasks_given + 1)
        return [events.TaskGiven(f"t{number}", *task, motion.id) for number, task in numbered_tasks]
    draft = state.drafts[motion.item]
    text = draft.current.text
    amendment = draft.amendment(question.amendment)
    if amendment is None:
        text = text if passed else without_branch(text, question.part or "")
    elif passed and not draft.contains(amendment):
        event = revision(state, draft.item, draft.amended(amendment), "voted")
        return [replace(event, asked_by=amendment.person, amendment=amendment.id)]
    elif not passed and draft.contains(amendment) and amendment.taken_in:
        text = draft.restored(amendment.part, amendment.taken_in - 1)
    return [] if text == draft.current.text else [revision(state, draft.item, text, "voted")]
