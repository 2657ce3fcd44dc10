"""HTTP handlers for films (MP4 exports of recordings), for cell leaders and officers."""

import json
from functools import partial
from typing import Annotated, Literal

from starlette.requests import Request
from starlette.responses import Response

from server.accounts.access import audit_log
from server.accounts.access.assignments import stated_purpose
from server.accounts.access.queries import name_of
from server.base.errors import NotFound
from server.base.interface_text import InterfaceText, stored
from server.base.model import Model
from server.federation.committee.dossiers import access_dossier
from server.http.call import Call
from server.http.files import range_response, session_file_stem
from server.recordings.films.sources import film_file_name, load_footage
from server.recordings.keys import session_keys
from server.recordings.queries import films as queries
from server.recordings.storage import derived
from server.recordings.tables import FilmRow
from server.store.blobs import BlobMissing

FILE_EXTENSIONS = {"video": "mp4", "audio": "m4a"}
PARTS_PERCENT = 95  # the progress shown once all parts are rendered, before they are joined


class Film(Model):
    kind: str  # video, audio
    state: Literal["none", "making", "stopped", "done"] = "none"
    percent: int = 0
    why: Annotated[InterfaceText, stored("refused.")] = ""  # the error that stopped the rendering
    left_out: int = 0  # the number of segments that were unavailable
    faulty_decoder: bool = False  # the sound may be garbled, and rendering again mends it
    bytes: int = 0
    sha256: str = ""


class Films(Model):
    films: list[Film]


async def list_films(call: Call) -> Films:
    rows = await _rows(call)
    return Films(
        films=[
            _describe_film(rows[kind]) if kind in rows else Film(kind=kind)
            for kind in FILE_EXTENSIONS
        ]
    )


async def request_film(call: Call) -> Films:
    """Queues a recording's MP4 export for rendering, or resumes it where it stopped."""
    session_id = call.path["session_id"]
    kind = call.path["kind"]
    database = call.services.database
    await _rows(call)
    if kind not in FILE_EXTENSIONS:
        raise NotFound
    await load_footage(call.services, session_id)
    await audit_log.log_access_once(call, "filmed", **await _purpose(call))
    requester_name = await database.read(name_of, call.account_id)
    await database.write(queries.request_film, session_id, kind, requester_name, call.now)
    return await list_films(call)


async def stop_film(call: Call) -> Films:
    """Stops rendering a recording's MP4 export, keeping the parts rendered so far."""
    if row := await _row_in_state(call, "making"):
        await call.services.database.write(queries.change, row, {"state": "stopped"})
    return await list_films(call)


async def read_film(call: Call) -> Response:
    """Serves a recording's MP4 export with range support, and logs the access with its hash."""
    assert isinstance(call.request, Request)
    row = await _require_finished_film(call)
    session_id = row.session_id
    kind = row.kind
    await audit_log.log_access_once(
        call, "film", about=_describe_film(row).sha256, **await _purpose(call)
    )
    headers = {"Content-Disposition": f'inline; filename="{await _download_name(call, row)}"'}
    pieces = partial(derived.read, call.services, session_id, film_file_name(kind))
    try:
        return await range_response(call.request, pieces, f"{kind}/mp4", headers)
    except BlobMissing:
        refusal = NotFound("film_damaged")
        changes = {**queries.ANEW, "state": "stopped", "why": refusal.message}
        await call.services.database.write(queries.change, row, changes)
        raise refusal from None


async def read_provenance(call: Call) -> Response:
    row = await _require_finished_film(call)
    name = f"{await _download_name(call, row)}.json"
    headers = {"Content-Disposition": f'attachment; filename="{name}"'}
    return Response(row.parentage, headers=headers, media_type="application/json")


async def _download_name(call: Call, row: FilmRow) -> str:
    return f"{await session_file_stem(call, 'film')}.{FILE_EXTENSIONS[row.kind]}"


async def _purpose(call: Call) -> dict[str, str]:
    return {} if session_keys.is_cell(call.services) else {"purpose": await stated_purpose(call)}


async def _rows(call: Call) -> dict[str, FilmRow]:
    """Returns a recording's MP4 export jobs, keyed "audio" or "video". Logs officers' access."""
    if not session_keys.is_cell(call.services):
        await access_dossier(call)
    return await call.services.database.read(queries.films_by_kind, call.path["session_id"])


async def _row_in_state(call: Call, state: str) -> FilmRow | None:
    row = (await _rows(call)).get(call.path["kind"])
    return row if row and row.state == state else None


async def _require_finished_film(call: Call) -> FilmRow:
    await session_keys.require_not_destroyed(call.services, call.path["session_id"])
    row = await _row_in_state(call, "done")
    if row is None:
        raise NotFound("film_not_made")
    return row


def _describe_film(row: FilmRow) -> Film:
    record = json.loads(row.parentage)["record"] if row.parentage else {}
    return Film(
        kind=row.kind,
        state=row.state,
        percent=100 if record else PARTS_PERCENT * row.parts_done // max(row.parts, 1),
        why=row.why,
        left_out=len(row.left_out),
        faulty_decoder=queries.has_faulty_decoder(row),
        bytes=record.get("bytes", 0),
        sha256=record.get("sha256", ""),
    )
