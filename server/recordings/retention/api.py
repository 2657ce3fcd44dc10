"""HTTP handlers for retention, key escrow and disk space of recordings.

They serve leaders, officers, administrators and cells' installations.
"""

import asyncio

from server.base.errors import NotFound
from server.base.machine import format_size, free_bytes
from server.base.texts import say
from server.federation.committee import dossiers
from server.http.call import Call
from server.recordings import retention_models
from server.recordings.committee import key_escrow
from server.recordings.committee.handover import require_reported
from server.recordings.keys import session_keys
from server.recordings.retention import status as retention_status
from server.recordings.retention.consent import countersign_destruction
from server.recordings.storage import disk_space
from server.store.federation.peers import ReceivedReport


async def show_retention(call: Call) -> retention_models.Keeping:
    args = call.path["session_id"], call.actor, False
    return await call.services.database.read(retention_status.describe_retention, *args)


async def change_retention(
    call: Call[retention_models.KeepingBody], admin: bool = False
) -> retention_models.Keeping:
    """Sets or lifts a recording's hold, or requests, approves or cancels its destruction."""
    args = call.path["session_id"], call.body, call.actor, admin
    return await call.services.database.write(retention_status.apply_retention_action, *args)


async def show_replica_retention(call: Call) -> retention_models.Keeping:
    await dossiers.access_dossier(call)
    return await show_retention(call)


async def change_replica_retention(
    call: Call[retention_models.KeepingBody],
) -> retention_models.Keeping:
    """Changes the retention of the committee's copy. A hold there protects the cell's copy too."""
    await dossiers.access_dossier(call)
    return await change_retention(call)


async def list_retentions(call: Call) -> retention_models.Keepings:
    return await call.services.database.read(retention_status.list_pending_and_due, call.actor)


async def decide_destruction(call: Call[retention_models.KeepingBody]) -> retention_models.Keeping:
    """Lets an administrator approve or cancel a recording's destruction as the second person."""
    return await change_retention(call, admin=True)


async def show_disk_space(call: Call) -> retention_models.RecordingSpace:
    """Warns if disk space is short. This blocks nothing, as there is time to free some."""
    config = call.services.config
    args = bool(config.recording_url), call.now, call.path["session_id"]
    needed = await call.services.database.read(disk_space.bytes_needed, *args)
    free = await asyncio.to_thread(free_bytes, config.recording_dir)
    short = say("vault.short", free=format_size(free), needed=format_size(needed))
    return retention_models.RecordingSpace(warning=short if free < needed else "")


async def show_audit_key(call: Call) -> retention_models.AuditKey:
    if session_keys.is_cell(call.services):
        raise NotFound
    return key_escrow.audit_key(call.services, call.request.query_params.get("nonce", "")[:64])


async def receive_key_deposit(call: Call[retention_models.Deposit]) -> retention_models.Deposited:
    return await key_escrow.store_deposit(
        call.services, (await _reported_by_caller(call)).session_id, call.body
    )


async def approve_cell_destruction(
    call: Call[retention_models.DestructionCertificate],
) -> retention_models.DestructionCertificate:
    countersigned = await countersign_destruction(
        call.services, await _reported_by_caller(call), call.body.model_dump(), call.now
    )
    return retention_models.DestructionCertificate(**countersigned)


async def _reported_by_caller(call: Call) -> ReceivedReport:
    return await require_reported(call.services, call.peer_id, call.path["session_id"])
