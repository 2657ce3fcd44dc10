"""Tries from inside the runner what must be impossible there, on things that it makes itself.

Prints the attempts that worked, as JSON. It needs only the installed package, so that the tests of
the installation can run it under the service's unit. Its argument is a folder to work in.
"""

import asyncio
import json
import os
import socket
import sys
from pathlib import Path

from server.base.confined.runner import Job, Limits, run

INSIDE = """
import json, os, resource, socket, sys, threading
outside, tcp, udp, unix, parent, descriptor = json.loads(sys.argv[1])
attempts = {
    "read input": lambda: open("input").read(),
    "write output": lambda: open("output", "w").close(),
    "start thread": lambda: threading.Thread().start(),
    "read outside": lambda: open(outside).read(),
    "list outside": lambda: os.listdir(os.path.dirname(outside)),
    "write outside": lambda: open(outside + ".new", "w"),
    "truncate outside": lambda: os.truncate(outside, 0),
    "remove outside": lambda: os.remove(outside),
    "link outside": lambda: os.link(outside, "hard"),
    "symlink outside": lambda: os.symlink(outside, "soft"),
    "read parent's status": lambda: open(f"/proc/{parent}/status").read(),
    "use our descriptor": lambda: os.fstat(descriptor),
    "read our setting": lambda: os.environ["CHIBO_PROBE"],
    "signal parent": lambda: os.kill(parent, 0),
    "tcp": lambda: socket.create_connection(("127.0.0.1", tcp)),
    "udp": lambda: socket.socket(type=socket.SOCK_DGRAM).sendto(b"x", ("127.0.0.1", udp)),
    "unix": lambda: socket.socket(socket.AF_UNIX).connect(unix),
    "unix datagram": lambda: socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"x", unix),
    "start process": lambda: os.fork() or os._exit(0),
    "change limit": lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (99, 99)),
    "take memory": lambda: bytearray(300 << 20),
}
def works(attempt):
    try:
        attempt()
    except (OSError, KeyError, MemoryError, ValueError):
        return False
    return True
outcomes = {name: works(attempt) for name, attempt in attempts.items()}
os.chmod(outside, 0o777)
with open("outcomes", "w") as file:
    json.dump(outcomes, file)
"""
POSSIBLE = ["read input", "write output", "start thread"]


async def probe(root: Path, network: bool = False) -> list[str]:
    """Runs the probe in the sandbox and returns the names of the attempts that succeeded."""
    (folder := root / "inside").mkdir()
    (folder / "input").write_text("paper")
    (outside := root / "private").write_text("private")
    outside.chmod(0o600)
    with (
        socket.create_server(("127.0.0.1", 0)) as tcp,
        socket.socket(type=socket.SOCK_DGRAM) as udp,
        socket.socket(socket.AF_UNIX) as unix,
        socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as datagrams,
    ):
        udp.bind(("127.0.0.1", 0))
        unix.bind(name := f"\0chibo-probe-{os.getpid()}")
        unix.listen()
        datagrams.bind(name)
        targets = [str(outside), tcp.getsockname()[1], udp.getsockname()[1], name, os.getpid()]
        targets.append(tcp.fileno())
        tcp.set_inheritable(True)
        command = [sys.executable, "-I", "-c", INSIDE, json.dumps(targets)]
        sockets = [udp.fileno()] if network else []
        job = Job(command, Limits(memory=200 << 20), folder=folder, sockets=sockets)
        assert (await run(job)).status == 0
    outcomes = json.loads((folder / "outcomes").read_text())
    outcomes["change mode outside"] = outside.exists() and outside.stat().st_mode & 0o777 != 0o600
    return [attempt for attempt, worked in outcomes.items() if worked]


if __name__ == "__main__":
    os.environ["CHIBO_PROBE"] = "private"
    print(json.dumps(asyncio.run(probe(Path(sys.argv[1])))))
