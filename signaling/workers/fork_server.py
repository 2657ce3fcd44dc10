"""The fork server: a process that preloads code and forks workers, which start at once.

Its parent cannot fork them itself, because it runs an event loop. Starting each one afresh would
take the time of its imports, and its own memory for the same code. The kernel ends the fork server
with its parent, and the workers with the fork server.
"""

import contextlib
import ctypes
import gc
import os
import signal
import socket
import sys
from collections.abc import Callable
from typing import NoReturn

from signaling.workers import channel

PR_SET_PDEATHSIG = 1  # prctl(2)
Work = Callable[[int, socket.socket], None]


class ForkServer:
    """Starts the fork server and requests workers from it. Create it before threads or loops."""

    def __init__(self, load: Callable[[], Work], not_for_workers: list[socket.socket]) -> None:
        """`load` runs once, in the fork server, and returns the function that each worker runs."""
        self._link, child_end = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        parent = os.getpid()
        self.pid = os.fork()
        if self.pid:
            child_end.close()
            return
        _in_child(lambda: _serve_forks(load, child_end, [self._link, *not_for_workers]), parent)

    def fork(self, index: int) -> socket.socket:
        """Forks a worker and returns its channel. Raises OSError if the fork server has died."""
        control_end, worker_end = channel.pair()
        with worker_end:
            socket.send_fds(self._link, [str(index).encode()], [worker_end.fileno()])
        return control_end

    def close(self) -> None:
        """Ends the fork server, and with it any worker that still runs."""
        self._link.close()
        with contextlib.suppress(ChildProcessError):
            os.waitpid(self.pid, 0)


def _serve_forks(
    load: Callable[[], Work], link: socket.socket, to_close: list[socket.socket]
) -> None:
    for sock in to_close:
        sock.close()
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.SIG_IGN)  # the parent tells each worker, then ends us
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)  # the kernel reaps the workers
    work = load()
    gc.freeze()  # the collector would write to pages that all workers share
    gc.enable()
    fork_server = os.getpid()
    while True:
        data, descriptors, _, _ = socket.recv_fds(link, 64, 1)
        if not data:
            return
        with socket.socket(fileno=descriptors[0]) as worker_end:
            if os.fork() == 0:
                link.close()
                os.setsid()  # else Linux gives all workers one process's share (autogroup)
                _in_child(lambda: work(int(data), worker_end), fork_server)  # noqa: B023


def _in_child(task: Callable[[], None], parent: int) -> NoReturn:
    """Runs the task in a forked child that dies with its parent, then exits the process."""
    status = 1
    try:
        _die_with(parent)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGCHLD):
            signal.signal(number, signal.SIG_DFL)
        task()
        status = 0
    except SystemExit as error:
        status = error.code if isinstance(error.code, int) else 1
    except BaseException:
        sys.excepthook(*sys.exc_info())
    finally:
        with contextlib.suppress(OSError, ValueError):
            sys.stdout.flush()
            sys.stderr.flush()
        os._exit(status)


def _die_with(parent: int) -> None:
    """Has Linux kill this process when its parent dies; elsewhere a closed channel shows it."""
    if sys.platform == "linux":
        ctypes.CDLL(None, use_errno=True).prctl(PR_SET_PDEATHSIG, signal.SIGKILL)
        if os.getppid() != parent:
            os._exit(1)
