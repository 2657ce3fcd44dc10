"""Loaded by every Python process that runs under libfaketime.

`time.sleep` waits for an absolute time, which libfaketime moves by the clock's whole offset.
"""

import os
import select
import sys
import time


def sleep(seconds: float) -> None:
    select.select([], [], [], seconds)


time.sleep = sleep

if sys.orig_argv[-3:] == ["-m", "server.cli", "media"]:  # the engine must read the clock's file
    from server.base.confined import servers

    rules, folder = servers.read_rules, os.path.dirname(os.environ["FAKETIME_TIMESTAMP_FILE"])
    vars(servers)["read_rules"] = lambda *more: rules(*more) | {folder: True}
