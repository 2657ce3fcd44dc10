"""Tables of the files that notices carry, and of the searchable text of all papers."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Flag, Id, Key, Sql, ref, table


# Its blobs are those of an attachment. All cells share one copy of a committee's file.
@dataclass(frozen=True, slots=True)
class NoticeFileRow:
    id: Key
    name: str  # as uploaded
    pages: int  # 0 until a committee's file is rendered, and while a file is being destroyed
    size: int
    sha256: Annotated[str, Sql(64)]
    uploaded_at: dt.datetime
    unsent_by: Id | None = None  # the member who uploaded it, until a notice carries it
    unreadable: Flag = False  # it could not be rendered


notice_file = table("notice_file", NoticeFileRow)


# Deleted when the notice is withdrawn.
@dataclass(frozen=True, slots=True)
class NoticeEnclosureRow:
    notice_id: Annotated[str, ref("cell_notice", index=False, primary_key=True)]
    file_id: Annotated[str, ref("notice_file", primary_key=True)]
    number: int
    name: str


notice_enclosure = table("notice_enclosure", NoticeEnclosureRow)


@dataclass(frozen=True, slots=True)
class NoticeReadMarkRow:
    document_id: Annotated[str, ref("notice_file", index=False, primary_key=True)]
    member_id: Annotated[str, ref("member", index=False, primary_key=True)]
    last_page: int
    at: dt.datetime


notice_read_mark = table("notice_read_mark", NoticeReadMarkRow)


# Derived from a paper's text. It has no full-text index: a reader has only their cells' papers,
# and FTS5 would keep the words of a withdrawn one.
@dataclass(frozen=True, slots=True)
class PaperPassageRow:
    paper_id: Key  # of a session's attachment or of a notice's file
    number: Annotated[int, Sql(primary_key=True)]  # from 0; a paper without text has one empty row
    page: int
    words: str  # index terms, with a space before and after each
    text: str


paper_passage = table("paper_passage", PaperPassageRow)
