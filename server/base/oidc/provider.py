"""The client of an OpenID provider, and ID token verification (OIDC Core 1.0, 3.1.3.7).

Each request is bounded in time and size, and follows no redirect.
"""

import asyncio
import json
import re
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
from authlib.oauth2 import ClientAuth
from authlib.oauth2.rfc6749.parameters import prepare_grant_uri, prepare_token_request
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from authlib.oidc.core import CodeIDToken
from joserfc import errors, jwt
from joserfc.jwk import KeySet, import_key
from joserfc.jws import JWSRegistry

from server.base.connection_failures import certificate_error
from server.base.oidc.flow import (
    CLOCK_SKEW,
    FACTOR_MAX_AGE,
    Attempt,
    Identity,
    ProviderDown,
    ProviderError,
)
from server.base.settings.single_sign_on import Endpoints, SingleSignOnSettings
from signaling.shared.tasks import shielded, spawn
from signaling.shared.tls import client_context

SECONDS = 4.0  # timeout per request; a sign-in makes at most four, and a page waits 20 s
MAX_BYTES = 256 * 1024
MAX_REQUESTS = 100  # at once, so that a silent provider cannot use up this process's sockets
KEYS_LAST = timedelta(minutes=10)  # a key that the provider withdrew is accepted no longer
REFETCH_EVERY = timedelta(seconds=10)  # at most, for tokens that no known key has signed
_ERROR_CODE = re.compile(r"[a-z_]{1,40}")
_ENDPOINT_FIELDS = ("authorization_endpoint", "token_endpoint", "jwks_uri")
# Neither `none` nor HMAC, whose key is no secret of the provider's alone.
ALGORITHMS = [f"{kind}{bits}" for kind in ("RS", "PS", "ES") for bits in (256, 384, 512)]
LONGEST_SUBJECT = 255  # section 2
_MALFORMED = (errors.JoseError, ValueError, TypeError, KeyError, RecursionError)
_CLAIM_REASONS = {"iss": "issuer", "aud": "audience", "azp": "audience", "nonce": "nonce"}
_TIME_CLAIMS = ("exp", "iat", "nbf")


