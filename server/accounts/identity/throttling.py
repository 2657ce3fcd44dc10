"""Brute-force throttling per client address, and per address and account.

A person who is signed in is never locked out. An attempt is counted before it is
checked, so that parallel guesses cannot slip through.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from server.accounts.identity.queries import throttle
from server.base.errors import TooMany
from server.base.keys import Keyring
from server.store.database import Connection
from signaling.shared.backoff import Backoff

FORGET_AFTER = timedelta(hours=1)
LONGEST = timedelta(minutes=15)


@dataclass(frozen=True, slots=True)
class Limit:
    """A throttle rule: after `free` failures, the wait starts from `first` and keeps doubling."""

    kind: str
    free: int
    first: timedelta
    text: str = "too_many_tries"  # the message, which says whose failures caused the wait


# Thirty members behind one commune office's address must be able to mistype now and then.
SOURCE = Limit("source", 60, timedelta(seconds=30), "too_many_from_network")
SOURCE_ACCOUNT = Limit("source-account", 5, timedelta(seconds=10))
# Second-factor attempts for one account, from any address, during sign-in.
FACTOR = Limit("factor", 20, timedelta(seconds=30), "too_many_codes")
SIGN_IN = Limit("sign-in", 5, timedelta(seconds=10))  # one browser that is signed in
LINK = Limit("link", 10, timedelta(seconds=30), "too_many_from_network")


@dataclass(frozen=True, slots=True)
class Key:
    limit: Limit
    hash: str


def key(keys: Keyring, limit: Limit, *parts: str) -> Key:
    return Key(limit, f"{limit.kind}:{keys.mac('throttle', chr(0).join(parts).encode())}"[:80])


def count_attempt(conn: Connection, keys: list[Key], now: datetime) -> None:
    """Counts an attempt against each throttle key, or raises TooMany if any key is blocked."""
    rows = [(key, throttle.lock_row(conn, key.hash, now)) for key in sorted(keys, key=_lock_order)]
    blocks = [(row.blocked_until, key.limit) for key, row in rows if row.blocked_until]
    until, longest = max(blocks, key=lambda pair: pair[0], default=(now, SOURCE))
    if until > now:
        wait = max(1, round((until - now).total_seconds()))
        raise TooMany("too_many_tries", retry_after=wait).with_message(longest.text)
    for key, row in rows:
        count = 1 if now - row.last_at > FORGET_AFTER else row.failures + 1
        excess_failures = count - key.limit.free
        backoff = Backoff(2 * key.limit.first, LONGEST)
        retry_at = now + backoff.after(excess_failures) if excess_failures > 0 else None
        throttle.record(conn, key.hash, count, now, retry_at)


def record_success(conn: Connection, keys: list[Key], now: datetime) -> None:
    """Clears the failure counts after a success. An IP address's count only drops by one."""
    for key in sorted(keys, key=_lock_order):
        throttle.lock_row(conn, key.hash, now)
    throttle.forget(conn, [key.hash for key in keys if key.limit is not SOURCE])
    throttle.refund_attempt(conn, [key.hash for key in keys if key.limit is SOURCE])
    throttle.forget_older(conn, now - FORGET_AFTER)


def is_any_address_throttled(conn: Connection, now: datetime) -> bool:
    """Returns whether any client address exceeded its failure limit within the last hour."""
    return throttle.any_above(conn, f"{SOURCE.kind}:", SOURCE.free, now - FORGET_AFTER)


def _lock_order(key: Key) -> str:
    return key.hash  # a fixed lock order, so that two attempts cannot deadlock
