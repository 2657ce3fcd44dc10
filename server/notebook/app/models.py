"""Request and response models of the installed app."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from server.base.model import Model

DeviceKey = Annotated[str, Field(pattern=r"^[0-9a-f]{64}$")]  # random, chosen by the browser


class AppOffer(Model):
    push_key: str | None  # None: this installation sends no push messages


class PushSubscription(Model):
    endpoint: str = Field(max_length=2000)
    p256dh: str = Field(pattern=r"^[A-Za-z0-9_-]{87}$")
    auth: str = Field(pattern=r"^[A-Za-z0-9_-]{22}$")


class AppChoiceBody(Model):
    key: DeviceKey
    push: PushSubscription | None
    offline: bool


class AppDeviceBody(Model):
    key: DeviceKey


class StillValid(Model):
    """A kept summons without its content, which only a sign-in may read."""

    id: str
    starts_at: datetime
    expires_at: datetime
    papers: list[str]


class AppDeviceState(Model):
    known: bool  # False: it was signed out or revoked, and must delete all that it keeps
    push: bool = False
    valid: list[StillValid] = Field(default_factory=list)


class OfflinePaper(Model):
    id: str
    name: str
    pages: int


class OfflineSummons(Model):
    id: str
    cell_name: str
    title: str
    starts_at: datetime
    place: str
    items: list[str]
    papers: list[OfflinePaper]
    withheld: int  # papers that may not be kept
    expires_at: datetime


class OfflineSummonses(Model):
    summonses: list[OfflineSummons]
