"""Controls the Go load generator (`tests/bench/load`) that simulates participants."""

import asyncio
import json
import os
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO, Any, cast

from tests.bench.results import ROOT
from tests.bench.scenery import Scenery
from tests.recording.recorder_rig import token

LOAD = ROOT / "build/bench-load"
FLOWING_WITHIN = 90.0  # seconds; a guard against waiting forever

# Collecting garbage on one thread would stop cameras and members for seconds.
THRIFTY = {"GOMAXPROCS": "1", "GOGC": "off", "GOMEMLIMIT": "6GiB"}


class NotServed(AssertionError):
    """Participants lost their connections, or their streams did not begin."""


class Crowd:
    """The load generator's process: adds and removes participants and reports each second."""

    def __init__(self, child: subprocess.Popen[str]) -> None:
        self.pid = child.pid
        self._child = child
        self._lines = cast(IO[str], child.stdout)
        self._stdin = cast(IO[str], child.stdin)

    def join(self, name: str, given: str = "", **flags: bool) -> None:
        """Adds a participant, with the token `given` or a generated one.

        Flags: video, audio, speaks, repeats, dynacast, subscribe, and whole (without which a
        subscriber only counts packets). In a thrifty load, a timed one measures delay by the
        kernel's receive timestamps; a whole one's delay includes the generator's own waiting.
        """
        self._tell({"name": name, "token": given or token(name), **flags})

    def leave(self, name: str) -> None:
        self._tell({"leave": name})

    async def report(self) -> dict[str, Any]:
        """Returns the next second's report; raises NotServed if any participant failed."""
        report = await self.told()
        if report["errors"]:
            raise NotServed(report)
        return report

    async def told(self) -> dict[str, Any]:
        """Returns the next second's report, even if participants failed."""
        report: dict[str, Any] = json.loads(await asyncio.to_thread(self._lines.readline))
        return report

    async def flowing(self, streams: int, within: float = FLOWING_WITHIN) -> None:
        """Waits until `streams` streams have reached their subscribers."""
        deadline = time.monotonic() + within
        while (report := await self.report())["flowing"] < streams:
            if time.monotonic() > deadline:
                raise NotServed(f"{report} of {streams} streams")

    def _tell(self, message: dict[str, Any]) -> None:
        self._stdin.write(json.dumps(message) + "\n")
        self._stdin.flush()


def _raise_priority(pid: int) -> None:
    """Raises the load generator's priority, as real phones do not share the server's CPU."""
    try:
        Path(f"/proc/{pid}/autogroup").write_text("-6")
    except OSError as error:
        print(f"The load has no priority ({error.strerror}): on full cores it sends in bursts.")


@contextmanager
def crowd(
    url: str, quality: int, scenery: Scenery | None = None, thrifty: bool = False
) -> Iterator[Crowd]:
    """Starts the load generator, whose subscribers request the simulcast layer `quality`.

    Without `scenery` it sends synthetic packets. `thrifty` (one thread, batched reads) is for
    sharing cores with the server.
    """
    assert LOAD.exists(), "build/bench-load is not there; `make build/bench-load` needs Go"
    child = subprocess.Popen(
        [str(LOAD)],
        env=os.environ | (THRIFTY if thrifty else {}),
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
        start_new_session=thrifty,
    )
    try:
        if thrifty:
            _raise_priority(child.pid)
        plan = {"url": url, "quality": quality, **(scenery.plan if scenery else {})}
        people = Crowd(child)
        people._tell(plan | {"thrifty": thrifty})
        yield people
    finally:
        child.kill()
        child.wait()
