"""Tables for full-text search."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from sqlalchemy import Index

from server.base.search_terms import Kind
from server.store.columns import Sql, table

FULL_TEXT = "passage_words"  # name of the index, and prefix of its parts' names


# Derived from the logs; can be rebuilt. The full-text index on `words` is specific to each
# database, and is defined only in the migration.
@dataclass(frozen=True, slots=True)
class PassageRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    session_id: Annotated[str, Sql(40, index=True)]
    told: bool  # whether the whole cell may read the passage
    kind: Annotated[Kind, Sql(20)]
    name: str
    at: dt.datetime
    text: str
    words: str


passage = table("passage", PassageRow, Index("ix_passage_at", "at"))
