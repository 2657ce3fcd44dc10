"""API models of notices."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime

from pydantic import AwareDatetime, Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.sizes import MB
from server.base.user_text import OneLine, Paragraphs
from server.store.federation.dispatch_models import (
    MAX_DISPATCH_TEXT,
    Addressee,
    Digest,
    DispatchId,
    Ident,
)

MAX_FILES = 10  # of one notice
MAX_REPORT_BYTES = MB


class Notice(Model):
    """A row of one's own list: the title of a sender's notice, or a sentence of the system."""

    id: str
    text: InterfaceText
    at: datetime
    link: str = ""  # the page where it is read or can be dealt with
    sender: str = ""  # empty: the system
    read: bool = False
    group: InterfaceText = ""  # the heading that it shares with like unread notices


class Notices(Model):
    notices: list[Notice]


class SeenBody(Model):
    """The notices that were on the screen: one that came meanwhile is still to be read."""

    ids: list[str] = Field(max_length=100)


class NoticeText(Model):
    id: str
    issuer: str
    author: str
    title: str
    text: str
    sent_at: datetime


class NoticeFile(Model):
    id: str
    name: str
    pages: int  # 0: a committee's file that is not rendered
    size: int
    unreadable: bool  # and never will be


class ReceivedFile(NoticeFile):
    my_last_page: int


class SentFile(NoticeFile):
    unopened: list[int]  # positions in the notice's `recipients`, from 0
    finished: int  # recipients who reached the last page


class OpenedNotice(NoticeText):
    files: list[ReceivedFile]


class NoticeWords(Model):
    title: OneLine = Field(max_length=200)
    text: Paragraphs = Field(default="", max_length=MAX_DISPATCH_TEXT)


class NoticeBody(NoticeWords):
    members: list[Ident] | None = Field(default=None, max_length=2000)  # null: all
    files: list[Ident] = Field(default=[], max_length=MAX_FILES)  # the caller's uploads


class NoticeReader(Model):
    name: OneLine = Field(max_length=200)
    read_at: AwareDatetime | None


class SentNotice(NoticeText):
    from_committee: bool
    reminded_at: datetime | None
    withdrawn_at: datetime | None
    files: list[SentFile]
    recipients: list[NoticeReader]


class SentNotices(Model):
    notices: list[SentNotice]  # the newest first


class CommitteeNoticeBody(NoticeWords):
    cells: list[Addressee] = Field(default=[], max_length=5000)
    bodies: list[Ident] = Field(default=[], max_length=1000)  # with all cells in and below them
    file: Digest = ""  # an uploaded enclosure


class CommitteeNotice(NoticeText):
    withdrawn: bool
    file: str = ""  # the SHA-256 of its enclosure
    from_above: bool = False  # a higher body sent it, and only that body can withdraw it


class CommitteeNotices(Model):
    notices: list[CommitteeNotice]  # the newest first


class NoticeAtCell(Model):
    """`recipients` is the cell's own word, as of `reported_at`."""

    name: str
    received: bool
    reported_at: datetime | None
    recipients: list[NoticeReader]


class NoticeAtBody(Model):
    """The sums for a body below the officer's, without the names of members."""

    name: str
    cells: int
    received: int  # cells
    recipients: int  # in the cells that have reported
    read: int


class NoticeAtCells(Model):
    cells: list[NoticeAtCell]
    bodies: list[NoticeAtBody] = Field(default=[])


class NoticeReport(Model):
    dispatch_id: DispatchId
    recipients: list[NoticeReader] = Field(max_length=5000)


def keep_readings(
    before: Sequence[NoticeReader], now: Sequence[NoticeReader]
) -> list[NoticeReader]:
    """Merges a cell's new list of a notice's readers with the list that it reported before.

    This keeps read times that the cell lost by restoring a backup. Names may repeat.
    """
    forgotten = Counter(reader.name for reader in before if reader.read_at)
    forgotten.subtract(reader.name for reader in now if reader.read_at)
    earlier = {reader.name: reader for reader in before if reader.read_at}
    merged = list(now)
    for index, reader in enumerate(now):
        if reader.read_at is None and forgotten[reader.name] > 0:
            forgotten[reader.name] -= 1
            merged[index] = earlier[reader.name]
    return merged
