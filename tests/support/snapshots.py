"""Builds a costly state of running installations once, and gives each test its own copy.

    meeting = await from_snapshot(pair, delivered)

A snapshot holds the data folders, with their keys. It holds no settings, clocks or patches.
"""

import atexit
import shutil
import sqlite3
import time
from collections.abc import Awaitable, Callable, Hashable, Sequence
from contextlib import closing
from copy import deepcopy
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from server.store.installation_keys import default_sqlite_file
from tests.support.installations import Installation

MAX_AGE = 180  # seconds; in an older snapshot, a sign-in would soon need its second factor again
PIPES = shutil.ignore_patterns("*-changes")


@dataclass(frozen=True)
class _Snapshot:
    folder: TemporaryDirectory[str]
    taken_at: float
    result: Any
    sites: Sequence[Installation]
    services: Sequence[Any]  # of each site, while the state was built


_snapshots: dict[Hashable, _Snapshot] = {}


async def from_snapshot[S: Sequence[Installation], T](
    sites: S, build: Callable[..., Awaitable[T]], *arguments: Hashable
) -> T:
    """Has the effect of `build(sites, *arguments)`, which runs only for the first caller.

    Call it first in a test or fixture: it replaces all data, and restarts the installations.
    The result is a deep copy, in which installations and services are the caller's.
    """
    key = build, arguments, tuple(site.config.name for site in sites)
    snapshot = _snapshots.get(key)
    if snapshot is None or time.monotonic() - snapshot.taken_at > MAX_AGE:
        if snapshot:
            snapshot.folder.cleanup()
        snapshot = _snapshots[key] = await _take(sites, await build(sites, *arguments))
    else:
        for site in sites:
            await site.stop()
    await _start_copies(snapshot, sites)
    replacements: dict[int, Any] = {}
    for site, original, services in zip(sites, snapshot.sites, snapshot.services, strict=True):
        site.services.rate_limiter.enforced = services.rate_limiter.enforced
        replacements |= {id(original): site, id(services): site.services}
    return deepcopy(snapshot.result, replacements)


async def _take(sites: Sequence[Installation], result: Any) -> _Snapshot:
    folder = TemporaryDirectory(prefix="chibo-snapshot-", delete=False)
    atexit.register(folder.cleanup)
    for number, site in enumerate(sites):
        await site.stop()
        shutil.copytree(site.config.data_dir, Path(folder.name, str(number)), ignore=PIPES)
    return _Snapshot(folder, time.monotonic(), result, sites, [site.services for site in sites])


async def _start_copies(snapshot: _Snapshot, sites: Sequence[Installation]) -> None:
    moves = [(site.url, original.url) for site, original in zip(sites, snapshot.sites, strict=True)]
    for number, site in enumerate(sites):
        shutil.rmtree(site.config.data_dir)
        shutil.copytree(Path(snapshot.folder.name, str(number)), site.config.data_dir)
        with closing(sqlite3.connect(default_sqlite_file(site.config))) as database, database:
            database.execute("PRAGMA synchronous = OFF")
            database.executemany("UPDATE peer SET url = ? WHERE url = ?", moves)
            # Otherwise the time since the snapshot would be recorded as an outage.
            database.execute("DELETE FROM upkeep WHERE name = 'running'")
        await site.start()
