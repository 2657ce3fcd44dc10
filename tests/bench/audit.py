"""The audit of a session of real size: its verdict, its dossier's page and `chibo verify`."""

import asyncio
import json
import os
import subprocess
import sys
import tempfile
import time
import zipfile
from collections import defaultdict
from collections.abc import Mapping
from contextlib import closing
from pathlib import Path
from typing import Any

from server.oversight.verdict.stored import StoredVerdict
from server.store.database import Connection, Database
from server.store.federation import peers, verdicts
from server.store.federation.verdict_models import Verdict
from tests.bench.audit_browser import time_dossier
from tests.bench.processes import peak_megabytes, processor_seconds
from tests.bench.results import ROOT, Row, spread
from tests.real_size.generator import generate
from tests.real_size.script import Size
from tests.real_size.servers import Servers, serving, signed_in
from tests.support.installations import SESSION, Installation, ok

NAME = "audit"
MINUTES = (12, 120)
SECRETARY_PHONE = "0900000001"
VERDICT_TIMEOUT = 1200  # seconds
ROWS = {
    "files": ("recording, files", ",.0f"),
    "megabytes": ("recording, MB", ",.0f"),
    "verdict": ("close to complete verdict", ".0f"),
    "verdict_cpu": ("processor time of the four processes until then", ".0f"),
    "server_megabytes": ("peak memory of the largest of them, MB", ".0f"),
    "open": ("opening the dossier", ".2f"),
    "first_sound": ("first press to sound", ".2f"),
    "sound": ("a later press on a chapter to sound", ".2f"),
    "sha256sum": ("`sha256sum`", ".1f"),
    "verify": ("`chibo verify`", ".1f"),
    "verify_megabytes": ("peak memory of `chibo verify`, MB", ".0f"),
}
# A child's peak memory starts at its parent's, so a small process starts the command.
TIMER = """
import resource, subprocess, sys, time
began = time.monotonic()
subprocess.run(sys.argv[1:], check=True, stdout=subprocess.DEVNULL)
print([time.monotonic() - began, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024])
"""
Samples = dict[str, list[float]]


def measure(runs: int) -> dict[str, Any]:
    sessions = {}
    for minutes in MINUTES:
        with tempfile.TemporaryDirectory() as folder:
            asyncio.run(generate(Path(folder), Size(minutes)))
            os.sync()
            sessions[str(minutes)] = asyncio.run(audit(Path(folder), runs))
    return {"sessions": sessions}


async def audit(folder: Path, runs: int) -> Samples:
    """Measures the audit of the generated session in `folder`."""
    dossier = folder / "dossier.zip"
    async with serving(folder) as servers:
        samples, url = await _time_verdict(servers), servers.committee.url
        with signed_in(folder / "committee", url) as officer:
            samples |= await time_dossier(url, officer.cookies["chibo"], runs)
            copy = ok(officer.get(f"/api/officer/sessions/{SESSION}/copy"))
        _download_dossier(servers.cell, dossier)
    samples |= {"files": [copy["files"]], "megabytes": [copy["bytes"] / 1e6]}
    samples |= _time_verify(dossier, runs)
    return {key: [round(value, 3) for value in values] for key, values in samples.items()}


async def _time_verdict(servers: Servers) -> Samples:
    pids = servers.pids.values()
    began, cpu_before = time.monotonic(), sum(map(processor_seconds, pids))
    with closing(Database(servers.committee.config.database_url)) as database:
        async with asyncio.timeout(VERDICT_TIMEOUT):
            while True:
                verdict = await database.read(_stored_verdict)
                if verdict and verdict.intact and verdict.progress is None:
                    break
                await asyncio.sleep(0.5)
    return {
        "verdict": [time.monotonic() - began],
        "verdict_cpu": [sum(map(processor_seconds, pids)) - cpu_before],
        "server_megabytes": [max(map(peak_megabytes, pids))],
    }


def _stored_verdict(conn: Connection) -> Verdict | None:
    report = peers.received(conn, SESSION)
    stored = report and verdicts.get(conn, report)
    return StoredVerdict.model_validate_json(stored.verdict) if stored and stored.verdict else None


def _download_dossier(cell: Installation, path: Path) -> None:
    with (
        signed_in(cell.config.data_dir, cell.url, SECRETARY_PHONE) as secretary,
        secretary.stream("GET", f"/api/sessions/{SESSION}/dossier?recording=1") as response,
        path.open("wb") as file,
    ):
        file.writelines(response.raise_for_status().iter_bytes())


def _time_verify(dossier: Path, runs: int) -> Samples:
    unpacked, samples = dossier.with_suffix(""), defaultdict[str, list[float]](list)
    with zipfile.ZipFile(dossier) as file:
        file.extractall(unpacked)
    os.sync()
    commands = {
        "sha256sum": ["find", unpacked, "-type", "f", "-exec", "sha256sum", "{}", "+"],
        "verify": [sys.executable, "-m", "server.cli", "verify", dossier],
    }
    for name, command in [*commands.items()] * runs:
        printed = subprocess.check_output([sys.executable, "-c", TIMER, *command], cwd=ROOT)
        seconds, megabytes = json.loads(printed)
        samples[name].append(seconds)
        samples[f"{name}_megabytes"].append(megabytes)
    return samples


def summary(results: Mapping[str, Any]) -> list[Row]:
    minutes = max(results["sessions"], key=float)
    own, peer = (
        spread(results["sessions"][minutes][key], ".1f") for key in ("verify", "sha256sum")
    )
    return [
        Row(
            f"Verifying a session of {minutes} minutes",
            f"{own} s",
            f"`sha256sum`, on one core: {peer} s",
        )
    ]


def as_table(results: Mapping[str, Any]) -> str:
    sessions = results["sessions"]
    rows = [["", *(f"{minutes} minutes" for minutes in sessions)], ["---"] * (len(sessions) + 1)]
    for key, (label, form) in ROWS.items():
        rows.append([label, *(spread(samples[key], form) for samples in sessions.values())])
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)
