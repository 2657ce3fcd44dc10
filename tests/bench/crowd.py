"""The compiled participants of the media benches (`tests/bench/load`), one process for all."""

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
    """People come and go by name; every second it says what all of them got so far."""

    def __init__(self, child: "subprocess.Popen[str]") -> None:
        self.pid = child.pid
        self._child = child
        self._lines = cast(IO[str], child.stdout)
        self._stdin = cast(IO[str], child.stdin)

    def join(self, name: str, given: str = "", **does: bool) -> None:
        """`does`: video, audio, speaks, repeats, dynacast, subscribe, whole (else a subscriber
        only counts). `given` is a token of the application's."""
        self._tell({"name": name, "token": given or token(name), **does})

    def leave(self, name: str) -> None:
        self._tell({"leave": name})

    async def report(self) -> dict[str, Any]:
        """The next second's; raises NotServed if anybody failed."""
        said = await self.told()
        if said["errors"]:
            raise NotServed(said)
        return said

    async def told(self) -> dict[str, Any]:
        """The next second's, whoever failed."""
        said: dict[str, Any] = json.loads(await asyncio.to_thread(self._lines.readline))
        return said

    async def flowing(self, streams: int) -> None:
        """Waits until so many streams have reached their subscribers."""
        deadline = time.monotonic() + FLOWING_WITHIN
        while (said := await self.report())["flowing"] < streams:
            if time.monotonic() > deadline:
                raise NotServed(f"{said} of {streams} streams")

    def _tell(self, message: dict[str, Any]) -> None:
        self._stdin.write(json.dumps(message) + "\n")
        self._stdin.flush()


def _serve_first(pid: int) -> None:
    """Phones do not wait for the server's processor."""
    try:
        Path(f"/proc/{pid}/autogroup").write_text("-6")
    except OSError as error:
        print(f"The load has no priority ({error.strerror}): on full cores it sends in bursts.")


@contextmanager
def crowd(
    url: str, quality: int, scenery: Scenery | None = None, thrifty: bool = False
) -> Iterator[Crowd]:
    """Subscribers ask for the simulcast layer `quality`; without scenery, packets are made up.
    A `thrifty` crowd shares its cores with the server: one thread, sockets read in batches."""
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
            _serve_first(child.pid)
        plan = {"url": url, "quality": quality, **(scenery.plan if scenery else {})}
        people = Crowd(child)
        people._tell(plan | {"thrifty": thrifty})
        yield people
    finally:
        child.kill()
        child.wait()
