"""Process supervisor: keeps the processes of installations running, with one log.

A child that exits is restarted at once, then with exponential backoff while it keeps
exiting. A child that hangs is killed and restarted. Children run in their own process
sessions, so that Ctrl-C reaches only the supervisor, which stops them cleanly. If the
supervisor itself is killed, the kernel signals them.
"""

import asyncio
import errno
import math
import os
import secrets
import signal
import socket
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import BinaryIO

import structlog

from server.base.child_processes import child_command
from server.ops.forking import ForkedProcess, Forker
from signaling.endpoint import open_port
from signaling.shared.backoff import Backoff
from signaling.shared.tasks import spawn

log = structlog.get_logger()

STOP_SECONDS = 4.0  # from SIGTERM to SIGKILL; all are signalled at once
BACKOFF = Backoff(0.1, 10.0)  # before restarting a child that keeps dying
STEADY_SECONDS = 10.0  # a child that lived this long is restarted without any delay
PROBE_EVERY = 0.1  # seconds; rarer as a start takes longer
PROBE_AT_LEAST_EVERY = 2.0  # seconds
PROBE_INTERVAL_DIVISOR = 30  # between those limits, the pause is this fraction of the time waited
WATCH_EVERY = 15.0  # probe interval in seconds
HUNG = 3  # failures in a row that mean a hang
MAX_FAILED_STARTS = 3  # failed starts of a child before giving up
START_CPU_SECONDS = 60.0  # a start takes about 3; a process that has used this many is looping

# The command that runs chibo. -P ignores any `server` package in the working directory.
CHIBO = (sys.executable, "-P", "-m", "server.cli")
# Only these commands are forked from a process with preloaded code. The other commands need
# little of that code, and a newly started process gets an address layout of its own.
FORKED = (("app",), ("worker",))

Process = asyncio.subprocess.Process | ForkedProcess
Probe = Callable[[], Awaitable[bool]]


class NotHealthy(Exception):
    """Processes were not ready in time or, if `ended`, keep exiting at start."""

    def __init__(self, names: list[str], *, ended: bool) -> None:
        super().__init__(", ".join(names))
        self.ended = ended


@dataclass(frozen=True, slots=True)
class Program:
    """One process: `chibo <command>` with these settings.

    `ready` is its readiness probe, and `hangs` a probe that is true while it is
    unresponsive. `port` is a host and port that the supervisor holds open for it, so that
    connections wait during a restart and are not refused. The process finds the sockets by
    the descriptors in CHIBO_MEDIA_FDS.
    """

    name: str
    command: tuple[str, ...]
    env: Mapping[str, str]
    ready: Probe
    port: tuple[str, int] | None = None
    hangs: Probe | None = None


@dataclass(slots=True)
class Child:
    program: Program
    process: Process | None = None
    started_at: float = 0.0
    restarts: int = 0
    last_ready: int | None = None  # `restarts` when it was last seen ready
    task: asyncio.Task[None] | None = field(default=None, repr=False)
    held: list[socket.socket] = field(default_factory=list, repr=False)


