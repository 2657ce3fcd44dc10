"""Tests OpenID Connect: ID token validation, bad provider responses and settings."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from joserfc import jwt
from joserfc.jwk import ECKey, OctKey

from server.base.oidc import flow, provider
from server.base.settings.single_sign_on import SingleSignOnSettings
from server.config import Config, ConfigError
from voting.signing import to_base64url

NOW = datetime(2026, 11, 2, 1, 30, tzinfo=UTC)
SECONDS = int(NOW.timestamp())
ISSUER = "https://id.example.vn"
KEY = ECKey.generate_key("P-256", {"kid": "one"})
KEYS = provider.signing_keys({"keys": [{"kty": "RSA"}, 7, KEY.as_dict(private=False)]})
ATTEMPT = flow.Attempt("state", "nonce", "v" * 43, "https://chibo.example.vn/back", "/", "", NOW)
CLAIMS = {"iss": ISSUER, "aud": "chibo", "sub": "s1", "nonce": "nonce"}
CLAIMS |= {"iat": SECONDS, "exp": SECONDS + 300}


def settings(**more: str) -> SingleSignOnSettings:
    values = {"ISSUER": ISSUER, "CLIENT_ID": "chibo", "CLIENT_SECRET": "hush"} | more
    sso = Config.load({f"CHIBO_OIDC_{k}": v for k, v in values.items()}, at_work=False).sso
    assert sso
    return sso


def token(key: Any = KEY, alg: str = "ES256", **changed: Any) -> str:
    claims = {name: value for name, value in (CLAIMS | changed).items() if value is not None}
    return jwt.encode({"alg": alg, "kid": "one"}, claims, key)


def unsigned() -> str:
    parts = ({"alg": "none", "kid": "one"}, CLAIMS)
    return "".join(to_base64url(json.dumps(part).encode()) + "." for part in parts)


REFUSED = {
    "another issuer": (token(iss=ISSUER + "/"), "issuer"),
    "another audience": (token(aud="other"), "audience"),
    "two audiences": (token(aud=["chibo", "other"]), "audience"),
    "issued to another": (token(aud=["chibo", "other"], azp="other"), "audience"),
    "another nonce": (token(nonce="other"), "nonce"),
    "no nonce": (token(nonce=None), "nonce"),
    "expired": (token(exp=SECONDS - 61), "time"),
    "never expires": (token(exp=None), "time"),
    "from the future": (token(iat=SECONDS + 61), "time"),
    "blank subject": (token(sub=" "), "claim"),
    "another key": (token(ECKey.generate_key("P-256")), "signature"),
    "shared secret": (token(OctKey.generate_key(), "HS256"), "algorithm"),
    "unsigned": (unsigned(), "algorithm"),
    "no token": ("a.b", "malformed"),
}


@pytest.mark.parametrize("case", REFUSED)
def test_invalid_id_token_is_refused_with_reason(case: str) -> None:
    encoded, reason = REFUSED[case]
    with pytest.raises(flow.ProviderError) as refused:
        provider.verify(encoded, KEYS, settings(), "nonce", NOW)
    assert refused.value.reason == reason


def test_subject_comes_from_configured_claim() -> None:
    chosen = settings(SUBJECT_CLAIM="staff_id")
    assert provider.verify(token(staff_id=17), KEYS, chosen, "nonce", NOW).subject == "17"
    with pytest.raises(flow.ProviderError):
        provider.verify(token(), KEYS, chosen, "nonce", NOW)


@pytest.mark.parametrize(
    ("lists", "claims", "counts"),
    [
        (None, {"amr": ["otp"]}, False),
        ({}, {}, True),
        ({}, {"auth_time": None}, False),
        ({}, {"auth_time": SECONDS - 3600}, False),
        ({}, {"auth_time": SECONDS + 3600}, False),
        ({"AMR": "otp, hwk"}, {"amr": ["pwd", "otp"]}, True),
        ({"AMR": "otp, hwk"}, {"amr": ["pwd"]}, False),
        ({"ACR": "two"}, {}, False),
        ({"ACR": "two", "AMR": "otp"}, {"acr": "two"}, False),
    ],
)
def test_oidc_second_factor_counts_only_if_enabled_recent_and_claims_match(
    lists: dict[str, str] | None, claims: dict[str, Any], counts: bool
) -> None:
    chosen = settings() if lists is None else settings(SECOND_FACTOR="on", **lists)
    encoded = token(**{"auth_time": SECONDS - 120} | claims)
    identity = provider.verify(encoded, KEYS, chosen, "nonce", NOW)
    expected = NOW - timedelta(minutes=2) if counts else None
    assert flow.factor_given_at(chosen, ATTEMPT, identity) == expected


@pytest.mark.parametrize(
    ("given", "named"),
    [
        ({"ISSUER": "http://id.example.vn"}, "https://"),
        ({"ISSUER": "id.example.vn"}, "CHIBO_OIDC_ISSUER"),
        ({"ISSUER": "http://localhost@id.example.vn"}, "CHIBO_OIDC_ISSUER"),
        ({"CLIENT_SECRET": ""}, "CHIBO_OIDC_CLIENT_SECRET"),
        ({"SECOND_FACTOR": "yes"}, "CHIBO_OIDC_SECOND_FACTOR"),
        ({"AMR": "otp"}, "CHIBO_OIDC_SECOND_FACTOR=on"),
        ({"TOKEN_URL": f"{ISSUER}/token"}, "CHIBO_OIDC_JWKS_URL"),
        (
            {"AUTHORIZATION_URL": ISSUER, "JWKS_URL": ISSUER, "TOKEN_URL": "http://localhost/t"},
            "http://localhost/t",
        ),
    ],
)
def test_invalid_oidc_settings_are_refused_at_startup(given: dict[str, str], named: str) -> None:
    with pytest.raises(ConfigError) as refused:
        settings(**given)
    (problem,) = refused.value.problems
    assert named in problem


def test_client_secret_loads_from_file_and_is_hidden_in_repr(tmp_path: Path) -> None:
    (tmp_path / "secret").write_text("from the file\n")
    sso = settings(CLIENT_SECRET_FILE=str(tmp_path / "secret"))
    assert sso.client_secret == "from the file"
    assert "from the file" not in repr(sso)


@asynccontextmanager
async def answering(response: bytes | None, requests: list[bytes]) -> AsyncIterator[str]:
    """A server on loopback that gives every request this response, or none. SELF is its URL."""

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        requests.append(await reader.readuntil(b"\r\n\r\n"))
        if response is None:
            await reader.read()
        else:
            writer.write(response.replace(b"SELF", url.encode()))
        writer.close()

    async with await asyncio.start_server(serve, "127.0.0.1", 0) as server:
        url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
        yield url


OK = b"HTTP/1.1 200 OK\r\n\r\n"
ANSWERS = {
    "away": None,
    "too_large": OK + b" " * (provider.MAX_BYTES + 1),
    "answer": b"HTTP/1.1 302 Found\r\nLocation: SELF/elsewhere\r\n\r\n",
    "other_issuer": OK + b'{"issuer": "SELF/other"}',
    "endpoint": OK + b'{"issuer": "SELF", "authorization_endpoint": "javascript:alert(1)",'
    b' "token_endpoint": "SELF/token", "jwks_uri": "SELF/jwks"}',
}


@pytest.mark.parametrize("reason", ANSWERS)
async def test_concurrent_sign_ins_share_one_request_to_failing_provider(
    reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    if reason == "away":
        monkeypatch.setattr(provider, "SECONDS", 0.5)
    requests: list[bytes] = []
    async with answering(ANSWERS[reason], requests) as url:
        client = provider.Provider(settings(ISSUER=url))
        presses = (client.authorization_url(ATTEMPT) for _ in range(20))
        errors = await asyncio.gather(*presses, return_exceptions=True)
    assert {getattr(error, "reason", error) for error in errors} == {reason}
    assert len(requests) <= 1
