"""Signs and verifies PDFs in a sandboxed process that has no keys or network access.

All functions block and may raise SignatureFault: call them through `signing_queue`.

The confined process parses the PDF, so it may be hostile. It gets one signature if somebody is
signing, time stamps of the present, and revocation data. pyHanko is imported late, because it takes
a second and most verifications ask nothing.
"""

import asyncio
import os
import pickle
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING

import structlog
from pydantic import AwareDatetime, BaseModel, TypeAdapter

from server.base.confined.frames import answering, pack, unpack
from server.base.confined.runner import Job, LimitExceeded, Limits, MachineFault, run_blocking
from server.base.sizes import MB
from server.base.threads import BoundedThreadPool
from server.documents.signatures.messages import (
    HELD_CACHE,
    HeldKey,
    Pkcs11Token,
    SignatureExpectations,
    SignatureFault,
    SoftwareKey,
    TimestampSource,
    ValidatedPdf,
    ValidSignature,
    VisibleText,
)
from server.documents.signatures.trust_files import PARSE_ERRORS, trust_files
from signaling.shared.files import is_file

LIMITS = Limits(seconds=60, waiting=120, memory=2048 * MB)
TOKEN_LIMITS = replace(LIMITS, memory=16_384 * MB)  # makers' libraries reserve much address space
_TIME = TypeAdapter(AwareDatetime)
signing_queue = BoundedThreadPool("signatures")
log = structlog.get_logger()
if TYPE_CHECKING:
    from server.documents.signatures.revocation_fetch import RevocationProxy

MAX_STAMPS = 40  # `signing.STAMP_ATTEMPTS` and the samples for sizes fit
MAX_QUESTION = 256 << 10  # bytes


class _Answer(BaseModel):
    fault: str = ""
    params: dict[str, str] = {}
    cause: str = ""
    pages: VisibleText = ()
    signatures: tuple[ValidSignature, ...] = ()
    good_until: AwareDatetime | None = None


def verify_pdf(pdf: bytes, expected: SignatureExpectations) -> ValidatedPdf:
    return replace(_run("check", Broker(expected), pdf, expected), pdf=pdf)


def sign_pdf(
    pdf: bytes,
    expected: SignatureExpectations,
    by: TimestampSource,
    turn: int,
    key: SoftwareKey | Pkcs11Token,
) -> ValidatedPdf:
    if isinstance(key, SoftwareKey):
        sign = partial(_sign_in_memory, key)
        held = HeldKey(key.certificate)
    else:
        sign = partial(_use_token, key, expected.signers[turn].name)
        held = HeldKey(sign(None))
    return _run("sign", Broker(expected, by, sign), pdf, expected, _without_secrets(by), turn, held)


def timestamp_pdf(
    pdf: bytes, expected: SignatureExpectations, by: TimestampSource, turn: int | None
) -> ValidatedPdf:
    return _run("preserve", Broker(expected, by), pdf, expected, _without_secrets(by), turn)


def read_visible_text(pdf: bytes, bare: bool = False) -> VisibleText:
    return _answer(_job("subprocess_main", "read", (pdf, bare)))[0].pages


def _without_secrets(source: TimestampSource) -> TimestampSource:
    """Copies a time stamp source without its key and its URL, which may hold a password."""
    return replace(source, url=source.url and "held", key=HeldKey(source.key.certificate))


def _sign_in_memory(key: SoftwareKey, data: bytes) -> bytes:
    from server.documents.signatures.keys import memory_signer  # slow to import

    return memory_signer(key).sign_raw(data, "sha256")


def _use_token(token: Pkcs11Token, name: str, data: bytes | None) -> bytes:
    """Signs `data` with a PKCS#11 token, or returns the signer's certificate if it is None."""
    # None of our secrets; a token's library may have settings of its own.
    env = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_", "AWS_"))}
    job = _job("token_subprocess", replace(token, module=os.path.abspath(token.module)), name, data)
    env = {"TMPDIR": "/tmp", **env}
    return _answer(replace(job, limits=TOKEN_LIMITS, env=env, isolation="none"))[1]


