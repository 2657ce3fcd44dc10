"""Runs a decoder on bytes from outside, in a process that has only its input.

The process can read programs, libraries and fonts, and write to one folder if it is given one. It
has no network, none of our environment or descriptors, and cannot start or signal another process.
`confinement` enforces this. Its output is as untrusted as its input, so callers validate it.

A failure that the machine caused raises MachineFault, so that no caller blames the input for it.
"""

import asyncio
import json
import math
import os
import selectors
import signal
import subprocess
import sys
import threading
import time
from collections.abc import AsyncIterator, Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal

import structlog

from server.base.command_errors import DISK_FULL_ERRNOS
from server.base.confined import confinement, paths
from server.base.confined.frames import pack
from server.base.errors import Unavailable
from server.base.sizes import MB
from signaling.shared.tasks import shielded, spawn

MAX_FILES = 20_000  # in the folder
_TICK = 0.1  # seconds between two checks of the limits
_FOLDER_CHECK_INTERVAL = 2 * _TICK
_EXIT_POLL = 0.002  # seconds between checks for the exit, once all pipes are closed
_CAUSE_LENGTH = 300  # characters of standard error that a MachineFault quotes
_LOGGED_ERROR_BYTES = 2000  # from the end of standard error
# Exit statuses that the input does not cause. With 127, the loader lacks a shared library.
_MACHINE_FAULT_STATUSES = (os.EX_UNAVAILABLE, 127)
_SIGNAL_STATUSES = (-signal.SIGTERM, -signal.SIGINT, -signal.SIGHUP, -signal.SIGKILL)
_FINISH_WITHIN = 1.0  # seconds after the end of its input
_CHUNK = 64 * 1024
_ENVIRONMENT = {
    "LANG": "C.UTF-8",
    # Each thread reserves address space, so a limit would depend on the number of cores.
    "MALLOC_ARENA_MAX": "2",
    "OPENBLAS_NUM_THREADS": "1",
    "RAYON_NUM_THREADS": "1",
}
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class Limits:
    seconds: float = 60  # of processor time
    waiting: float = 480  # seconds of wall clock: beside a session it gets a part of a core
    memory: int = 1024 * MB  # bytes of address space
    output: int = 100 * MB  # bytes of standard output, and bytes in the folder
    open_files: int = 256


@dataclass(frozen=True, slots=True)
class Job:
    # A program's absolute path, or a module of ours whose `main` is called; then the arguments.
    command: Sequence[str]
    limits: Limits
    input: bytes = field(default=b"", repr=False)
    folder: Path | None = None
    readable: Sequence[Path] = ()
    listable: Sequence[Path] = ()
    env: Mapping[str, str] = field(default_factory=dict, repr=False)
    # "if possible" runs it with whatever the kernel can enforce, and "none" with only its limits.
    isolation: Literal["required", "if possible", "none"] = "if possible"
    background: bool = True  # at low priority
    # Called with the output so far, when it grows and at every tick. It may remove what it has
    # read, returns further input, and ends the process by raising.
    watch: Callable[[bytearray], bytes] | None = None
    # Descriptors that it inherits. It may then also use the network.
    sockets: Sequence[int] = ()


@dataclass(frozen=True, slots=True)
class Finished:
    status: int
    output: bytes
    errors: bytes  # start and end of standard error, which may quote the input


class NoIsolation(Exception):
    """This system cannot confine a process, so a job that requires it was not run."""


class LimitExceeded(Exception):
    """The process was stopped at a time or output limit. Lack of memory makes it fail instead."""

    def __init__(self, limit: Literal["time", "output"]) -> None:
        super().__init__(limit)
        self.limit = limit


class MachineFault(Unavailable):
    """The machine could not do a job, which says nothing about its input."""

    def __init__(self, cause: str, code: str = "renderer_away") -> None:
        super().__init__(code)
        self.cause = cause


def run_blocking(job: Job, cancellation: threading.Event | None = None) -> Finished:
    """Runs a job in a confined process. Raises NoIsolation, LimitExceeded or MachineFault."""
    cancellation = cancellation or threading.Event()
    try:
        return _run_process(job, cancellation)
    except (OSError, MachineFault) as error:
        fault = error if isinstance(error, MachineFault) else MachineFault(str(error))
        if not cancellation.is_set() and fault.cause != "SIGINT":  # Ctrl-C reaches children too
            log.warning("machine_fault", job=job.command[0], cause=fault.cause)
        raise fault from None


def _run_process(job: Job, cancellation: threading.Event) -> Finished:
    home = str(job.folder.absolute()) if job.folder else "/nonexistent"
    request = _request(job)
    env = {**_ENVIRONMENT, "HOME": home, "TMPDIR": home, **job.env}
    with paths.held_open(request["readable"]), _start(job, env) as child:
        try:
            exchange = _Exchange(child, job, request)
            exchange.run(cancellation)
        finally:
            child.kill()
    # The first report is written before the decoder starts, so the decoder cannot forge it.
    _, _, report_and_errors = bytes(exchange.errors).partition(confinement.REPORT.encode())
    fault, end_of_report, errors = report_and_errors.partition(b"\n")
    if not end_of_report:
        raise MachineFault(f"ended with status {child.returncode} before it was confined")
    if fault and job.isolation == "required":
        raise NoIsolation(fault.decode(errors="replace"))
    _check_exit_status(job, child.returncode, exchange.cpu_seconds, errors)
    return Finished(child.returncode, bytes(exchange.output), errors)