class Supervisor:
    """Owns the child processes.

    Call `start` first and `stop` last. `wait_until_ready` and `kill_hung_children` may overlap.
    """

    def __init__(
        self, programs: list[Program], output: BinaryIO | None = None, forker: Forker | None = None
    ) -> None:
        self.children = [Child(program) for program in programs]
        self._output = output  # where the children write; with None they share our output
        self._forker = forker
        self._bytecode_cache: tempfile.TemporaryDirectory[str] | None = None
        self._stopping = False
        self._name = secrets.token_hex(8)

    async def start(self) -> None:
        """Opens the listening ports and starts the children. Raises OSError if a port is taken."""
        for child in self.children:
            if child.program.port is not None:
                child.held = open_port(*child.program.port)
        for child in self.children:
            child.task = spawn(self._keep_running(child), name=child.program.name)

    @property
    def awaited(self) -> list[str]:
        """The names of the children that have never been ready."""
        return [child.program.name for child in self.children if child.last_ready is None]

    async def wait_until_ready(self, within: float = math.inf) -> None:
        """Returns when every child is ready. Raises NotHealthy with the names of the others."""
        started_at = time.monotonic()
        unready_children = list(self.children)
        restart_limits = {
            child.program.name: child.restarts + MAX_FAILED_STARTS for child in unready_children
        }
        while unready_children:
            unready_children = [
                child for child in unready_children if not await _probe_readiness(child)
            ]
            if not unready_children:
                await asyncio.sleep(0)
                return
            failing_names = [
                child.program.name
                for child in unready_children
                if child.restarts >= restart_limits[child.program.name]
            ]
            if failing_names:
                raise NotHealthy(failing_names, ended=True)
            elapsed_seconds = time.monotonic() - started_at
            if elapsed_seconds > within:
                raise NotHealthy([child.program.name for child in unready_children], ended=False)
            await asyncio.sleep(_probe_interval(elapsed_seconds))

    async def kill_hung_children(self) -> None:
        """Kills children that hang, until it is cancelled."""
        await asyncio.gather(*map(_watch, self.children))

    async def stop(self) -> None:
        """Stops all children with SIGTERM, then SIGKILL. Returns within five seconds."""
        self._stopping = True
        log.info("supervisor_stopping")
        for child in self.children:
            for sock in child.held:
                sock.close()
        running_children = [child for child in self.children if _is_running(child)]
        for child in running_children:
            _send_signal(child, signal.SIGTERM)
        tasks = [child.task for child in self.children if child.task]
        for child in self.children:
            if child.process is None and child.task:  # it is waiting to be restarted
                child.task.cancel()
        if tasks:
            await asyncio.wait(tasks, timeout=STOP_SECONDS)
        for child in running_children:
            if _is_running(child):
                log.warning("killed", child=child.program.name)
                _send_signal(child, signal.SIGKILL)
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _keep_running(self, child: Child) -> None:
        failures = 0
        while not self._stopping:
            child.started_at = time.monotonic()
            code = await self._run_once(child)
            if self._is_stopping():
                return
            lifetime = time.monotonic() - child.started_at
            failures = early_exits(lifetime, failures)
            pause = BACKOFF.after(failures)
            child.restarts += 1
            log.error("ended", child=child.program.name, status=code, again_in=round(pause, 1))
            child.process = None
            await asyncio.sleep(pause)

    async def _run_once(self, child: Child) -> int | None:
        """Runs the child once and returns its exit status, or None if it could not be started."""
        try:
            child.process = await self._spawn(child.program, [s.fileno() for s in child.held])
        except OSError as error:
            log.error("not_begun", child=child.program.name, reason=str(error))
            return None
        return await child.process.wait()

    def _is_stopping(self) -> bool:
        return self._stopping  # it may have changed during an await, which mypy cannot know

    def _bytecode_cache_env(self) -> dict[str, str]:
        """Returns the variables that give children a temporary bytecode cache, if none is kept.

        Many containers disable the cache, which would double the time that a restart takes.
        """
        if not sys.dont_write_bytecode:
            return {}
        self._bytecode_cache = self._bytecode_cache or tempfile.TemporaryDirectory(prefix="chibo-")
        cache_dir = sys.pycache_prefix or self._bytecode_cache.name
        return {"PYTHONDONTWRITEBYTECODE": "", "PYTHONPYCACHEPREFIX": cache_dir}

    def slot_id(self, program: Program) -> str:
        """Returns an id for a supervised program that stays the same across its restarts.

        A process with this id can assume that earlier processes with it are dead.
        """
        return f"{self._name}.{program.name.replace(' ', '-')}"

    async def _spawn(self, program: Program, fds: list[int]) -> Process:
        env = {
            **os.environ,
            **self._bytecode_cache_env(),
            **program.env,
            "CHIBO_PROCESS": program.name,
            "CHIBO_SEAT": self.slot_id(program),
            "CHIBO_MEDIA_FDS": ",".join(map(str, fds)),
        }
        forker = self._forker if program.command in FORKED else None
        if forker and (process := forker.start(CHIBO, program.command, env, self._output)):
            return process
        return await asyncio.create_subprocess_exec(
            *child_command(*CHIBO, *program.command),
            env=env,
            pass_fds=fds,
            stdin=asyncio.subprocess.DEVNULL,
            stdout=self._output,
            stderr=self._output,
            start_new_session=True,
        )


