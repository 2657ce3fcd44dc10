"""Changes an installation's key and tells its peer."""

from dataclasses import asdict
from datetime import UTC, datetime

import httpx

from server.base.keys import FILES, Keyring
from server.ops.key_rotation import replace_lost_keys
from tests.support.installations import Installation
from voting.succession import Rotation


def keys(side: Installation) -> Keyring:
    return Keyring.open(side.config.keys_dir)


async def tell(to: Installation, installation: str, *changes: Rotation) -> httpx.Response:
    body = {"installation": installation, "rotations": [asdict(change) for change in changes]}
    async with httpx.AsyncClient() as http:
        return await http.post(to.url + "/api/peer/key", json=body)


async def new_unsigned_key(side: Installation) -> None:
    """Simulates losing an installation's key files, and restarts it with new keys."""
    await side.stop()
    for name in FILES:
        (side.config.keys_dir / name).unlink()
    assert "Mã đối chiếu" in replace_lost_keys(side.config, datetime.now(UTC))
    await side.start()
