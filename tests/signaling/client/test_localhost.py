"""Which connections of our own processes skip the certificate check."""

import asyncio
import ssl
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import NameOID

from signaling.client.localhost import reachable, tls_context


@pytest.fixture
def public(tmp_path: Path) -> ssl.SSLContext:
    """A server TLS context with a self-signed certificate for the public host name only."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "hop.example.vn")])
    certificate = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(7)
        .not_valid_before(datetime.now(UTC) - timedelta(days=1))
        .not_valid_after(datetime.now(UTC) + timedelta(days=1))
        .sign(key, hashes.SHA256())
    )
    pem = serialization.Encoding.PEM
    file = tmp_path / "both.pem"
    file.write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        + certificate.public_bytes(pem)
    )
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file)
    return context


async def test_certificate_check_is_skipped_only_for_loopback(public: ssl.SSLContext):
    server = await asyncio.start_server(lambda _, w: w.close(), "127.0.0.1", 0, ssl=public)
    port = server.sockets[0].getsockname()[1]
    async with server:
        for url in ("https://localhost:7880", "wss://127.0.0.1:7880", "https://127.0.0.2"):
            _, writer = await asyncio.open_connection("127.0.0.1", port, ssl=tls_context(url))
            writer.close()
        for url in ("https://hop.example.vn", "https://192.0.2.7"):
            with pytest.raises(ssl.SSLCertVerificationError):
                await asyncio.open_connection("127.0.0.1", port, ssl=tls_context(url))


def test_wildcard_address_maps_to_loopback() -> None:
    assert [reachable(host) for host in ("0.0.0.0", "::", "::1", "10.0.0.5")] == [
        "127.0.0.1",
        "[::1]",
        "[::1]",
        "10.0.0.5",
    ]
