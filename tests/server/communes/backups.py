"""One installation's folder of nightly backups, and the faults that it suffers."""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta
from hashlib import sha256
from pathlib import Path

from server.ops.backup.backup import restore_backup
from server.ops.backup.scheduled import back_up
from tests.server.communes.servers import Server
from tests.server.ops.installed import installation


class Backups:
    """Backups are numbered as in the model. The operator has renamed the first to keep it."""

    def __init__(self, server: Server) -> None:
        self.clock, config = server.clock, server.config
        self.folder = config.data_dir.with_suffix(".backups")
        self.config = replace(config, upkeep=replace(config.upkeep, backup_dir=self.folder))
        self.archives = [self.folder / "keep.tar"]

    def make(self) -> str:
        self.clock.now += timedelta(minutes=1)
        with self.clock.for_backups():
            summary = back_up(self.config, self.clock())
        self.archives.append(max(self.folder.glob("chibo-*.tar")))
        return summary

    def make_first(self) -> None:
        self.make()
        self.archives.pop().rename(self.archives[0])

    def present(self) -> list[int]:
        return [number for number, path in enumerate(self.archives) if path.exists()]

    def restore_elsewhere(self, number: int) -> Path:
        """Returns the restored data folder."""
        config = installation(self.folder.with_suffix(".trial"))
        shutil.rmtree(config.data_dir, ignore_errors=True)
        damaged = restore_backup(config, self.archives[number], None).damaged
        assert not damaged, f"{self.archives[number].name} lacks {damaged}"
        return config.data_dir

    @contextmanager
    def first_is(self, state: str) -> Iterator[None]:
        first, away = self.archives[0], self.folder.with_suffix(".away")
        shutil.copy(first, away)
        if state == "cut short":
            os.truncate(first, 100_000)
        elif state == "unreadable":  # no file mode would stop root
            first.unlink()
            first.symlink_to("unmounted")
        yield
        away.replace(first)

    @contextmanager
    def flipped_bit(self, content: bytes) -> Iterator[None]:
        [file] = self.folder.rglob(sha256(content).hexdigest())
        file.write_bytes(bytes([content[0] ^ 1]) + content[1:])
        yield
        file.write_bytes(content)
