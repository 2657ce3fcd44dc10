"""Request and result types of the signing subprocess. Certificates and keys are DER."""

from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from server.base.texts import say
from voting.translatable import join

MAX_SIGNED_BYTES = 16 << 20  # of a signed file, with the revocation lists in it
HELD_CACHE = Path("held by the server")  # the `revocation_cache` of the confined process
# These faults mean that validation was incomplete, not that a signature is invalid.
INCONCLUSIVE_CODES = (
    "untrusted",
    "no_list",
    "no_stamp",
    "stamp_lapsed",
    "sha1_authority",
    "failed",
    "beyond_page",
)
# A fault with a parameter of such a name ends in the sentence `signatures.hint.<name>`.
HINTS = ("stamp_root", "not_fetched", "bad_files", "machine")


class SignatureFault(Exception):
    """Why signing or validation failed; the message is `signatures.fault.<code>`."""

    def __init__(self, code: str, **params: str) -> None:
        super().__init__(code)
        self.code = code
        self.params = {key: value[:600] for key, value in params.items()}

    @property
    def sentence(self) -> str:
        hints = (f"signatures.hint.{hint}" for hint in HINTS if self.params.get(hint))
        keys = (f"signatures.fault.{self.code}", *hints)
        return join(say(key, **self.params) for key in keys)


@dataclass(frozen=True, slots=True)
class Signer:
    person: str
    name: str
    line: str  # the printed line under which the signature goes
    left: bool = False


@dataclass(frozen=True, slots=True)
class SignatureExpectations:
    """The signers, time and trusted authorities against which a PDF is validated.

    Its first `unsigned_size` bytes are the document as issued.
    """

    unsigned_size: int
    signers: tuple[Signer, ...]
    now: datetime
    trust_dir: Path | None
    authorities: tuple[bytes, ...]  # the cell's own, which are not independent of its operator
    revocation_cache: Path | None = None  # None: revocation data is never fetched
    distinct_keys: bool = False  # refuse one key for two people, whose names may not differ


@dataclass(frozen=True, slots=True)
class SoftwareKey:
    certificate: bytes
    private: bytes = field(repr=False)


@dataclass(frozen=True, slots=True)
class HeldKey:
    """Stands in for a private key inside the sandbox, which asks the server to sign with it."""

    certificate: bytes


@dataclass(frozen=True, slots=True)
class Pkcs11Token:
    module: str
    pin: str = field(repr=False)


@dataclass(frozen=True, slots=True)
class TimestampSource:
    """The source of time stamps: the authority at `url`, or else our own key."""

    url: str = field(repr=False)
    key: SoftwareKey | HeldKey
    revocations: bytes  # the revocation list of our own CA


@dataclass(frozen=True, slots=True)
class ValidSignature:
    """One signature that was found valid."""

    name: str
    issuer: str
    independent: bool
    at: str  # ISO, by the time stamp
    stamped_by: str
    stamp_independent: bool
    sha1_authorities: str = ""  # names of its SHA-1 authorities, which the trust folder allows


@dataclass(frozen=True, slots=True)
class ValidatedPdf:
    pdf: bytes
    signatures: tuple[ValidSignature, ...]
    good_until: datetime  # when the certificate of the last time stamp ends


class TextSpan(NamedTuple):
    """A run of text on one PDF line, without spaces, positioned in points from the lower left."""

    text: str
    left: float
    right: float
    y: float
    covered: bool  # by an annotation, such as the box of a signature


VisibleText = tuple[tuple[TextSpan, ...], ...]  # page by page, in the order of the file
