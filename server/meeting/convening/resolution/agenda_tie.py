"""Which agenda item a draft resolution belongs to, while the agenda can still change."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import asdict, replace
from typing import Protocol

from server.base.errors import BadInput, Conflict
from server.base.texts import say
from server.meeting.convening.agenda import MAX_ITEMS
from server.meeting.convening.preparation import Preparation
from server.meeting.convening.queries import drafts
from server.session.log.resolution import ResolutionText
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.meeting import AgendaItemRow
from voting.decision import Content, DecisionKind
from voting.kinds import may_decide

MINUTES = 15  # of an item that is added for a draft


class Item(Protocol):
    """An agenda item, from the database or from the log."""

    @property
    def id(self) -> str: ...
    @property
    def kind(self) -> str: ...
    @property
    def decision(self) -> str: ...
    @property
    def contents(self) -> Sequence[str]: ...


def resolution_items(items: Sequence[Item]) -> list[str]:
    """Returns the ids of the agenda items that vote on a resolution and hold no state secret."""
    return [
        item.id
        for item in items
        if (item.kind, item.decision) == ("vote", DecisionKind.RESOLUTION)
        and Content.STATE_SECRET not in item.contents
    ]


def chosen_item(items: Sequence[Item], wanted: str | None) -> str | None:
    """Picks the agenda item for a draft resolution: `wanted`, or else the first suitable one.

    Raises Conflict if `wanted` is not a vote on a resolution, or involves state secrets.
    """
    fitting = resolution_items(items)
    if wanted is not None and wanted not in fitting:
        raise Conflict("draft_item_unfit")
    return wanted or next(iter(fitting), None)


def add_item(conn: Connection, prepared: Preparation, new_id: Callable[[], str]) -> str:
    """Puts the vote on a resolution before the closing items of the agenda."""
    session = prepared.session
    items = list(prepared.items)
    if len(items) >= MAX_ITEMS:
        raise BadInput("too_many_items", most=MAX_ITEMS)
    if not (
        session.is_round_draft or may_decide(session.kind, DecisionKind.RESOLUTION, prepared.rules)
    ):
        raise Conflict("draft_not_for_this_kind")
    at = len(items)
    while at > 1 and items[at - 1].kind == "other":
        at -= 1
    title = say("draft_item.title")
    motion = say("draft_item.motion")
    item = AgendaItemRow(
        id=new_id(),
        session_id=session.id,
        number=0,
        kind="vote",
        title=title,
        minutes=MINUTES,
        motion=motion,
        decision="resolution",
        contents=[],
        presenter_id=None,
    )
    items.insert(at, item)
    rows = [asdict(replace(row, number=number)) for number, row in enumerate(items, 1)]
    convening.put_agenda(conn, session.id, rows)
    return item.id


def follow_agenda(conn: Connection, session_id: str) -> None:
    """Moves each draft resolution whose agenda item was removed to a free resolution item.

    Raises Conflict if there is none, or if its item was declared secret.
    """
    items = convening.agenda(conn, session_id)
    texts = drafts.texts(conn, session_id)
    fitting = resolution_items(items)
    secret = {item.id for item in items if Content.STATE_SECRET in item.contents}
    free = [item_id for item_id in fitting if item_id not in texts]
    moves = {}
    for item_id, text in texts.items():
        if item_id in secret:
            raise Conflict("secret_item_has_draft", title=text.title)
        if item_id not in fitting and not free:
            raise Conflict("draft_needs_item", title=text.title)
        moves[item_id] = item_id if item_id in fitting else free.pop(0)
    if any(old != new for old, new in moves.items()):
        copy_drafts(conn, session_id, session_id, texts, moves)


def copy_drafts(
    conn: Connection,
    old_id: str,
    new_id: str,
    texts: Mapping[str, ResolutionText],
    item_ids: Mapping[str, str],
) -> None:
    """Copies draft resolutions and their comments to session `new_id`, remapping item ids."""
    comments = [row for row in drafts.comments(conn, old_id) if row.item_id in texts]
    drafts.put_texts(conn, new_id, {item_ids[item]: text for item, text in texts.items()})
    drafts.delete_comments(conn, new_id)
    for row in comments:
        drafts.put_comment(conn, replace(row, session_id=new_id, item_id=item_ids[row.item_id]))
