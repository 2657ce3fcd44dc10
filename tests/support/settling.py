"""Starts installations whose people and cells are already there.

Each test module runs a site's `settle` once. Every test gets its own copy of the result.
"""

import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import deepcopy
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.site import Site


class Originals:
    """Settled and stopped installations, by their class and settings."""

    def __init__(self, folders: pytest.TempPathFactory) -> None:
        self._folders = folders
        self._sites: dict[object, Site] = {}

    async def of(self, kind: type[Site], env: dict[str, str]) -> Site:
        key = kind, frozenset(env.items())
        if key not in self._sites:
            site = kind(self._folders.mktemp("original"), **env)
            async with site.running():
                await site.settle()
            self._sites[key] = site
        return self._sites[key]


@dataclass
class Settled:
    """Starts a settled installation in `folder`. Without `originals`, it settles it anew."""

    folder: Path
    database_url: str
    originals: Originals | None

    @asynccontextmanager
    async def __call__[S: Site](self, kind: type[S], **env: str) -> AsyncIterator[S]:
        original = await self.originals.of(kind, env) if self.originals else None
        if original:
            shutil.copytree(original.config.data_dir, self.folder, dirs_exist_ok=True)
        site = kind(self.folder, self.database_url, **env)
        if original:
            site.clock.now = original.clock.first  # a later start would be stored as downtime
        async with site.running():
            if original:
                _continue_from(original, site)
            else:
                await site.settle()
            yield site


def _continue_from(original: Site, site: Site) -> None:
    """Takes over the time, and the ids, secrets and browsers that `settle` has kept."""
    own = ("config", "clock", "app")
    kept = {name: value for name, value in vars(original).items() if name not in own}
    vars(site).update(deepcopy(kept, {id(original): site}))
    site.clock.now = original.clock.now
    site.services.rate_limiter.enforced = original.services.rate_limiter.enforced
