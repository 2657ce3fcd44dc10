"""The security log's hash chain: extending it, checking it and deleting its expired start.

Rows are chained after their commit, so writers share no lock. The hashes and the stored state
are keyed with the master key, which is not in the database. A fault is itself logged as an entry.
"""

import json
from collections.abc import Iterable, Iterator
from dataclasses import asdict, dataclass, replace
from datetime import datetime, timedelta

from server.accounts.access.audit_log import FIRST_PREV
from server.base.keys import Keyring
from server.base.texts import say
from server.base.times import from_text, to_text
from server.ops.security_log import queries
from server.store import key_values
from server.store.accounts.security_log import write_audit
from server.store.archive import gate
from server.store.database import Connection
from server.store.tables.accounts import AuditRow

STATE = "security_log/chain"
# The actions of the entries that this module logs.
FAULT = "log.fault"
RESTORED = "log.restored"
EXPIRED = "log.expire"
BATCH = 1000  # rows in one transaction
MAX_NEW_FAULTS = 20  # that one check logs
ALARM_LASTS = timedelta(days=7)
Range = tuple[int, int]  # the first and the last position


@dataclass(frozen=True, slots=True)
class Chain:
    started: str
    seq: int = 0
    head: str = FIRST_PREV
    expired: int = 0  # the last row that retention deleted
    base: int = 0  # the last row that cannot be checked: it has expired, or its key is lost
    base_hash: str = FIRST_PREV
    checked: int = 0
    checked_at: str = ""


def row_hash(keys: Keyring, row: AuditRow, seq: int, prev: str) -> str:
    event_fields = to_text(row.at), row.action, row.subject, row.times
    actor_fields = row.account_id, row.about_id, row.address, row.origin
    return keys.mac("security-log", json.dumps([seq, prev, *event_fields, *actor_fields]).encode())


def _state_mac(keys: Keyring, fields: object) -> str:
    return keys.mac("security-log-state", json.dumps(fields, sort_keys=True).encode())


def save(conn: Connection, keys: Keyring, chain: Chain, now: datetime) -> None:
    fields = asdict(chain)
    key_values.put(conn, STATE, {"chain": fields, "mac": _state_mac(keys, fields)}, now)


def load(conn: Connection, keys: Keyring) -> Chain | None:
    """Returns the stored state, unless it is missing or forged."""
    entry = key_values.get(conn, STATE)
    value = entry[0] if entry else None
    if isinstance(value, dict) and value.get("mac") == _state_mac(keys, value.get("chain")):
        return Chain(**value["chain"])
    return None


def lock(conn: Connection, keys: Keyring, now: datetime) -> Chain:
    """Locks and returns the state. A state that does not fit the rows is logged and replaced."""
    stored_state = queries.lock_value(conn, STATE, now)
    chain = load(conn, keys)
    end_rows = queries.ends(conn)
    if chain and all(chain.expired < (row.seq or 0) <= chain.seq for row in end_rows):
        return chain
    if stored_state or end_rows:
        write_audit(conn, now, None, FAULT, say("security_log.fault.state"))
    return restart(conn, keys, now)


def restart(conn: Connection, keys: Keyring, now: datetime) -> Chain:
    """Continues the chain after its last row. The rows up to there are no longer checked."""
    chain = Chain(to_text(now))
    if ends := queries.ends(conn):
        first_row, last_row = ends
        first_seq = first_row.seq or 0
        seq = last_row.seq or 0
        head = last_row.hash or FIRST_PREV
        chain = Chain(chain.started, seq, head, expired=first_seq - 1, base=seq, base_hash=head)
    save(conn, keys, chain, now)
    return chain


def extend(conn: Connection, keys: Keyring, now: datetime) -> bool:
    """Chains one batch of rows. Returns whether there may be more."""
    chain = lock(conn, keys, now)
    head = chain.head
    hashes = []
    for seq, row in enumerate(queries.lock_unchained(conn, now, BATCH), chain.seq + 1):
        head = row_hash(keys, row, seq, head)
        hashes.append({"row": row.n, "seq": seq, "hash": head})
    if hashes:
        queries.set_hashes(conn, hashes)
        save(conn, keys, replace(chain, seq=chain.seq + len(hashes), head=head), now)
    return len(hashes) == BATCH


