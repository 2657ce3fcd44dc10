"""Brute-force throttling per client address, and per address and account.

A person who is signed in is never locked out. An attempt is counted before it is
checked, so that parallel guesses cannot slip through.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from server.base.errors import TooMany
from server.base.keys import Keyring
from server.store.accounts import throttle
from server.store.database import Connection

FORGET_AFTER = timedelta(hours=1)
LONGEST = timedelta(minutes=15)


@dataclass(frozen=True, slots=True)
class Limit:
    """`free` failures cost nothing; each further one blocks for `first`, doubled every time."""

    kind: str
    free: int
    first: timedelta
    text: str = "too_many_tries"  # who erred: the person, or somebody they cannot answer for


# Thirty members behind one commune office's address must be able to mistype now and then.
SOURCE = Limit("source", 60, timedelta(seconds=30), "too_many_from_network")
SOURCE_ACCOUNT = Limit("source-account", 5, timedelta(seconds=10))
# One account, from anywhere, while signing in.
FACTOR = Limit("factor", 20, timedelta(seconds=30), "too_many_codes")
SIGN_IN = Limit("sign-in", 5, timedelta(seconds=10))  # one browser that is signed in
LINK = Limit("link", 10, timedelta(seconds=30), "too_many_from_network")


@dataclass(frozen=True, slots=True)
class Key:
    limit: Limit
    hash: str


def key(keys: Keyring, limit: Limit, *parts: str) -> Key:
    return Key(limit, f"{limit.kind}:{keys.mac('throttle', chr(0).join(parts).encode())}"[:80])


def count_attempt(conn: Connection, among: list[Key], now: datetime) -> None:
    """Counts one try against every key. Raises TooMany, counting nothing, while one is blocked."""
    rows = [(one, throttle.lock_row(conn, one.hash, now)) for one in sorted(among, key=_hash)]
    blocked = [(row.blocked_until, one.limit) for one, row in rows if row.blocked_until]
    until, longest = max(blocked, key=lambda each: each[0], default=(now, SOURCE))
    if until > now:
        wait = max(1, round((until - now).total_seconds()))
        raise TooMany("too_many_tries", retry_after=wait).with_message(longest.text)
    for one, row in rows:
        count = 1 if now - row.last_at > FORGET_AFTER else row.failures + 1
        over = count - one.limit.free
        again = now + min(LONGEST, one.limit.first * 2 ** min(over, 10)) if over > 0 else None
        throttle.record(conn, one.hash, count, now, again)


def record_success(conn: Connection, among: list[Key], now: datetime) -> None:
    """Resets the keys after a success. An address only gets this one attempt refunded."""
    for one in sorted(among, key=_hash):
        throttle.lock_row(conn, one.hash, now)
    throttle.forget(conn, [k.hash for k in among if k.limit is not SOURCE])
    throttle.refund_attempt(conn, [k.hash for k in among if k.limit is SOURCE])
    throttle.forget_older(conn, now - FORGET_AFTER)


def is_any_address_throttled(conn: Connection, now: datetime) -> bool:
    """Whether people behind one address have had to wait for each other within the last hour."""
    return throttle.any_above(conn, f"{SOURCE.kind}:", SOURCE.free, now - FORGET_AFTER)


def _hash(one: Key) -> str:
    return one.hash  # a fixed lock order, so that two attempts cannot deadlock
