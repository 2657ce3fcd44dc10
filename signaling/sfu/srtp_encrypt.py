"""SRTP key derivation for the native encryption of outgoing RTP (`native/srtp_encrypt.c`)."""

from typing import Any

from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes

from signaling.sfu.openssl import functions

SALT = 12  # bytes, RFC 7714 §12
KEY_LABEL = 0  # RFC 3711 §4.3.2
SALT_LABEL = 2  # RFC 3711 §4.3.2


def prepare(ffi: Any, state: Any, master: bytes) -> object:
    """Fills a `cipher_t` from AES-GCM's master key and salt, and returns what owns its context.
    Where OpenSSL cannot be reached it stays empty, and libsrtp encrypts."""
    openssl = functions(ffi, "openssl_t")
    if openssl is None or not (pointer := openssl.EVP_CIPHER_CTX_new()):
        return None
    context = ffi.gc(pointer, openssl.EVP_CIPHER_CTX_free)
    key = _derived(master, KEY_LABEL, len(master) - SALT)
    cipher = {16: openssl.EVP_aes_128_gcm, 32: openssl.EVP_aes_256_gcm}[len(key)]()
    if openssl.EVP_EncryptInit_ex(context, cipher, ffi.NULL, key, ffi.NULL) != 1:
        return None
    state.openssl = openssl
    state.context = context
    state.salt = _derived(master, SALT_LABEL, SALT)
    return context


def _derived(master: bytes, label: int, size: int) -> bytes:
    """Derives an SRTP session key or salt (RFC 3711 §4.3.1, §4.3.3), zero-padding the salt."""
    counter = bytearray(master[-SALT:].ljust(16, b"\0"))
    counter[7] ^= label
    stream = Cipher(algorithms.AES(master[:-SALT]), modes.CTR(bytes(counter)))
    return stream.encryptor().update(bytes(size))
