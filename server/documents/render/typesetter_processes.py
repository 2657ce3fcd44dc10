"""Runs typst in child processes, which end when no further document arrives.

typst keeps its fonts and the layouts of its last ten documents, up to 100 MB, and has no call that
frees them. They speed up the next document, so a process waits a moment before it ends.
"""

import marshal
import os
import subprocess
import sys
import threading
from contextlib import suppress

from server.base.confined.runner import MachineFault
from server.documents.render import typesetter

IDLE_SECONDS = 2.0
# -I and -S leave out the environment and `site`, which shortens the start.
COMMAND = (sys.executable, "-I", "-S", "-B", typesetter.__file__)

Process = subprocess.Popen[bytes]
_idle_processes: dict[Process, threading.Timer] = {}  # with the timer that ends each
_lock = threading.Lock()
os.register_at_fork(after_in_child=_idle_processes.clear)  # two parents cannot share the pipes


def compile_pdf(arguments: typesetter.Arguments) -> bytes:
    """Calls `typesetter.compile_pdf` in a child process. Raises its error, or MachineFault."""
    try:
        process = _take_idle_process() or _start()
    except OSError as error:
        raise MachineFault(f"the typesetter did not start: {error}") from error
    try:
        pdf_or_refusal = _ask(process, arguments)
    except (OSError, EOFError) as error:
        _end(process)
        raise MachineFault(f"the typesetter ended with status {process.returncode}") from error
    _keep_for_reuse(process)
    if isinstance(pdf_or_refusal, str):
        raise RuntimeError(pdf_or_refusal)
    return pdf_or_refusal


def _start() -> Process:
    # Some builds of Python find their own shared library only through this variable.
    environment = {name: value for name, value in os.environ.items() if name == "LD_LIBRARY_PATH"}
    return subprocess.Popen(
        [*COMMAND, *sys.path],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        env=environment,
        process_group=0,  # Ctrl-C is for the parent, whose end closes the child's input
    )


def _ask(process: Process, arguments: typesetter.Arguments) -> bytes | str:
    assert process.stdin is not None
    assert process.stdout is not None
    marshal.dump(arguments, process.stdin)
    process.stdin.flush()
    answer: bytes | str = marshal.load(process.stdout)
    return answer


def _take_idle_process() -> Process | None:
    with _lock:
        if not _idle_processes:
            return None
        process, timer = _idle_processes.popitem()
    timer.cancel()
    return process


def _keep_for_reuse(process: Process) -> None:
    timer = threading.Timer(IDLE_SECONDS, _end_if_idle, [process])
    timer.daemon = True
    with _lock:
        _idle_processes[process] = timer
    timer.start()


def _end_if_idle(process: Process) -> None:
    with _lock:
        timer = _idle_processes.pop(process, None)
    if timer is not None:
        _end(process)


def _end(process: Process) -> None:
    # Leaving the block closes the pipes, which fails if a request is unsent, and waits.
    with suppress(BrokenPipeError), process:
        process.kill()
