"""Playback for officers: serves the committee's copies, and fetches the rest from the cell.

Speakers are named from our own copy of the manifest, and no file that contradicts the
manifest is served.
"""

import asyncio
from collections.abc import AsyncIterator, Collection
from contextlib import AsyncExitStack, suppress
from urllib.parse import quote

from starlette.requests import Request
from starlette.responses import Response, StreamingResponse

from recording.manifest import NAME as MANIFEST
from server.base.errors import Conflict, NotFound, Unavailable
from server.base.threads import in_thread_pool
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused, PeerUnavailable
from server.http.call import Call
from server.http.services import Services
from server.recordings.committee import received
from server.recordings.committee.evidence import evidence_path, refresh_manifest, store_file_hashes
from server.recordings.committee.evidence_types import Record, segment_basename
from server.recordings.committee.received import RecordingIndex, load_recording_index
from server.recordings.keys import session_keys
from server.recordings.models import HandedRecording, Recording
from server.recordings.playback.cell import media_response, thumbnail_of
from server.recordings.playback.reader import is_encrypted, open_recording, playable_file
from server.recordings.queries import received_files
from server.recordings.timeline import THUMBNAIL, recording_of
from server.store.archive import retention
from server.store.federation.peers import ReceivedReport
from server.verify.recording.supplement import is_late

PROBE_TIMEOUT = 5.0  # seconds; the longest wait for the cell when our own copy can be played
# The only headers of the cell's response that are forwarded to the officer's browser.
PROXIED_HEADERS = ("content-type", "content-length", "content-range", "accept-ranges", "etag")
# Only the recorder's media types. Others, such as SVG, could run scripts in our origin.
PROXIED_MEDIA_TYPES = ("video/webm", "audio/webm", "image/jpeg")


async def describe_recording(call: Call, row: ReceivedReport) -> HandedRecording:
    """Returns the recording's tracks and timeline, with file URLs on this server.

    It is built from our own data, and needs no cell once all files are here. While the cell
    is unreachable only local files are listed. If the cell gives no manifest, its own
    description is used, and the verdict says so.
    """
    services = call.services
    cell_unreachable = False
    await session_keys.require_not_destroyed(services, row.session_id)
    index = await load_recording_index(services, row)
    stored_names = await _stored_file_names(services, row)
    destruction_certificates = await services.database.read(retention.certificates, row.session_id)
    if index is None or not index.whole:
        async with PeerClient(services.keys, services.clock) as client:
            cell_unreachable = await refresh_manifest(services, client, row) == "away"
        index = await load_recording_index(services, row)
    elif not destruction_certificates and not index.files.keys() <= stored_names:
        cell_unreachable = not await _probe_cell(services, row)
    base = f"/api/officer/sessions/{row.session_id}/recording"
    if index is None or (
        index.encrypted and not await session_keys.has_key(services, row.session_id)
    ):
        # Only the cell can serve playable files in this case, so it must be reachable.
        description = await _fetch_from_cell(services, row)
        if index is None:
            return _recording_view(rebase_urls(description, base))
    view = _recording_view(await in_thread_pool(recording_of, index.state, index.timeline, base))
    if destruction_certificates:
        return _only_local_files(view, index, stored_names).model_copy(update={"elsewhere": ()})
    return _only_local_files(view, index, stored_names) if cell_unreachable else view


def _recording_view(recording: Recording) -> HandedRecording:
    return HandedRecording(**dict(recording))


async def _stored_file_names(services: Services, row: ReceivedReport) -> set[str]:
    """Returns the names of a recording's files of which the committee has a copy."""
    files = await services.database.read(received_files.list_files, row.peer_id, row.session_id)
    return {file.name for file in files if file.kept_at}


async def _probe_cell(services: Services, row: ReceivedReport) -> bool:
    """Probes whether the cell is reachable, without reading the response body."""
    cell_address = PeerAddress(row.peer_id, row.url)
    path = evidence_path(row.session_id, MANIFEST)
    try:
        async with (
            PeerClient(services.keys, services.clock) as client,
            asyncio.timeout(PROBE_TIMEOUT),
            client.stream(cell_address, path, {"range": "bytes=0-0"}),
        ):
            return True
    except PeerUnavailable, TimeoutError:
        return False


async def _fetch_from_cell(services: Services, row: ReceivedReport) -> Recording:
    """Fetches the cell's own description of a recording. Raises Unavailable or NotFound."""
    path = f"/api/peer/sessions/{row.session_id}/recording"
    async with PeerClient(services.keys, services.clock) as client:
        try:
            return await client.get(PeerAddress(row.peer_id, row.url), path, Recording)
        except PeerUnavailable:
            raise Unavailable("cell_away") from None
        except PeerRefused:
            raise NotFound("no_recording") from None


