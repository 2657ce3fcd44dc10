"""Saves a draft resolution before the opening."""

from datetime import timedelta
from typing import Any

from tests.support.convening import SESSION, STARTS, Cell

DRAFTS = f"{SESSION}/drafts"
LEVY, LABOUR = "Mỗi đảng viên góp 500.000 đồng.", "Mỗi đảng viên góp 2 ngày công."


def text(cell: Cell, levy: str = LEVY, person: int = 4) -> dict[str, Any]:
    """Returns the text of a draft resolution; an empty `levy` omits that point."""
    points = {"pipe": "Lắp ống nước.", "levy": levy}
    due = f"{STARTS + timedelta(days=20):%Y-%m-%d}"
    return {
        "title": "Nghị quyết tháng 11",
        "parts": [{"id": id_, "kind": "point", "text": words} for id_, words in points.items()],
        "tasks": [{"id": "t", "person": cell.members[person].id, "text": "Mua ống", "due": due}],
    }


async def save(cell: Cell, session: str, levy: str = LEVY, **more: Any) -> Any:
    body = {"text": text(cell, levy)} | more
    return (await cell.desk("PUT", DRAFTS, body, session_id=session)).drafts[0]
