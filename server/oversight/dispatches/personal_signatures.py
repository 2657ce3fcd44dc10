"""An officer's own signature on a conclusion, made with a passkey."""

from typing import Any

from server.accounts.access import queries as access_log
from server.accounts.identity.passkeys import page_origin
from server.accounts.identity.queries import factors
from server.accounts.identity.queries.factors import AccountPasskey
from server.base import passkey_checks
from server.base.access_scope import Cell
from server.base.errors import Forbidden
from server.http.call import Call
from server.oversight.dispatches.content import Content
from server.store.database import Connection
from server.store.federation.dispatch_envelopes import challenge_of
from server.store.federation.dispatch_models import PersonalSignature, SigningQuestion
from voting.signing import to_base64url


def _passkeys(conn: Connection, call: Call) -> list[AccountPasskey]:
    host = passkey_checks.host_of(page_origin(call))
    passkeys = factors.passkeys(conn, call.account_id)
    return [passkey for passkey in passkeys if passkey.host == host]


def _challenge(conn: Connection, call: Call, cell: Cell, content: Content) -> bytes:
    _, cell_id = cell
    author = access_log.name_of(conn, call.account_id)
    sender = call.services.keys.installation_id
    return challenge_of({**content, "cell_id": cell_id, "by": author, "sender": sender}, call.now)


def signing_question(conn: Connection, call: Call, cell: Cell, content: Content) -> SigningQuestion:
    """Returns the challenge for the officer's passkeys, with no options if there are none."""
    if not (ids := [passkey.credential_id for passkey in _passkeys(conn, call)]):
        return SigningQuestion(options=None)
    challenge = _challenge(conn, call, cell, content)
    return SigningQuestion(
        options=passkey_checks.request_options(page_origin(call), challenge, ids)
    )


def verify_signature(
    conn: Connection, call: Call, cell: Cell, content: Content, credential: dict[str, Any]
) -> PersonalSignature:
    """Verifies an officer's passkey signature over this content, made today. Raises Forbidden."""
    origin = page_origin(call)
    challenge = _challenge(conn, call, cell, content)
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