def _probe_interval(elapsed_seconds: float) -> float:
    """Returns the pause between readiness probes, which grows as a start takes longer."""
    interval = elapsed_seconds / PROBE_INTERVAL_DIVISOR
    return min(max(PROBE_EVERY, interval), PROBE_AT_LEAST_EVERY)


def _is_running(child: Child) -> bool:
    return child.process is not None and child.process.returncode is None


async def _probe_readiness(child: Child) -> bool:
    restarts = child.restarts
    if is_ready := await child.program.ready():
        child.last_ready = restarts
    return is_ready


def cpu_seconds(pid: int) -> float:
    """The processor time that a process has used, or 0 if the system does not say."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
    except OSError:
        return 0.0
    return sum(map(int, fields[11:13])) / os.sysconf("SC_CLK_TCK")  # utime and stime, proc(5)


async def _watch(child: Child) -> None:
    """Kills the child after several failed probes in a row.

    It counts probes, not seconds, so that a pause of the whole machine is not taken for a
    hang. Nor is a slow start: probes count only once the child has been ready, and not while a
    restarted process is still computing.
    """
    failed_probes = 0
    probe_seconds = 0.0
    while child.program.hangs is not None:
        process = child.process
        cpu_before = cpu_seconds(process.pid) if process else 0.0
        await asyncio.sleep(max(WATCH_EVERY - probe_seconds, WATCH_EVERY / 3))
        if process is None or child.last_ready is None:
            failed_probes = 0
            continue
        probed_at = time.monotonic()
        seems_hung = await child.program.hangs()
        probe_seconds = time.monotonic() - probed_at
        if child.process is not process:  # the answer may be about its predecessor
            seems_hung = False
        elif child.last_ready != child.restarts:  # it has not been ready since its restart
            if not seems_hung:
                await _probe_readiness(child)
            elif cpu_before < cpu_seconds(process.pid) < START_CPU_SECONDS:
                seems_hung = False  # it is still computing, so its start is only slow
        failed_probes = failed_probes + 1 if seems_hung else 0
        if failed_probes >= HUNG:
            log.error("hangs", child=child.program.name)
            _send_signal(child, signal.SIGKILL)
            failed_probes = 0


def early_exits(lifetime: float, before: int) -> int:
    """Counts a child's early exits in a row, once it has ended after `lifetime` seconds."""
    return 0 if lifetime > STEADY_SECONDS else before + 1


def _send_signal(child: Child, number: signal.Signals) -> None:
    if child.process and child.process.returncode is None:
        child.process.send_signal(number)


def stop_event() -> asyncio.Event:
    """Returns an event set by SIGINT or SIGTERM. A second signal restores default handling."""
    stop = asyncio.Event()
    loop = asyncio.get_running_loop()

    def on_signal() -> None:
        if stop.is_set():
            for number in (signal.SIGINT, signal.SIGTERM):
                loop.remove_signal_handler(number)
        stop.set()

    for number in (signal.SIGINT, signal.SIGTERM):
        loop.add_signal_handler(number, on_signal)
    return stop


def bind_errno(host: str, port: int, kind: socket.SocketKind = socket.SOCK_STREAM) -> int:
    """The errno that prevents listening on this port now, or 0."""
    with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET, kind) as probe:
        if kind == socket.SOCK_STREAM:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
        except PermissionError as error:  # raised even if the port is also in use
            probe.settimeout(1)
            is_taken = kind == socket.SOCK_STREAM and probe.connect_ex((host, port)) == 0
            return errno.EADDRINUSE if is_taken else error.errno or errno.EACCES
        except OSError as error:
            return error.errno or errno.EADDRINUSE
    return 0
