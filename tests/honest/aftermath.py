"""Mishaps after a report's delivery; each returns text that the verdict must contain."""

import shutil
from collections.abc import Awaitable, Callable
from datetime import timedelta

from server.base.times import from_text, to_text
from server.federation.protocol.recovery_models import Restores, SignedRestore
from server.store.composition import utc_now
from tests.honest.world import World
from tests.support.installations import SESSION, ok, signed_post

Mishap = Callable[[World], Awaitable[str]]


async def damaged_at_committee(world: World) -> str:
    """Truncates a recording file at the committee and deletes the cell's copy."""
    folder = world.committee.config.data_dir / "blobs/recording"
    path = world.chance.choice(sorted(file for file in folder.rglob("*") if file.is_file()))
    path.write_bytes(path.read_bytes()[:-1])
    shutil.rmtree(world.cell.config.recording_dir / SESSION, ignore_errors=True)
    return "bị hỏng trong kho của máy này"


async def restored_backup(world: World) -> str:
    """Simulates a cell that restores an older backup, loses the recording and declares it."""
    shutil.rmtree(world.cell.config.recording_dir / SESSION, ignore_errors=True)
    keys, backup = world.cell.services.keys, from_text(world.m.entries[0].time) - timedelta(days=1)
    restore = SignedRestore(backup=to_text(backup), restored=to_text(utc_now()), signature="")
    signature = keys.seal.sign(restore.statement(keys.installation_id))
    body = Restores(restores=[restore.model_copy(update={"signature": signature})])
    data = body.model_dump_json().encode()
    ok(await signed_post(world.cell, world.committee, "/api/peer/restores", data))
    return "đã khôi phục từ bản sao lưu"


ALL: tuple[Mishap, ...] = (damaged_at_committee, restored_backup)
