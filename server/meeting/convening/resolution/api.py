"""HTTP handlers that read, save and withdraw a draft resolution, and that comment on it."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from server.base.errors import BadInput, Conflict, NotFound
from server.base.revisions import require_revision
from server.base.times import vietnam_day
from server.http.call import Call
from server.meeting.convening.preparation import load_preparation, stray_tasks
from server.meeting.convening.queries import drafts
from server.meeting.convening.resolution import agenda_tie
from server.meeting.convening.resolution.circulation import circulated, logged_texts, member_ids
from server.meeting.convening.resolution.models import CommentBody, PreparedDrafts, SaveDraftBody
from server.meeting.convening.resolution.point_tasks import editor_reader
from server.meeting.convening.resolution.views import (
    draft_revision,
    find_session,
    prepared_drafts,
    quote_of,
)
from server.meeting.rounds.groups import shared_text
from server.meeting.rounds.waiting import lock_draft_groups, waiting_groups
from server.session.law.assignments import Reader
from server.session.law.context import Events
from server.session.law.draft_tasks import joined
from server.session.law.draft_text import require_fit_counts, require_fit_text
from server.session.law.drafts import next_text
from server.session.log.resolution import EMPTY, ResolutionText
from server.session.log.stages import GATHERING
from server.session.log.state import State
from server.store.accounts.people import current_members
from server.store.database import Connection
from server.store.meeting import convening, sessions
from server.store.tables.meeting import DraftCommentRow

MAX_COMMENTS = 100  # of one member for one session; the opening logs their ids


async def state_of(call: Call) -> State | None:
    """Returns the session's state, or None until it is convened."""
    session_id = call.path["session_id"]
    stage = await call.services.database.read(sessions.stage, session_id)
    return None if stage in (None, "draft") else await call.services.session.state(session_id)


async def list_drafts(call: Call) -> PreparedDrafts:
    session_id = call.path["session_id"]
    state = await state_of(call)
    return await call.services.database.read(prepared_drafts, session_id, call.principal, state)


async def save_draft(call: Call[SaveDraftBody]) -> PreparedDrafts:
    """Saves a draft resolution. After the convening, each changed text logs a new version."""
    session_id = call.path["session_id"]
    body = call.body
    database = call.services.database
    item_id = ""
    session = await database.read(find_session, session_id)
    text = call.body.text.to_text()
    require_fit_counts(text)
    if session.round:
        members = await database.read(current_members, session.cell_id)
        text = shared_text(joined(text), members)

    def in_row(conn: Connection) -> None:
        nonlocal item_id
        preparation = load_preparation(conn, find_session(conn, session_id))
        chosen_item = agenda_tie.chosen_item(preparation.items, body.item_id)
        require_revision(body.revision, draft_revision(preparation.drafts.get(chosen_item or "")))
        before = preparation.drafts.get(chosen_item or "", EMPTY)
        tree = next_text(before, text, editor_reader(conn, preparation.session, None))
        if stray := stray_tasks(tree, {row.id for row in preparation.summoned}):
            raise BadInput("draft_task_person", number=stray[0])
        require_fit_text(tree)
        item_id = chosen_item or agenda_tie.add_item(conn, preparation, call.services.new_id)
        drafts.put_texts(conn, session_id, {**preparation.drafts, item_id: tree})

    def in_log(state: State, actor: str) -> Events:
        nonlocal item_id
        if state.convened.round:  # its items decide nothing, so only the shared drafts can change
            item_id = next((item for item in state.drafts if body.item_id in (None, item)), "")
        else:
            item_id = agenda_tie.chosen_item(state.convened.items, body.item_id) or ""
        if not item_id:
            raise Conflict("draft_item_missing")
        require_revision(body.revision, draft_revision(logged_texts(state).get(item_id)))
        if stray := stray_tasks(text, member_ids(state).values()):
            raise BadInput("draft_task_person", number=stray[0])
        return circulated(state, actor, item_id, text)

    def beside(conn: Connection) -> None:
        if body.continues:
            _bring_comments(conn, body.continues, session_id, item_id)
        call.actor.audit(conn, "draft.save", find_session(conn, session_id).title)

    await change_text(call, in_row, in_log, beside)
    saved = await list_drafts(call)
    await _share_with_round(call, item_id, text)
    return saved


