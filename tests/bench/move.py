"""Time and memory of `chibo move-database`, by the number of sessions of real size."""

import asyncio
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from server.accounts.identity.installation import register_installation
from server.base.keys import Keyring, new_id
from server.config import Config
from server.store.database import Database, moved_marker
from server.store.schema import upgrade
from tests.bench.archive_copies import copy_session_rows
from tests.bench.processes import peak_megabytes, processor_seconds
from tests.real_size.generator import generate
from tests.real_size.script import Size
from tests.support.postgres import Cluster

NAME = "move"
SIZES = (29, 24 * 12)


def measure(sizes: Sequence[int] = SIZES) -> dict[str, Any]:
    with tempfile.TemporaryDirectory(prefix="chibo-move-") as name:
        asyncio.run(generate(Path(name), Size()))
        return measure_copies(Path(name, "cell"), sizes)


def measure_copies(data: Path, sizes: Sequence[int]) -> dict[str, Any]:
    """Grows the installation from its one session to each size, and moves it."""
    config, rows, held = Config.load({"CHIBO_DATA": str(data)}, at_work=False), [], 1
    keys, file = Keyring.open(config.keys_dir), data / "chibo.db"
    for sessions in sorted(sizes):
        with closing(Database(config.database_url)) as database:
            upgrade(database)
            database.write_blocking(register_installation, config, keys, datetime.now(UTC))
            for _ in range(sessions - held):
                database.write_blocking(copy_session_rows, new_id())
        held = sessions
        rows.append({"sessions": held, "SQLite, MB": file.stat().st_size // 10**6} | _move(data))
        print(rows[-1], flush=True)
        moved_marker(file).unlink()
    return {"rows": rows}


def _move(data: Path) -> dict[str, int]:
    with ExitStack() as stack:
        cluster = Cluster()
        stack.callback(cluster.remove)
        cluster.start()
        stack.callback(cluster.stop)
        server = int((cluster.folder / "data/postmaster.pid").read_text().split()[0])
        command = [sys.executable, "-m", "server.cli", "move-database", cluster.create(NAME)]
        env = os.environ | {"CHIBO_DATA": str(data), "CHIBO_SETTINGS": ""}
        began, ours, theirs = time.monotonic(), sum(os.times()[2:4]), processor_seconds(server)
        with subprocess.Popen(command, env=env, stdout=subprocess.PIPE) as process:
            assert process.stdout
            peak = max((peak_megabytes(process.pid) for _line in process.stdout), default=0)
        assert process.returncode == 0
        return {
            "elapsed": round(time.monotonic() - began),
            "CPU of the command": round(sum(os.times()[2:4]) - ours),
            "CPU of PostgreSQL": round(processor_seconds(server) - theirs),
            "peak memory of the command, MB": round(peak),
        }


def as_table(results: Mapping[str, Any]) -> str:
    rows = results["rows"]
    lines = [f"| {' | '.join(rows[0])} |", "|---" * len(rows[0]) + "|"]
    lines += [f"| {' | '.join(f'{value:,}' for value in row.values())} |" for row in rows]
    return "\n".join(lines)
