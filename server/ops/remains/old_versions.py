"""Deletes the versions of destroyed files that a bucket still keeps."""

from server.recordings.retention.destruction import delete_files
from server.recordings.storage.segments import recording_store
from server.store import key_values, revocations
from server.store.archive import disposals, remains, retention
from server.store.attachment_blobs import attachment_folder
from server.store.core import CoreServices

EARLIER_PURGED = "earlier_versions_purged"  # a key that is set once


async def purge_old_versions(services: CoreServices) -> None:
    """Tries again to delete the versions that a bucket refused to delete."""
    database = services.database
    stores = {"blobs": services.blobs, "recordings": recording_store(services)}
    for store_name, name in await database.read(remains.kept_versions):
        if store := stores[store_name]:
            await remains.purge(database, store, store_name, name)
    if services.config.has_bucket and not await database.read(key_values.get, EARLIER_PURGED):
        await _purge_earlier_destructions(services)
        await database.write(key_values.put, EARLIER_PURGED, {}, services.clock())


async def _purge_earlier_destructions(services: CoreServices) -> None:
    """Releases up to 0.6.0 left the versions of everything that they deleted.

    Only what the database records as destroyed or withdrawn goes. Any other deleted object may be
    an accident, which its versions are there to undo.
    """
    database = services.database
    for session_id in await database.read(retention.wiped):
        await delete_files(services, session_id)
    for row in await database.read(disposals.wiped):
        decision = row.destroyed or {}
        for name in (*decision.get("blobs", ()), *decision.get("folders", ())):
            await remains.purge(database, services.blobs, "blobs", name)
    for document_id in await database.read(revocations.subjects, "paper"):
        await remains.purge(database, services.blobs, "blobs", attachment_folder(document_id))