async def withdraw_draft(call: Call) -> PreparedDrafts:
    """Withdraws a draft resolution. Circulated versions and their comments are kept."""
    session_id = call.path["session_id"]
    item_id = call.path["item_id"]

    def in_row(conn: Connection) -> None:
        texts = drafts.texts(conn, session_id)
        if texts.pop(item_id, None) is None:
            raise NotFound()
        drafts.put_texts(conn, session_id, texts)
        drafts.delete_comments(conn, session_id, item_id=item_id)  # copies, from another session

    def in_log(state: State, actor: str) -> Events:
        if item_id not in logged_texts(state):
            raise NotFound()
        return circulated(state, actor, item_id, None)

    def beside(conn: Connection) -> None:
        call.actor.audit(conn, "draft.withdraw", find_session(conn, session_id).title)

    await change_text(call, in_row, in_log, beside)
    left = await list_drafts(call)
    await _share_with_round(call, item_id, None)
    return left


async def _share_with_round(call: Call, item_id: str, text: ResolutionText | None) -> None:
    """Circulates the same text in the groups of the session's round that have yet to meet."""
    services = call.services

    def change_rows(conn: Connection) -> None:
        for group, own_item in lock_draft_groups(conn, call.path["session_id"], item_id):
            texts = drafts.texts(conn, group.id)
            before = texts.pop(own_item or "", EMPTY)
            if own_item and text is not None:
                texts[own_item] = next_text(before, text, Reader((), vietnam_day(group.starts_at)))
            drafts.put_texts(conn, group.id, texts)

    await services.database.write(change_rows)
    for row, item in await services.database.read(waiting_groups, call.path["session_id"], item_id):
        decide_circulation = partial(circulated, item_id=item or "", text=text)
        await services.session.change_convened(
            row.id,
            call.principal.member_id,
            call.now,
            decide_circulation,
            lambda _conn, _state: None,
        )


async def change_text(
    call: Call,
    in_row: Callable[[Connection], None],
    in_log: Callable[[State, str], Events],
    beside: Callable[[Connection], None],
) -> None:
    """Changes a prepared text: in its row before the convening, in the session log after."""
    services = call.services
    session_id = call.path["session_id"]

    def change_row(conn: Connection) -> bool:
        if convening.lock_session(conn, session_id) not in (None, "draft"):
            return False
        in_row(conn)
        beside(conn)
        return True

    if not await services.database.write(change_row):
        await services.session.change_convened(
            session_id, call.principal.member_id, call.now, in_log, lambda conn, _: beside(conn)
        )


def _bring_comments(conn: Connection, source: str, session_id: str, item_id: str) -> None:
    """Copies the comments on a draft that an earlier session of the cell left undecided."""
    old_id, _, old_item = source.partition(":")
    old_session = convening.session_by_id(conn, old_id)
    session = find_session(conn, session_id)
    if (
        old_session is None
        or old_session.cell_id != session.cell_id
        or old_session.stage not in ("adjourned", "abandoned")
    ):
        raise BadInput("draft_source_unknown")
    existing = {(c.item_id, c.part_id, c.member_id) for c in drafts.comments(conn, session_id)}
    for row in drafts.comments(conn, old_id):
        if row.item_id == old_item and (item_id, row.part_id, row.member_id) not in existing:
            drafts.put_comment(conn, replace(row, session_id=session_id, item_id=item_id))


async def put_comment(call: Call[CommentBody]) -> PreparedDrafts:
    """Creates or replaces the caller's comment on one part of a draft resolution."""
    if not call.body.text:
        raise BadInput("comment_empty")
    state = await state_of(call)
    key = _comment_key(call)
    draft = state.drafts.get(key["item_id"]) if state else None
    versions = draft.versions if draft else ()
    selected_versions = [
        version for version in versions if call.body.version in (None, version.number)
    ]
    quote = quote_of(selected_versions[-1].text if selected_versions else None, key["part_id"])

    def write(conn: Connection) -> None:
        _require_comments_open(conn, key["session_id"])
        if quote is None:
            raise NotFound("comment_part_unknown")
        drafts.put_comment(
            conn, DraftCommentRow(**key, quote=quote, text=call.body.text, at=call.now)
        )
        if drafts.count_comments(conn, key["session_id"], key["member_id"]) > MAX_COMMENTS:
            raise Conflict("too_many_comments", most=MAX_COMMENTS)

    await call.services.database.write(write)
    return await list_drafts(call)


async def withdraw_comment(call: Call) -> PreparedDrafts:
    key = _comment_key(call)

    def delete(conn: Connection) -> None:
        _require_comments_open(conn, key["session_id"])
        drafts.delete_comments(conn, **key)

    await call.services.database.write(delete)
    return await list_drafts(call)


def _comment_key(call: Call) -> dict[str, str]:
    if call.principal.member_id is None:  # a leader who is not summoned
        raise NotFound()
    key = {name: call.path[name] for name in ("session_id", "item_id", "part_id")}
    return {**key, "member_id": call.principal.member_id}


def _require_comments_open(conn: Connection, session_id: str) -> None:
    if convening.lock_session(conn, session_id) not in GATHERING:
        raise Conflict("comments_closed")
