"""Background work beside a process that was started as the supervisor starts the engine."""

import os
import subprocess
import sys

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


def test_work_that_stands_back_leaves_most_of_a_core_to_a_meeting() -> None:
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


def test_who_may_not_go_first_works_all_the_same() -> None:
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
