"""Stores a visitor's request for a guided demo tour, and the state of its preparation."""

from datetime import UTC, datetime
from pathlib import Path

from server.config import Config
from server.demo.models import DemoTour
from server.store import key_values
from server.store.database import Connection

KEY = "demo/tour"


def dossier_file(committee: Config) -> Path:
    """Returns where the officer's tour keeps the dossier that the visitor may alter."""
    return committee.data_dir / "synthetic" / "dossier.zip"


def current(conn: Connection) -> DemoTour | None:
    stored = key_values.get(conn, KEY)
    return DemoTour.model_validate(stored[0]) if stored else None


def save(conn: Connection, tour: DemoTour) -> None:
    key_values.put(conn, KEY, tour.model_dump(), datetime.now(UTC))


def update(conn: Connection, /, tour_id: str, **changes: str | bool) -> None:
    """Updates the stored tour, unless a newer request has replaced it."""
    if (tour := current(conn)) and tour.id == tour_id:
        save(conn, tour.model_copy(update=changes))
