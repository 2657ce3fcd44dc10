"""Work that can wait leaves the processor to meetings that are going on."""

import contextlib
import os
from pathlib import Path

NICE = 10  # a tenth of what a busy process gets


def stand_back() -> None:
    """Puts this process, and those it starts, behind all others. Safe as `preexec_fn`.

    Linux shares the processor between terminal sessions first (sched(7), autogroup), and each
    process of `chibo serve` has one: `nice` alone would only yield to the parent.
    """
    os.nice(NICE)
    with contextlib.suppress(OSError):  # it leads a session already, or a shell's job
        os.setsid()
    if os.getsid(0) == os.getpid():
        with contextlib.suppress(OSError):  # a kernel without it, where `nice` is enough
            Path("/proc/self/autogroup").write_text(str(NICE))


def take_only_idle_time() -> None:
    """For work that goes on all through a meeting. Its core still counts as free when the media
    engine wakes, which else would queue on the other one."""
    stand_back()
    if hasattr(os, "SCHED_IDLE"):
        with contextlib.suppress(OSError):
            os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
