"""A person's signing key on the server, encrypted with their password."""

import secrets
from contextlib import suppress
from datetime import datetime

from argon2.low_level import Type, hash_secret_raw
from cryptography import x509
from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from server.accounts.identity.passwords import normalise_password
from server.base.keys import KeysUnusable
from server.documents.signatures import queries
from server.documents.signatures.authority import SLACK, CertificateAuthority
from server.documents.signatures.isolation import signing_queue
from server.documents.signatures.messages import SoftwareKey
from server.store.caller import Actor
from server.store.core import CoreServices

SALT = 16  # bytes; it makes each wrapping key a new one, which is used once
NONCE = bytes(12)


async def unlock_personal_key(
    services: CoreServices, actor: Actor, name: str, password: str
) -> SoftwareKey:
    """Decrypts the person's key, or creates one. The caller has verified `password`.

    The key is replaced if the password does not decrypt it (after a change or reset), if it
    is about to expire, or if it bears another name.
    """
    account_id = actor.required_account_id
    keys = services.keys
    row = await services.database.read(queries.key_of, account_id)
    context = f"signing/{account_id}"
    if row is not None and _is_usable(row.certificate, name, actor.now):
        with suppress(KeysUnusable, InvalidTag):
            locked = keys.decrypt(row.locked, context)
            cipher = await signing_queue(_cipher, password, locked[:SALT])
            return SoftwareKey(row.certificate, cipher.decrypt(NONCE, locked[SALT:], None))
    key = CertificateAuthority(keys).issue_personal_key(name, actor.now)
    salt = secrets.token_bytes(SALT)
    cipher = await signing_queue(_cipher, password, salt)
    locked = keys.encrypt(salt + cipher.encrypt(NONCE, key.private, None), context)
    await services.database.write(queries.put_key, account_id, key.certificate, locked)
    return key


def _is_usable(certificate: bytes, name: str, now: datetime) -> bool:
    parsed = x509.load_der_x509_certificate(certificate)
    valid = parsed.not_valid_before_utc <= now < parsed.not_valid_after_utc - SLACK
    return valid and [part.value for part in parsed.subject] == [name]


def _cipher(password: str, salt: bytes) -> AESGCM:
    """Derives a cipher from a password with argon2id (RFC 9106, second recommended option)."""
    return AESGCM(
        hash_secret_raw(normalise_password(password).encode(), salt, 3, 65536, 4, 32, Type.ID)
    )
