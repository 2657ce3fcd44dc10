"""Builds one member's view of a session from its state and the `ViewContext`. Pure."""

from datetime import datetime, timedelta

from server.session.law.commands import allowed_commands
from server.session.law.context import CommandContext
from server.session.law.tasks import note_revision
from server.session.log.stages import ENDED
from server.session.log.state import Note, State
from server.session.minutes.minutes import must_read_again, text_hash
from server.session.view import models
from server.session.view.agenda_models import Document
from server.session.view.context import ViewContext, Viewer
from server.session.view.delivery import without_correspondence
from server.session.view.evidence_models import DeviceKeyShown
from server.session.view.motions import (
    current_motion_id,
    still_to_vote,
    visibility_for,
    with_own_ballot,
)
from server.session.view.sequence import step_in_sequence
from server.session.view.shared_parts import SharedViewParts, mutes_of


def view(
    state: State, context: ViewContext, viewer: Viewer, now: datetime, head: models.Head
) -> models.SessionView:
    """Builds the session view for one viewer, with only what they may see."""
    return view_of(SharedViewParts(state, context, now, head), viewer)


def view_of(parts: SharedViewParts, viewer: Viewer) -> models.SessionView:
    """Builds one viewer's session view from the parts that all viewers share."""
    state = parts.state
    view_context = parts.context
    me = viewer.person if viewer.person in state.members else None
    presides = parts.presides(me)
    reads_report = presides or state.convened.cell_id in viewer.led_cells
    minutes_text = _minutes(parts, presides)
    # From law 4 on, members who share a name are told apart by their roster numbers.
    named_state = parts.named if state.convened.under_law(4) else state
    command_context = CommandContext(
        state=named_state,
        body=None,
        actor=me or "",
        now=parts.now,
        facts=view_context.facts(viewer.factor_at),
    )
    motion_views = [
        with_own_ballot(
            command_context, motion, parts.motion(motion, visibility_for(motion, me, presides))
        )
        for motion in state.motions.values()
    ]
    current_id = current_motion_id(state)
    current_motion = next((motion for motion in motion_views if motion.id == current_id), None)
    no_step = models.NextStep(act=None, blocked=None, others=[])
    return models.SessionView(
        **parts.fields_for(me),
        me=me,
        my_roles=_roles(state, me),
        motion=current_motion,
        motions=motion_views,
        notes=[_note(state, n) for n in state.notes if presides or (me and n.person == me)],
        documents=_documents(view_context, state.members[me].line.member_id if me else None),
        delivery=parts.delivery if reads_report else without_correspondence(parts.delivery),
        room_code=view_context.room_code if presides else None,
        check=parts.check if presides else None,
        unexcused=parts.unexcused if presides else [],
        missed_sound=view_context.missed_sound if me == state.chair else (),
        minutes_draft=minutes_text,
        minutes_hash=text_hash(minutes_text) if minutes_text else "",
        next=step_in_sequence(command_context) if me else no_step,
        may=allowed_commands(command_context) if me else [],
        my_mutes=mutes_of(state, me),
        my_counter=_my_counter(state, me),
        my_last_ballot=_my_last_ballot(state, me),
        reminded_at=_reminded_at(state, me, view_context),
        factor_fresh_until=_fresh_until(state, viewer),
        device_certified=_is_device_certified(state, me, viewer, view_context),
        my_keys=_my_keys(state, me),
    )


def _roles(state: State, me: str | None) -> list[models.ViewerRole]:
    if me is None:
        return ["guest"]
    roles: list[models.ViewerRole] = []
    if me == state.chair:
        roles.append("chair")
    if me == state.deputy:
        roles.append("deputy")
    if me == state.secretary:
        roles.append("secretary")
    roles.append("official" if state.members[me].line.official else "probationary")
    return roles


def _note(state: State, note: Note) -> models.Note:
    turns = (t for t in reversed(state.turns) if (t.person, t.item) == (note.person, note.item))
    turn = next((t for t in turns if t.began_at <= note.at), None)
    return models.Note(
        id=note.id,
        item_id=note.item,
        person=note.person,
        text=note.text,
        at=note.at,
        kind=note.kind,
        revision=note_revision(note),
        own=note.own,
        said_at=turn.began_at if turn else None,
        said_until=turn.ended_at if turn else None,
    )


def _documents(context: ViewContext, member_id: str | None) -> list[Document]:
    return [
        Document(
            id=d.id,
            item_id=d.item_id,
            name=d.name,
            pages=d.pages,
            size=d.size,
            sha256=d.sha256,
            uploaded_at=d.uploaded_at,
            late_reason=d.late_reason,
            my_last_page=d.last_pages.get(member_id or "", 0),
            readers=len(d.last_pages),
        )
        for d in context.documents
    ]


def _minutes(parts: SharedViewParts, presides: bool) -> str:
    """Returns the live minutes for chair and secretary; for others, the text last read out."""
    state = parts.state
    last_reading = state.minutes_text
    if presides and (not last_reading or must_read_again(state)) and state.stage not in ENDED:
        return parts.minutes
    return last_reading


def _my_counter(state: State, me: str | None) -> int:
    if me is None:
        return 0
    last_ballot = state.ledger.last_of(me)
    return max(last_ballot.counter if last_ballot else 0, *state.members[me].counters.values(), 0)


def _my_last_ballot(state: State, me: str | None) -> str | None:
    last_ballot = state.ledger.last_of(me) if me else None
    return last_ballot.ballot_hash if last_ballot else None


def _reminded_at(state: State, me: str | None, context: ViewContext) -> datetime | None:
    """Returns when the viewer was reminded to vote in the current vote, or None."""
    motion = state.pending
    reminder_time = context.reminded.get(me or "")
    if reminder_time is None or motion is None or me not in still_to_vote(motion):
        return None
    if motion.opened_at is None or reminder_time < motion.opened_at:
        return None
    return reminder_time


def _fresh_until(state: State, viewer: Viewer) -> datetime | None:
    if viewer.factor_at is None:
        return None
    return viewer.factor_at + timedelta(minutes=state.rules.number("factor.fresh_minutes"))


def _is_device_certified(
    state: State, me: str | None, viewer: Viewer, context: ViewContext
) -> bool:
    member = state.member(me or "")
    certificates = member.certificates if member else ()
    valid_key_ids = (c.key_id for c in certificates if c.revoked_at is None)
    return any((viewer.sign_in_id, key_id) in context.certified for key_id in valid_key_ids)


def _my_keys(state: State, me: str | None) -> list[DeviceKeyShown]:
    member = state.member(me or "")
    if member is None:
        return []
    return [
        DeviceKeyShown(key_id=c.key_id, label=c.label, certified_at=c.at, revoked_at=c.revoked_at)
        for c in member.certificates
    ]
