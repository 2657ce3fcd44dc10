"""Personal codes for one session. Only a keyed hash is stored, so a code is shown once."""

import secrets
from datetime import datetime, timedelta

from server.accounts.identity import throttling
from server.base.keys import Keyring
from server.meeting.calls.telephone import queries
from server.store.database import Connection
from server.store.tables.meeting import TelephoneCodeRow

DIGITS = 10
# Nothing identifies a caller, so wrong codes are counted by their first digits. That limits the
# guesses at each code, and a stranger who guesses blocks only one code in a thousand at a time.
THROTTLED_DIGITS = 3
GUESSES = throttling.Limit("telephone", 5, timedelta(seconds=30))


def issue(conn: Connection, keys: Keyring, session_id: str, member_id: str) -> str:
    """Returns a new code, which replaces the member's earlier one."""
    while True:
        code = f"{secrets.randbelow(10**DIGITS):0{DIGITS}}"
        if queries.replace_code(conn, session_id, member_id, _hash(keys, code)):
            return code


def look_up(conn: Connection, keys: Keyring, code: str, now: datetime) -> TelephoneCodeRow | None:
    """Counts an attempt and returns the code's row, if it has one. Raises TooMany."""
    if len(code) != DIGITS:
        return None
    tries = [throttling.key(keys, GUESSES, code[:THROTTLED_DIGITS])]
    throttling.count_attempt(conn, tries, now)
    row = queries.by_hash(conn, _hash(keys, code))
    if row is not None:
        throttling.record_success(conn, tries, now)
    return row


def _hash(keys: Keyring, code: str) -> str:
    return keys.mac("telephone-code", code.encode())
