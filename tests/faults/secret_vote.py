"""A secret vote in which server processes are killed; as a program, before every step."""

import asyncio
import os
import sys
import tempfile
import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import httpx

from server.app import build_services
from tests.server.secret_ballots.interrupted import STEPS, Check, interrupted_vote
from tests.support.installations import Installation
from tests.support.voting_cell import PATIENCE, voting_cell
from tests.support.waiting import until

ROLES = ("app", "worker", "upper app")


@dataclass
class Processes(Installation):
    """An installation run as real processes; `services` is only for setup and reading."""

    running: dict[str, asyncio.subprocess.Process] = field(default_factory=dict)

    async def start(self) -> None:
        self.services = build_services(self.config)
        is_cell = self.config.installation_kind == "cell"
        await asyncio.gather(*map(self.restart, ("app", "worker") if is_cell else ("app",)))

    async def stop(self) -> None:
        for role in list(self.running):
            await self._kill(role)
        if self.services:
            self.services.database.close()

    async def restart(self, role: str) -> None:
        """Restarts a process with the supervisor's CHIBO_SEAT, so a worker leads at once."""
        await self._kill(role)
        env = os.environ | self.env | {"CHIBO_SEAT": role}
        with self.config.data_dir.with_suffix(".log").open("ab") as log:
            self.running[role] = await asyncio.create_subprocess_exec(
                Path(sys.executable).with_name("chibo"), role, env=env, stdout=log, stderr=log
            )
        await until(self._answers, PATIENCE)

    async def _kill(self, role: str) -> None:
        if (process := self.running.pop(role, None)) and process.returncode is None:
            process.kill()
            await process.wait()

    async def _answers(self) -> bool:
        try:
            async with httpx.AsyncClient(trust_env=False) as http:
                return (await http.get(f"{self.url}/healthz")).is_success
        except httpx.TransportError:
            return False


async def vote_with_kills(folder: Path, kills: Mapping[str, Collection[str]]) -> None:
    """Holds a secret vote, killing before each step the processes that `kills` lists for it.

    The worker may be in the middle of a step when it is killed.
    """
    async with voting_cell(folder, kind=Processes) as cell:
        cell_site, committee = cell.cell, cell.committee
        assert isinstance(cell_site, Processes)
        assert isinstance(committee, Processes)

        async def interrupt(step: str) -> None:
            await asyncio.gather(
                *(
                    committee.restart("app") if role == "upper app" else cell_site.restart(role)
                    for role in kills.get(step, ())
                )
            )
            await cell.settled()

        async def work_until(done: Check) -> None:
            await until(done, PATIENCE)
            await cell.settled()

        await interrupted_vote(cell, interrupt, work_until)


def main() -> None:
    for role in ROLES:
        begun = time.monotonic()
        with tempfile.TemporaryDirectory(prefix="chibo-faults-") as folder:
            asyncio.run(vote_with_kills(Path(folder), dict.fromkeys(STEPS, (role,))))
        print(f"{role}: killed {len(STEPS)} times, right result, {time.monotonic() - begun:.0f} s")


if __name__ == "__main__":
    main()
