"""Verdict notes about restores from backup at the cell or the committee."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime, timedelta

from server.base.errors import Unavailable
from server.base.times import stamp_vi
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.federation.committee.restores import declared_restores
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.federation.restores import Restore, own
from server.store.tables.oversight import InboxRow
from server.verify.answers import Outside, ground

SHOWN_AFTER = timedelta(days=45)  # so that the next monthly session's dossier names the restore
COUNTED_WITHIN = timedelta(days=365)
OFTEN = 3


async def countersigned_hashes(services: CoreServices, row: InboxRow) -> dict[int, str]:
    """Returns the countersigned hashes that the report's log must contain, by seq.

    A restored cell continues a log from the end of its sealed report, and so corrects it. The
    entries that we had countersigned beyond that end were lost with the restore.
    """
    read = services.database.read
    key = (row.peer_id, row.session_id)
    last = 2**31 - 1
    if returned := await read(peers.returned_reports, *key):
        restores = await read(declared_restores, row.peer_id)
        if any(restore.covers(returned[0].received_at) for restore in restores):
            with suppress(Unavailable):
                package = await load_received_package(services, returned[0].blob)
                last = package.files.get(LOG, b"").count(b"\n")
    return await read(peers.hashes, *key, 1, last)


async def restore_grounds(services: CoreServices, row: InboxRow) -> Outside:
    restores, own_restores = await services.database.read(
        lambda conn: (declared_restores(conn, row.peer_id), own(conn))
    )
    return _grounds(restores, row.received_at) | _own_grounds(own_restores, row.received_at)


def _own_grounds(restores: Sequence[Restore], received_at: datetime) -> Outside:
    """Notes in the verdict that a report arrived late because the committee restored a backup."""
    times = [restore.restored_at for restore in restores if restore.covers(received_at)]
    if not times:
        return Outside()
    note = ground("committee_database.received_again", restored=stamp_vi(times[-1]))
    return Outside(grounds=[note])


def _grounds(restores: Sequence[Restore], received_at: datetime) -> Outside:
    """Notes that the cell restored a backup near the report's arrival; warns if it does often."""
    near = [
        row for row in restores if row.backup_at <= received_at <= row.restored_at + SHOWN_AFTER
    ]
    if not near:
        return Outside()
    last = near[-1]
    grounds = [
        ground(
            "committee_database.restored",
            backup=stamp_vi(last.backup_at),
            restored=stamp_vi(last.restored_at),
        )
    ]
    count = sum(abs(last.restored_at - row.restored_at) <= COUNTED_WITHIN for row in restores)
    if count > 1:
        key = "restored_often" if count >= OFTEN else "restored_again"
        grounds.append(ground(f"committee_database.{key}", count=count))
    return Outside(grounds=grounds)
