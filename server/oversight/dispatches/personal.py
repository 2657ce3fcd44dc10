"""An officer signs a conclusion with their own passkey, which the server does not hold."""

from collections.abc import Mapping
from typing import Any

from server.accounts.access import queries as access_queries
from server.accounts.identity.passkeys import page_origin
from server.accounts.identity.queries import factors
from server.accounts.identity.queries.factors import AccountPasskey
from server.base import passkey_checks
from server.base.errors import Forbidden
from server.http.call import Call
from server.store.database import Connection
from server.store.federation.dispatch_models import PersonalSignature, SigningQuestion
from server.store.federation.personal_signatures import challenge_of
from voting.signing import to_base64url


def _passkeys(conn: Connection, call: Call) -> list[AccountPasskey]:
    host = passkey_checks.host_of(page_origin(call))
    passkeys = factors.passkeys(conn, call.principal.account_id or "")
    return [passkey for passkey in passkeys if passkey.host == host]


def _challenge(conn: Connection, call: Call, text: Mapping[str, Any]) -> bytes:
    by = access_queries.name_of(conn, call.principal.account_id or "")
    return challenge_of({**text, "by": by, "sender": call.services.keys.installation_id}, call.now)


def question(conn: Connection, call: Call, fields: Mapping[str, Any]) -> SigningQuestion:
    if not (ids := [passkey.credential_id for passkey in _passkeys(conn, call)]):
        return SigningQuestion(options=None)
    challenge = _challenge(conn, call, fields)
    return SigningQuestion(
        options=passkey_checks.request_options(page_origin(call), challenge, ids)
    )


def signature(
    conn: Connection, call: Call, fields: Mapping[str, Any], credential: dict[str, Any]
) -> PersonalSignature:
    """Verifies an officer's passkey signature over these fields, made today. Raises Forbidden."""
    origin, challenge = page_origin(call), _challenge(conn, call, fields)
    for row in _passkeys(conn, call):
        if row.credential_id != credential.get("id"):
            continue
        used = passkey_checks.check_assertion(
            credential, challenge, origin, row.host, row.public_key
        )
        if used is not None and factors.advance_passkey_counter(conn, row.id, used):
            own = factors.confirmed(conn, row.account_id)
            return PersonalSignature(
                public_key=to_base64url(row.public_key),
                key_since=next(factor.created_at for factor in own if factor.id == row.id),
                origin=origin,
                credential=credential,
            )
    raise Forbidden("personal_signature")