def broken(keys: Keyring, rows: Iterable[AuditRow], seq: int, prev: str) -> Iterator[Range]:
    """Yields each changed row after `seq`, and each gap together with the row that follows it."""
    for row in rows:
        if (row.seq, row.hash) != (seq + 1, row_hash(keys, row, seq + 1, prev)):
            yield seq + 1, row.seq or 0
        seq = row.seq or 0
        prev = row.hash or ""


def check_batch(
    conn: Connection, keys: Keyring, chain: Chain, seq: int, prev: str
) -> tuple[list[Range], int, str]:
    """Checks one batch after `seq`. Returns its faults, and the position and hash it reached."""
    if not (rows := queries.chained(conn, seq, chain.seq, BATCH)):
        return [(seq + 1, chain.seq + 1)], chain.seq, chain.head
    return list(broken(keys, rows, seq, prev)), rows[-1].seq or 0, rows[-1].hash or ""


def record_check(
    conn: Connection, keys: Keyring, checked_chain: Chain, faults: Iterable[Range], now: datetime
) -> None:
    chain = lock(conn, keys, now)
    if chain.base != checked_chain.base:
        return  # another worker deleted expired rows meanwhile
    for first, last in _merge_ranges(faults):
        log_once(conn, FAULT, say("security_log.fault.rows", first=first, last=last), now)
    save(conn, keys, replace(chain, checked=checked_chain.seq, checked_at=to_text(now)), now)


def _merge_ranges(faults: Iterable[Range]) -> list[Range]:
    """Joins adjacent ranges. If too many remain, returns one range that spans them all."""
    ranges: list[Range] = []
    previous_last = None
    for first, last in faults:
        if previous_last == first - 1:
            first, _ = ranges.pop()
        ranges.append((first, last))
        previous_last = last
    if len(ranges) > MAX_NEW_FAULTS:
        overall_first, _ = ranges[0]
        _, overall_last = ranges[-1]
        return [(overall_first, overall_last)]
    return ranges


def log_once(conn: Connection, action: str, subject: str, now: datetime) -> bool:
    """Logs a finding unless the log has it. Returns whether its entry is already chained."""
    if entry := queries.latest(conn, action=action, subject=subject):
        return entry.seq is not None
    write_audit(conn, now, None, action, subject)
    return False


def has_recent_fault(conn: Connection, now: datetime) -> bool:
    fault = queries.latest(conn, action=FAULT)
    return fault is not None and now - fault.at < ALARM_LASTS


def expire(conn: Connection, keys: Keyring, now: datetime, days: int) -> bool:
    """Deletes one batch from the chain's start. Returns whether there may be more.

    Rows older than the chain count from its start. A row that was changed, or is dated in the
    future, goes only with a later row that has expired.
    """
    chain = lock(conn, keys, now)
    cutoff = (now - timedelta(days=days)).replace(hour=0, minute=0, second=0, microsecond=0)
    if from_text(chain.started) >= cutoff or gate.reasons(conn):
        return False
    last_row = _last_expired_row(conn, keys, chain, cutoff, now)
    if last_row is None:
        return False
    seq = last_row.seq or 0
    queries.delete_through(conn, seq)
    subject = say("security_log.expired", first=chain.expired + 1, last=seq, days=days)
    write_audit(conn, now, None, EXPIRED, subject)
    if seq > chain.base:
        chain = replace(chain, base=seq, base_hash=last_row.hash or "")
    save(conn, keys, replace(chain, expired=seq), now)
    return True


def _last_expired_row(
    conn: Connection, keys: Keyring, chain: Chain, cutoff: datetime, now: datetime
) -> AuditRow | None:
    """Returns the last genuine row before `cutoff` in the first batch that has one.

    The search ends at the first genuine row that has not expired and is not dated in the future.
    """
    expired_row = None
    seq = chain.expired
    prev = chain.base_hash
    while expired_row is None and (rows := queries.chained(conn, seq, chain.checked, BATCH)):
        for row in rows:
            seq = row.seq or 0
            is_genuine = seq <= chain.base or row.hash == row_hash(keys, row, seq, prev)
            prev = row.hash or ""
            if is_genuine and row.at < cutoff:
                expired_row = row
            elif is_genuine and row.at <= now + gate.LARGE_JUMP:
                return expired_row
    return expired_row
