"""Background jobs of the security log: chaining, output for a collector, checks and retention."""

from datetime import datetime, timedelta
from functools import partial

import structlog

from server.base.times import from_text, to_text
from server.jobs.scheduler import Job
from server.ops.security_log import chain, queries
from server.store import key_values
from server.store.core import CoreServices

PRINTED = "security_log/printed"  # the key that holds the last entry printed for the collector
PRINTED_AT_ONCE = 500  # entries per run; the systemd units lift journald's rate limit
LARGE_LOG = 50_000  # rows, above which the log is checked daily instead of hourly
MAX_SEQ = 2**31 - 1  # an upper bound that selects every entry
log = structlog.get_logger()


async def chain_entries(services: CoreServices) -> datetime | None:
    while await services.database.write(chain.extend, services.keys, services.clock()):
        pass
    has_more = services.config.upkeep.security_log_output and await _print_entries(services)
    return services.clock() if has_more else None


async def _print_entries(services: CoreServices) -> bool:
    """Prints each chained entry at least once. Omits subjects that may name members."""
    bookmark = await services.database.read(key_values.get, PRINTED)
    # Without the last printed entry, the log was emptied or put back: all of it is printed.
    last_row = await services.database.read(queries.latest, **bookmark[0]) if bookmark else None
    last_seq = (last_row.seq or 0) if last_row else 0
    rows = await services.database.read(queries.chained, last_seq, MAX_SEQ, PRINTED_AT_ONCE)
    for row in rows:
        log.info(
            "security_log",
            installation=services.keys.installation_id,
            seq=row.seq,
            at=to_text(row.at),
            action=row.action,
            actor=row.account_id,
            about=row.about_id,
            address=row.address,
            command=row.origin == "command",
            command_line=row.subject if row.action == "command" else "",
            times=row.times,
        )
    if rows:
        new_bookmark = {"seq": rows[-1].seq, "hash": rows[-1].hash}
        await services.database.write(key_values.put, PRINTED, new_bookmark, services.clock())
    return len(rows) == PRINTED_AT_ONCE


async def check_and_expire(services: CoreServices) -> None:
    database = services.database
    keys = services.keys
    now = services.clock()
    state = await database.write(chain.lock, keys, now)
    interval = timedelta(hours=24 if state.seq - state.base > LARGE_LOG else 1)
    if state.checked and abs(now - from_text(state.checked_at)) < interval:
        return
    faults = list[chain.Range]()
    seq = state.base
    previous_hash = state.base_hash
    while seq < state.seq:
        batch_faults, seq, previous_hash = await database.read(
            chain.check_batch, keys, state, seq, previous_hash
        )
        faults += batch_faults
    await database.write(chain.record_check, keys, state, faults, now)
    days = services.config.upkeep.security_log_days
    while days and await database.write(chain.expire, keys, now, days):
        pass


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("security_log", partial(chain_entries, services), ["audit"], min_interval=2),
        Job("security_log_check", partial(check_and_expire, services)),
    ]
