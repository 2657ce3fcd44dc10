"""A real backup of a running installation, and its restore onto an empty disk."""

import asyncio
import shutil
from datetime import UTC, datetime, timedelta, tzinfo
from pathlib import Path
from unittest.mock import patch

from server.ops.backup import backup
from server.ops.backup.restored_copy import confirm_review, take_over
from server.store.tables.accounts import sign_in
from tests.support.installations import AN_HOUR_AGO, Installation

BEFORE_THE_SESSION = AN_HOUR_AGO - timedelta(hours=1)


async def backed_up(site: Installation, ago: timedelta | None = None, name: str = "backup") -> Path:
    """Returns a backup of the installation, dated `ago` in the past or else before the session."""
    shift = datetime.now(UTC) - BEFORE_THE_SESSION if ago is None else ago

    class Earlier(datetime):
        @classmethod
        def now(cls, tz: tzinfo | None = None) -> datetime:  # type: ignore[override]
            return datetime.now(tz) - shift

    target = site.config.data_dir.with_suffix(f".{name}.tar")
    target.unlink(missing_ok=True)
    with patch.object(backup, "datetime", Earlier):
        await asyncio.to_thread(backup.make_backup, site.config, target, None)
    return target


async def restored(site: Installation, source: Path) -> str:
    """Restores a backup by the manual's steps and returns the output of `chibo take-over`."""
    config, keys = site.config, source.with_suffix(".keys")
    await site.stop()
    shutil.copytree(config.keys_dir, keys, dirs_exist_ok=True)
    shutil.rmtree(config.data_dir)
    backup.restore_backup(config, source, None)
    shutil.copytree(keys, config.keys_dir)
    output = take_over(config, datetime.now(UTC))
    await site.start()
    return output


def reviewed(site: Installation) -> None:
    confirm_review(site.config, datetime.now(UTC), without_peers=True)


async def signed_in_again(site: Installation) -> None:
    """Revives the cookies that `take-over` ended, for test people who have no password."""
    revive = sign_in.update().values(revoked_at=None)
    await site.services.database.write(lambda conn: conn.execute(revive))
