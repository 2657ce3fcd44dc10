"""What it costs a cell and its committee to keep a session of real size, and a hundred of them."""

import asyncio
import os
import shutil
import tempfile
import time
from collections.abc import AsyncIterator, Mapping
from contextlib import ExitStack, asynccontextmanager, closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from server.app import build_services
from server.archive.dossier import load_dossier_source, write_dossier
from server.archive.fixity import SessionFixityCheck
from server.config import Config
from server.ops.backup.backup import files, restore_backup
from server.ops.backup.scheduled import back_up
from server.recordings.films import render
from server.recordings.films.sources import load_footage
from server.recordings.retention import destruction
from server.recordings.storage.packing import QUIET_PERIOD, SegmentPacker
from server.store.database import Database
from server.store.federation import handovers, peers
from tests.bench.archive_copies import multiply_session
from tests.real_size.generator import generate, installations
from tests.real_size.script import Size
from tests.real_size.servers import _start, serving
from tests.support.installations import SESSION, Installation
from tests.support.stack import START_SECONDS, answers
from tests.support.waiting import until_blocking

NAME = "archive"
MINUTES, SESSIONS = (12, 120), 100
TICK = 0.01  # seconds between two probes of the event loop


def measure() -> dict[str, Any]:
    columns = {}
    for minutes in MINUTES:
        with tempfile.TemporaryDirectory(prefix="chibo-archive-") as name:
            asyncio.run(generate(Path(name), Size(minutes)))
            asyncio.run(hand_over(Path(name)))
            for site in installations(Path(name)):
                steps = Run(site).measure(SESSIONS if minutes == MINUTES[-1] else 1)
                columns[f"{site.config.installation_kind}, {minutes} min"] = asyncio.run(steps)
    return {"columns": columns}


async def hand_over(folder: Path) -> None:
    async with serving(folder) as servers:
        with closing(Database(servers.cell.config.database_url)) as database:
            async with asyncio.timeout(1800):
                while (await database.read(handovers.get_handover, SESSION)).state != "done":  # noqa: ASYNC110
                    await asyncio.sleep(1)


class Run:
    """Measures one installation, whose recording it destroys."""

    def __init__(self, site: Installation) -> None:
        self.site, self.work = site, site.config.data_dir.with_name("work")
        self.config = Config.load(site.env | {"CHIBO_BACKUP_DIR": str(self.work / "backups")})
        self.services = build_services(self.config, clock=lambda: datetime.now(UTC) + QUIET_PERIOD)
        self.rows: dict[str, Any] = {}

    async def measure(self, sessions: int) -> dict[str, Any]:
        with closing(self.services.database):
            self.rows["MB"] = sum(path.stat().st_size for _, path in files(self.config)) // 10**6
            await self.backups("unpacked")
            async with self.timed("packing"):
                await SegmentPacker(self.services).run()
            await self.backups("packed")
            await self.check_and_export()
            await self.film()
            await self.start_up("start-up")
            await multiply_session(self.services, sessions)
            if sessions > 1:
                await self.backups(f"{sessions} sessions")
                await self.start_up(f"{sessions} sessions: start-up")
            await self.destroy()
        return self.rows

    @asynccontextmanager
    async def timed(self, step: str, times: int = 1) -> AsyncIterator[None]:
        """Stores the block's time, its CPU time and the longest pause of the event loop."""
        pauses = [0.0]

        async def probe() -> None:
            while True:
                before = time.monotonic()
                await asyncio.sleep(TICK)
                pauses.append(time.monotonic() - before - TICK)

        probing, began, cpu = asyncio.create_task(probe()), time.monotonic(), sum(os.times()[:4])
        await asyncio.sleep(0)
        yield
        seconds, cpu = time.monotonic() - began, sum(os.times()[:4]) - cpu
        await asyncio.sleep(TICK)
        probing.cancel()
        figures = {"seconds": seconds * times, "cpu": cpu * times, "pause": max(pauses)}
        self.rows[step] = {name: round(value, 2) for name, value in figures.items()}
        print(self.config.installation_kind, step, self.rows[step], flush=True)

    async def backups(self, state: str) -> None:
        self.rows[f"{state}: files"] = sum(1 for _ in files(self.config))
        for day, step in enumerate(("first backup", "backup with nothing new")):
            async with self.timed(f"{state}: {step}"):
                await asyncio.to_thread(back_up, self.config, datetime.now(UTC) + timedelta(day))
        empty = Config.load(self.site.env | {"CHIBO_DATA": str(self.work / "restored")})
        async with self.timed(f"{state}: restore"):
            await asyncio.to_thread(restore_backup, empty, max(self.work.glob("*/*.tar")), None)
        shutil.rmtree(self.work)

    async def check_and_export(self) -> None:
        services, check = self.services, SessionFixityCheck(self.services, SESSION)
        async with self.timed("fixity check"):
            await check.run()
        assert not check.faults, check.faults[:3]
        report = await services.database.read(peers.received, SESSION)
        async with self.timed("dossier with the recording"):
            source = await load_dossier_source(services, SESSION, report, services.clock())
            dossier = await write_dossier(source, with_recording=True)
        dossier.close()

    async def film(self) -> None:
        footage = await load_footage(self.services, SESSION)
        self.work.mkdir()
        async with self.timed("film, extrapolated", footage.script.parts):
            part = await asyncio.to_thread(footage.script.part, footage.script.parts // 2)
            clips = (*part.voices, *(shot.picture for shot in part.shots))
            media = await footage.files({clip.file for clip in clips if clip})
            _, used = await render.render_part(part, media, 1, self.work)
        assert used
        shutil.rmtree(self.work)

    async def start_up(self, step: str) -> None:
        async with self.timed(step):
            await asyncio.to_thread(self._start_and_stop)

    def _start_and_stop(self) -> None:
        with ExitStack() as stack:
            _start(stack, self.site, "app")
            until_blocking(lambda: answers(f"{self.site.url}/healthz"), START_SECONDS, pause=0.25)

    async def destroy(self) -> None:
        at_cell = self.config.installation_kind == "cell"
        count = destruction._cell_inventory if at_cell else destruction._committee_inventory
        async with self.timed("destruction"):
            assert not (await count(self.services, SESSION))["lost"]
            await destruction._wipe(self.services, SESSION)


def as_table(results: Mapping[str, Any]) -> str:
    columns = results["columns"]
    lines = [f"| | {' | '.join(columns)} |", "|---" * (len(columns) + 1) + "|"]
    for step in max(columns.values(), key=len):
        cells = (_cell(rows.get(step, "")) for rows in columns.values())
        lines.append(f"| {step} | {' | '.join(cells)} |")
    return "\n".join(lines)


def _cell(value: Any) -> str:
    return "{seconds:.1f} / {cpu:.1f}".format(**value) if isinstance(value, dict) else str(value)
