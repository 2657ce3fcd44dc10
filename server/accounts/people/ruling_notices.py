"""Tells leaders about rulings: one notice for all that one document sets or withdraws."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.accounts.identity.access_grants import notify_accounts
from server.store.database import Connection

RULES_PAGE = "/quy-dinh"


@dataclass(frozen=True, slots=True)
class RuleNotice:
    """The notice that one rule would get alone. `words` has `before` if its value changed."""

    code: str
    words: dict[str, str]


def notify_of_document(
    conn: Connection, to: Iterable[str], notices: Sequence[RuleNotice], now: datetime
) -> None:
    """Sends one notice in place of these, which all concern the same body and document."""
    if len(notices) == 1:
        notify_accounts(conn, notices[0].code, to, notices[0].words, now)
    elif notices:
        code = "rulings_lifted" if notices[0].code == "ruling_lifted" else "rulings_made"
        notify_accounts(conn, code, to, _summary(notices), now)


def _summary(notices: Sequence[RuleNotice]) -> dict[str, Any]:
    change_words = [notice.words for notice in notices if "before" in notice.words]
    shared_words = {name: notices[0].words.get(name, "") for name in ("document", "day", "reason")}
    return shared_words | {
        "changes": [{name: row[name] for name in ("key", "rule", "value")} for row in change_words],
        "link": RULES_PAGE,
    }
