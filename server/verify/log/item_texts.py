"""The verifier's independent check of the texts of agenda items."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.draft_tree import is_well_formed
from server.verify.log.laws import under_law
from voting.signing import statement_hash

TEXT_ENTRY_TYPES = frozenset({"text-prepared", "text-presented", "presentation-struck"})
Data = Mapping[str, Any]


@dataclass(frozen=True, slots=True)
class PreparedText:
    hash: str
    sent_at: datetime


class TextChecker:
    """Follows each item's text, and reports an entry that records other words than were shown."""

    def __init__(self, first: Data) -> None:
        self.is_allowed = under_law(first, 6)
        self.waiting = {row["id"] for row in first["items"] if not _is_secret(row)}
        self.prepared: dict[str, PreparedText] = {}
        self.presented: set[str] = set()

    def contradiction(self, entry: VerifiedEntry, data: Data) -> str:
        """Returns how an entry about a text contradicts the entries before it, or ""."""
        item = data["item"]
        match entry.type:
            case "text-prepared" if not self.is_allowed or item not in self.waiting:
                return phrase("course.text_not_allowed")
            case "text-presented" if not is_well_formed(data["parts"]):
                return phrase("course.text_malformed")
            case "text-presented" if not self._was_shown(item, data):
                return phrase("course.text_not_shown")
            case "presentation-struck" if item not in self.presented:
                return phrase("course.not_correctable")
            case _:
                return ""

    def _was_shown(self, item: str, data: Data) -> bool:
        text = self.prepared.get(item)
        return item not in self.waiting and text is not None and text.hash == _hash(data)

    def follow(self, entry: VerifiedEntry, data: Data) -> None:
        match entry.type:
            case "item-added" if not _is_secret(data):
                self.waiting.add(data["item"])
            case "item-started" | "item-reopened":
                self.waiting.discard(data["item"])
            case "text-prepared" if not data["hash"]:
                self.prepared.pop(data["item"], None)
            case "text-prepared":
                earlier = self.prepared.get(data["item"])
                if earlier is None or earlier.hash != data["hash"]:
                    self.prepared[data["item"]] = PreparedText(data["hash"], entry.time)
            case "text-presented":
                self.presented.add(data["item"])
            case "presentation-struck":
                self.presented.discard(data["item"])
            case _:
                pass


def _is_secret(item: Data) -> bool:
    return "state_secret" in (item.get("contents") or ())


def _hash(data: Data) -> str:
    return statement_hash({"title": "", "parts": data["parts"], "tasks": []})
