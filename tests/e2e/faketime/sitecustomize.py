"""Loaded by every Python process that runs under libfaketime.

`time.sleep` waits for an absolute time, which libfaketime moves by the clock's whole offset.
"""

import select
import time


def sleep(seconds: float) -> None:
    select.select([], [], [], seconds)


time.sleep = sleep
