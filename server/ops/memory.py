"""Returns unused memory to the system, in the processes that run for a long time.

glibc's allocator keeps what was freed, so a process would stay as large as it was during its
largest job.
"""

import ctypes
import gc
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from server.base.sizes import MB

CHECK_SECONDS = 5.0
BUSY_SHARE = 0.25  # of one core; a busier process would soon need the memory again
# The parameters of mallopt(3).
M_TRIM_THRESHOLD = -1
M_MMAP_THRESHOLD = -3
M_ARENA_MAX = -8
MAX_ARENAS = 2  # by default each thread gets an arena, whose free space no other thread uses
# By default both thresholds rise with the largest block that was freed, to 32 and 64 MB.
MMAP_THRESHOLD_BYTES = MB
TRIM_THRESHOLD_BYTES = 2 * MMAP_THRESHOLD_BYTES

_libc = ctypes.CDLL(None)
_IS_GLIBC = hasattr(_libc, "malloc_trim")


@contextmanager
def releasing_unused_memory() -> Iterator[None]:
    """Releases memory from a thread whenever the process is not busy, until the block ends.

    Enter the block before other threads start, because a thread keeps its arena.
    """
    _configure_allocator()
    ended = threading.Event()
    thread = threading.Thread(target=_release_when_idle, args=(ended,), name="memory", daemon=True)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


def _configure_allocator() -> None:
    if _IS_GLIBC:
        _libc.mallopt(M_ARENA_MAX, MAX_ARENAS)
        _libc.mallopt(M_MMAP_THRESHOLD, MMAP_THRESHOLD_BYTES)
        _libc.mallopt(M_TRIM_THRESHOLD, TRIM_THRESHOLD_BYTES)


def _release_when_idle(ended: threading.Event) -> None:
    cpu_seconds_before = time.process_time()
    while not ended.wait(CHECK_SECONDS):
        used_cpu_seconds = time.process_time() - cpu_seconds_before
        if used_cpu_seconds < BUSY_SHARE * CHECK_SECONDS:
            _release()
        cpu_seconds_before = time.process_time()


def _release() -> None:
    # Word documents are large reference cycles. A full collection would pause the other threads
    # for some 50 ms, so only the young generations are collected.
    gc.collect(generation=1)
    if _IS_GLIBC:
        _libc.malloc_trim(0)
