"""Verifies an ID token (OpenID Connect Core 1.0, section 3.1.3.7). Pure."""

from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from authlib.oidc.core import CodeIDToken
from joserfc import errors, jwt
from joserfc.jwk import KeySet, import_key
from joserfc.jws import JWSRegistry

from server.base.oidc.flow import CLOCK_SKEW, Identity, ProviderError
from server.base.settings.single_sign_on import SingleSignOnSettings

# Neither `none` nor HMAC, whose key is no secret of the provider's alone.
ALGORITHMS = [f"{kind}{bits}" for kind in ("RS", "PS", "ES") for bits in (256, 384, 512)]
LONGEST_SUBJECT = 255  # section 2
_MALFORMED = (errors.JoseError, ValueError, TypeError, KeyError, RecursionError)
_CLAIM_REASONS = {"iss": "issuer", "aud": "audience", "azp": "audience", "nonce": "nonce"}
_TIME_CLAIMS = ("exp", "iat", "nbf")


class UnknownKey(ProviderError):
    """No known key signed the ID token. The provider may have a newer key."""


def signing_keys(document: dict[str, Any]) -> KeySet:
    """Imports a JWK set's signing keys. Raises ProviderError if none is usable."""
    listed, keys = document.get("keys"), []
    for jwk in listed if isinstance(listed, list) else ():
        with suppress(*_MALFORMED):
            if jwk["kty"] in ("RSA", "EC") and jwk.get("use", "sig") == "sig":
                keys.append(import_key(jwk))
    if not keys:
        raise ProviderError("no_keys")
    return KeySet(keys)


def verify(
    token: str, keys: KeySet, settings: SingleSignOnSettings, nonce: str, now: datetime
) -> Identity:
    """Verifies an ID token and returns its identity. Raises ProviderError or UnknownKey."""
    registry = JWSRegistry(algorithms=ALGORITHMS, strict_check_header=False)
    try:
        signed = jwt.decode(token, keys, registry=registry)
        claims = CodeIDToken(
            signed.claims,
            signed.header,
            {"iss": {"essential": True, "value": settings.issuer}},
            {"client_id": settings.client_id, "nonce": nonce},
        )
        claims.validate(int(now.timestamp()), int(CLOCK_SKEW.total_seconds()))
    except (errors.InvalidKeyIdError, errors.BadSignatureError):
        raise UnknownKey("signature") from None
    except errors.UnsupportedAlgorithmError:
        raise ProviderError("algorithm") from None
    except errors.ClaimError as error:
        reason = "time" if error.claim in _TIME_CLAIMS else _CLAIM_REASONS.get(error.claim, "claim")
        raise ProviderError(reason, error.claim) from None
    except _MALFORMED:
        raise ProviderError("malformed") from None
    return Identity(
        _subject(claims, settings.subject_claim),
        _authenticated_at(claims.get("auth_time"), now),
        str(claims.get("acr", "")),
        tuple(map(str, claims.get("amr") or ())),
    )


def _subject(claims: dict[str, Any], name: str) -> str:
    value = claims.get(name)
    subject = str(value) if type(value) in (str, int) else ""
    if not subject.strip() or len(subject) > LONGEST_SUBJECT or not subject.isprintable():
        raise ProviderError("claim", name)
    return subject


def _authenticated_at(seconds: object, now: datetime) -> datetime | None:
    """Converts `auth_time`, capped at now; returns None if it is invalid or in the future."""
    if isinstance(seconds, int | float) and 0 < seconds <= (now + CLOCK_SKEW).timestamp():
        return min(now, datetime.fromtimestamp(seconds, UTC))
    return None
