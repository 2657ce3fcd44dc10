"""The installation's own certificate authority (CA) and time-stamping key.

It serves people without a token and sites without a time-stamping service. Its keys are
derived from the master key, so there is nothing more to back up.

Whoever runs the server controls it, so whatever relies on it is always shown as not
independent.
"""

from datetime import UTC, datetime, timedelta

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from server.base.keys import Keyring
from server.documents.signatures.messages import SoftwareKey, TimestampSource

DER = serialization.Encoding.DER
ALWAYS = (datetime(2020, 1, 1, tzinfo=UTC), datetime(2120, 1, 1, tzinfo=UTC))
PERSONAL_KEY_LIFETIME = timedelta(days=730)
SLACK = timedelta(days=1)


class CertificateAuthority:
    def __init__(self, keys: Keyring) -> None:
        self._key = _derive_key(keys, b"root")
        self._stamper = _derive_key(keys, b"stamps")
        self._label = f"chibo {keys.mac('authority', b'name')[:12]}"
        self._name = _x509_name(self._label)

    @property
    def certificate(self) -> bytes:
        """The root certificate; its bytes are deterministic."""
        return self._certify(self._name, self._key, 1, ALWAYS, x509.BasicConstraints(True, 0))

    def issue_personal_key(self, name: str, now: datetime) -> SoftwareKey:
        key = ec.generate_private_key(ec.SECP256R1())
        life = (now - SLACK, now + PERSONAL_KEY_LIFETIME)
        serial = x509.random_serial_number()
        leaf = x509.BasicConstraints(False, None)
        return SoftwareKey(self._certify(_x509_name(name), key, serial, life, leaf), _plain(key))

    def timestamp_source(self, url: str, now: datetime) -> TimestampSource:
        use = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.TIME_STAMPING])
        certificate = self._certify(_x509_name(f"{self._label} TSA"), self._stamper, 2, ALWAYS, use)
        # Empty: a personal key never leaves the server, and is destroyed instead of revoked.
        revocations = (
            x509.CertificateRevocationListBuilder()
            .issuer_name(self._name)
            .last_update(now - SLACK)
            .next_update(now + SLACK)
            .add_extension(x509.CRLNumber(int(now.timestamp())), False)
            .add_extension(self._identifier(), False)
            .sign(self._key, hashes.SHA256())
        )
        return TimestampSource(
            url, SoftwareKey(certificate, _plain(self._stamper)), revocations.public_bytes(DER)
        )

    def _identifier(self) -> x509.AuthorityKeyIdentifier:
        return x509.AuthorityKeyIdentifier.from_issuer_public_key(self._key.public_key())

    def _certify(
        self,
        subject: x509.Name,
        key: ec.EllipticCurvePrivateKey,
        serial: int,
        life: tuple[datetime, datetime],
        purpose: x509.ExtensionType,
    ) -> bytes:
        root = key is self._key
        usage = x509.KeyUsage(
            digital_signature=not root,
            content_commitment=not root,
            key_encipherment=False,
            data_encipherment=False,
            key_agreement=False,
            key_cert_sign=root,
            crl_sign=root,
            encipher_only=False,
            decipher_only=False,
        )
        return (
            x509.CertificateBuilder()
            .issuer_name(self._name)
            .subject_name(subject)
            .public_key(key.public_key())
            .serial_number(serial)
            .not_valid_before(life[0])
            .not_valid_after(life[1])
            .add_extension(purpose, True)
            .add_extension(usage, True)
            .add_extension(x509.SubjectKeyIdentifier.from_public_key(key.public_key()), False)
            .add_extension(self._identifier(), False)
            .sign(self._key, hashes.SHA256(), ecdsa_deterministic=True)
            .public_bytes(DER)
        )


def _derive_key(keys: Keyring, purpose: bytes) -> ec.EllipticCurvePrivateKey:
    """Derives a P-256 key from the master key, by the method of FIPS 186-5 A.2.1."""
    curve = ec.SECP256R1()
    bits = int("".join(keys.mac("authority", purpose + half) for half in (b"/1", b"/2")), 16)
    return ec.derive_private_key(bits % (curve.group_order - 1) + 1, curve)


def _x509_name(name: str) -> x509.Name:
    """Builds a certificate name; over 64 bytes it is a given name instead of a CN (RFC 5280)."""
    kind = NameOID.COMMON_NAME if len(name.encode()) <= 64 else NameOID.GIVEN_NAME
    return x509.Name([x509.NameAttribute(kind, name)])


def _plain(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(DER, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
