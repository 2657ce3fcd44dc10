"""Tables for recordings."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from server.store.columns import Flag, Id, Key, Sql, table


# The result of analysing a sample of the committee's copy of a recording.
@dataclass(frozen=True, slots=True)
class RecordingSampleRow:
    peer_id: Key
    session_id: Key
    files: int  # held when the sample was drawn
    results: Any  # one word by source and pseudonym
    retry_at: dt.datetime | None  # after an attempt that failed


recording_sample = table("recording_sample", RecordingSampleRow)


# Upper committee: a file of a recording that it has yet to hash.
@dataclass(frozen=True, slots=True)
class FileCheckRow:
    peer_id: Key
    session_id: Key
    name: Annotated[str, Sql(200, primary_key=True)]  # the last part of `path`
    path: Annotated[str, Sql(200)]  # this and the next two as in the manifest
    sha256: Annotated[str, Sql(64)]
    bytes: int
    requested_at: dt.datetime


file_check = table("file_check", FileCheckRow)


@dataclass(frozen=True, slots=True)
class FilmRow:
    session_id: Key
    kind: Key  # video, audio
    state: Annotated[Literal["making", "stopped", "done"], Sql(40)]
    asked_by: str
    asked_at: dt.datetime
    source: str  # what the stored parts were made of
    parts: int
    parts_done: int
    left_out: list[str]  # files that could not be had or decoded
    why: str  # the error that stopped the rendering, if any
    parentage: str  # the signed provenance as JSON; set when the film is done


film = table("film", FilmRow)


@dataclass(frozen=True, slots=True)
class TranscriptProgress:
    """A transcript's row without its text."""

    session_id: Key
    peer_id: Id  # at a committee, who handed it over; else empty
    cell_id: Id
    held_at: dt.datetime
    stage: Annotated[str, Sql(10, index=True)]  # open, made, logged; received
    version: Annotated[int, Sql(default="0")]
    places: dict[str, Any]  # by track: up to where it is recognised
    revised_at: dt.datetime | None  # when the cell finished or last corrected it
    remake_due: Flag  # its sound was decoded by a release that misread thin lines
    remake_places: Annotated[dict[str, Any], Sql(default="{}")]  # as `places`, while it is remade


@dataclass(frozen=True, slots=True)
class TranscriptRow(TranscriptProgress):
    sealed: bytes | None  # the encrypted text; null until something is said


transcript = table("transcript", TranscriptRow)


# The last few captions, from the recogniser to every instance of the application.
@dataclass(frozen=True, slots=True)
class CaptionRow:
    session_id: Key
    wanted_until: dt.datetime | None
    heard_at: dt.datetime | None
    sealed: bytes | None


caption = table("caption", CaptionRow)
