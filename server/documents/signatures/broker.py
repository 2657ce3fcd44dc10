"""Does for the confined signing process what needs a key or the network.

That process parses the PDF, so it may be hostile. It gets one signature if somebody is signing,
time stamps of the present, and revocation data. pyHanko is imported late, because it takes a
second and most verifications ask nothing.
"""

import asyncio
from collections.abc import Callable
from typing import TYPE_CHECKING

from server.documents.signatures.messages import SignatureExpectations, TimestampSource

if TYPE_CHECKING:
    from server.documents.signatures.revocation_fetch import RevocationProxy

MAX_STAMPS = 40  # `signing.STAMP_ATTEMPTS` and the samples for sizes fit
MAX_QUESTION = 256 << 10  # bytes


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
        self._expected, self._stamping, self._sign = expected, stamping, sign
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
                sign, self._sign = self._sign, None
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
