"""Queries for the points that a leader prepares for a session's score."""

from collections.abc import Mapping

from sqlalchemy import Connection, delete, insert, select

from server.store.tables.meeting import prepared_score


def prepared_points(conn: Connection, session_id: str) -> dict[str, int] | None:
    query = select(prepared_score.c.points).filter_by(session_id=session_id)
    points: dict[str, int] | None = conn.scalar(query)
    return points


def is_score_prepared(conn: Connection, session_id: str) -> bool:
    return prepared_points(conn, session_id) is not None


def put_points(conn: Connection, session_id: str, points: Mapping[str, int]) -> None:
    conn.execute(delete(prepared_score).filter_by(session_id=session_id))
    conn.execute(insert(prepared_score).values(session_id=session_id, points=dict(points)))
