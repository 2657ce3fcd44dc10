"""What goes wrong after an honest session was delivered. Each returns the words of its note."""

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
    """And the cell has no copy from which to repair it."""
    folder = world.committee.config.data_dir / "blobs/recording"
    path = world.chance.choice(sorted(one for one in folder.rglob("*") if one.is_file()))
    path.write_bytes(path.read_bytes()[:-1])
    shutil.rmtree(world.cell.config.recording_dir / SESSION, ignore_errors=True)
    return "bị hỏng trong kho của máy này"


async def restored_backup(world: World) -> str:
    """From before the session: the cell has lost the recording, and declares its restore."""
    shutil.rmtree(world.cell.config.recording_dir / SESSION, ignore_errors=True)
    keys, backup = world.cell.services.keys, from_text(world.m.entries[0].time) - timedelta(days=1)
    said = SignedRestore(backup=to_text(backup), restored=to_text(utc_now()), signature="")
    signature = keys.seal.sign(said.statement(keys.installation_id))
    body = Restores(restores=[said.model_copy(update={"signature": signature})])
    data = body.model_dump_json().encode()
    ok(await signed_post(world.cell, world.committee, "/api/peer/restores", data))
    return "đã khôi phục từ bản sao lưu"


ALL: tuple[Mishap, ...] = (damaged_at_committee, restored_backup)
