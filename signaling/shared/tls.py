"""The TLS settings of every outgoing connection, and of the HTTPS listeners."""

import ssl
from pathlib import Path

# For TLS 1.2: forward secrecy and AEAD, which no earlier version has.
SERVER_CIPHERS = "ECDHE+AESGCM:ECDHE+CHACHA20"


def server_context(cert: str, key: str) -> ssl.SSLContext:
    """Returns a new context that serves this certificate. Raises OSError."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.set_ciphers(SERVER_CIPHERS)
    context.load_cert_chain(cert, key)
    return context


def client_context(authorities: Path | str | None = None) -> ssl.SSLContext:
    """Returns a new context that trusts the given file, or else this machine's authorities.

    Python 3.13 changed the default flags. Its strict checking refuses a root without a key usage,
    which is what `openssl req -x509` makes, so a system upgrade would cut a cell off.
    """
    context = ssl.create_default_context(cafile=authorities)  # noqa: TID251
    context.verify_flags = ssl.VERIFY_X509_TRUSTED_FIRST | ssl.VERIFY_X509_PARTIAL_CHAIN
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    return context
