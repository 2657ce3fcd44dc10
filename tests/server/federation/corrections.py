"""Answers a returned report with an addendum."""

from typing import Any

from server.session.log.events import ReportCorrected
from tests.support.installations import SESSION, Installation

DOSSIER = f"/api/officer/sessions/{SESSION}"
NOTE = "Thiếu phần giao việc cho đồng chí phụ trách"
TEXT = "Giao đồng chí Đảng viên 03 rà soát danh sách, xong trước ngày 20."


async def corrected(cell_side: Installation, author: str = "p03") -> None:
    """Logs an addendum to a returned report, by default the session secretary's."""
    entries = await cell_side.events("report-reviewed")
    review = entries[-1].event
    text = ReportCorrected(2, review.sha256, TEXT)

    def decided(state: Any, _now: Any) -> list[Any]:
        return [text]

    log = cell_side.services.session.log
    await log.append(SESSION, author, "command-of-it", cell_side.services.clock(), decided)
