"""Builds a costly state of running installations once, and gives each test its own copy.

    meeting = await from_snapshot(pair, delivered)

A snapshot holds the data folders, with their keys. It holds no settings, clocks or patches.
"""

import shutil
import sqlite3
from collections.abc import Awaitable, Callable, Hashable, Sequence
from contextlib import closing

from server.store.installation_keys import default_sqlite_file
from tests.support.installations import Installation
from tests.support.saved_states import save_state, saved_state


async def from_snapshot[S: Sequence[Installation], T](
    sites: S, build: Callable[..., Awaitable[T]], *arguments: Hashable
) -> T:
    """Has the effect of `build(sites, *arguments)`, which runs only for the first caller.

    Call it first in a test or fixture: it replaces all data, and restarts the installations.
    The result is a deep copy, in which installations and services are the caller's.
    """
    key = build, arguments, tuple(site.config.name for site in sites)
    folders = [site.config.data_dir for site in sites]
    state = saved_state(key)
    result = None if state else await build(sites, *arguments)
    for site in sites:
        await site.stop()
    state = state or save_state(key, folders, result, _parts(sites))
    for folder in folders:
        shutil.rmtree(folder)
    state.copy_folders(folders)
    originals = state.parts[: len(sites)]
    moves = [(site.url, original.url) for site, original in zip(sites, originals, strict=True)]
    for site, original_services in zip(sites, state.parts[len(sites) :], strict=True):
        await _start_copy(site, moves)
        site.services.rate_limiter.enforced = original_services.rate_limiter.enforced
    return state.copy_result(_parts(sites))


def _parts(sites: Sequence[Installation]) -> list[object]:
    return [*sites, *(site.services for site in sites)]


async def _start_copy(site: Installation, moves: Sequence[tuple[str, str]]) -> None:
    with closing(sqlite3.connect(default_sqlite_file(site.config))) as database, database:
        database.execute("PRAGMA synchronous = OFF")
        database.executemany("UPDATE peer SET url = ? WHERE url = ?", moves)
        # Otherwise the time since the snapshot would be recorded as an outage.
        database.execute("DELETE FROM upkeep WHERE name = 'running'")
    await site.start()
