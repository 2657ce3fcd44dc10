"""Authentication for metrics, by a bearer token. Pure."""

import hmac
from collections.abc import Mapping


def has_token(token: str, headers: Mapping[str, str]) -> bool:
    """Whether the request bears the token; nobody has an empty one. Header names are lower-case."""
    scheme, _, presented = headers.get("authorization", "").partition(" ")
    if not token or scheme.lower() != "bearer":
        return False
    return hmac.compare_digest(presented.strip().encode(), token.encode())
