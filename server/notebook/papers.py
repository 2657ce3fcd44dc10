"""The library's papers: the attachments of sessions and the files of notices, with read marks."""

from datetime import datetime

from pydantic import Field

from server.base.errors import BadInput
from server.base.model import Done, Model
from server.http.call import Call
from server.meeting.convening.attachments import find_readable
from server.meeting.convening.models import ReadBody
from server.store.accounts import paper_access
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.meeting import read_mark
from server.store.tables.papers import notice_read_mark

PAGE = 50


class LibraryPaper(Model):
    id: str
    name: str
    pages: int
    size: int
    session_id: str  # empty for a notice's file
    notice_id: str  # empty for a session's attachment
    title: str  # of the session or the notice
    at: datetime
    my_last_page: int


class LibraryPapers(Model):
    papers: list[LibraryPaper]  # the newest first
    more: bool


class LibraryBody(Model):
    most: int = Field(default=PAGE, ge=1, le=100_000)


async def list_papers(call: Call[LibraryBody]) -> LibraryPapers:
    """Lists the newest papers of a cell that the caller may read."""
    me = call.account_id
    most = call.body.most
    rows = await call.services.database.read(
        paper_access.newest, me, call.path["cell_id"], most + 1
    )
    papers = [LibraryPaper.from_row(row) for row in rows[:most]]
    return LibraryPapers(papers=papers, more=len(rows) > most)


async def show_paper(call: Call) -> LibraryPaper:
    return LibraryPaper.from_row(await find_readable(call))


async def mark_read(call: Call[ReadBody]) -> Done:
    """Records how far the caller has read. A notice stays unread until it is opened itself."""
    account_id = call.account_id
    page = call.body.page

    def write(conn: Connection) -> None:
        for paper in paper_access.readable(conn, account_id, call.path["paper_id"]):
            if not 1 <= page <= paper.pages:
                raise BadInput("page_unknown", pages=paper.pages)
            marks = notice_read_mark if paper.notice_id else read_mark
            convening.mark_read(conn, paper.id, paper.member_id, page, call.now, marks)

    await call.services.database.write(write)
    return Done()
