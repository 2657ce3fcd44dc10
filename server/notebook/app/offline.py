"""Decides which summonses and papers a member's device may keep."""

from datetime import datetime, timedelta

from server.base.texts import say
from server.notebook.app.models import OfflinePaper, OfflineSummons
from server.session.law.showing import concerns_people
from server.session.log.stages import Stage
from server.store.accounts import permissions
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession

KEPT_FOR = timedelta(days=7)  # after the session
_WITH_SUMMONS = {str(stage) for stage in Stage} - {Stage.ABANDONED}


def keepable(conn: Connection, account_id: str, now: datetime) -> list[OfflineSummons]:
    """Lists the summonses that may be cached offline, earliest first. Former members get none."""
    sessions = [
        session
        for session in store.sessions_for(conn, account_id, ())
        if session.stage in _WITH_SUMMONS and now < session.starts_at + KEPT_FOR
    ]
    removed = permissions.removed_from(conn, [session.id for session in sessions], account_id)
    return [_summons(conn, session) for session in reversed(sessions) if session.id not in removed]


def _summons(conn: Connection, session: CellSession) -> OfflineSummons:
    """Builds the offline copy of a summons, without anything that may name people.

    An item about people loses its title and its attachments. Attachments without an item are then
    withheld too, as they may belong to it. So is the session's title, which often repeats it.
    """
    agenda = store.agenda(conn, session.id)
    review = session.kind == "review"
    general = {
        item.id for item in agenda if not concerns_people(item.contents, item.decision or None)
    }
    impersonal = len(general) == len(agenda)
    allowed: set[str | None] = {*general, None} if impersonal else {*general}
    papers = store.documents(conn, session.id, None)
    cacheable = [
        paper for paper in papers if paper.item_id in allowed and not paper.contents and not review
    ]
    return OfflineSummons.from_row(
        session,
        title=session.title if impersonal else say("push.title"),
        items=[item.title if item.id in general else say("push.withheld_item") for item in agenda],
        papers=[OfflinePaper.from_row(paper) for paper in cacheable],
        withheld=len(papers) - len(cacheable),
        expires_at=session.starts_at + KEPT_FOR,
    )
