"""Entry point of the sandboxed process that reads, validates and signs a PDF.

It reads one task, may ask the server for signatures, time stamps or revocation data, and then
writes JSON and the new file.
"""

import asyncio
import json
import logging
import pickle
import sys
from dataclasses import asdict
from typing import Any

from server.base.confined.frames import pack, receive
from server.base.confined.machine_errors import machine_error
from server.documents.signatures import visible_text
from server.documents.signatures.messages import SignatureFault


def task_of(name: str) -> Any:
    from server.documents.signatures import (  # slow to import, and not needed for reading
        signing,
        validation,
    )

    return {
        "check": validation.validate_signatures,
        "sign": signing.add_signature,
        "preserve": signing.add_archive_timestamp,
    }[name]


def main() -> None:
    logging.disable()
    answer, pdf = _run_task(*pickle.loads(receive()))  # written by the server
    sys.stdout.buffer.write(pack([b"", json.dumps(answer).encode(), pdf]))


def _run_task(task: str, arguments: tuple[Any, ...]) -> tuple[dict[str, Any], bytes]:
    try:
        if task == "read":
            return {"pages": visible_text.extract_visible_text(*arguments)}, b""
        valid = asyncio.run(task_of(task)(*arguments))
    except Exception as error:  # parsers raise anything at a file that is not what it says
        if machine_error(error):
            raise
        if isinstance(error, SignatureFault):
            return {"fault": error.code, "params": error.params}, b""
        code = "failed" if task == "sign" or isinstance(error, MemoryError) else "unreadable"
        return {"fault": code, "params": {}, "cause": type(error).__name__}, b""
    signatures = [asdict(signature) for signature in valid.signatures]
    return {"signatures": signatures, "good_until": valid.good_until.isoformat()}, valid.pdf
