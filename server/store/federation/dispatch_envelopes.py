"""Signs, verifies and threads dispatches: official messages between committee and cell. Pure."""

import hashlib
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from typing import Any, get_args

from pydantic import ValidationError

from server.base import passkey_checks
from server.base.keys import Keyring
from server.base.times import VIETNAM
from server.store.federation.dispatch_models import Dispatch, DispatchShown, Envelope, Reply, Thread
from voting.errors import VotingError
from voting.signing import PublicKey, from_base64url, statement_hash, to_base64url

REPLIES: tuple[str, ...] = get_args(Reply)
SIGNED = ("kind", "sender", "cell_id", "by", "session_id", "report", "text", "rests_on")


class InvalidDispatch(Exception):
    """A message from a peer has a bad signature, the wrong address or invalid content."""


def sign_dispatch(keys: Keyring, now: datetime, **fields: Any) -> Envelope:
    """Signs an official message to another installation. Its id is an idempotency key.

    The same content from the same person on the same day gets the same id, so a retry after
    a lost response sends nothing twice.
    """
    # A passkey signs the same words differently each time.
    content = fields | {"personal": True} if "personal" in fields else fields
    same = repr((now.astimezone(VIETNAM).date(), sorted(content.items())))
    dispatch_id = keys.mac("dispatch", same.encode())[:32]
    new = Dispatch(id=dispatch_id, sender=keys.installation_id, at=now, **fields)
    body = new.model_dump_json(exclude_defaults=True)
    spki = to_base64url(keys.seal.public.spki)
    return Envelope(body=body, spki=spki, signature=keys.seal.sign(_statement(body)))


def sign_reply(keys: Keyring, now: datetime, to: Envelope, **fields: Any) -> Envelope:
    parent = parse_dispatch(to)
    same = {"receiver": parent.sender, "cell_id": parent.cell_id, "session_id": parent.session_id}
    return sign_dispatch(
        keys, now, **same, about=parent.id, rests_on={parent.id: digest([to.body])}, **fields
    )


def parse_dispatch(envelope: Envelope) -> Dispatch:
    """Parses a signed message without verifying it, ignoring fields of newer versions."""
    return Dispatch.model_validate_json(envelope.body, extra="ignore")


def verify_dispatch(
    envelope: Envelope, sender: str, keys: Collection[str], receiver: str
) -> Dispatch:
    """Verifies a signed message's signature, sender and receiver, and returns its content.

    `keys` are the sender's, including former ones. Raises InvalidDispatch.
    """
    if envelope.spki not in keys or not has_valid_signature(envelope):
        raise InvalidDispatch("signature")
    try:
        dispatch = parse_dispatch(envelope)
    except ValidationError:
        raise InvalidDispatch("shape") from None
    if (dispatch.sender, dispatch.receiver) != (sender, receiver):
        raise InvalidDispatch("address")
    return dispatch


def verify_own(envelope: Envelope, keys: Keyring, receiver: str) -> Dispatch:
    """Verifies our own signed message that its receiver sent back. Raises InvalidDispatch."""
    return verify_dispatch(envelope, keys.installation_id, keys.spkis, receiver)


def digest(texts: Iterable[str]) -> str:
    return hashlib.sha256("\n".join(sorted(texts)).encode()).hexdigest()


def enclosure_blob(sha256: str) -> str:
    return f"enclosure/{sha256}.pdf"


def build_threads(envelopes: Sequence[Envelope]) -> list[Thread]:
    """Groups signed messages with their receipts and replies into threads, newest first."""
    views = sorted(map(_dispatch_view, envelopes), key=lambda view: view.at)
    settled = {name for view in views if view.kind == "conclusion" for name in view.rests_on}
    replies = defaultdict[tuple[str, str], list[DispatchShown]](list)
    for view in views:
        replies[view.kind, view.about].append(view)
    return [
        Thread(
            dispatch=view,
            received_at=next((receipt.at for receipt in replies["receipt", view.id]), None),
            answers=replies["answer", view.id],
            concluded=all(part.id in settled for part in (view, *replies["answer", view.id])),
        )
        for view in reversed(views)
        if view.kind not in REPLIES or view.kind == "explanation"
    ]


def _statement(body: str) -> dict[str, Any]:
    return {"purpose": "dispatch", "body": body}


def has_valid_signature(envelope: Envelope) -> bool:
    try:
        key = PublicKey.from_text(envelope.spki)
        return key.verify(_statement(envelope.body), envelope.signature)
    except VotingError:
        return False


def _dispatch_view(envelope: Envelope) -> DispatchShown:
    key_id = PublicKey.from_text(envelope.spki).key_id
    dispatch = parse_dispatch(envelope)
    intact = has_valid_signature(envelope)
    return DispatchShown(
        **dict(dispatch), key_id=key_id, intact=intact, personal_key_id=personal_key_id(dispatch)
    )


def personal_statement(fields: Mapping[str, Any], at: datetime) -> dict[str, Any]:
    day = at.astimezone(VIETNAM).date().isoformat()
    return {"purpose": "personal-dispatch", "day": day} | {name: fields[name] for name in SIGNED}


def challenge_of(fields: Mapping[str, Any], at: datetime) -> bytes:
    return bytes.fromhex(statement_hash(personal_statement(fields, at)))


def personal_key_id(dispatch: Dispatch) -> str:
    """Returns the id of the author's passkey that signed a message; "" if none or invalid."""
    if (signed := dispatch.personal) is None:
        return ""
    try:
        key = from_base64url(signed.public_key)
        challenge = challenge_of(dict(dispatch), dispatch.at)
        host = passkey_checks.host_of(signed.origin)
    except VotingError, ValueError:
        return ""
    if (
        passkey_checks.check_assertion(signed.credential, challenge, signed.origin, host, key)
        is None
    ):
        return ""
    return hashlib.sha256(key).hexdigest()[:16]
