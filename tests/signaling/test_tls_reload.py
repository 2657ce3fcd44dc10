import asyncio
import os
import ssl
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.x509.oid import NameOID

from signaling.shared.tls import server_context
from signaling.tls_reload import CertificateReloader

KEYS = {
    "ec": lambda: ec.generate_private_key(ec.SECP256R1()),
    "rsa": lambda: rsa.generate_private_key(65537, 2048),
}


def pair(serial: int, kind: str) -> tuple[bytes, bytes]:
    key, now = KEYS[kind](), datetime.now(UTC)
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "hop.example.vn")])
    builder = x509.CertificateBuilder(name, name, key.public_key(), serial)
    builder = builder.not_valid_before(now).not_valid_after(now + timedelta(days=1))
    pem = serialization.Encoding.PEM
    private = key.private_bytes(
        pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return builder.sign(key, hashes.SHA256()).public_bytes(pem), private


@pytest.mark.parametrize(("old", "new"), [("ec", "ec"), ("ec", "rsa"), ("rsa", "ec")])
async def test_renewed_certificate_is_served_once_its_key_matches(
    tmp_path: Path, old: str, new: str
) -> None:
    cert, key = tmp_path / "cert.pem", tmp_path / "key.pem"

    def write(file: Path, data: bytes) -> None:
        """Writes the file and advances its mtime, however coarse the file system's clock."""
        before = file.stat().st_mtime_ns if file.exists() else 0
        file.write_bytes(data)
        later = max(file.stat().st_mtime_ns, before + 1_000_000_000)
        os.utime(file, ns=(later, later))

    for file, data in zip((cert, key), pair(1, old), strict=True):
        write(file, data)
    served = server_context(str(cert), str(key))
    certificate = CertificateReloader(served, str(cert), str(key))
    server = await asyncio.start_server(lambda _r, w: w.close(), "127.0.0.1", 0, ssl=served)
    port = server.sockets[0].getsockname()[1]

    async def served_serial(tls12_ciphers: str = "") -> int:
        trusting = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        trusting.check_hostname, trusting.verify_mode = False, ssl.CERT_NONE
        if tls12_ciphers:
            trusting.maximum_version = ssl.TLSVersion.TLSv1_2
            trusting.set_ciphers(tls12_ciphers)
        _, writer = await asyncio.open_connection("127.0.0.1", port, ssl=trusting)
        der = writer.get_extra_info("ssl_object").getpeercert(binary_form=True)
        writer.close()
        return x509.load_der_x509_certificate(der).serial_number

    new_cert, new_key = pair(2, new)
    write(cert, new_cert)
    certificate.refresh()
    assert await served_serial() == 1
    write(key, new_key)
    certificate.refresh()
    assert await served_serial() == 2
    assert await served_serial("ECDHE+AESGCM") == 2
    with pytest.raises((ssl.SSLError, ConnectionError)):
        await served_serial("AES:!AESGCM:kRSA")
    server.close()
