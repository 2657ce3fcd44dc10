"""Who is planned to chair a session, take its minutes and present its items.

A choice lapses when its member can no longer fill the role. That never blocks the session.
"""

from collections.abc import Sequence

from server.base.errors import BadInput
from server.base.texts import say
from server.meeting.convening.preparation import Preparation, load_preparation
from server.session.log.state import State
from server.session.record.people import with_distinct_names
from server.session.view.agenda_models import AgendaItem
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import AgendaItemRow, SessionRow

Choice = tuple[str, str]  # a role or an item's id, and the member chosen for it


def lapsed_choices(prepared: Preparation) -> dict[Choice, str]:
    """Returns the draft's choices that cannot be followed, each with a sentence."""
    session = prepared.session
    lapsed_roles = {
        (role, chosen): say(f"convening.unfit_{role}")
        for role, chosen, actual in (
            ("chair", session.chair_id, prepared.chair_id),
            ("minute_taker", session.minute_taker_id, prepared.minute_taker_id),
        )
        if chosen is not None and chosen != actual
    }
    return lapsed_roles | {
        (item.id, item.presenter_id): say("convening.unfit_presenter", number=item.number)
        for item in prepared.items
        if item.presenter_id is not None and not prepared.if_summoned(item.presenter_id)
    }


def require_fit_choices(
    conn: Connection,
    session_id: str,
    before: SessionRow | None = None,
    items_before: Sequence[AgendaItemRow] = (),
) -> None:
    """Raises BadInput if a choice that has just been stored is both new and unfit."""
    previous_presenters = {item.id: item.presenter_id for item in items_before}
    if before:
        previous_presenters |= {"chair": before.chair_id, "minute_taker": before.minute_taker_id}
    session = store.session_by_id(conn, session_id)
    assert session is not None
    for (role, chosen), why in lapsed_choices(load_preparation(conn, session)).items():
        if previous_presenters.get(role) != chosen:
            raise BadInput("role_unfit", why=why)


def drop_lapsed_chair(conn: Connection, state: State) -> None:
    """Forgets the chosen chair once the summons names another. A round's session keeps that one."""
    session = store.session_by_id(conn, state.session)
    if session and session.chair_id and state.person_of(session.chair_id) != state.convened.chair:
        head = state.members[state.convened.chair].line.member_id
        store.change_session(conn, session.id, {"chair_id": head if session.round else None})


def role_fields(
    session: SessionRow,
    agenda: Sequence[AgendaItemRow],
    source: Preparation | State | None,
    viewer_id: str | None,
) -> dict[str, object]:
    """Returns the roles and `items` of a SessionDetail, from the draft or else from the log."""
    names: dict[str | None, str] = {}
    chair = taker = None
    presenters = {item.id: item.presenter_id for item in agenda}
    if isinstance(source, Preparation):
        names = {row.id: row.name for row in source.summoned}
        chair = source.chair_id
        taker = source.minute_taker_id
    elif source and not source.ended_at:
        members = with_distinct_names(source).members.values()
        names = {m.line.member_id: m.line.name for m in members if not m.is_excluded}
        chair = source.members[source.chair].line.member_id
        taker = source.planned_secretary and source.convened.minute_taker_id
        presenters = {item.id: item.presenter_id for item in source.convened.items}

    def item_of(row: AgendaItemRow) -> AgendaItem:
        name = names.get(presenter := presenters.get(row.id), "")
        return AgendaItem.from_row(
            row, presenter_id=presenter if name else None, presenter_name=name
        )

    return {
        "chair_id": chair if chair == session.chair_id else None,
        "chair_name": names.get(chair, ""),
        "minute_taker_id": taker,
        "minute_taker_name": names.get(taker, ""),
        "i_chair": chair is not None and chair == viewer_id,
        "items": list(map(item_of, agenda)),
    }
