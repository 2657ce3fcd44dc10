"""A certificate authority that issues TLS certificates for tests."""

import base64
import hashlib
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from functools import partial
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

PEM = serialization.Encoding.PEM


@dataclass
class Authority:
    """A test CA with a root and an intermediate; `root` is the certificate file to trust."""

    folder: Path
    begins: int = -1  # days from now, as in `issue`
    days: int = 90
    root: Path = field(init=False)

    def __post_init__(self) -> None:
        self._root_key, self._key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
        sign = partial(_sign, ca=True, begins=self.begins, days=self.days)
        top = sign("Test Root", "Test Root", self._root_key, self._root_key)
        self._intermediate = sign("Test CA", "Test Root", self._key, self._root_key)
        self.root = self.folder / "root.pem"
        self.root.write_bytes(top.public_bytes(PEM))

    def issue(
        self, *names: str, file: str = "cert", days: int = 90, begins: int = -1, chain: bool = True
    ) -> tuple[Path, Path]:
        """Writes a certificate and key for `names`, valid from `begins` to `days` days from now."""
        key = ec.generate_private_key(ec.SECP256R1())
        leaf = _sign(names[0], "Test CA", key, self._key, names=names, begins=begins, days=days)
        files = self.folder / f"{file}.pem", self.folder / f"{file}.key"
        sent = [leaf, self._intermediate] if chain else [leaf]
        files[0].write_bytes(b"".join(certificate.public_bytes(PEM) for certificate in sent))
        private, plain = serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
        files[1].write_bytes(key.private_bytes(PEM, private, plain))
        return files


def pinned(certificate: Path) -> str:
    """Returns the certificate's SPKI hash for Chromium's --ignore-certificate-errors-spki-list."""
    key = x509.load_pem_x509_certificate(certificate.read_bytes()).public_key()
    spki = key.public_bytes(
        serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    return base64.b64encode(hashlib.sha256(spki).digest()).decode()


def _sign(
    subject: str,
    issuer: str,
    key: ec.EllipticCurvePrivateKey,
    issuer_key: ec.EllipticCurvePrivateKey,
    *,
    names: tuple[str, ...] = (),
    ca: bool = False,
    begins: int = -1,
    days: int = 90,
) -> x509.Certificate:
    now = datetime.now(UTC)
    identifier = x509.SubjectKeyIdentifier.from_public_key(issuer_key.public_key())
    builder = (
        x509.CertificateBuilder()
        .subject_name(_name(subject))
        .issuer_name(_name(issuer))
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now + timedelta(days=begins))
        .not_valid_after(now + timedelta(days=days))
        .add_extension(x509.BasicConstraints(ca=ca, path_length=None), critical=True)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), critical=False)
        .add_extension(
            x509.AuthorityKeyIdentifier.from_issuer_subject_key_identifier(identifier),
            critical=False,
        )
    )
    if ca:
        builder = builder.add_extension(
            x509.KeyUsage(
                digital_signature=False,
                key_cert_sign=True,
                crl_sign=True,
                content_commitment=False,
                key_encipherment=False,
                data_encipherment=False,
                key_agreement=False,
                encipher_only=False,
                decipher_only=False,
            ),
            critical=True,
        )
    if names:
        extension = x509.SubjectAlternativeName(list(map(_alternative_name, names)))
        builder = builder.add_extension(extension, critical=False)
    return builder.sign(issuer_key, hashes.SHA256())


def _alternative_name(name: str) -> x509.GeneralName:
    return x509.IPAddress(ip_address(name)) if name == "127.0.0.1" else x509.DNSName(name)


def _name(text: str) -> x509.Name:
    return x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, text)])
