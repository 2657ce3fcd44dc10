"""The member's side of a recovery: a browser gets a code, waits, and receives a one-time link.

Asking names no account and notifies nobody. The code only tells a leader which browser is meant.
The link goes to whoever holds the browser's secret, so overhearing the code gains nothing.
"""

from datetime import datetime, timedelta

from server.accounts.identity import second_person, throttling
from server.accounts.identity.check_digit import check_digit
from server.accounts.identity.installation import one_time_link_url
from server.accounts.identity.me import describe_device
from server.accounts.identity.queries import recoveries
from server.accounts.identity.recovery_models import (
    NewRecovery,
    RecoveryProgress,
    RecoverySecretBody,
)
from server.accounts.identity.tables import RecoveryRequestRow
from server.base.errors import BadInput, Conflict
from server.base.keys import Keyring, new_id, token_hash
from server.http.call import Call
from server.http.client_addresses import client_address
from server.store.accounts import accounts
from server.store.database import Connection

STEP_LASTS = timedelta(minutes=15)  # for typing the code, for approving, and for using the link
CODE_RESERVED = timedelta(days=1)  # so that a code read out late is not another browser's
CODE_DIGITS = 8
ISSUING = throttling.Limit("recovery", 30, timedelta(seconds=30), "too_many_recoveries")
ENDED = RecoveryProgress(state="ended")


async def ask_for_recovery(call: Call) -> NewRecovery:
    """Gives a browser that cannot sign in a code to read to a leader. Rate limited."""
    database = call.services.database
    keys = call.services.keys
    tries = [throttling.key(keys, ISSUING, client_address(call.request))]
    await database.write(throttling.count_attempt, tries, call.now)
    return await database.write(_create, keys, describe_device(call.request), call.now)


def _create(conn: Connection, keys: Keyring, device: str, now: datetime) -> NewRecovery:
    recoveries.forget_expired(conn, now - CODE_RESERVED)
    expires_at = now + STEP_LASTS
    while True:
        secret = keys.token()
        code = _code_of(keys, secret)
        hashes = token_hash(secret), hash_of_code(keys, code)
        if recoveries.create(conn, RecoveryRequestRow(new_id(), *hashes, device, now, expires_at)):
            return NewRecovery(secret=secret, code=f"{code[:4]} {code[4:]}", expires_at=expires_at)


def _code_of(keys: Keyring, secret: str) -> str:
    number = int(keys.mac("recovery-digits", secret.encode()), 16)
    digits = str(number)[1 - CODE_DIGITS :]
    return digits + check_digit(digits)


def hash_of_code(keys: Keyring, typed: str) -> str:
    """Raises BadInput if the code was misheard or mistyped."""
    digits = "".join(char for char in typed if char.isascii() and char.isdigit())
    if len(digits) != CODE_DIGITS or check_digit(digits[:-1]) != digits[-1]:
        raise BadInput("recovery_code_mistyped")
    return keys.mac("recovery-request", digits.encode())


def link_token(keys: Keyring, row: RecoveryRequestRow) -> str:
    """Derives the link's token from the keys, so the database alone cannot yield it."""
    return keys.mac("recovery-link", row.secret_hash.encode())


async def show_recovery_progress(call: Call[RecoverySecretBody]) -> RecoveryProgress:
    """Tells the waiting browser whether it was let in, and then gives it its one-time link."""
    return await call.services.database.read(_progress, call)


def _progress(conn: Connection, call: Call[RecoverySecretBody]) -> RecoveryProgress:
    row = recoveries.find(conn, secret_hash=token_hash(call.body.secret))
    if row is None or row.state == "ended" or row.expires_at <= call.now:
        return ENDED
    waiting = RecoveryProgress(state="waiting", expires_at=row.expires_at)
    if row.state != "approved":
        return waiting
    token = link_token(call.services.keys, row)
    link = accounts.unused_link(conn, token_hash(token), call.now)
    if link is None:
        return ENDED
    try:
        second_person.require_link_approved(conn, row.account_id or "", link.id)
    except Conflict as refusal:  # by another cell in which the member holds an office
        return waiting if refusal.code == "link_waiting" else ENDED
    url = one_time_link_url(call.services.config, token)
    return RecoveryProgress(state="approved", expires_at=row.expires_at, link=url)
