"""Entry point of the signing subprocess.

It reads one task from standard input, and writes one line of JSON and the file to
standard output.
"""

import asyncio
import json
import logging
import os
import pickle
import resource
import sys
from dataclasses import asdict
from typing import Any

from server.documents.signatures import visible_text
from server.documents.signatures.messages import SignatureFault

MEMORY, CPU = 1 << 30, 60  # bytes, seconds


def task_of(name: str) -> Any:
    from server.documents.signatures import (  # most of a second, which reading is spared
        signing,
        validation,
    )

    return {
        "check": validation.validate_signatures,
        "sign": signing.add_signature,
        "preserve": signing.add_archive_timestamp,
    }[name]


def main() -> None:
    resource.setrlimit(resource.RLIMIT_DATA, (MEMORY, MEMORY))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU, CPU))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    logging.disable()
    task, given = pickle.load(sys.stdin.buffer)  # written by our parent
    with os.fdopen(os.dup(1), "wb") as output:
        os.dup2(2, 1)  # a token's library may print
        answer, pdf = _done(task, given)
        output.write(json.dumps(answer).encode() + b"\n" + pdf)


def _done(task: str, given: tuple[Any, ...]) -> tuple[dict[str, Any], bytes]:
    try:
        if task == "read":
            return {"pages": visible_text.extract_visible_text(*given)}, b""
        done = asyncio.run(task_of(task)(*given))
    except SignatureFault as fault:
        return {"fault": fault.code, "params": fault.params}, b""
    except ImportError:  # no fault of the file
        raise
    except Exception as error:  # parsers raise anything at a file that is not what it says
        code = "failed" if task == "sign" else "unreadable"
        return {"fault": code, "params": {}, "cause": type(error).__name__}, b""
    signatures = [asdict(one) for one in done.signatures]
    return {"signatures": signatures, "good_until": done.good_until.isoformat()}, done.pdf


if __name__ == "__main__":
    main()
