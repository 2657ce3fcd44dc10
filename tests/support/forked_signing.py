"""Forks each signing process from a parent that has imported pyHanko, which takes a second.

Each task still runs the product's `main` in a new process, with its limits and environment.
"""

import atexit
import gc
import os
import pickle
import signal
import subprocess
import sys
import tempfile
import traceback
from contextlib import suppress
from pathlib import Path
from typing import Any

ROOT = Path(__file__).parents[2]
_idle: list[subprocess.Popen[bytes]] = []


def run(
    command: list[str], *, input: bytes, env: dict[str, str], timeout: float, **_: Any
) -> subprocess.CompletedProcess[bytes]:
    """Stands for `subprocess.run` in `server.documents.signatures.isolation`."""
    assert command[-1] == "server.documents.signatures.subprocess_main"
    try:
        parent = _idle.pop()
    except IndexError:
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        parent = subprocess.Popen([sys.executable, "-m", __name__], cwd=ROOT, env=env, **pipes)
        atexit.register(parent.communicate)
    pickle.dump((input, env, timeout), parent.stdin)
    parent.stdin.flush()
    done = subprocess.CompletedProcess(command, *pickle.load(parent.stdout))
    _idle.append(parent)
    done.check_returncode()
    return done


def _run_in_child(task: bytes, env: dict[str, str], timeout: float) -> tuple[int, bytes]:
    with tempfile.TemporaryFile() as stdin, tempfile.TemporaryFile() as stdout:
        stdin.write(task)
        stdin.seek(0)
        if (pid := os.fork()) == 0:
            try:
                os.dup2(stdin.fileno(), 0)
                os.dup2(stdout.fileno(), 1)
                os.environ.clear()
                os.environ.update(env)
                signal.setitimer(signal.ITIMER_REAL, timeout)
                subprocess_main.main()
                os._exit(0)
            except BaseException:
                traceback.print_exc()
            finally:
                os._exit(1)
        status = os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
        stdout.seek(0)
        return status, stdout.read()


if __name__ == "__main__":
    from server.documents.signatures import subprocess_main

    subprocess_main.task_of("sign")  # imports the libraries
    gc.freeze()
    with suppress(EOFError):
        while True:
            pickle.dump(_run_in_child(*pickle.load(sys.stdin.buffer)), sys.stdout.buffer)
            sys.stdout.flush()