def _check_exit_status(job: Job, status: int, cpu_seconds: float, errors: bytes) -> None:
    """Raises LimitExceeded or MachineFault if a limit or the machine ended the process."""
    if status == -signal.SIGXFSZ or _is_folder_overfull(job):
        raise LimitExceeded("output")
    # The kernel sends SIGKILL at the time limit, but also when the machine runs out of memory.
    if status in (-signal.SIGXCPU, -signal.SIGKILL) and cpu_seconds > job.limits.seconds / 2:
        raise LimitExceeded("time")
    if status in _SIGNAL_STATUSES:
        raise MachineFault(signal.Signals(-status).name)
    if status in _MACHINE_FAULT_STATUSES:
        cause = _last_line(errors)
        is_disk_full = cause.startswith(tuple(f"OSError: [Errno {n}]" for n in DISK_FULL_ERRNOS))
        raise MachineFault(cause, "disk_full" if is_disk_full else "renderer_away")


def _last_line(errors: bytes) -> str:
    line = errors.strip().rpartition(b"\n")[2].decode(errors="replace")[:_CAUSE_LENGTH]
    return "".join(filter(str.isprintable, line))


async def run(job: Job) -> Finished:
    """Runs a confined job asynchronously. Cancellation waits until the process has ended."""
    cancellation = threading.Event()
    thread = ThreadPoolExecutor(1, "confined")
    future = asyncio.wrap_future(thread.submit(run_blocking, job, cancellation))
    thread.shutdown(wait=False)
    try:
        return await shielded(future)
    except asyncio.CancelledError:
        cancellation.set()
        await asyncio.gather(future, return_exceptions=True)
        raise


@asynccontextmanager
async def running(job: Job) -> AsyncIterator[asyncio.subprocess.Process]:
    """Runs a confined job during the block, which talks to it through its standard streams.

    The end of its input asks it to finish. Of its limits, only those of the kernel apply.
    """
    pipe = subprocess.PIPE
    child = await asyncio.create_subprocess_exec(
        *_command(job),
        stdin=pipe,
        stdout=pipe,
        stderr=pipe,
        cwd="/",
        env={**_ENVIRONMENT, **job.env},
        pass_fds=job.sockets,
    )
    assert child.stdin and child.stderr  # noqa: PT018
    errors = spawn(_read_end(child.stderr))
    try:
        request = _request(job)
        with paths.held_open(request["readable"]):
            child.stdin.write(pack([json.dumps(request).encode()]))
            yield child
    finally:
        child.stdin.close()
        try:
            if status := await asyncio.wait_for(child.wait(), _FINISH_WITHIN):
                log.warning("job_failed", job=job.command[0], status=status, errors=await errors)
        except TimeoutError:
            with suppress(ProcessLookupError):
                child.kill()
            await child.wait()


async def _read_end(stream: asyncio.StreamReader) -> str:
    end = b""
    while chunk := await stream.read(_CHUNK):
        end = (end + chunk)[-_LOGGED_ERROR_BYTES:]
    return end.decode(errors="replace")


def decode_blocking(job: Job) -> bytes:
    """Runs a confined decoder; returns its output, empty if it failed or exceeded a limit.

    Raises MachineFault.
    """
    try:
        return _output(job, run_blocking(job))
    except LimitExceeded as error:
        return _output(job, error)


async def decode(job: Job) -> bytes:
    """Runs a confined decoder asynchronously; the result is that of `decode_blocking`."""
    try:
        return _output(job, await run(job))
    except LimitExceeded as error:
        return _output(job, error)


def isolation_fault() -> str | None:
    """Returns why this system cannot confine a process, or None if it can.

    Raises MachineFault if a confined process cannot do its work.
    """
    trial = Job([f"{__package__}.self_check"], Limits(), isolation="required", background=False)
    try:
        result = run_blocking(trial)
    except NoIsolation as error:
        return str(error)
    if result.status or not result.output:
        raise MachineFault(_last_line(result.errors) or f"status {result.status}")
    return None


def _output(job: Job, outcome: Finished | LimitExceeded) -> bytes:
    if isinstance(outcome, Finished) and outcome.status == 0:
        return outcome.output
    reason = f"status {outcome.status}" if isinstance(outcome, Finished) else repr(outcome)
    log.warning("decoder_failed", decoder=job.command[0], reason=reason, size=len(job.input))
    return b""


def _command(job: Job) -> list[str]:
    # The last argument is only for `ps`.
    return [sys.executable, "-I", "-B", confinement.__file__, str(os.getpid()), job.command[0]]


