"""The unit of the search index: a few sentences of a session, with their time."""

from dataclasses import dataclass
from datetime import datetime
from typing import Literal

Kind = Literal[
    "minutes", "resolution", "motion", "opinion", "task", "conclusion", "petition", "document"
]


@dataclass(frozen=True, slots=True)
class Passage:
    kind: Kind
    text: str
    at: datetime
    name: str = ""  # the speaker or assignee, or a document's kind
    told: bool = True  # known to the whole cell; a note only once it was read in the minutes