def _only_local_files(
    recording: HandedRecording, index: RecordingIndex, stored_names: Collection[str]
) -> HandedRecording:
    """Drops segments stored only at the cell, and lists the participants who are affected."""
    playable_names = {index.files[name] for name in index.files.keys() & stored_names}
    tracks = []
    affected_names = list[str]()
    for track in recording.tracks:
        local_segments = [
            seg for seg in track.segments if seg.url.rpartition("/")[2] in playable_names
        ]
        if len(local_segments) < len(track.segments):
            affected_names.append(track.name)
        if local_segments:
            tracks.append(track.model_copy(update={"segments": local_segments}))
    names = tuple(dict.fromkeys(affected_names))
    return recording.model_copy(update={"tracks": tracks, "thumbnail": None, "elsewhere": names})


def rebase_urls(recording: Recording, base: str) -> Recording:
    """Moves every URL under `base`; only the last path segment of the cell's is trusted."""

    def rebase(url: str) -> str:
        return f"{base}/{quote(url.rpartition('/')[2], safe='')}"

    tracks = [
        track.model_copy(
            update={
                "segments": [s.model_copy(update={"url": rebase(s.url)}) for s in track.segments]
            }
        )
        for track in recording.tracks
    ]
    thumbnail = rebase(recording.thumbnail) if recording.thumbnail else None
    return recording.model_copy(update={"tracks": tracks, "thumbnail": thumbnail})


async def serve_recording_file(call: Call, row: ReceivedReport) -> Response:
    """Serves a recording file to an officer, from our copy or else through the cell."""
    await session_keys.require_not_destroyed(call.services, row.session_id)
    index = await load_recording_index(call.services, row)
    record = index.records.get(call.path["file"]) if index else None
    if index and record is None and call.path["file"] != THUMBNAIL:
        raise NotFound("no_recording")  # the recorder wrote no such file
    if record is None:
        with suppress(NotFound):
            return await _thumbnail(call.services, row)
    elif (data := await _decrypt_locally(call.services, row, record)) is not None:
        return media_response(data, record["kind"])
    elif is_late(record):  # the cell would give a conversion, which no hash covers
        raise Conflict("late_unplayable")
    elif "clear_sha256" in record:
        return media_response(
            await received.fetch_decrypted_segment(call.services, row, record), record["kind"]
        )
    return await _proxy_file(call, row, record)


async def _proxy_file(call: Call, row: ReceivedReport, record: Record | None) -> Response:
    """Streams a file from the cell, where we have no hash of its plaintext."""
    assert isinstance(call.request, Request)
    file = quote(call.path["file"], safe="")
    path = f"/api/peer/sessions/{row.session_id}/recording/{file}"
    cell_address = PeerAddress(row.peer_id, row.url)
    byte_range = call.request.headers.get("range")
    async with AsyncExitStack() as stack:
        client = await stack.enter_async_context(
            PeerClient(call.services.keys, call.services.clock)
        )
        try:
            response = await stack.enter_async_context(
                client.stream(cell_address, path, {"range": byte_range} if byte_range else {})
            )
        except PeerUnavailable:
            raise Unavailable("cell_away") from None
        if response.status_code == 404 and record is not None:
            await store_file_hashes(call.services, row, [(record["file"], "")])
        kind = response.headers.get("content-type", "")
        if response.status_code not in (200, 206, 416) or kind not in PROXIED_MEDIA_TYPES:
            raise NotFound("no_recording")
        headers = {
            name: response.headers[name] for name in PROXIED_HEADERS if name in response.headers
        }
        headers["Cache-Control"] = "private, no-store"
        resources = stack.pop_all()

        async def body() -> AsyncIterator[bytes]:
            async with resources:
                async for chunk in response.aiter_raw():
                    yield chunk

        return StreamingResponse(body(), response.status_code, headers)
    raise AssertionError("unreachable")


async def _decrypt_locally(services: Services, row: ReceivedReport, record: Record) -> bytes | None:
    """Returns a media segment decrypted, or None if no local key can decrypt it."""
    key = await session_keys.segment_key(services, row.session_id)
    if is_encrypted(record) and not (key or await session_keys.has_key(services, row.session_id)):
        return None
    data = await received.load_verified_segment(services, row, record)
    identities = session_keys.with_shared_identities(services, key)
    with suppress(Conflict):
        return await asyncio.to_thread(playable_file, record, data, identities)
    return None


async def _thumbnail(services: Services, row: ReceivedReport) -> Response:
    """Renders a thumbnail from the committee's copy of a recording. Raises NotFound."""
    reader = await open_recording(services, row.session_id)
    stored_names = await _stored_file_names(services, row)
    stored_segments = {
        place
        for place, record in reader.records.items()
        if segment_basename(record) in stored_names
    }
    return await thumbnail_of(reader, stored_segments)
