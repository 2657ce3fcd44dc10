"""Forks each Python decoder from a parent that has imported its libraries, which takes a second.

Each job still runs in a new process, with the product's confinement, limits and environment.
"""

import atexit
import gc
import importlib
import json
import os
import signal
import socket
import subprocess
import sys
import traceback
from collections import defaultdict
from contextlib import suppress
from pathlib import Path

from server.base import priority
from server.base.confined import confinement, runner
from server.base.texts import catalogue

ROOT = Path(__file__).parents[2]
IMPORTED_LATE = {
    "server.documents.signatures.subprocess_main": [
        "server.documents.signatures.signing",
        "server.documents.signatures.visible_text",
        "server.documents.render.pdf",
        "typst",
    ],
    "server.documents.papers.extraction_subprocess": [
        "server.documents.papers.pdf.pdf_text",
        "server.documents.papers.printed_check",
        "server.documents.papers.word.docx_reading",
    ],
}
start_anew = runner._start
_idle: dict[str, list[socket.socket]] = defaultdict(list)


def start(job: runner.Job, env: dict[str, str]):
    """Replaces `runner._start`: forks Python decoders and starts other programs normally."""
    return (_Forked if job.command[0].startswith("server.") else start_anew)(job, env)


class _Forked:
    """A forked decoder process, with the subset of `subprocess.Popen` that the runner uses."""

    def __init__(self, job: runner.Job, env: dict[str, str]) -> None:
        self._module, self.returncode = job.command[0], None
        try:
            self._parent = _idle[self._module].pop()
        except IndexError:
            self._parent = _start_parent(self._module, env)
        stdin, stdout, stderr = os.pipe(), os.pipe(), os.pipe()
        child_ends = [stdin[0], stdout[1], stderr[1]]
        message = json.dumps([os.path.abspath(job.folder or "/"), env]).encode()
        socket.send_fds(self._parent, [message], child_ends)
        for pipe in child_ends:
            os.close(pipe)
        self.stdin = os.fdopen(stdin[1], "wb")
        self.stdout, self.stderr = os.fdopen(stdout[0], "rb"), os.fdopen(stderr[0], "rb")
        self.pid = int(self._parent.recv(32))

    def poll(self, flags: int = socket.MSG_DONTWAIT) -> int | None:
        if self.returncode is None:
            with suppress(BlockingIOError):
                self.returncode = int(self._parent.recv(32, flags))
        return self.returncode

    def kill(self) -> None:
        if self.poll() is None:
            with suppress(ProcessLookupError):
                os.kill(self.pid, signal.SIGKILL)

    def __enter__(self):
        return self

    def __exit__(self, *_: object) -> None:
        for pipe in (self.stdin, self.stdout, self.stderr):
            pipe.close()
        self.poll(0)
        _idle[self._module].append(self._parent)


def _start_parent(module: str, env: dict[str, str]) -> socket.socket:
    own_end, parent_end = socket.socketpair(type=socket.SOCK_SEQPACKET)
    with parent_end:
        command = [sys.executable, "-m", __name__, module]
        pipes = {"stdin": parent_end, "stdout": parent_end}
        atexit.register(subprocess.Popen(command, cwd=ROOT, env=env, **pipes).wait)
    atexit.register(own_end.close)
    return own_end


def _load_libraries(module: str) -> None:
    for name in (module, *IMPORTED_LATE.get(module, ()), "landlock", "pyseccomp"):
        with suppress(RuntimeError):  # no libseccomp
            importlib.import_module(name)
    catalogue()
    if glyphs := sys.modules.get("server.documents.render.glyphs"):
        glyphs.printable_characters()
    if pictures := sys.modules.get("PIL.Image"):
        pictures.init()


def _serve(module: str) -> None:
    _load_libraries(module)
    gc.freeze()
    test = socket.socket(fileno=os.dup(0))
    while (received := socket.recv_fds(test, 1 << 20, 3))[0]:
        if (pid := os.fork()) == 0:
            test.close()
            _decode(*json.loads(received[0]), received[1])
        for pipe in received[1]:
            os.close(pipe)
        test.send(b"%d" % pid)
        test.send(b"%d" % os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
    os._exit(0)


def _decode(folder: str, env: dict[str, str], pipes: list[int]) -> None:
    try:
        for number, pipe in enumerate(pipes):
            os.dup2(pipe, number)
            os.close(pipe)
        os.chdir(folder)
        os.environ.clear()
        os.environ.update(env)
        priority.lower_priority = lambda: None  # it would wait behind the other tests
        confinement.main(os.getppid())
    except BaseException:
        traceback.print_exc()
    finally:
        os._exit(1)


if __name__ == "__main__":
    _serve(sys.argv[1])
