"""A process that is not busy returns freed memory to the system."""

import gc
import multiprocessing
import os
import time
from concurrent.futures import ProcessPoolExecutor

import pytest

from server.ops import memory
from tests.bench.processes import own_megabytes

pytestmark = pytest.mark.slow

BLOCK_BYTES = 100_000  # too small for a mapping of its own, which `free` would return by itself
BLOCKS = 500
CHECK_SECONDS = 0.2


def megabytes_returned_when_idle() -> float:
    """Leaves a reference cycle of 50 MB below a block that is still in use, and waits."""
    memory.CHECK_SECONDS = CHECK_SECONDS
    gc.disable()  # a collection while the cycle is in use would move it to an old generation
    cycle: list[object] = [b"x" * BLOCK_BYTES for _ in range(BLOCKS)]
    cycle.append(cycle)
    block_in_use = b"x" * BLOCK_BYTES
    megabytes_before = own_megabytes(os.getpid())
    del cycle
    with memory.releasing_unused_memory():
        time.sleep(8 * CHECK_SECONDS)
        megabytes_after = own_megabytes(os.getpid())
    del block_in_use
    return megabytes_before - megabytes_after


def test_idle_process_returns_memory_of_its_garbage() -> None:
    # A new process, because the allocator's settings cannot be undone.
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as process:
        assert process.submit(megabytes_returned_when_idle).result() > 40
