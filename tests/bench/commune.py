"""A commune's installation run by `chibo serve`, with a convened session for each cell."""

import asyncio
import json
import os
import secrets
import signal
import subprocess
import sys
import time
import urllib.request
from collections import Counter
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from server.app import build_services
from server.base.child_processes import child_command
from server.config import Config
from server.http.authenticate import csrf_token
from server.ops.launch import prepare_database, with_secrets
from tests.bench.processes import tree
from tests.bench.results import ROOT
from tests.bench.scenery import LAYERS
from tests.support.live_session import Device, enter
from tests.support.meeting import AGENDA, convened
from tests.support.stack import free_ports

ROLES = ("app", "media", "recorder", "worker")
MOST_MEMBERS = 100  # of a cell, so that all people of the commune have numbers of their own
START_WITHIN = 90.0  # seconds; a guard


class Commune:
    """A commune's installation; `cells` lists each cell's devices, the chair's first.

    Session N belongs to cell N.
    """

    def __init__(self, folder: Path, cells: int, members: int, **settings: str) -> None:
        self.port, self.media_port, tcp, udp = free_ports(4)
        self.host = f"127.0.0.1:{self.port}"
        self._data = folder / "data"
        self.log = folder / "serve.log"
        self._env = with_secrets(
            {
                "CHIBO_KIND": "cell",
                "CHIBO_SCRIBE": "off",
                "CHIBO_DATA": str(self._data),
                "CHIBO_HOST": "127.0.0.1",
                "CHIBO_PORT": str(self.port),
                "CHIBO_PUBLIC_URL": f"http://{self.host}",
                "CHIBO_MEDIA_HOST": "127.0.0.1",
                "CHIBO_MEDIA_PORT": str(self.media_port),
                "CHIBO_MEDIA_TCP_PORT": str(tcp),
                "CHIBO_MEDIA_UDP_PORT": str(udp),
                **settings,
            }
        )
        self.config = config = Config.load(self._env)
        prepare_database(config)
        self.cells = asyncio.run(_seed_cells(config, self.host, cells, members))
        self.pids: dict[str, int] = {}

    def start(self) -> None:
        with self.log.open("wb") as log:
            self._child = subprocess.Popen(
                child_command(sys.executable, "-m", "server.cli", "serve"),
                cwd=ROOT,
                env=os.environ | self._env,
                stdout=log,
                stderr=log,
            )
        deadline = time.monotonic() + START_WITHIN
        while not self._ready():
            assert self._child.poll() is None, self.log.read_text()[-2000:]
            assert time.monotonic() < deadline, "the installation is not ready"
            time.sleep(0.3)
        for pid in tree(self._child.pid)[1:]:
            words = Path(f"/proc/{pid}/cmdline").read_bytes().split(b"\0")
            for name in ROLES:
                if name.encode() in words:
                    self.pids.setdefault(name, pid)

    @property
    def pid(self) -> int:
        return self._child.pid

    def _ready(self) -> bool:
        url = f"http://{self.host}/readyz"
        with suppress(OSError), urllib.request.urlopen(url, timeout=3) as answer:
            return bool(answer.status == 200)
        return False

    def yielding(self) -> int:
        """Returns the highest load shedding level among the media workers."""
        url = f"http://127.0.0.1:{self.media_port}/metrics"
        token = {"Authorization": f"Bearer {self.config.metrics_token.value}"}
        request = urllib.request.Request(url, headers=token)
        with suppress(OSError), urllib.request.urlopen(request, timeout=3) as answer:
            samples = [line.split() for line in answer.read().decode().splitlines()]
            return max(int(float(s[1])) for s in samples if s[0].startswith("chibo_media_yielding"))
        return 0

    def recorded(self) -> dict[str, Any]:
        """Returns packet loss, gap seconds and the share of each video size in all recordings."""
        records = [
            json.loads(line)
            for path in self._data.rglob("manifest.jsonl")
            for line in path.read_text().splitlines()
        ]
        segments = [record for record in records if record["type"] == "segment"]
        lost, packets = (sum(record[name] for record in segments) for name in ("lost", "packets"))
        gap_records = [record for record in records if record["type"] == "gap"]
        cameras = {record["track"] for record in segments if record["kind"] == "video"}
        gaps = Counter[str]()
        for record in gap_records:
            gaps["video" if record["track"] in cameras else "audio"] += (
                record["to_ms"] - record["from_ms"]
            )
        sizes = [
            sum(record["duration_ms"] for record in segments if record["width"] == width)
            for width, *_ in reversed(LAYERS)
        ]
        return {
            "lost": round(100 * lost / (lost + packets), 3),
            "lost_audio": sum(record["lost"] for record in segments if record["kind"] == "audio"),
            "audio_gaps": round(gaps["audio"] / 1000, 1),
            "video_gaps": round(gaps["video"] / 1000, 1),
            "sizes": [round(100 * duration / sum(sizes)) for duration in sizes],
        }

    def stop(self) -> None:
        self._child.send_signal(signal.SIGINT)
        try:
            self._child.wait(30)
        except subprocess.TimeoutExpired:
            self._child.kill()
            self._child.wait()


async def _seed_cells(config: Config, host: str, cells: int, members: int) -> list[list[Device]]:
    services = build_services(config)
    now = datetime.now(UTC)
    devices = []
    for number in range(1, cells + 1):
        first = number * MOST_MEMBERS
        tokens = {f"p{n:02}": secrets.token_urlsafe(32) for n in range(1, members + 1)}
        await services.database.write(enter, tokens, now, number, first, 0)
        begun = convened(official=members, probationary=0, seal=services.keys.seal, starts_at=now)
        begun = replace(
            begun,
            installation=services.keys.installation_id,
            cell_id=f"cell{number}",
            items=tuple(replace(i, decision="resolution") if i.motion else i for i in AGENDA),
            roster=tuple(
                replace(line, member_id=f"member{n}") for n, line in enumerate(begun.roster, first)
            ),
        )
        await services.session.convene(f"session{number}", begun, "p01", now)
        devices.append(
            [
                Device(
                    id=person,
                    token=token,
                    address=host,
                    csrf=csrf_token(services.keys, f"signin{n}"),
                    installation=services.keys.installation_id,
                    session=f"session{number}",
                )
                for n, (person, token) in enumerate(tokens.items(), first)
            ]
        )
    services.database.close()
    return devices


def socket_owners(pids: dict[str, int]) -> dict[str, str]:
    owners = {}
    for name, pid in pids.items():
        for process_id in tree(pid):
            for handle in Path(f"/proc/{process_id}/fd").iterdir():
                with suppress(OSError):
                    owners[os.readlink(handle)] = name
    return owners


def dropped(owners: dict[str, str]) -> dict[str, int]:
    """Counts, by process, the datagrams that the kernel dropped because they were read late."""
    drops: Counter[str] = Counter()
    for line in Path("/proc/net/udp").read_text().splitlines()[1:]:
        words = line.split()
        if (name := owners.get(f"socket:[{words[9]}]")) is not None:
            drops[name] += int(words[-1])
    return dict(drops)
