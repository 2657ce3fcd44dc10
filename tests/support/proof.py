"""Checks that a closed session's export contains everything that was acknowledged."""

import asyncio
import io
import json
import subprocess
import sys
import zipfile
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from tests.support.headless_session import Keeper
from tests.support.stack import OFFICER, ROOT, Stack
from tests.support.waiting import until


class Lost(AssertionError):
    """The export lacks an acknowledged command or fails verification."""


async def exported(chair: Keeper, folder: Path) -> Path:
    """Downloads the closed session's export into the folder and returns its path.

    The recorder reports its last files at its next poll, which may come after the receipt.
    """
    path = folder / "export.zip"

    async def complete() -> bool:
        answer = await chair.account.http.get(f"{chair.path}/export", timeout=180)
        path.write_bytes(answer.raise_for_status().content)
        finished = any(line["type"] == "recording-finished" for line in read_log(path))
        if not finished:
            await asyncio.sleep(1)  # the rate limit of exports
        return finished

    await until(complete, 180, "the recorder did not report its end")
    return path


async def audited_at_committee(stack: Stack, folder: Path, session_id: str) -> tuple[Any, Path]:
    """Waits until the committee has the whole recording; returns its verdict and export."""
    officer, path = await stack.account(OFFICER), f"/api/officer/sessions/{session_id}"

    async def copied() -> bool:
        await asyncio.sleep(3)  # officers may not ask more often
        copy = await officer.post(f"{path}/copy")
        return bool(copy["files"]) and copy["files_here"] == copy["files"]

    try:
        await until(copied, 120, "the recording was not handed over")
        verdict = await officer.post(f"{path}/verdict")
        async with asyncio.timeout(180):
            while verdict["progress"]:  # a large recording is checked in the background
                await asyncio.sleep(3)
                verdict = await officer.get(f"{path}/verdict")
        answer = await officer.http.get(f"{path}/export?recording=1", timeout=180)
    finally:
        await officer.close()
    export = folder / "export.zip"
    export.write_bytes(answer.raise_for_status().content)
    return verdict, export


def read_log(export: Path) -> list[dict[str, Any]]:
    with zipfile.ZipFile(io.BytesIO(export.read_bytes())) as archive:
        return [json.loads(line) for line in archive.read("log.jsonl").splitlines()]


def check_acknowledged(people: Sequence[Keeper], log: list[dict[str, Any]]) -> int:
    """Raises Lost unless all acknowledgements are in the log and each last ballot counted.

    Returns the number of acknowledgements.
    """
    hashes = {line["seq"]: line["hash"] for line in log}
    total = 0
    for member in people:
        for ack in member.acks:
            total += 1
            if hashes.get(ack["seq"]) != ack["hash"]:
                raise Lost(f"line {ack['seq']} was acknowledged to {member.view['me']}")
        for header in member.headers:
            if hashes.get(header["seq"], header["hash"]) != header["hash"]:
                raise Lost(f"{member.view['me']} was shown another line {header['seq']}")
    for motion in people[0].view["motions"]:
        counted = {ballot["person"]: ballot["choice"] for ballot in motion["ballots"]}
        for member in people:
            chosen = member.chosen.get(motion["id"])
            if chosen != counted.get(member.view["me"]):
                raise Lost(f"{member.view['me']} chose {chosen}, counted {counted}")
    return total


async def check_verified(export: Path) -> str:
    """Runs `chibo verify` on the export and returns its output; raises Lost if it fails."""
    process = await asyncio.to_thread(
        subprocess.run,
        [sys.executable, "-m", "server.cli", "verify", str(export)],
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=False,
    )
    if process.returncode != 0:
        raise Lost(f"chibo verify:\n{process.stdout}{process.stderr}")
    return process.stdout
