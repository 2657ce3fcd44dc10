"""Our engine and a real LiveKit server, each as its own process with one UDP port."""

import json
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from tests.bench.versions import CURRENT, Version
from tests.recording.recorder_rig import Process, livekit_server, own_engine, running
from tests.support.ports import free_port


@contextmanager
def own(folder: Path, version: Version = CURRENT) -> Iterator[tuple[Process, int]]:
    process = own_engine(folder)
    # With -P the working directory's modules do not hide the version's.
    process.command[:1] = [str(version.root / ".venv/bin/python"), "-P"]
    process.environment["PYTHONPATH"] = str(version.root)
    process.environment["CHIBO_MEDIA_WORKERS"] = "1"  # and so one UDP port
    with running(process):
        yield process, int(process.environment["CHIBO_MEDIA_UDP_PORT"])


@contextmanager
def _livekit(folder: Path) -> Iterator[tuple[Process, int]]:
    process = livekit_server(folder)
    config = Path(process.command[-1])
    settings = json.loads(config.read_text())
    settings["rtc"]["udp_port"] = free_port()
    # As a full ICE agent it may find a way around the relay. Since 1.14, a publisher's connection
    # ignores this setting, so the pages also keep their candidates from it.
    settings["rtc"]["use_ice_lite"] = True
    config.write_text(json.dumps(settings))
    with running(process):
        yield process, settings["rtc"]["udp_port"]


ENGINES: Mapping[str, Callable[[Path], Any]] = {"chibo": own, "LiveKit 1.14.0": _livekit}
