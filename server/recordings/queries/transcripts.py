"""Queries for each session's encrypted transcript and captions, and their progress."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import Connection, delete, select, update

from server.base.times import to_text
from server.federation.queries.holdings import (
    EVERYTHING,
    Held,
    Ids,
    destroyed_recordings,
    for_each_session,
)
from server.recordings.tables import (
    CaptionRow,
    TranscriptProgress,
    TranscriptRow,
    caption,
    transcript,
)
from server.store import comparisons
from server.store.rows import Values, fetch_all, fetch_first, insert_if_absent, one_of

_listed = select(*(column for column in transcript.c if column.name != "sealed"))


def begin(conn: Connection, session_id: str, peer_id: str, cell_id: str, at: datetime) -> None:
    """Creates a session's empty transcript if it has none and, at a cell, its captions row."""
    values = {"session_id": session_id, "peer_id": peer_id, "cell_id": cell_id, "held_at": at}
    stage = "received" if peer_id else "open"
    if insert_if_absent(conn, transcript, {**values, "stage": stage, "places": {}}) and not peer_id:
        insert_if_absent(conn, caption, {"session_id": session_id})


def begun(conn: Connection, session_id: str) -> bool:
    return progress(conn, session_id) is not None


def progress(conn: Connection, session_id: str) -> TranscriptProgress | None:
    query = _listed.where(transcript.c.session_id == session_id)
    return fetch_first(conn, TranscriptProgress, query)


def get_transcript(conn: Connection, session_id: str) -> TranscriptRow | None:
    query = select(transcript).where(transcript.c.session_id == session_id)
    return fetch_first(conn, TranscriptRow, query)


def unfinished(conn: Connection) -> Sequence[TranscriptProgress]:
    query = _listed.where(transcript.c.stage.in_(("open", "made")))
    return fetch_all(conn, TranscriptProgress, query.order_by(transcript.c.held_at))


def next_to_remake(conn: Connection) -> TranscriptProgress | None:
    query = _listed.where(transcript.c.remake_due, transcript.c.stage != "open")
    return fetch_first(conn, TranscriptProgress, query.order_by(transcript.c.held_at.desc()))


def end_remaking(conn: Connection, session_id: str, at: datetime) -> None:
    """If anything was heard again, the transcript counts as revised, so the committee gets it."""
    if row := progress(conn, session_id):
        revision = {"revised_at": at} if row.remake_places else {}
        replace(conn, row, {"remake_due": False, **revision})


def with_text(conn: Connection, cell_id: str = "") -> Sequence[TranscriptProgress]:
    """Lists the transcripts that contain text, of all cells or of one, newest first."""
    query = _listed.where(transcript.c.sealed.is_not(None))
    if cell_id:
        query = query.where(transcript.c.cell_id == cell_id)
    order = transcript.c.held_at.desc(), transcript.c.session_id
    return fetch_all(conn, TranscriptProgress, query.order_by(*order))


def replace(conn: Connection, row: TranscriptProgress, values: Values) -> bool:
    """Updates a transcript. Returns False if it has changed since `row` was read."""
    version_filter = (
        transcript.c.session_id == row.session_id,
        transcript.c.version == row.version,
    )
    statement = update(transcript).where(*version_filter).values(**values, version=row.version + 1)
    if "revised_at" in values:
        comparisons.mark_session(conn, row.session_id)
    return conn.execute(statement).rowcount == 1


def captions_of(conn: Connection, session_id: str) -> CaptionRow | None:
    query = select(caption).where(caption.c.session_id == session_id)
    return fetch_first(conn, CaptionRow, query)


def captioned(conn: Connection, now: datetime) -> frozenset[str]:
    """Returns the sessions in which somebody reads captions."""
    query = select(caption.c.session_id).where(caption.c.wanted_until > now)
    return frozenset(conn.execute(query).scalars())


def set_captions(conn: Connection, session_id: str, values: Values) -> None:
    conn.execute(update(caption).where(caption.c.session_id == session_id).values(**values))


def end_captions(conn: Connection, session_id: str) -> None:
    conn.execute(delete(caption).where(caption.c.session_id == session_id))


def forget(conn: Connection, session_id: str) -> None:
    end_captions(conn, session_id)
    conn.execute(delete(transcript).where(transcript.c.session_id == session_id))


def finished_transcripts(conn: Connection, _peer_id: str, sessions: Ids) -> Held:
    """Yields each finished transcript's session with the time of its last correction."""
    yield from for_each_session(destroyed_recordings(conn, sessions), EVERYTHING)
    col = transcript.c
    finished_filter = col.stage.in_(("logged", "received")), col.revised_at.is_not(None)
    query = select(col.session_id, col.revised_at).where(one_of(col.session_id, sessions))
    for row in conn.execute(query.where(*finished_filter)).all():
        yield row.session_id, to_text(row.revised_at)
