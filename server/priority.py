"""Work that can wait leaves the processor to meetings that are going on."""

import contextlib
import os
import time
from pathlib import Path

NICE = 10  # a tenth of what a busy process gets
FIRST = -3  # twice as much: more would starve the application, which takes the ballots


def stand_back() -> None:
    """Puts this process, and those it starts, behind all others. Safe as `preexec_fn`.

    Linux shares the processor between terminal sessions first (sched(7), autogroup), and each
    process of `chibo serve` has one: `nice` alone would only yield to the parent.
    """
    os.nice(NICE)
    with contextlib.suppress(OSError):  # it leads a session already, or a shell's job
        os.setsid()
    _weigh_session(NICE)


def go_first() -> None:
    """For what is lost if it waits. It takes root, or `LimitNICE` as in our unit."""
    with contextlib.suppress(PermissionError):
        _weigh_session(os.nice(FIRST))


def _weigh_session(nice: int) -> None:
    if os.getsid(0) != os.getpid():
        return
    for _ in range(3):
        try:
            Path("/proc/self/autogroup").write_text(str(nice))
        except BlockingIOError:  # the kernel takes ten a second, from all users together
            time.sleep(0.1)
            continue
        except OSError:  # a kernel without it, where `nice` is enough
            pass
        return


def take_only_idle_time() -> None:
    """For work that goes on all through a meeting. Its core still counts as free when the media
    engine wakes, which else would queue on the other one."""
    stand_back()
    if hasattr(os, "SCHED_IDLE"):
        with contextlib.suppress(OSError):
            os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
