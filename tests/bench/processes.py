"""What a process and its children cost: processor time and memory, from /proc."""

import os
from pathlib import Path

TICKS = os.sysconf("SC_CLK_TCK")


def tree(pid: int) -> list[int]:
    """The process and all that descend from it."""
    found = [pid]
    for one in found:
        for task in Path(f"/proc/{one}/task").glob("*/children"):
            found += [int(child) for child in task.read_text().split()]
    return found


def processor_seconds(pid: int) -> float:
    """User and system time of the tree so far, of children that have ended too."""
    total = 0
    for one in tree(pid):
        fields = Path(f"/proc/{one}/stat").read_text().rpartition(")")[2].split()
        total += sum(int(ticks) for ticks in fields[11:15])
    return total / TICKS


def running_seconds(pid: int) -> float:
    """Processor time of one process's present threads, in nanoseconds' resolution, not ticks'."""
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9


def machine_seconds() -> float:
    """Processor time of all programs on this machine so far."""
    words = Path("/proc/stat").read_text().partition("\n")[0].split()[1:]
    user, nice, system, _idle, _waiting, interrupts, soft, *_ = map(int, words)
    return (user + nice + system + interrupts + soft) / TICKS


def memory_megabytes(pid: int) -> float:
    """Resident memory of the tree; pages that processes share are counted once."""
    return _proportional(pid, "Pss:")


def peak_megabytes(pid: int) -> float:
    """The most resident memory that one process has had; 0 once it has ended."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith("VmHWM:")) / 1024


def own_megabytes(pid: int) -> float:
    """The tree's memory without that of files, whose part depends on who else has them open."""
    return _proportional(pid, "Pss_Anon:")


def _proportional(pid: int, name: str) -> float:
    kilobytes = 0
    for one in tree(pid):
        for line in Path(f"/proc/{one}/smaps_rollup").read_text().splitlines():
            if line.startswith(name):
                kilobytes += int(line.split()[1])
    return kilobytes / 1024


def pin(pid: int, core: int) -> None:
    """Binds the process and all its present threads to one core; later ones inherit it."""
    for one in tree(pid):
        for thread in Path(f"/proc/{one}/task").iterdir():
            os.sched_setaffinity(int(thread.name), {core})
