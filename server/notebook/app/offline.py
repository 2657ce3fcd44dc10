"""Decides which summonses and papers a member's device may keep."""

from datetime import datetime, timedelta

from server.base.texts import say
from server.notebook.app.models import OfflinePaper, OfflineSummons
from server.session.law.showing import concerns_people
from server.session.log.stages import Stage
from server.store.accounts import permissions
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting.rows import CellSession

KEPT_FOR = timedelta(days=7)  # after the session
_WITH_SUMMONS = {str(stage) for stage in Stage} - {Stage.ABANDONED}


def keepable(conn: Connection, account_id: str, now: datetime) -> list[OfflineSummons]:
    """The earliest first. A former member has none."""
    sessions = [
        one
        for one in store.sessions_for(conn, account_id, ())
        if one.stage in _WITH_SUMMONS and now < one.starts_at + KEPT_FOR
    ]
    removed = permissions.removed_from(conn, [one.id for one in sessions], account_id)
    return [_summons(conn, one) for one in reversed(sessions) if one.id not in removed]


def _summons(conn: Connection, session: CellSession) -> OfflineSummons:
    """An item about people loses its title, which may name them, and its papers.

    A paper that belongs to no item is then withheld too, because it may belong to that one.
    So is the session's title, which often repeats the item's.
    """
    agenda = store.agenda(conn, session.id)
    review = session.kind == "review"
    general = {one.id for one in agenda if not concerns_people(one.contents, one.decision or None)}
    impersonal = len(general) == len(agenda)
    allowed: set[str | None] = {*general, None} if impersonal else {*general}
    papers = store.documents(conn, session.id, None)
    kept = [one for one in papers if one.item_id in allowed and not one.contents and not review]
    return OfflineSummons.from_row(
        session,
        title=session.title if impersonal else say("push.title"),
        items=[one.title if one.id in general else say("push.withheld_item") for one in agenda],
        papers=[OfflinePaper.from_row(one) for one in kept],
        withheld=len(papers) - len(kept),
        expires_at=session.starts_at + KEPT_FOR,
    )
