"""Error messages for the command line: the cause and the next step."""

import errno
import sqlite3
from getpass import getuser
from pathlib import Path

from server.base.errors import Refused
from server.base.texts import say

DISK_FULL_ERRNOS = (errno.ENOSPC, errno.EDQUOT)


def explain_error(error: BaseException) -> str:
    """Returns a command-line message for an expected error, or "" for a possible bug."""
    match error:
        case _ if is_disk_full(error):
            return say("serve.disk_full")
        case Refused():
            return error.message
        case OSError(filename=str() | Path()):
            codes = {FileNotFoundError: "no_file", PermissionError: "no_right"}
            code = codes.get(type(error), "file_trouble")
            params = {"file": error.filename, "user": getuser(), "reason": error.strerror}
            return say(f"serve.{code}", **params)
    return ""


def is_disk_full(error: BaseException) -> bool:
    """Whether the error means a full disk, whichever layer reported it."""
    match error:
        case OSError():
            return error.errno in DISK_FULL_ERRNOS
        case sqlite3.Error():
            return getattr(error, "sqlite_errorname", "") == "SQLITE_FULL"
        case Refused():
            return error.code == "disk_full"
    return False
