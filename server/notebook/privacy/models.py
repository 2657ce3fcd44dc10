"""Models of the privacy notice and of a member's download."""

import datetime as dt
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model

Value = bool | int | str | dt.datetime | dt.date | None
Entry = dict[str, Value]


class NoticePoint(Model):
    title: InterfaceText
    text: InterfaceText


class PrivacyNotice(Model):
    version: str  # a hash of the points in Vietnamese
    points: list[NoticePoint]  # the first says what is recorded
    shown_at: dt.datetime | None  # null: the reader's last version was another, or there is none


class CellPrivacyNotice(PrivacyNotice):
    cell_id: str
    cell_name: str


class PrivacyNotices(Model):
    notices: list[CellPrivacyNotice]


class NoticeShownBody(Model):
    version: str = Field(max_length=40)


class GuestNoticeBody(Model):
    key: str = Field(max_length=100)
    shown: str = Field(default="", max_length=40)  # the version on the screen; empty: only asking


class NoticeNotShown(Model):
    names: list[str]


class OwnData(Model):
    format: Literal[1] = 1
    made_at: dt.datetime
    account: dict[str, list[Entry]]  # by section
    cells: list[dict[str, list[Entry]]]  # one for each present or former membership
    left_out: dict[str, str]  # a sentence for each reason
