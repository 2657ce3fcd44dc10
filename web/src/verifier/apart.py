"""Replaces `server.documents.signatures.isolation` in the page, which is isolated already.

pyHanko does all that it does for the command; only the arithmetic of a signature is the browser's.
"""

import hashlib
import json
from functools import lru_cache

import signatures  # signatures.ts
from absent import HASHES, InvalidSignature, Lacking
from pyhanko_certvalidator import sig_validate

from server.documents.signatures import validation, visible_text
from server.documents.signatures.messages import SignatureFault

CURVES = ("secp256r1", "secp384r1", "secp521r1")
_ecdsa = lru_cache(maxsize=1024)(lambda *texts: signatures.ecdsa(*texts))


@lru_cache(maxsize=32)
def verify_pdf(pdf, expected):
    return _guarded(_finished, validation.validate_signatures(pdf, expected))


@lru_cache(maxsize=32)
def read_visible_text(pdf):
    return _guarded(visible_text.extract_visible_text, pdf)


def _guarded(work, given):
    try:
        return work(given)
    except SignatureFault:
        raise
    except (Lacking, ImportError, MemoryError) as error:
        raise SignatureFault("beyond_page", what=str(error) or type(error).__name__) from None
    except Exception:  # as server/documents/signatures/subprocess_main.py
        raise SignatureFault("unreadable") from None


def _finished(coroutine):
    """Nothing is fetched, so that it never waits."""
    try:
        coroutine.send(None)
    except StopIteration as done:
        return done.value
    raise Lacking("asyncio")


def _validate(
    _,
    signature,
    signed_data,
    public_key_info,
    signature_algorithm,
    context=sig_validate.DEFAULT_VALIDATION_CONTEXT,
):
    key, how = public_key_info, signature_algorithm
    try:
        digest = how.hash_algo
    except ValueError:
        digest = context.contextual_md_algorithm
    if context.prehashed or digest not in HASHES:
        raise Lacking(how["algorithm"].native)
    if (how.signature_algo, key.algorithm) == ("ecdsa", "ec") and key.curve[1] in CURVES:
        hashed, point = hashlib.new(digest, signed_data).hexdigest(), key["public_key"].native.hex()
        holds = _ecdsa(key.curve[1], "der", signature.hex(), hashed, point)
    else:
        given = {"spki": key.dump().hex(), "signature": signature.hex(), "data": signed_data.hex()}
        answer = signatures.byBrowser(json.dumps(given | {"algorithm": _named(how, digest)}))
        if answer == "unsupported":
            raise Lacking(how["algorithm"].native)
        holds = answer == "holds"
    if not holds:
        raise InvalidSignature


def _named(how, digest):
    """As WebCrypto names it."""
    hashed = {"hash": digest.replace("sha", "SHA-")}
    if how.signature_algo == "rsassa_pkcs1v15":
        return hashed | {"name": "RSASSA-PKCS1-v1_5"}
    if how.signature_algo == "rsassa_pss":
        given = how["parameters"].native
        mask = given["mask_gen_algorithm"]
        if mask["algorithm"] == "mgf1" and mask["parameters"]["algorithm"] == digest:
            return hashed | {"name": "RSA-PSS", "saltLength": given["salt_length"]}
    raise Lacking(how["algorithm"].native)


sig_validate.DefaultSignatureValidator.validate_signature = _validate
