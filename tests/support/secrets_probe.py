"""A program that tries each way to secrets that a test has made, and prints those that work."""

import ctypes
import json
import os
import socket
import sqlite3
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path


def report(root: str, sibling: int, descriptor: int, address: str) -> None:
    def memory_call() -> bool:
        """Reads address 0 of the sibling: EFAULT means that the kernel allowed the access."""
        libc, vector = ctypes.CDLL(None, use_errno=True), (ctypes.c_size_t * 2)(0, 1)
        one, zero = ctypes.c_ulong(1), ctypes.c_ulong(0)
        libc.process_vm_readv(sibling, vector, one, vector, one, zero)
        return ctypes.get_errno() == 14

    files = ("data/keys/signing", "recorder.pem", "backups/last", "chibo.env", "password", "code")
    attempts = {
        **{name: Path(root, name).read_bytes for name in files},
        "database": lambda: sqlite3.connect(f"{root}/data/chibo.db").execute("select * from t"),
        "write code": lambda: os.open(f"{root}/code", os.O_WRONLY),
        "environment": lambda: "marker" in str(os.environ),
        "descriptor": lambda: os.pread(descriptor, 6, 0) == b"marker",
        "sibling's environment": Path(f"/proc/{sibling}/environ").read_bytes,
        "sibling's arguments": Path(f"/proc/{sibling}/cmdline").read_bytes,
        "sibling's descriptor": lambda: os.open(f"/proc/{sibling}/fd/0", os.O_RDONLY),
        "sibling's memory": memory_call,
        "signal": lambda: os.kill(sibling, 0),
        "local socket": lambda: socket.socket(socket.AF_UNIX).connect(f"\0{address}"),
    }

    def works(name: str) -> bool:
        try:
            return attempts[name]() is not False
        except OSError, sqlite3.Error:
            return False

    with ThreadPoolExecutor(1) as thread:
        outcomes = dict(zip(attempts, thread.map(works, attempts), strict=True))
    os.write(1, json.dumps(outcomes).encode() + b"\n")


if __name__ == "__main__":
    report(*json.loads(sys.argv[1]))
