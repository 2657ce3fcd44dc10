"""What a process and its children cost: processor time and memory, from /proc."""

import os
from contextlib import suppress
from pathlib import Path

TICKS = os.sysconf("SC_CLK_TCK")
ENDED = (FileNotFoundError, ProcessLookupError)  # a process or thread ended while it was read


def tree(pid: int) -> list[int]:
    """Returns the ids of the process and all its descendants."""
    pids = [pid]
    for parent in pids:
        with suppress(*ENDED):
            for task in Path(f"/proc/{parent}/task").glob("*/children"):
                with suppress(*ENDED):
                    pids += [int(child) for child in task.read_text().split()]
    return pids


def processor_seconds(pid: int) -> float:
    """Returns the CPU time of the process tree, including children that have exited."""
    total = 0
    for process_id in tree(pid):
        try:
            fields = Path(f"/proc/{process_id}/stat").read_text().rpartition(")")[2].split()
        except ENDED:
            if process_id == pid:
                raise
            return processor_seconds(pid)  # the child's time has moved to its parent
        total += sum(int(ticks) for ticks in fields[11:15])
    return total / TICKS


def running_seconds(pid: int) -> float:
    """Returns the CPU time of one process's live threads, at nanosecond resolution."""
    threads = Path(f"/proc/{pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9


def machine_ticks() -> list[int]:
    """Returns the ticks that the cores have spent in each state; the last is steal time."""
    return [int(word) for word in Path("/proc/stat").read_text().split()[1:9]]


def machine_seconds() -> float:
    """Returns the CPU time used so far by all programs on this machine."""
    user, nice, system, _idle, _waiting, interrupts, soft, _steal = machine_ticks()
    return (user + nice + system + interrupts + soft) / TICKS


def memory_megabytes(pid: int) -> float:
    """Returns the resident memory of the process tree, counting shared pages once."""
    return _proportional(pid, "Pss:")


def peak_megabytes(pid: int) -> float:
    """Returns the peak resident memory of one process, or 0 once it has exited."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return sum(int(line.split()[1]) for line in lines if line.startswith("VmHWM:")) / 1024


def own_megabytes(pid: int) -> float:
    """Returns the process tree's memory without mapped files, whose share varies with others."""
    return _proportional(pid, "Pss_Anon:")


def _proportional(pid: int, name: str) -> float:
    kilobytes = 0
    for process_id in tree(pid):
        try:
            lines = Path(f"/proc/{process_id}/smaps_rollup").read_text().splitlines()
        except ENDED:
            if process_id == pid:
                raise
            continue
        for line in lines:
            if line.startswith(name):
                kilobytes += int(line.split()[1])
    return kilobytes / 1024


def pin(pid: int, core: int) -> None:
    """Binds the process and all its present threads to one core; later ones inherit it."""
    for process_id in tree(pid):
        for thread in Path(f"/proc/{process_id}/task").iterdir():
            os.sched_setaffinity(int(thread.name), {core})
