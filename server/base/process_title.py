"""Sets the command line and the environment that /proc shows for a forked process."""

import ctypes
import os
import struct
from collections.abc import Iterable, Mapping
from pathlib import Path

PR_SET_MM = 35  # prctl(2)
PR_SET_MM_MAP = 14  # this operation needs no privilege
# The numbers of these fields in /proc/pid/stat, proc(5).
START_CODE = 26
END_CODE = 27
START_STACK = 28
START_DATA = 45
END_DATA = 46
START_BRK = 47


def set_process_title(arguments: Iterable[str], env: Mapping[str, str]) -> None:
    """Makes `ps` and /proc show what they would after `exec`. Raises OSError if Linux refuses.

    Call it while the process has one thread: another could move the end of the heap meanwhile.
    """
    libc = ctypes.CDLL(None, use_errno=True)
    libc.malloc.restype = libc.sbrk.restype = ctypes.c_void_p
    libc.sbrk.argtypes = [ctypes.c_ssize_t]
    libc.prctl.argtypes = [ctypes.c_int, ctypes.c_ulong, ctypes.c_char_p, *[ctypes.c_ulong] * 2]

    def stored(strings: Iterable[str]) -> tuple[int, int]:
        data = b"".join(os.fsencode(string) + b"\0" for string in strings)
        start = libc.malloc(len(data))  # never freed: the kernel reads it for as long as we run
        ctypes.memmove(start, data, len(data))
        return start, start + len(data)

    shown = (*stored(arguments), *stored(f"{name}={value}" for name, value in env.items()))
    stat = dict(enumerate(Path("/proc/self/stat").read_bytes().rpartition(b")")[2].split(), 3))
    kept = [int(stat[field]) for field in (START_CODE, END_CODE, START_DATA, END_DATA, START_BRK)]
    # struct prctl_mm_map; its last three fields keep the auxiliary vector and the executable.
    layout = struct.pack("11QPIi", *kept, libc.sbrk(0), int(stat[START_STACK]), *shown, 0, 0, -1)
    if libc.prctl(PR_SET_MM, PR_SET_MM_MAP, layout, len(layout), 0):
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
