"""Request and response models of the search."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from server.base.model import Model
from server.base.search_terms import Kind
from server.base.user_text import OneLine


class SearchBody(Model):
    """In a body, because addresses stand in proxies' logs and browsers' histories."""

    text: OneLine = Field(max_length=200)
    kind: Literal[Kind, "paper", "notice"] | None = None
    skip: int = Field(default=0, ge=0, le=10_000)


class SearchHit(Model):
    session_id: str  # empty for a notice and its files
    cell_name: str
    title: str
    kind: Literal[Kind, "paper", "notice"]
    name: str
    at: datetime
    pieces: list[str]  # of the text; every second one is a match
    link: str  # the page that opens this hit for the caller


class SearchHits(Model):
    hits: list[SearchHit]  # the newest first
    more: bool
    papers_without_text: int = 0  # of the reader's papers; only their names were searched
