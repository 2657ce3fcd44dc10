"""`chibo rotate-recording-key`: creates a new age key and rewraps each session's key.

No segment is touched, and the server may keep running. If the command is interrupted,
everything can still be decrypted.
"""

import asyncio

from server.core import CoreServices
from server.store import people, vault
from server.texts import say
from server.vault import archive, keys


async def rotate(services: CoreServices) -> str:
    """What was done, and what is left to people."""
    database, folder = services.database, services.config.keys_dir
    await asyncio.to_thread(archive.rotate_archive_key, folder)
    await database.write(people.write_audit, services.clock(), None, "recording.rotate", "")
    done, closed = 0, list[str]()
    for session_id in await database.read(vault.all_sessions):
        for which in (keys.OWN_KEY_FILE, keys.ESCROWED_KEY_FILE):
            data = await keys.read_key_file(services, session_id, which)
            if key := keys.unwrap_key(services, session_id, data):
                await keys.store_key(services, key, which)
                done += 1
            elif data:
                closed.append(session_id)
    left = f" {say('vault.not_rotated', sessions=', '.join(closed))}" if closed else ""
    return say("vault.rotated", count=done, file=folder / archive.FILE) + left
