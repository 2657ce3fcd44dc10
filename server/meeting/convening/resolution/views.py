"""Builds the API response with a session's draft resolutions and the comments on them."""

from collections.abc import Mapping, Sequence
from typing import Literal

from server.base.errors import NotFound
from server.base.revisions import revision_of
from server.http.authorise import leads
from server.meeting.convening.preparation import load_preparation
from server.meeting.convening.queries import drafts
from server.meeting.convening.queries.drafts import NamedComment
from server.meeting.convening.resolution import models
from server.meeting.convening.resolution.agenda_tie import resolution_items
from server.meeting.convening.resolution.circulation import logged_texts
from server.session.law.context import CommentFact
from server.session.log.resolution import ResolutionText, labels, text_data
from server.session.log.stages import GATHERING
from server.session.log.state import State
from server.session.record.people import distinct_names, with_distinct_names
from server.store.caller import Principal
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.meeting import AgendaItemRow, CellSession
from voting.electorate import barred_from_attending
from voting.kinds import PARTIAL

# A session convened under this version of the rules of procedure, or a later one, lets its leaders
# edit the drafts until it opens. Under earlier versions, editing ends at the convening.
FIRST_LAW_WITH_EDITS_UNTIL_OPENING = 2


def draft_revision(text: ResolutionText | None) -> str:
    return revision_of(text_data(text)) if text else ""


def find_session(conn: Connection, session_id: str) -> CellSession:
    session = convening.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    return session


def draft_people(
    conn: Connection, session: CellSession, state: State | None
) -> list[models.DraftPerson]:
    """Lists the members who can be named in a draft's task, in roster order."""
    if state is None:
        preparation = load_preparation(conn, session)
        return [
            models.DraftPerson(id=row.id, name=row.name, summoned=preparation.barred(row) is None)
            for row in preparation.members
        ]
    return [
        models.DraftPerson(
            id=member.line.member_id,
            name=member.line.name,
            summoned=person in state.members
            and not barred_from_attending(member.standing, state.rules),
        )
        for person, member in {**state.former, **state.members}.items()
    ]


def _numbered_people(
    conn: Connection, session: CellSession, state: State | None
) -> list[models.DraftPerson]:
    """Like `draft_people`, with the numbers that the minutes give to namesakes."""
    if state:
        return draft_people(conn, session, with_distinct_names(state))
    people = draft_people(conn, session, None)
    names = distinct_names([person.name for person in people])
    return [p.model_copy(update={"name": name}) for p, name in zip(people, names, strict=True)]


def prepared_drafts(
    conn: Connection, session_id: str, viewer: Principal, state: State | None
) -> models.PreparedDrafts:
    """Returns a session's draft resolutions with the comments that the viewer may see."""
    session = find_session(conn, session_id)
    items = convening.agenda(conn, session_id)
    texts = logged_texts(state) if state else drafts.texts(conn, session_id)
    is_leader = leads(viewer, session.cell_id)
    comments = _visible_comments(conn, session, viewer, state)
    draft_views = _draft_views(items, texts, comments, viewer, state)
    assignee_ids = {task.person for text in texts.values() for task in text.tasks}
    is_gathering = state is not None and state.stage in GATHERING
    return models.PreparedDrafts(
        drafts=draft_views,
        people=[
            candidate
            for candidate in _numbered_people(conn, session, state)
            if is_leader or candidate.id in assignee_ids
        ],
        free_items=[item_id for item_id in resolution_items(items) if item_id not in texts],
        may_edit=is_leader and _are_drafts_editable(session, state),
        may_comment=is_gathering and _pseudonym_of(viewer.member_id, state) is not None,
    )


def _pseudonym_of(member_id: str | None, state: State | None) -> str | None:
    """Returns a member's pseudonym; None before the convening, or if not on the roster."""
    if state is None or not member_id:
        return None
    return state.person_of(member_id)


def _visible_comments(
    conn: Connection, session: CellSession, viewer: Principal, state: State | None
) -> Sequence[NamedComment]:
    """Returns all comments to leaders, chair and session secretary, and to others their own."""
    comments = drafts.comments(conn, session.id)
    if leads(viewer, session.cell_id):
        return comments
    person = _pseudonym_of(viewer.member_id, state)
    if state and person and person in (state.chair, state.secretary):
        return comments
    return [row for row in comments if row.member_id == viewer.member_id]


def _are_drafts_editable(session: CellSession, state: State | None) -> bool:
    is_editing_period = state is None or (
        state.stage in GATHERING and state.convened.under_law(FIRST_LAW_WITH_EDITS_UNTIL_OPENING)
    )
    is_round_draft = session.is_round_draft or bool(session.round and state and state.drafts)
    return is_editing_period and (is_round_draft or session.kind not in PARTIAL)


def _draft_views(
    items: Sequence[AgendaItemRow],
    texts: Mapping[str, ResolutionText],
    comments: Sequence[NamedComment],
    viewer: Principal,
    state: State | None,
) -> list[models.PreparedDraft]:
    """Returns a view for each agenda item that has a draft or comments."""
    draft_views = []
    for item in items:
        text = texts.get(item.id)
        item_comments = [
            _comment(row, text, viewer, state) for row in comments if row.item_id == item.id
        ]
        if text or item_comments:
            draft_views.append(_draft_view(item, text, item_comments, state))
    return draft_views


def _draft_view(
    item: AgendaItemRow,
    text: ResolutionText | None,
    comments: list[models.DraftComment],
    state: State | None,
) -> models.PreparedDraft:
    return models.PreparedDraft(
        item_id=item.id,
        item_number=item.number,
        version=state.drafts[item.id].current.number if state and text else 0,
        revision=draft_revision(text),
        text=text,
        labels=labels(text.parts) if text else {},
        comments=comments,
    )


def quote_of(text: ResolutionText | None, part_id: str) -> str | None:
    """The words that a comment is about; None if the draft has no such part or task."""
    if text is None:
        return None
    words = {part.id: part.text for part in text.parts}
    words |= {task.id: text.words_of(task) for task in text.tasks}
    return "" if part_id == models.WHOLE else words.get(part_id)


def _comment(
    row: NamedComment, text: ResolutionText | None, viewer: Principal, state: State | None
) -> models.DraftComment:
    current_quote = quote_of(text, row.part_id)
    quote_status: Literal["same", "changed", "deleted"]
    if current_quote is None:
        quote_status = "deleted"
    elif current_quote == row.quote:
        quote_status = "same"
    else:
        quote_status = "changed"
    is_own_comment = row.member_id == viewer.member_id
    return models.DraftComment.from_row(
        row,
        mine=is_own_comment,
        since=quote_status,  # not a time: what has become of the quoted part since the comment
        person=_pseudonym_of(row.member_id, state),
    )


def comment_facts(conn: Connection, state: State) -> dict[str, CommentFact]:
    return {
        row.id: CommentFact(row.item_id, state.person_of(row.member_id), row.name, row.text)
        for row in drafts.comments(conn, state.session)
    }
