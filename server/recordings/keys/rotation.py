"""`chibo rotate-recording-key`: creates a new age key and rewraps each session's key."""

import asyncio

from server.base.texts import say
from server.recordings.keys import age_key, session_keys
from server.store.accounts import people
from server.store.archive import retention
from server.store.core import CoreServices


async def rotate(services: CoreServices) -> str:
    """Creates a new age key, rewraps each session's key and returns a summary.

    No segment is touched and the server may keep running. An interruption loses nothing.
    """
    database, folder = services.database, services.config.keys_dir
    await asyncio.to_thread(age_key.rotate_archive_key, folder)
    await database.write(people.write_audit, services.clock(), None, "recording.rotate", "")
    done, failed = 0, list[str]()
    for session_id in await database.read(retention.all_sessions):
        for which in (session_keys.OWN_KEY_FILE, session_keys.ESCROWED_KEY_FILE):
            data = await session_keys.read_key_file(services, session_id, which)
            if key := session_keys.unwrap_key(services, session_id, data):
                await session_keys.store_key(services, key, which)
                done += 1
            elif data:
                failed.append(session_id)
    left = f" {say('vault.not_rotated', sessions=', '.join(failed))}" if failed else ""
    return say("vault.rotated", count=done, file=folder / age_key.FILE) + left
