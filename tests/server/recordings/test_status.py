"""Tests the stored state of a recording."""

from contextlib import closing
from datetime import UTC, datetime

import pytest
from sqlalchemy import event

from server.recordings.queries import status
from server.store.database import Database


@pytest.mark.postgres
def test_two_first_checkpoints_at_once_begin_one_recording(postgres_url: str) -> None:
    first, second = (datetime(2027, 1, 3, 12, minute, tzinfo=UTC) for minute in (0, 1))
    with closing(Database(postgres_url)) as database:
        with database.engine.begin() as conn:
            conn.exec_driver_sql("DROP TABLE session CASCADE")  # so that any id will do

        def overtake(*_: object) -> None:
            with database.engine.begin() as other:
                status.begin(other, "s1", first)

        with database.engine.begin() as conn:
            event.listen(conn, "after_cursor_execute", overtake, once=True)
            status.begin(conn, "s1", second)
            begun = status.by_session(conn, "s1")
    assert begun is not None
    assert begun.started_at == first
