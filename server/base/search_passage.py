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
    name: str = ""  # who said it, or is to do it; of a document, its kind
    told: bool = True  # to the whole cell; a note is so once the minutes were read with it
