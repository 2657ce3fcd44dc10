"""Starts the application and the worker by forking a process that has imported their code.

Importing takes seconds and most of their memory. Forked, they start at once and share that memory.
Each is forked twice and adopted by the supervisor, so it does not depend on the fork server.
Its settings reach it after the fork, so it never holds those of another installation.
"""

import asyncio
import ctypes
import json
import os
import signal
import socket
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from typing import BinaryIO

import structlog

from server.base.child_processes import die_with_parent
from server.base.process_title import set_process_title
from signaling.workers.fork_server import ForkServer

SYS_PIDFD_OPEN = 434  # on x86-64 and arm64 alike
PR_SET_CHILD_SUBREAPER = 36  # prctl(2)
FORK_SECONDS = 10.0  # a fork takes a hundredth of a second on an idle machine
Main = Callable[[Sequence[str]], int]
log = structlog.get_logger()


class ForkedProcess:
    """An adopted child, with the members of asyncio's `Process` that the supervisor uses."""

    def __init__(self, pid: int, pidfd: int) -> None:
        self.pid = pid
        self.returncode: int | None = None
        self._exit: asyncio.Future[int] = asyncio.Future()
        self._exit.get_loop().add_reader(pidfd, self._reap, pidfd)

    def _reap(self, pidfd: int) -> None:
        self._exit.get_loop().remove_reader(pidfd)
        os.close(pidfd)
        self.returncode = os.waitstatus_to_exitcode(os.waitpid(self.pid, 0)[1])
        self._exit.set_result(self.returncode)

    async def wait(self) -> int:
        return await asyncio.shield(self._exit)

    def send_signal(self, number: int) -> None:
        os.kill(self.pid, number)


class Forker:
    """Runs `main` in copies of this process as it is now. Create it before threads or loops."""

    def __init__(self, main: Main) -> None:
        signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # if ignored, exit statuses are discarded
        work = partial(_run_forked, main, os.getpid())
        self._server: ForkServer | None = ForkServer(lambda: work, [])

    def start(
        self,
        executable: Sequence[str],
        command: Sequence[str],
        env: Mapping[str, str],
        output: BinaryIO | None,
    ) -> ForkedProcess | None:
        """Forks the equivalent of `executable command`. None once the fork server has failed."""
        if self._server is None:
            return None
        request = json.dumps([executable, command, dict(env)]).encode()
        try:
            with _adopting_orphans(), self._server.fork(0) as link:
                link.settimeout(FORK_SECONDS)
                socket.send_fds(link, [request], [output.fileno()] * 2 if output else [1, 2])
                pid, pidfds, _, _ = socket.recv_fds(link, 64, 1)
                if not pidfds:
                    raise ChildProcessError("the forked process ended")
        except OSError as error:
            log.warning("fork_server_failed", reason=str(error))
            self.close()
            return None
        return ForkedProcess(int(pid), pidfds[0])

    def close(self) -> None:
        """Ends the fork server. The processes that it has started keep running."""
        if self._server:
            os.kill(self._server.pid, signal.SIGKILL)  # it has no state, and may hang
            self._server.close()
            self._server = None


@contextmanager
def _adopting_orphans() -> Iterator[None]:
    """Adopts orphans only within the block: nobody here would reap those of a crashed child."""
    prctl = ctypes.CDLL(None).prctl
    prctl(PR_SET_CHILD_SUBREAPER, 1)
    try:
        yield
    finally:
        prctl(PR_SET_CHILD_SUBREAPER, 0)


def _open_pidfd(pid: int) -> int:
    """Replaces `os.pidfd_open`, which Pythons built for old systems lack, as conda-forge's do."""
    descriptor: int = ctypes.CDLL(None, use_errno=True).syscall(SYS_PIDFD_OPEN, pid, 0)
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), "pidfd_open")
    return descriptor


def _run_forked(main: Main, supervisor: int, _index: int, link: socket.socket) -> None:
    """Becomes the supervisor's child, sets itself up as `exec` would, and runs the command."""
    first = os.getpid()
    if os.fork():
        return
    while os.getppid() == first:
        time.sleep(0.001)
    die_with_parent(supervisor)
    os.setsid()
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with link:
        link.setblocking(True)
        largest = link.getsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF)
        request, outputs, _, _ = socket.recv_fds(link, largest, 2)
        for number, descriptor in enumerate([os.open(os.devnull, os.O_RDONLY), *outputs]):
            os.dup2(descriptor, number)
            os.close(descriptor)
        pidfd = _open_pidfd(os.getpid())
        socket.send_fds(link, [str(os.getpid()).encode()], [pidfd])
        os.close(pidfd)
    executable, command, env = json.loads(request)
    try:
        set_process_title([*executable, *command], env)
    except OSError:  # operators and `machine.is_serving` must be able to recognise the process
        os.execve(executable[0], [*executable, *command], env)
    os.environ.clear()
    os.environ.update(env)
    sys.exit(main(command))
