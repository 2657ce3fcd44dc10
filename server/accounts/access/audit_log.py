"""Access log of a session's dossier and recording, including review decisions.

Each access is logged before it happens. Every session has its own hash chain, like its
event log: an entry holds the hash of the previous one.
"""

import asyncio
import hashlib
import json
import time
from collections import OrderedDict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Literal
from weakref import WeakValueDictionary

from server.accounts.access import queries
from server.accounts.access.audit_models import ReaderRecord, Reading, ReadingRecord
from server.accounts.access.tables import AccessLineRow
from server.base.errors import Unavailable
from server.base.times import from_text, to_text
from server.http.call import Call
from server.store.database import Connection
from voting.signing import canonical_bytes

AccessAction = Literal[
    "looked", "read", "exported", "opened", "played", "filmed", "film", "accepted", "returned"
]
FIRST_PREV = "0" * 64
# Seconds without an access, after which the same access is logged again.
DEDUPLICATION_SECONDS = 30 * 60
READER_CHAIN_PREFIX = "by-"  # plus an account id: a reader's own chain, never a session's id
NO_ACCOUNT = ""  # in the entry for a reading by another installation
MAX_ATTEMPTS = 5  # others may write at the same time
_sittings: OrderedDict[tuple[str | None, ...], float] = OrderedDict()
_locks: WeakValueDictionary[tuple[str | None, ...], asyncio.Lock] = WeakValueDictionary()


def _nothing(_: Connection) -> bool:
    return True


async def log_access(
    call: Call,
    act: AccessAction,
    together: Callable[[Connection], bool] = _nothing,
    **more: str,
) -> bool:
    """Logs the caller's access to the session in the path.

    `together` runs in the same transaction; if it returns False, nothing is logged. `more`
    may give `about` and `purpose`. Raises Unavailable if the entry cannot be written.
    """

    def write(conn: Connection) -> bool:
        if not together(conn):
            return False
        _append(conn, call, call.path["session_id"], act, more)
        return True

    return await _write_with_retry(call, write)


async def log_cross_session_access(
    call: Call, act: Literal["searched", "tabled", "opinion"], about: str, shown: Iterable[str] = ()
) -> None:
    """Logs a search, a spreadsheet export that spans sessions, or the reading of an opinion.

    The entry goes into the reader's own access log and, without `about`, into that of each session
    in `shown`. Raises Unavailable if it cannot be written.
    """

    def write(conn: Connection) -> bool:
        own_chain = f"{READER_CHAIN_PREFIX}{call.principal.account_id}"
        _append(conn, call, own_chain, act, {"about": about})
        for session_id in sorted(shown):
            _append(conn, call, session_id, act, {})
        return True

    await _write_with_retry(call, write)


def _append(conn: Connection, call: Call, chain: str, act: str, more: Mapping[str, str]) -> None:
    last = queries.last_entry(conn, chain)
    account_id = NO_ACCOUNT if call.principal.kind == "peer" else call.account_id
    seq, prev = (last.seq + 1, last.hash) if last else (1, FIRST_PREV)
    record = {
        "time": to_text(call.now),
        "account": account_id,
        "name": queries.name_of(conn, account_id),
        "act": act,
        **more,
    }
    line = AccessLineRow(
        session_id=chain,
        seq=seq,
        prev=prev,
        hash="",
        body=canonical_bytes(record).decode(),
        at=call.now,
    )
    queries.put(conn, replace(line, hash=_hash(line)))


async def _write_with_retry(call: Call, write: Callable[[Connection], bool]) -> bool:
    for _ in range(MAX_ATTEMPTS):
        try:
            return await call.services.database.write(write)
        except queries.AccessEntryConflict:
            continue
    raise Unavailable("access_not_recorded")


async def log_access_once(call: Call, act: AccessAction, **more: str) -> None:
    """Logs an access once per stretch of activity, since players request hundreds of files."""
    this_instance = call.services.config.instance
    key = (this_instance, call.path["session_id"], call.principal.sign_in_id, act, *more.values())
    now = time.monotonic()
    async with _locks.setdefault(key, asyncio.Lock()):  # the first requests are concurrent
        if now - _sittings.get(key, -DEDUPLICATION_SECONDS) >= DEDUPLICATION_SECONDS:
            await log_access(call, act, _nothing, **more)
        _sittings[key] = now
    _sittings.move_to_end(key)
    while len(_sittings) > 5000:
        _sittings.popitem(last=False)


def _hash(line: AccessLineRow) -> str:
    covered_fields = {
        "session_id": line.session_id,
        "seq": line.seq,
        "prev": line.prev,
        "body": line.body,
    }
    return hashlib.sha256(canonical_bytes(covered_fields)).hexdigest()


def build_access_log(rows: Sequence[AccessLineRow]) -> ReadingRecord:
    """Returns a session's access log for display."""
    record = build_reader_log(rows)
    return ReadingRecord(lines=record.lines, intact=record.intact)


def build_reader_log(rows: Sequence[AccessLineRow]) -> ReaderRecord:
    """Returns a chain's entries with their search words, and whether the chain is intact."""
    prev = FIRST_PREV
    intact = True
    lines = []
    for seq, row in enumerate(rows, 1):
        intact = intact and (row.seq, row.prev, row.hash) == (seq, prev, _hash(row))
        prev = row.hash
        record = json.loads(row.body)
        at: datetime = from_text(record["time"])
        optional_fields = {name: record[name] for name in ("about", "purpose") if name in record}
        lines.append(Reading(at=at, name=record["name"], act=record["act"], **optional_fields))
    return ReaderRecord(lines=lines, intact=intact)
