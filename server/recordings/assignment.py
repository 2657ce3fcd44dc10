"""Assigns sessions to recorders evenly, through leases taken as they poll."""

import re
from collections.abc import Collection, Mapping

from server.store import leases
from server.store.database import Connection, Database

LEASE_SECONDS = 10  # seconds; a dead recorder's sessions wait so long
RENEW_MARGIN = 5  # seconds before the end
NAME = re.compile(r"[\w./-]{0,80}/[0-9a-f]{8,32}")  # the supervisor's slot id, then the instance id


async def assign_sessions(
    database: Database, running: Collection[str], recorder: str
) -> frozenset[str]:
    """Returns the sessions that this recorder must record, taking leases only when needed.

    A recording never moves while its recorder is alive. When one stops polling, the others take
    over its sessions and continue in the same folder, which all of them must be able to reach.
    """
    settled = await database.read(_current_assignment, running, recorder)
    return await database.write(_acquire_leases, running, recorder) if settled is None else settled


def fair_share(
    running: Collection[str], holders: Mapping[str, str], living: Collection[str], recorder: str
) -> list[str]:
    """Return the sessions that a recorder should record.

    They are its own, its dead predecessor's, and its share of the unassigned ones.
    """
    own = [s for s in running if _same_seat(holders.get(s, ""), recorder)]
    free = [s for s in running if s not in holders]
    recorders = {recorder, *(other for other in living if not _same_seat(other, recorder))}
    fair = -(-len(running) // len(recorders))
    return own + free[: max(0, fair - len(own))]


def _current_assignment(
    conn: Connection, running: Collection[str], recorder: str
) -> frozenset[str] | None:
    """The recorder's sessions, if no lease has to be acquired or renewed."""
    lasting = leases.holders(conn, "record/", RENEW_MARGIN)
    known = recorder in leases.holders(conn, "recorder/", RENEW_MARGIN).values()
    if known and all(f"record/{session}" in lasting for session in running):
        return frozenset(s for s in running if lasting[f"record/{s}"] == recorder)
    return None


def _acquire_leases(conn: Connection, running: Collection[str], recorder: str) -> frozenset[str]:
    seat, _, instance = recorder.rpartition("/")
    leases.acquire(conn, f"recorder/{instance}", recorder, LEASE_SECONDS)
    held = {
        name.removeprefix("record/"): holder
        for name, holder in leases.holders(conn, "record/").items()
    }
    active = leases.holders(conn, "recorder/").values()
    wanted = fair_share(sorted(running), held, list(active), recorder)
    return frozenset(
        s for s in wanted if leases.acquire(conn, f"record/{s}", recorder, LEASE_SECONDS, seat)
    )


def _same_seat(holder: str, recorder: str) -> bool:
    seat = recorder.rpartition("/")[0]
    return holder == recorder or (bool(seat) and holder.startswith(f"{seat}/"))
