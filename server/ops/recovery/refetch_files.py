"""Asks the committee for the files that a cell's backup had damaged or missing.

Each session is asked for once. What does not come back stays a fault of the fixity check.
"""

import hashlib
from collections.abc import AsyncIterator, Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from http import HTTPStatus
from typing import Any, NamedTuple

from recording.manifest import NAME as MANIFEST
from server.base.errors import NotFound
from server.base.threads import in_thread_pool
from server.documents.papers.page_images import render_attachment
from server.documents.papers.stored_pdf import published_pdf
from server.documents.reports.bundle import PackageUnusable, unpack_report
from server.federation.outbox import Kind, Message, Peer
from server.federation.protocol.client import PeerRefused
from server.federation.queries import holdings
from server.federation.replication import LONGEST_RETRY_DELAY, Link
from server.ops.recovery import recordings
from server.ops.recovery.outbox import PATH
from server.recordings.cell.key_escrow import deposit
from server.recordings.committee.handover import HeldRecording
from server.recordings.statements import enrolled_key
from server.store import key_values
from server.store.archive import retention, stored_files
from server.store.archive.file_owners import TO_FETCH
from server.store.blob_inventory import repair
from server.store.blobs import LocalBlobs
from server.store.database import Connection
from server.store.federation import restores, subjects
from signaling.shared.files import exists


class _FetchRequest(NamedTuple):
    session_id: str
    parts: Mapping[str, Any]  # what the session lacks, as stored under TO_FETCH


def damaged_files_kind(link_to: Callable[[Peer], Link]) -> Kind[_FetchRequest]:
    async def send(peer: Peer, request: _FetchRequest) -> None:
        link = link_to(peer)
        session_id, parts = request
        await _fetch_blobs(link, session_id, parts["blobs"])
        if parts["recording"]:
            with _ignore_if_gone():
                await _fetch_recording(link, session_id)
            await link.services.database.write(stored_files.note_repair, link.services.clock())
        await link.services.database.write(key_values.forget, TO_FETCH + session_id)

    return Kind("damaged_files", _pending, send, bulk=True, longest_delay=LONGEST_RETRY_DELAY)


def _pending(conn: Connection, peer: Peer) -> Sequence[Message[_FetchRequest]]:
    parts_by_session = key_values.with_prefix(conn, TO_FETCH)
    if not parts_by_session or restores.unsettled_with(conn, peer.id):
        return []  # the committee returns nothing until the restore is settled
    reported_ids = subjects.among(conn, subjects.REPORTED_SESSIONS.below(peer.id), parts_by_session)
    return [
        Message(id_, _FetchRequest(id_, parts_by_session[id_]), id_) for id_ in sorted(reported_ids)
    ]


@contextmanager
def _ignore_if_gone() -> Iterator[None]:
    try:
        yield
    except PeerRefused as refusal:
        if refusal.status != HTTPStatus.NOT_FOUND and refusal.code != "recording_destroyed":
            raise


async def _fetch_blobs(link: Link, session_id: str, digests: Mapping[str, str]) -> None:
    async for data in _candidates(link, session_id, digests):
        actual_digest = (await in_thread_pool(hashlib.sha256, data)).hexdigest()
        for name, digest in digests.items():
            if digest == actual_digest:
                await repair(link.services, name, data)


async def _candidates(
    link: Link, session_id: str, digests: Mapping[str, str]
) -> AsyncIterator[bytes]:
    """Yields unverified contents that the lost blobs may have had."""
    if any(name.startswith("report/") for name in digests):
        async for data in _report_files(link, session_id):
            yield data
    async for data in _pdf_files(link, session_id, digests):
        yield data
    async for data in _page_images(link, digests):
        yield data


async def _report_files(link: Link, session_id: str) -> AsyncIterator[bytes]:
    """Yields each report package that the committee has acknowledged, and the files in it."""
    for row in await link.services.database.read(holdings.acknowledged, link.peer.id, [session_id]):
        with _ignore_if_gone(), suppress(PackageUnusable):
            package = await link.download(f"{PATH}/{session_id}/{row.sha256}")
            yield package
            for data in (await in_thread_pool(unpack_report, package)).files.values():
                yield data


async def _pdf_files(
    link: Link, session_id: str, digests: Mapping[str, str]
) -> AsyncIterator[bytes]:
    for name, digest in digests.items():
        if name.startswith(("issued/", "document/")) and name.endswith(".pdf"):
            with _ignore_if_gone():
                data = await link.download(f"{PATH}/{session_id}/{digest}")
                if name.startswith("issued/"):
                    _, _, data = data.partition(b"\n")  # the first line is the signed record
                yield data


async def _page_images(link: Link, digests: Mapping[str, str]) -> AsyncIterator[bytes]:
    """Renders the pages of attachments again from the local files."""
    document_ids = {name.split("/")[1] for name in digests if name.endswith(".webp")}
    for document_id in document_ids:
        with suppress(NotFound):
            attachment = await published_pdf(link.services, document_id)
            _, pages = await render_attachment([attachment])
            for page in pages:
                yield page


async def _fetch_recording(link: Link, session_id: str) -> None:
    services = link.services
    database = services.database
    if await database.read(restores.is_recording_lost, session_id):
        return  # LOST_RECORDINGS fetches all of it
    if not await database.read(retention.destroyed, session_id):
        with _ignore_if_gone():
            await deposit(services, link.client, link.peer, session_id)  # which returns the key
    recording = await link.get(f"{recordings.PATH}/{session_id}", HeldRecording)
    folder = LocalBlobs(services.config.recording_dir)
    manifest = f"{session_id}/{MANIFEST}"
    if recording.manifest and not await in_thread_pool(exists, folder.folder / manifest):
        recorder = await in_thread_pool(enrolled_key, services.config.recorder_spki_file)
        await in_thread_pool(recordings.verify_held, recording, session_id, recorder)
        await folder.put(manifest, recording.manifest.encode())
    if await database.read(retention.destroyed, session_id):
        return
    try:
        await recordings.fetch_segments(link, session_id, recording)
    finally:  # the new files are moved to the store, or wiped if it was destroyed meanwhile
        cleared_times = {"moved_at": None, "wiped_at": None}
        await services.database.write(retention.change, session_id, cleared_times)
