"""Fixity check of the whole store: every registered file, and the signed dispatches."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import datetime

from server.base.texts import say
from server.base.threads import in_long_task_pool
from server.store.archive import stored_files as store
from server.store.blob_inventory import stream_sha256
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.federation import dispatches, peers
from server.store.federation.dispatch_envelopes import has_valid_signature

BATCH_SIZE = 100  # files
# What versions without a ledger wrote. Only these: the bucket may hold others' files too.
LEGACY_PREFIXES = (
    "document", "report", "inbox", "issued", "enclosure", "manifest", "statements", "key", "derived"
)  # fmt: skip


async def check_store_fixity(
    services: CoreServices, before: datetime, goes_on: Callable[[], Awaitable[bool]]
) -> list[str] | None:
    """Check the store and return its faults; None if it paused, to resume later.

    Files found intact since `before` are skipped. Raises Unavailable.
    """
    database, after = services.database, ""
    for kind in LEGACY_PREFIXES:
        await _adopt(services, await services.blobs.list_folder(kind))
    while rows := await database.read(store.due_for_fixity_check, before, after, BATCH_SIZE):
        if not await goes_on():
            return None
        checked = [(row, await _fault(services, row.name, row.sha256)) for row in rows]
        await database.write(store.record_fixity_checks, checked, services.clock())
        after = rows[-1].name
    faults = await database.read(store.faults)
    for peer in await database.read(peers.peers):
        if not await _dispatches_hold(services, peer.id):
            faults[say("archive.part.dispatches", name=peer.name)] = "damaged"
    return [say(f"archive.fault.{fault}", name=name) for name, fault in faults.items()]


async def _adopt(services: CoreServices, names: list[str]) -> None:
    """Register files that have no recorded hash yet, with their current hash."""
    database, blobs = services.database, services.blobs
    for begin in range(0, len(names), BATCH_SIZE):
        some = set(names[begin : begin + BATCH_SIZE])
        for name in some - await database.read(store.known, some):
            with suppress(BlobMissing):
                sha256 = await stream_sha256(await blobs.read(name))
                await database.write(store.add, name, sha256)
                if await _fault(services, name, sha256):  # deleted or replaced meanwhile
                    await database.write(store.forget, name)


async def _fault(services: CoreServices, name: str, sha256: str) -> str:
    try:
        actual = await stream_sha256(await services.blobs.read(name))
    except BlobMissing:
        return "lost"
    return "" if actual == sha256 else "damaged"


async def _dispatches_hold(services: CoreServices, peer_id: str) -> bool:
    try:
        stored = await services.database.read(lambda conn: dispatches.find(conn, peer_id=peer_id))
    except ValueError:
        return False
    return await in_long_task_pool(lambda: all(map(has_valid_signature, stored)))
