"""A command that rotates a key makes a backup due, which restores that key."""

from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from server.base.times import VIETNAM
from server.config import Config
from server.ops.backup.schedule import due_backup
from server.store.database import Database
from tests.server.ops.setup.administrator import Administrator
from tests.support.passphrases import cheap_passphrases

__all__ = ["cheap_passphrases"]
pytestmark = pytest.mark.usefixtures("cheap_passphrases")


@pytest.mark.parametrize(
    ("command", "key"),
    [("rotate-key", "seal.pem"), ("rotate-recording-key", "archive.age")],
)
def test_new_key_is_backed_up_at_once(
    admin: Administrator, tmp_path: Path, command: str, key: str
) -> None:
    def succeeds(*words: str) -> None:
        status, output = admin.types(*words)
        assert status == 0, output

    def due() -> str:
        url = Config.load({"CHIBO_DATA": str(admin.data)}, at_work=False).database_url
        with closing(Database(url)) as database:
            return database.write_blocking(due_backup, datetime.now(UTC), nightly_at, True)

    passphrase, backups = tmp_path / "passphrase", tmp_path / "backups"
    passphrase.write_text("everybody here is fictional")
    admin.writes(f"CHIBO_BACKUP_DIR={backups}", f"CHIBO_BACKUP_PASSPHRASE_FILE={passphrase}")
    nightly_at = datetime.now(VIETNAM).time()  # the next one is a day away
    admin.has_database()
    succeeds("pair", "fingerprint")
    succeeds("backup", "--scheduled")
    assert due() == ""

    succeeds(command)
    assert due() == "interim"
    succeeds("backup", "--interim")
    assert due() == ""

    restored = tmp_path / "restored"
    admin.writes(f"CHIBO_DATA={restored}")
    succeeds("restore", str(next(backups.glob("*-interim-*.tar"))))
    assert (restored / "keys" / key).read_bytes() == (admin.data / "keys" / key).read_bytes()
