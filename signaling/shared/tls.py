"""The TLS settings of every outgoing connection."""

import ssl
from pathlib import Path


def client_context(authorities: Path | str | None = None) -> ssl.SSLContext:
    """Returns a new context that trusts the given file, or else this machine's authorities.

    Python 3.13 changed the default flags. Its strict checking refuses a root without a key usage,
    which is what `openssl req -x509` makes, so a system upgrade would cut a cell off.
    """
    context = ssl.create_default_context(cafile=authorities)  # noqa: TID251
    context.verify_flags = ssl.VERIFY_X509_TRUSTED_FIRST | ssl.VERIFY_X509_PARTIAL_CHAIN
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    return context