class Broker:
    """Uses keys and the network for the confined process, which may be hostile.

    It allows one signature if somebody is signing, current time stamps, and revocation data.
    pyHanko is imported late: that takes a second, and most verifications ask for nothing.
    """

    def __init__(
        self,
        expected: SignatureExpectations,
        stamping: TimestampSource | None = None,
        sign: Callable[[bytes], bytes] | None = None,
    ) -> None:
        self._expected = expected
        self._stamping = stamping
        self._sign = sign
        self._stamps_left = MAX_STAMPS
        self._revocations: RevocationProxy | None = None

    def reply(self, question: list[bytes]) -> list[bytes]:
        """Answers the confined process's request for a signature, stamp or revocation data.

        Raises SignatureFault, or one of PARSE_ERRORS for a request that is not allowed.
        """
        if sum(map(len, question)) > MAX_QUESTION:
            raise ValueError("too large")
        match question:
            case [b"sign", data] if self._sign:
                sign = self._sign
                self._sign = None
                return [sign(data)]
            case [b"stamp", digest] if self._stamping and self._stamps_left and len(digest) == 32:
                from server.documents.signatures.timestamps import timestamper

                self._stamps_left -= 1
                stamper = timestamper(self._stamping, self._expected.now)
                return [asyncio.run(stamper.async_timestamp(digest, "sha256")).dump()]
        if (cache := self._expected.revocation_cache) is None:
            raise ValueError("not allowed")
        if self._revocations is None:
            from server.documents.signatures.revocation_fetch import RevocationProxy

            self._revocations = RevocationProxy(cache, self._expected.now, self._expected.trust_dir)
        return asyncio.run(self._revocations.reply(question))


def _run(
    task: str, broker: Broker, pdf: bytes, expected: SignatureExpectations, *extra: object
) -> ValidatedPdf:
    trust_dir = expected.trust_dir.absolute() if expected.trust_dir else None
    cache = HELD_CACHE if expected.revocation_cache else None
    arguments = pdf, replace(expected, trust_dir=trust_dir, revocation_cache=cache), *extra
    job = replace(
        _job("subprocess_main", task, arguments),
        readable=[file for file in trust_files(trust_dir) if is_file(file)],
        listable=[trust_dir] if trust_dir else [],
        watch=answering(broker.reply),
    )
    answer, output = _answer(job)
    if answer.good_until is None or not output.startswith(pdf):  # signing only appends
        raise SignatureFault("failed")
    return ValidatedPdf(output, answer.signatures, answer.good_until.astimezone(UTC))


def _job(module: str, *args: object) -> Job:
    return Job([f"{__package__}.{module}"], LIMITS, pack([pickle.dumps(args)]), background=False)


def _answer(job: Job) -> tuple[_Answer, bytes]:
    try:
        finished = run_blocking(job)
        if finished.status != 0:
            raise ChildProcessError(f"exit status {finished.status}")
        _, head, output = unpack(finished.output)
        answer = _Answer.model_validate_json(head)
        for signature in answer.signatures:
            _TIME.validate_python(datetime.fromisoformat(signature.at))
        fault = SignatureFault(answer.fault, **answer.params)
        sentence = answer.fault and fault.sentence  # raises for a fault that we have no text for
    except MachineFault as error:
        raise SignatureFault("failed", machine=error.cause) from None
    except (OSError, LimitExceeded, *PARSE_ERRORS) as error:
        loggable = isinstance(error, OSError | LimitExceeded)  # the others may quote the file
        log.warning("signing_failed", reason=repr(error) if loggable else type(error).__name__)
        raise SignatureFault("failed") from None
    if answer.fault == "failed":
        log.warning("signing_failed", reason=answer.cause[:100])
    if sentence:
        raise fault
    return answer, output
