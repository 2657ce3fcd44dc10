"""Every supported Python accepts the same private authorities."""

import asyncio
import ssl
from datetime import UTC, datetime

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from server.ops.tls.connection_errors import explain
from signaling.shared.tls import client_context

PEM = serialization.Encoding.PEM
KEYS = {name: ec.generate_private_key(ec.SECP256R1()) for name in ("root", "issuer", "host")}


def certificate(subject: str, issuer: str, extension) -> bytes:
    """Has no key usage and no key identifiers, which strict checking requires."""
    names = [x509.Name.from_rfc4514_string(f"CN={name}") for name in (issuer, subject)]
    valid = datetime(2000, 1, 1, tzinfo=UTC), datetime(2999, 1, 1, tzinfo=UTC)
    builder = x509.CertificateBuilder(*names, KEYS[subject].public_key(), 1, *valid)
    signed = builder.add_extension(extension, False).sign(KEYS[issuer], hashes.SHA256())
    return signed.public_bytes(PEM)


async def connect(folder, trusted: str, issuer_is_authority: bool = True) -> dict:
    chain = {
        "host": certificate("host", "issuer", x509.SubjectAlternativeName([x509.DNSName("a.vn")])),
        "issuer": certificate("issuer", "root", x509.BasicConstraints(issuer_is_authority, None)),
        "root": certificate("root", "root", x509.BasicConstraints(True, None)),
    }
    form = PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    (folder / "served").write_bytes(KEYS["host"].private_bytes(*form) + b"".join(chain.values()))
    (folder / "trusted").write_bytes(chain[trusted])
    served, client = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), client_context(folder / "trusted")
    served.load_cert_chain(folder / "served")
    async with await asyncio.start_server(lambda _, w: w.close(), "127.0.0.1", ssl=served) as host:
        address = host.sockets[0].getsockname()
        _, writer = await asyncio.open_connection(*address, ssl=client, server_hostname="a.vn")
        peer = writer.get_extra_info("peercert")
        writer.close()
        return peer


@pytest.mark.parametrize("trusted", ["root", "issuer"])
async def test_plain_private_authority_is_accepted(tmp_path, trusted):
    assert (await connect(tmp_path, trusted))["subjectAltName"] == (("DNS", "a.vn"),)


async def test_refusal_gives_the_reason_of_openssl(tmp_path):
    with pytest.raises(ssl.SSLCertVerificationError) as refusal:
        await connect(tmp_path, "root", issuer_is_authority=False)
    assert "(invalid CA certificate)" in str(explain(refusal.value, "https://a.vn"))
