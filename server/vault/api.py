"""HTTP handlers for retention, key escrow and disk space of recordings.

They serve leaders, officers, administrators and cells' installations.
"""

import asyncio

from server.http.call import Call
from server.http.errors import NotFound
from server.portal import dossiers
from server.portal.taking import require_reported
from server.setup.machine import format_size, free_bytes
from server.store.database import RowMapping
from server.texts import say
from server.vault import custody, keeping, keys, space
from server.vault import models as m
from server.vault.consent import countersign_destruction


async def show_retention(call: Call) -> m.Keeping:
    asked = call.path["session_id"], call.actor, False
    return await call.services.database.read(keeping.describe_retention, *asked)


async def change_retention(call: Call, admin: bool = False) -> m.Keeping:
    """Holds a recording or lets it go; asks for, approves or calls off its destruction."""
    asked = call.path["session_id"], call.body, call.actor, admin
    return await call.services.database.write(keeping.apply_retention_action, *asked)


async def show_replica_retention(call: Call) -> m.Keeping:
    await dossiers.access_dossier(call)
    return await show_retention(call)


async def change_replica_retention(call: Call) -> m.Keeping:
    """The same for the committee's copy. Its hold also keeps the cell from destroying its own."""
    await dossiers.access_dossier(call)
    return await change_retention(call)


async def list_retentions(call: Call) -> m.Keepings:
    return await call.services.database.read(keeping.list_pending_and_due, call.actor)


async def decide_destruction(call: Call) -> m.Keeping:
    """An administrator as the second person."""
    return await change_retention(call, admin=True)


async def show_disk_space(call: Call) -> m.RecordingSpace:
    """Warn if disk space is short. This blocks nothing, as there is time to free some."""
    config = call.services.config
    asked = bool(config.recording_url), call.now, call.path["session_id"]
    needed = await call.services.database.read(space.bytes_needed, *asked)
    free = await asyncio.to_thread(free_bytes, config.recording_dir)
    short = say("vault.short", free=format_size(free), needed=format_size(needed))
    return m.RecordingSpace(warning=short if free < needed else "")


async def show_audit_key(call: Call) -> m.AuditKey:
    if keys.is_cell(call.services):
        raise NotFound
    return custody.audit_key(call.services, call.request.query_params.get("nonce", "")[:64])


async def receive_key_deposit(call: Call) -> m.Deposited:
    return await custody.store_deposit(
        call.services, (await _theirs(call))["session_id"], call.body
    )


async def approve_cell_destruction(call: Call) -> m.DestructionCertificate:
    whole = await countersign_destruction(
        call.services, await _theirs(call), call.body.model_dump(), call.now
    )
    return m.DestructionCertificate(**whole)


async def _theirs(call: Call) -> RowMapping:
    return await require_reported(
        call.services, call.principal.peer_id or "", call.path["session_id"]
    )
