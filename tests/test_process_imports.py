"""What each process loads at its start. Every import costs memory and delays a start."""

import json
import subprocess
import sys

import pytest

from server import preload

pytestmark = pytest.mark.slow

# Each process's entry modules, and the heavy modules that they may load.
WORKER = "sqlalchemy pydantic aiohttp httpx webauthn fontTools lxml"
PROCESSES = {
    "any command": (["server.cli"], ""),
    "media": (["signaling.workers.worker", "signaling.workers.control"], "aiortc av livekit"),
    "recorder": (["recording.service"], "aiortc av livekit aiohttp"),
    "scribe": (["server.recordings.recogniser.service"], "pydantic httpx"),
    "worker": (["server.worker"], WORKER),
    "app and fork server": (preload.MODULES, f"{WORKER} livekit server.routes"),
}
ON_DEMAND = "alembic authlib joserfc docx icalendar numpy onnxruntime sherpa_onnx psycopg pyhanko"
ON_DEMAND += " typst pypdfium2 PIL ftfy"
HEAVY = {*ON_DEMAND.split(), *(name for _, may in PROCESSES.values() for name in may.split())}
REPORT = """
import gc, importlib, json, os, sys
gc.disable()
def resources():
    return {kind: sorted(os.listdir(f"/proc/self/{kind}")) for kind in ("task", "fd")}
before = resources()
for name in sys.argv[1:]:
    importlib.import_module(name)
print(json.dumps([list(sys.modules), before, resources()]), flush=True)
os._exit(0)
"""


@pytest.mark.parametrize("process", PROCESSES)
def test_process_imports_only_its_libraries_and_can_then_be_forked(process: str) -> None:
    entries, allowed = PROCESSES[process]
    report = subprocess.check_output([sys.executable, "-c", REPORT, *entries])
    loaded, resources_before, resources_after = json.loads(report)
    assert HEAVY.intersection(loaded) <= set(allowed.split())
    assert resources_after == resources_before, "an import started a thread or left a file open"
