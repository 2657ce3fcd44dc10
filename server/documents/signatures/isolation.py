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

from server.base.threads import BoundedThreadPool
from server.documents.signatures.messages import (
    Pkcs11Token,
    SignatureExpectations,
    SignatureFault,
    SoftwareKey,
    TextSpan,
    TimestampSource,
    ValidatedPdf,
    ValidSignature,
    VisibleText,
)

SUBPROCESS_TIMEOUT = 120.0  # seconds
signing_queue = BoundedThreadPool("signatures")
log = structlog.get_logger()


def verify_pdf(pdf: bytes, expected: SignatureExpectations) -> ValidatedPdf:
    return _run("check", pdf, expected)


def sign_pdf(
    pdf: bytes,
    expected: SignatureExpectations,
    by: TimestampSource,
    turn: int,
    key: SoftwareKey | Pkcs11Token,
) -> ValidatedPdf:
    return _run("sign", pdf, expected, by, turn, key)


def timestamp_pdf(
    pdf: bytes, expected: SignatureExpectations, by: TimestampSource, turn: int | None
) -> ValidatedPdf:
    return _run("preserve", pdf, expected, by, turn)


def read_visible_text(pdf: bytes, bare: bool = False) -> VisibleText:
    answer, _ = _run_task("read", pdf, bare)
    return tuple(tuple(TextSpan(*one) for one in page) for page in answer["pages"])


def _run(task: str, *given: object) -> ValidatedPdf:
    answer, pdf = _run_task(task, *given)
    signatures = tuple(ValidSignature(**one) for one in answer["signatures"])
    return ValidatedPdf(pdf, signatures, datetime.fromisoformat(answer["good_until"]))


def _run_task(task: str, *given: object) -> tuple[dict[str, Any], bytes]:
    # None of our secrets; a token's library may have settings of its own.
    env = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_", "AWS_"))}
    try:
        done = subprocess.run(
            [sys.executable, "-P", "-m", "server.documents.signatures.subprocess_main"],
            input=pickle.dumps((task, given)),
            capture_output=True,
            env=env,
            timeout=SUBPROCESS_TIMEOUT,
            check=True,
        )
    except (OSError, subprocess.SubprocessError) as error:
        log.warning("signing_failed", task=task, reason=str(error))
        raise SignatureFault("failed") from None
    head, _, pdf = done.stdout.partition(b"\n")
    answer = json.loads(head)
    if "fault" in answer:
        if answer["fault"] == "failed":
            log.warning("signing_failed", task=task, reason=answer["cause"])
        raise SignatureFault(answer["fault"], **answer["params"])
    return answer, pdf
