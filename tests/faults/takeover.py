"""A recorder is killed for good and another takes over: `python -m tests.faults.takeover`.

The whole demo, with sealed media. Both verifiers must tell of that one gap, and of nothing else.
"""

import asyncio
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from random import Random

from recording.playback import timeline
from server.demo.headless import HeadlessMember
from tests.support.drive import run_session
from tests.support.headless_session import gathered
from tests.support.proof import audited_at_committee, check_verified
from tests.support.stack import ROOT, Stack
from tests.support.waiting import until

PATIENCE = 120.0  # seconds


def another_recorder(stack: Stack) -> subprocess.Popen[bytes]:
    """Starts a second, unsupervised recorder with the settings of the first."""
    lines = Path(f"/proc/{stack.pid('recorder')}/environ").read_text().split("\0")
    env = dict(line.split("=", 1) for line in lines if "=" in line) | {"CHIBO_SEAT": ""}
    with stack.log.open("ab") as log:
        command = [sys.executable, "-m", "server.cli", "recorder"]
        return subprocess.Popen(command, cwd=ROOT, env=env, stdout=log, stderr=log)


async def held(stack: Stack, folder: Path, doomed: subprocess.Popen[bytes]) -> str:
    """Runs a session in which the `doomed` recorder is killed; returns its id once reported."""
    stack.hold("recorder")  # so that the session falls to the other
    async with gathered(stack, folder, Random(1)) as meeting:
        session_id = meeting.chair.session_id
        recorded = stack.data / "cell/recordings" / session_id

        async def kill(chair: HeadlessMember) -> None:
            os.kill(stack.pid("recorder"), signal.SIGCONT)
            doomed.kill()
            await until(lambda: timeline(recorded).gaps, PATIENCE, "nobody took over")
            await chair.until(lambda view: view["recorder"]["state"] == "recording", PATIENCE)

        hooks = {"start_roll_call": kill}
        await run_session(meeting.chair, meeting.secretary, list(meeting.members), hooks)
        await meeting.chair.until(
            lambda view: view["delivery"]["state"] == "acknowledged", PATIENCE
        )
    assert [gap.reason for gap in timeline(recorded).gaps] == ["recorder-restart"]
    assert {path.suffix for path in (recorded / "segments").iterdir()} == {".age"}
    return session_id


async def audited(stack: Stack, folder: Path, session_id: str) -> None:
    verdict, export = await audited_at_committee(stack, folder, session_id)
    findings = [check["sentence"] for check in verdict["checks"] if not check["ok"]]
    print(*findings, sep="\n")
    assert verdict["intact"]
    assert any("gián đoạn 1 lần" in sentence for sentence in findings)
    assert "gián đoạn 1 lần" in await check_verified(export)


def run(folder: Path) -> None:
    stack = Stack(folder / "data")
    stack.start()
    doomed = another_recorder(stack)
    try:
        asyncio.run(audited(stack, folder, asyncio.run(held(stack, folder, doomed))))
    finally:
        doomed.kill()
        doomed.wait()
        stack.stop()


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="chibo-takeover-") as scratch:
        run(Path(scratch))
