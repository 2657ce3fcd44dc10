"""The kinds of content that are left out of a published file, as its uploader is told them."""

from typing import Literal

from server.base.model import Model
from server.documents.papers.text import PaperText

Omission = Literal[
    "comments",
    "deletions",
    "hidden_text",
    "unseen_text",
    "covered_pictures",
    "hidden_sheets",
    "hidden_cells",
    "unprinted_cells",
    "hidden_slides",
    "notes",
    "links",
    "embedded_files",
    "signatures",
]


class LeftOut(Model):
    omitted: list[Omission]
    text: PaperText | None = None  # what remains of an Office file's text, if it lost words
