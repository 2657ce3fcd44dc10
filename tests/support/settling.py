"""Starts installations whose people and cells are already there.

Each test module runs a site's `settle` once. Every test gets its own copy of the result.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path

import pytest

from tests.support.saved_states import SavedState, save_state, saved_state
from tests.support.site import Site

OWN_ATTRIBUTES = ("config", "clock", "app")  # the others are what `settle` has kept


@dataclass
class Settled:
    """Starts a settled installation in `folder`. Without a `module`, it settles it anew."""

    folder: Path
    database_url: str
    module: Path | None
    folders: pytest.TempPathFactory

    @asynccontextmanager
    async def __call__[S: Site](self, kind: type[S], **env: str) -> AsyncIterator[S]:
        if self.module is None:
            async with kind(self.folder, self.database_url, **env).running() as site:
                await site.settle()
                yield site
            return
        state = await self._state_of(kind, env)
        (original,) = state.parts
        state.copy_folders([self.folder])
        site = kind(self.folder, **env)
        site.clock.now = original.clock.first  # a later start would be stored as downtime
        async with site.running():
            vars(site).update(state.copy_result([site]))
            site.clock.now = original.clock.now
            site.services.rate_limiter.enforced = original.services.rate_limiter.enforced
            yield site

    async def _state_of(self, kind: type[Site], env: dict[str, str]) -> SavedState:
        key = self.module, kind, frozenset(env.items())
        if state := saved_state(key):
            return state
        async with kind(self.folders.mktemp("original"), **env).running() as site:
            await site.settle()
        kept = {name: value for name, value in vars(site).items() if name not in OWN_ATTRIBUTES}
        return save_state(key, [site.config.data_dir], kept, [site])
