"""The methods of signing that a caller has, and the key or the signed file that each provides."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.formparsers import MultiPartException
from starlette.requests import Request

from server.accounts.identity import passwords, throttling
from server.base.errors import BadInput, Forbidden
from server.documents.issuing.models import Way
from server.documents.issuing.signature_status import SERVER_KEY
from server.documents.signatures import personal_keys
from server.documents.signatures.authority import CertificateAuthority
from server.documents.signatures.messages import Pkcs11Token, SoftwareKey
from server.http.authorise import require_step_up
from server.http.call import Call
from server.store.accounts import accounts
from voting.rules import RuleSet


def signing_methods(call: Call, rules: RuleSet) -> list[Way]:
    offered: dict[Way, bool] = {
        "server": rules.flag(SERVER_KEY),
        "token": bool(call.services.config.signing.module),
        "outside": True,
    }
    return [way for way, available in offered.items() if available]


@asynccontextmanager
async def signing_key(
    call: Call, offered: list[Way], way: Way, secret: str, name: str
) -> AsyncIterator[SoftwareKey | Pkcs11Token]:
    """Yields the caller's signing key. An error in the block counts as a failed password try."""
    services = call.services
    if way not in offered:
        raise BadInput("sign_way")
    if way == "token" and not secret:  # the token would count it as a wrong PIN
        raise BadInput("sign_pin_missing")
    tries = [throttling.key(services.keys, throttling.SIGN_IN, call.sign_in_id)]
    await services.database.write(throttling.count_attempt, tries, call.now)
    key: SoftwareKey | Pkcs11Token = Pkcs11Token(services.config.signing.module, secret)
    if way == "server":
        key = await _personal_key(call, secret, name)
    yield key
    await services.database.write(throttling.record_success, tries, call.now)


async def _personal_key(call: Call, password: str, name: str) -> SoftwareKey:
    services = call.services
    account = await services.database.read(accounts.by_id, call.account_id)
    if account and account.password_hash == passwords.NO_PASSWORD:
        await require_step_up(services, call.principal, call.now)
        # No password could encrypt this key, so it is never stored.
        return CertificateAuthority(services.keys).issue_personal_key(name, call.now)
    if account is None or not await passwords.verify_password(account.password_hash, password):
        raise Forbidden("sign_password")
    return await personal_keys.unlock_personal_key(services, call.actor, name, password)


async def signed_upload(call: Call) -> bytes:
    """Returns the uploaded, externally signed file; empty if the form has none."""
    assert isinstance(call.request, Request)
    try:
        async with call.request.form(max_files=1, max_fields=0) as form:
            file = form.get("file")
            return await file.read() if isinstance(file, UploadFile) else b""
    except MultiPartException, HTTPException:
        return b""
