"""Asks the committee for the files that a cell's backup had damaged or missing.

Each session is asked for once. What does not come back stays a fault of the fixity check.
"""

import hashlib
from collections.abc import AsyncIterator, Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from typing import Any

from recording.manifest import NAME as MANIFEST
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.reports.bundle import PackageUnusable, unpack_report
from server.federation.cell.formats import exchange_formats
from server.federation.outbox import Kind, Message, Peer, RetryLater
from server.federation.protocol.client import PeerRefused
from server.federation.protocol.formats import ACCESS_REVOCATIONS
from server.federation.queries import holdings
from server.federation.replication import LONGEST_RETRY_DELAY, Link
from server.meeting.convening.page_images import render_attachment
from server.ops.recovery import recordings
from server.ops.recovery.outbox import PATH
from server.recordings.cell.key_escrow import deposit
from server.recordings.committee.handover import HeldRecording
from server.recordings.statements import enrolled_key
from server.store import key_values
from server.store.archive import retention, stored_files
from server.store.archive.file_owners import TO_FETCH
from server.store.attachment_blobs import file_blob
from server.store.blob_inventory import repair
from server.store.blobs import BlobMissing, LocalBlobs
from server.store.database import Connection
from server.store.federation import restores, subjects

Wanted = tuple[str, Mapping[str, Any]]  # a session's id, and its value under TO_FETCH


def damaged_files_kind(link_to: Callable[[Peer], Link]) -> Kind[Wanted]:
    async def send(peer: Peer, wanted: Wanted) -> None:
        link = link_to(peer)
        session_id, parts = wanted
        await _fetch_blobs(link, session_id, parts["blobs"])
        if parts["recording"]:
            with _unless_gone():
                await _fetch_recording(link, session_id)
            await link.services.database.write(stored_files.note_repair, link.services.clock())
        await link.services.database.write(key_values.forget, TO_FETCH + session_id)

    return Kind("damaged_files", _pending, send, bulk=True, longest_delay=LONGEST_RETRY_DELAY)


def _pending(conn: Connection, peer: Peer) -> Sequence[Message[Wanted]]:
    wanted = key_values.with_prefix(conn, TO_FETCH)
    if not wanted or restores.unsettled_with(conn, peer.id):  # it returns nothing before that
        return []
    reported = subjects.among(conn, subjects.REPORTED_SESSIONS.below(peer.id), wanted)
    return [Message(id_, (id_, wanted[id_]), id_) for id_ in sorted(reported)]


@contextmanager
def _unless_gone() -> Iterator[None]:
    try:
        yield
    except PeerRefused as refusal:
        if refusal.status != 404 and refusal.code != "recording_destroyed":
            raise


async def _fetch_blobs(link: Link, session_id: str, digests: Mapping[str, str]) -> None:
    async for data in _candidates(link, session_id, digests):
        actual = (await in_thread_pool(hashlib.sha256, data)).hexdigest()
        for name, digest in digests.items():
            if digest == actual:
                await repair(link.services, name, data)


async def _candidates(
    link: Link, session_id: str, digests: Mapping[str, str]
) -> AsyncIterator[bytes]:
    """Yields unverified contents that the lost blobs may have had."""
    services = link.services
    path = f"{PATH}/{session_id}"
    if any(name.startswith("report/") for name in digests):
        for row in await services.database.read(holdings.acknowledged, link.peer.id, [session_id]):
            with _unless_gone(), suppress(PackageUnusable):
                yield (package := await link.download(f"{path}/{row.sha256}"))
                for data in (await in_thread_pool(unpack_report, package)).files.values():
                    yield data
    for name, digest in digests.items():
        if name.startswith(("issued/", "document/")) and name.endswith(".pdf"):
            with _unless_gone():
                data = await link.download(f"{path}/{digest}")
                yield data.partition(b"\n")[2] if name.startswith("issued/") else data
    for document_id in {name.split("/")[1] for name in digests if name.endswith(".webp")}:
        with suppress(BlobMissing):
            _, pages = await render_attachment([await services.blobs.get(file_blob(document_id))])
            for page in pages:
                yield page


async def _fetch_recording(link: Link, session_id: str) -> None:
    services = link.services
    read = link.services.database.read
    if await read(restores.is_recording_lost, session_id):  # LOST_RECORDINGS fetches all of it
        return
    if not await read(retention.destroyed, session_id):
        with _unless_gone():
            await deposit(services, link.client, link.peer, session_id)  # which returns the key
    # The route below came in the same release as that format.
    if (await exchange_formats(services, link.client, link.peer)).lacks(ACCESS_REVOCATIONS):
        raise RetryLater(say("recovery.recording_needs_upgrade"))
    held = await link.get(f"{recordings.PATH}/{session_id}", HeldRecording)
    folder = LocalBlobs(services.config.recording_dir)
    manifest = f"{session_id}/{MANIFEST}"
    if held.manifest and not await in_thread_pool((folder.folder / manifest).exists):
        recorder = await in_thread_pool(enrolled_key, services.config.recorder_spki_file)
        await in_thread_pool(recordings.verify_held, held, session_id, recorder)
        await folder.put(manifest, held.manifest.encode())
    if await read(retention.destroyed, session_id):
        return
    try:
        await recordings.fetch_segments(link, session_id, held)
    finally:  # the new files are moved to the store, or wiped if it was destroyed meanwhile
        again = {"moved_at": None, "wiped_at": None}
        await services.database.write(retention.change, session_id, again)