def _start(job: Job, env: Mapping[str, str]) -> subprocess.Popen[bytes]:
    return subprocess.Popen(
        _command(job),
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        cwd=job.folder or "/",
        env=env,
        pass_fds=job.sockets,
    )


def _request(job: Job) -> confinement.Request:
    listable = {os.path.realpath(folder): False for folder in job.listable}
    program = paths.installed_with(job.command[0]) if os.path.isabs(job.command[0]) else []
    network = paths.NETWORK if job.sockets else ()
    readable = paths.read_rules((*paths.SYSTEM, *paths.PYTHON, *program, *network, *job.readable))
    return {
        "command": list(job.command),
        "packages": paths.PACKAGES,
        "libraries": paths.LIBRARIES,
        "readable": listable | readable,
        "writes": job.folder is not None,
        "network": bool(job.sockets),
        "server": False,
        "isolation": job.isolation,
        "background": job.background,
        "memory": job.limits.memory,
        "seconds": math.ceil(job.limits.seconds),
        "file_size": job.limits.output if job.folder or job.isolation == "none" else 0,
        "open_files": job.limits.open_files,
    }


class _Exchange:
    """Feeds a confined process its request and input, and collects both of its outputs."""

    def __init__(
        self, child: subprocess.Popen[bytes], job: Job, request: confinement.Request
    ) -> None:
        assert child.stdin is not None
        self._child = child
        self._stdin = child.stdin
        self._job = job
        self._unsent_input = memoryview(pack([json.dumps(request).encode()]) + job.input)
        self._started_at = self._folder_checked_at = time.monotonic()
        self.output = bytearray()
        self.errors = bytearray()
        self.cpu_seconds = 0.0

    def run(self, cancellation: threading.Event) -> None:
        """Returns when the process has ended. Raises LimitExceeded or MachineFault."""
        child = self._child
        assert child.stdout and child.stderr  # noqa: PT018
        os.set_blocking(self._stdin.fileno(), False)
        with selectors.PollSelector() as pipes:
            pipes.register(self._stdin, selectors.EVENT_WRITE)
            pipes.register(child.stdout, selectors.EVENT_READ, self.output)
            pipes.register(child.stderr, selectors.EVENT_READ, self.errors)
            while pipes.get_map() or child.poll() is None:
                wait_seconds = _TICK if pipes.get_map() else _EXIT_POLL
                for pipe, _ in pipes.select(wait_seconds):
                    self._serve_pipe(pipes, pipe)
                self._measure_cpu()
                del self.errors[_CHUNK:-_CHUNK]  # keeps only the start and the end
                self._ask_for_more_input(pipes)
                self._enforce_limits(cancellation)

    def _serve_pipe(self, pipes: selectors.BaseSelector, pipe: selectors.SelectorKey) -> None:
        if pipe.fileobj is self._stdin:
            self._unsent_input = _write(pipe.fd, self._unsent_input)
            if not self._unsent_input:
                pipes.unregister(self._stdin)
                if not self._job.watch:  # otherwise more input may follow
                    self._stdin.close()
        elif chunk := os.read(pipe.fd, _CHUNK):
            pipe.data.extend(chunk)
        else:
            pipes.unregister(pipe.fileobj)

    def _measure_cpu(self) -> None:
        clock_id = ~self._child.pid << 3  # Linux's id of the process's clock that RLIMIT_CPU reads
        with suppress(OSError):
            self.cpu_seconds = time.clock_gettime(clock_id)

    def _ask_for_more_input(self, pipes: selectors.BaseSelector) -> None:
        if self._job.watch and not self._unsent_input:
            self._unsent_input = memoryview(self._job.watch(self.output))
            if self._unsent_input:
                pipes.register(self._stdin, selectors.EVENT_WRITE)

    def _enforce_limits(self, cancellation: threading.Event) -> None:
        limits = self._job.limits
        now = time.monotonic()
        if cancellation.is_set() or now - self._started_at > limits.waiting:
            raise MachineFault(f"timeout after {limits.waiting:g} s", "renderer_busy")
        if len(self.output) > limits.output:
            raise LimitExceeded("output")
        if now - self._folder_checked_at >= _FOLDER_CHECK_INTERVAL:
            if _is_folder_overfull(self._job):
                raise LimitExceeded("output")
            self._folder_checked_at = time.monotonic()


def _write(pipe: int, data: memoryview) -> memoryview:
    """Writes to a non-blocking pipe and returns the unwritten rest."""
    try:
        return data[os.write(pipe, data[:_CHUNK]) :]
    except BlockingIOError:
        return data
    except BrokenPipeError:  # the exit status says why
        return data[:0]


def _is_folder_overfull(job: Job) -> bool:
    if not job.folder:
        return False
    size = count = 0
    for parent, folders, files in os.walk(job.folder):
        count += len(folders) + len(files)
        for name in files:
            with suppress(OSError):  # removed meanwhile
                size += os.lstat(os.path.join(parent, name)).st_size
        if size >= job.limits.output or count > MAX_FILES:
            return True
    return False
