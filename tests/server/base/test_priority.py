"""Tests the CPU priority of background work relative to the media engine."""

import os
import subprocess
import sys

import pytest

from server.base.priority import lower_priority

# On one core, from when it is told until it is told again; prints the processor time it got.
BUSY = """
import os, select, time
os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
print(flush=True)
os.read(0, 1)
begun = time.process_time()
while time.process_time() - begun < 0.3 and not select.select([0], [], [], 0)[0]:
    pass
print(time.process_time() - begun)
"""


@pytest.mark.slow
def test_low_priority_process_gets_under_half_the_cpu_of_normal_one() -> None:
    command = [sys.executable, "-S", "-c", BUSY]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with (
        subprocess.Popen(command, preexec_fn=lower_priority, **pipes) as work,
        subprocess.Popen(command, start_new_session=True, **pipes) as meeting,
    ):
        for process in (work, meeting):
            process.stdout.readline()
        for process in (meeting, work):
            os.write(process.stdin.fileno(), b"!")
        taken = float(meeting.stdout.readline())
        assert float(work.communicate()[0]) < taken / 2


def test_raising_priority_without_permission_does_not_fail() -> None:
    program = """
import os, resource
from server.base.priority import raise_priority
resource.setrlimit(resource.RLIMIT_NICE, (0, 0))
if not os.getuid():
    os.setuid(65534)
raise_priority()
print(os.nice(0))
"""
    assert int(subprocess.check_output([sys.executable, "-c", program])) == os.nice(0)


def test_background_work_does_not_keep_a_raised_priority() -> None:
    code = (
        "import os; from server.base.priority import lower_priority, raise_priority;"
        "raise_priority(steps=2); lower_priority(); print(os.nice(0))"
    )
    assert int(subprocess.check_output([sys.executable, "-c", code], start_new_session=True)) >= 10
