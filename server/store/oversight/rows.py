"""The rows that the queries of this area return."""

from dataclasses import dataclass
from datetime import datetime
from typing import Any


@dataclass(frozen=True, slots=True)
class SummaryRow:
    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    version: int
    reckoning: int
    figures: dict[str, Any] | None


@dataclass(frozen=True, slots=True)
class UnsummarisedSession:
    session_id: str
    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    starts_at: datetime
    version: int


@dataclass(frozen=True, slots=True)
class UnsummarisedReport(UnsummarisedSession):
    blob: str
