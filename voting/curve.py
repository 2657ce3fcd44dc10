"""The P-256 operations that signatures need, implemented with `cryptography`.

The dossier verifier page supplies `normal_spki` and `verifies` from another library
(web/src/verifier).
"""

from functools import lru_cache

from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import (
    decode_dss_signature,
    encode_dss_signature,
)

from voting.errors import KeyUnusable

Secret = ec.EllipticCurvePrivateKey


def normal_spki(spki: bytes) -> bytes:
    """Re-encodes a P-256 public key as canonical SPKI. Raises KeyUnusable."""
    try:
        key = serialization.load_der_public_key(spki)
    except (ValueError, TypeError, UnsupportedAlgorithm) as error:
        raise KeyUnusable("not a public key in SPKI form") from error
    if not isinstance(key, ec.EllipticCurvePublicKey):
        raise KeyUnusable("not an elliptic-curve key")
    return spki_of(key)


def spki_at(x: int, y: int) -> bytes:
    """Encodes a P-256 point as SPKI. Raises ValueError if it is not on the curve."""
    return spki_of(ec.EllipticCurvePublicNumbers(x, y, ec.SECP256R1()).public_key())


def spki_of(key: ec.EllipticCurvePublicKey) -> bytes:
    # Written anew so that one key has one spelling, hence one id: SPKI also allows short points.
    if not isinstance(key.curve, ec.SECP256R1):
        raise KeyUnusable("the curve must be P-256")
    point = key.public_bytes(
        serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint
    )
    plain = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), point)
    return plain.public_bytes(
        serialization.Encoding.DER, serialization.PublicFormat.SubjectPublicKeyInfo
    )


@lru_cache(maxsize=4096)  # a device signs many times, and parsing costs half as much as verifying
def _parsed(spki: bytes) -> ec.EllipticCurvePublicKey:
    key = serialization.load_der_public_key(spki)
    assert isinstance(key, ec.EllipticCurvePublicKey)
    return key


def verifies(spki: bytes, data: bytes, r: int, s: int) -> bool:
    try:
        _parsed(spki).verify(encode_dss_signature(r, s), data, ec.ECDSA(hashes.SHA256()))
    except InvalidSignature:
        return False
    return True


def sign(key: Secret, data: bytes) -> tuple[int, int]:
    return decode_dss_signature(key.sign(data, ec.ECDSA(hashes.SHA256())))


def generate() -> Secret:
    return ec.generate_private_key(ec.SECP256R1())


def from_pem(pem: bytes, password: bytes | None) -> Secret:
    try:
        key = serialization.load_pem_private_key(pem, password)
    except (ValueError, TypeError, UnsupportedAlgorithm) as error:
        raise KeyUnusable("not a private key we can open") from error
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise KeyUnusable("not an elliptic-curve key")
    if not isinstance(key.curve, ec.SECP256R1):
        raise KeyUnusable("the curve must be P-256")
    return key


def to_pem(key: Secret, password: bytes | None) -> bytes:
    encryption: serialization.KeySerializationEncryption = serialization.NoEncryption()
    if password is not None:
        encryption = serialization.BestAvailableEncryption(password)
    return key.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, encryption
    )
