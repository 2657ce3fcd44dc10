"""PDF signers for a key in memory, in a PKCS#11 token, or held by the server."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pkcs11
from asn1crypto import keys, x509
from pkcs11 import Attribute, ObjectClass
from pyhanko.sign import signers
from pyhanko.sign.pkcs11 import PKCS11Signer
from pyhanko_certvalidator.registry import SimpleCertificateStore

from server.base.confined.frames import ask
from server.documents.signatures.messages import HeldKey, Pkcs11Token, SignatureFault, SoftwareKey
from server.documents.signatures.trust import is_issued_to, may_sign

SIGNATURE_BYTES = 1024  # room for RSA of 8,192 bits


class _HeldSigner(signers.Signer):
    async def async_sign_raw(
        self, data: bytes, digest_algorithm: str, dry_run: bool = False
    ) -> bytes:
        return bytes(SIGNATURE_BYTES) if dry_run else ask(b"sign", data)[0]


def memory_signer(key: SoftwareKey) -> signers.SimpleSigner:
    certificate = x509.Certificate.load(key.certificate)
    private = keys.PrivateKeyInfo.load(key.private)
    return signers.SimpleSigner(certificate, private, SimpleCertificateStore.from_certs([]))


@contextmanager
def open_signer(key: SoftwareKey | Pkcs11Token | HeldKey, name: str) -> Iterator[signers.Signer]:
    """Opens a pyHanko signer for a software, token or server-held key. Raises SignatureFault."""
    if isinstance(key, HeldKey):
        certificate = x509.Certificate.load(key.certificate)
        yield _HeldSigner(signing_cert=certificate, cert_registry=SimpleCertificateStore())
        return
    if isinstance(key, SoftwareKey):
        yield memory_signer(key)
        return
    try:
        candidates = list(_certificates(key.module, name))
        # A PIN is tried on one token only: a few wrong ones would lock a namesake's.
        if len({token.slot.slot_id for token, _, _ in candidates}) != 1:
            raise SignatureFault("tokens" if candidates else "no_token", name=name)
        token, key_id, certificate = max(candidates, key=lambda entry: entry[2].not_valid_after)
        with token.open(user_pin=key.pin) as session:
            raw = certificate.public_key.algorithm == "ec"  # many tokens do not hash for ECDSA
            yield PKCS11Signer(
                session, signing_cert=certificate, key_id=key_id, use_raw_mechanism=raw
            )
    except pkcs11.PinIncorrect, pkcs11.PinInvalid, pkcs11.PinLenRange:
        raise SignatureFault("pin") from None
    except pkcs11.PinLocked, pkcs11.PinExpired:
        raise SignatureFault("pin_locked") from None
    except pkcs11.PKCS11Error as error:
        raise SignatureFault("token_away", reason=type(error).__name__) from None


def _certificates(module: str, name: str) -> Iterator[tuple[Any, bytes, x509.Certificate]]:
    library: Any = pkcs11.lib(module)
    for token in library.get_tokens(token_flags=pkcs11.TokenFlag.TOKEN_INITIALIZED):
        with token.open() as session:
            for stored in list(session.get_objects({Attribute.CLASS: ObjectClass.CERTIFICATE})):
                certificate = x509.Certificate.load(stored[Attribute.VALUE])
                if is_issued_to(certificate, name) and may_sign(certificate):
                    yield token, stored[Attribute.ID], certificate