class Provider:
    """A client of one OpenID provider, whose methods raise ProviderError.

    It holds only caches, so any process can finish a sign-in that another began.
    """

    def __init__(self, settings: SingleSignOnSettings) -> None:
        self.settings = settings
        self._tls = client_context()
        self._requests = 0
        self._endpoints = settings.endpoints
        self._keys: tuple[KeySet, datetime] | None = None
        self._refetched_at: datetime | None = None
        self._fetching: dict[str, asyncio.Task[dict[str, Any]]] = {}

    async def authorization_url(self, attempt: Attempt) -> str:
        """Returns the provider's sign-in URL, after checking that the provider is up.

        A browser sent to a provider that is down would show only its own error page.
        """
        settings = self.settings
        endpoints = await self.reach()
        options: dict[str, Any] = {}
        if attempt.link_to:  # whoever used this browser before may still be signed in there
            # Some providers check the age again after the sign-in, and loop if it is zero.
            options = {"prompt": "login", "max_age": str(int(CLOCK_SKEW.total_seconds()))}
        elif settings.second_factor:
            options = {"max_age": str(int(FACTOR_MAX_AGE.total_seconds()))}
            options |= {"acr_values": " ".join(settings.acr)} if settings.acr else {}
        return prepare_grant_uri(
            endpoints.authorization,
            settings.client_id,
            "code",
            attempt.redirect_uri,
            " ".join(settings.scopes),
            attempt.state,
            nonce=attempt.nonce,
            code_challenge=create_s256_code_challenge(attempt.verifier),
            code_challenge_method="S256",
            **options,
        )

    async def identify(self, attempt: Attempt, code: str, now: datetime) -> Identity:
        """Redeems the code, and verifies the ID token that it yields."""
        token = await self.redeem(code, attempt.redirect_uri, attempt.verifier)
        try:
            return verify(token, await self.keys(now), self.settings, attempt.nonce, now)
        except UnknownKey:
            keys = await self.keys(now, refetch=self._may_refetch(now))
            return verify(token, keys, self.settings, attempt.nonce, now)

    async def reach(self) -> Endpoints:
        """Checks that the provider answers, and returns its configured or discovered endpoints."""
        issuer = self.settings.issuer
        if configured := self.settings.endpoints:
            await self._document(configured.keys)
            return configured
        discovery = await self._document(f"{issuer.rstrip('/')}/.well-known/openid-configuration")
        if discovery.get("issuer") != issuer:
            raise ProviderError("other_issuer", repr(discovery.get("issuer"))[:200])
        endpoints = Endpoints(*(str(discovery.get(name)) for name in _ENDPOINT_FIELDS))
        if unsafe := endpoints.unsafe_for(issuer):
            raise ProviderError("endpoint", repr(unsafe[0])[:200])
        self._endpoints = endpoints
        return endpoints

    async def keys(self, now: datetime, *, refetch: bool = False) -> KeySet:
        url = (self._endpoints or await self.reach()).keys
        stale = refetch or url in self._fetching
        if stale or self._keys is None or now - self._keys[1] > KEYS_LAST:
            self._keys = signing_keys(await self._document(url)), now
        return self._keys[0]

    async def redeem(self, code: str, redirect_uri: str, verifier: str) -> str:
        """Exchanges an authorization code for the ID token. The access token is dropped."""
        settings = self.settings
        method = f"client_secret_{settings.client_auth}"
        url, headers, body = ClientAuth(settings.client_id, settings.client_secret, method).prepare(
            "POST",
            (self._endpoints or await self.reach()).token,
            {"Content-Type": "application/x-www-form-urlencoded"},
            prepare_token_request(
                "authorization_code", redirect_uri=redirect_uri, code=code, code_verifier=verifier
            ),
        )
        status, answer = await self._request("POST", url, dict(headers), body)
        if status == 200 and isinstance(token := answer.get("id_token"), str):
            return token
        error = str(answer.get("error", ""))
        if status == 401 or error in ("invalid_client", "unauthorized_client"):
            raise ProviderError("client")
        if error == "invalid_grant":
            raise ProviderError("code")
        raise ProviderError("answer", error if _ERROR_CODE.fullmatch(error) else f"HTTP {status}")

    def _may_refetch(self, now: datetime) -> bool:
        if self._refetched_at is not None and now - self._refetched_at < REFETCH_EVERY:
            return False
        self._refetched_at = now
        return True

    async def _document(self, url: str) -> dict[str, Any]:
        """Fetches a JSON document; concurrent callers share one request."""
        if url not in self._fetching:
            self._fetching[url] = spawn(self._fetch(url), handled=(ProviderError,))
        return await shielded(self._fetching[url])

    async def _fetch(self, url: str) -> dict[str, Any]:
        try:
            status, answer = await self._request("GET", url, {}, None)
        finally:
            del self._fetching[url]
        if status != 200 or not answer:
            raise ProviderError("answer", f"HTTP {status}, {url}")
        return answer

    async def _request(
        self, method: str, url: str, headers: dict[str, str], body: str | None
    ) -> tuple[int, dict[str, Any]]:
        """Sends a request; returns its status and JSON object, which is empty if malformed."""
        if self._requests >= MAX_REQUESTS:
            raise ProviderDown("busy")
        headers = headers | {"Accept": "application/json", "Accept-Encoding": "identity"}
        data = bytearray()
        self._requests += 1
        try:
            async with (
                asyncio.timeout(SECONDS),
                httpx.AsyncClient(trust_env=False, verify=self._tls, timeout=None) as http,
                http.stream(method, url, headers=headers, content=body) as response,
            ):
                async for piece in response.aiter_raw():
                    data += piece
                    if len(data) > MAX_BYTES:
                        raise ProviderError("too_large", url)
        except (TimeoutError, httpx.HTTPError, httpx.InvalidURL, OSError, UnicodeError) as error:
            # Not chained: the errors of httpx hold the request, with the secret and the code.
            raise ProviderDown("certificate" if certificate_error(error) else "away", url) from None
        finally:
            self._requests -= 1
        if response.status_code >= 500 or response.status_code == 429:
            raise ProviderDown("away", f"HTTP {response.status_code}, {url}")
        try:
            answer = json.loads(data)
        except ValueError, RecursionError:
            answer = None
        return response.status_code, answer if isinstance(answer, dict) else {}


class UnknownKey(ProviderError):
    """No known key signed the ID token. The provider may have a newer key."""


def signing_keys(document: dict[str, Any]) -> KeySet:
    """Imports a JWK set's signing keys. Raises ProviderError if none is usable."""
    listed = document.get("keys")
    keys = []
    if isinstance(listed, list):
        for jwk in listed:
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
    except errors.InvalidKeyIdError, errors.BadSignatureError:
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
