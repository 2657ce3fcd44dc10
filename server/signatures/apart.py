"""Runs PDF signing and verification in a subprocess.

Thus neither an uploaded file nor a PKCS#11 library can crash a running session. All
functions block and may raise SignatureFault: call them through `signing_queue`.
"""

import json
import os
import pickle
import subprocess
import sys
from datetime import datetime
from typing import Any

import structlog

from server.aside import Turns
from server.signatures.terms import (
    Checked,
    Expected,
    Key,
    Printed,
    Signed,
    Stamping,
    Stretch,
    Token,
    Unsound,
)

PATIENCE = 120.0  # seconds
in_turn = Turns("signatures")
log = structlog.get_logger()


def check(pdf: bytes, expected: Expected) -> Checked:
    return _run("check", pdf, expected)


def sign(pdf: bytes, expected: Expected, by: Stamping, turn: int, key: Key | Token) -> Checked:
    return _run("sign", pdf, expected, by, turn, key)


def preserve(pdf: bytes, expected: Expected, by: Stamping, turn: int | None) -> Checked:
    return _run("preserve", pdf, expected, by, turn)


def read(pdf: bytes, bare: bool = False) -> Printed:
    answer, _ = _asked("read", pdf, bare)
    return tuple(tuple(Stretch(*one) for one in page) for page in answer["pages"])


def _run(task: str, *given: object) -> Checked:
    answer, pdf = _asked(task, *given)
    signatures = tuple(Signed(**one) for one in answer["signatures"])
    return Checked(pdf, signatures, datetime.fromisoformat(answer["good_until"]))


def _asked(task: str, *given: object) -> tuple[dict[str, Any], bytes]:
    # None of our secrets; a token's library may have settings of its own.
    env = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_", "AWS_"))}
    try:
        done = subprocess.run(
            [sys.executable, "-P", "-m", "server.signatures.process"],
            input=pickle.dumps((task, given)),
            capture_output=True,
            env=env,
            timeout=PATIENCE,
            check=True,
        )
    except (OSError, subprocess.SubprocessError) as error:
        log.warning("signing_failed", task=task, reason=str(error))
        raise Unsound("failed") from None
    head, _, pdf = done.stdout.partition(b"\n")
    answer = json.loads(head)
    if "fault" in answer:
        if answer["fault"] == "failed":
            log.warning("signing_failed", task=task, reason=answer["cause"])
        raise Unsound(answer["fault"], **answer["params"])
    return answer, pdf
