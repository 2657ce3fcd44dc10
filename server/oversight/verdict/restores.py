"""What restores of either side explain in a verdict, and what the officer is told of them."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime, timedelta

from server.base.errors import Unavailable
from server.base.texts import say
from server.base.times import stamp_vi
from server.documents.reports.bundle import LOG
from server.federation.committee.inbox import load_received_package
from server.federation.committee.restores import declared_restores
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.federation.restores import Restore, own
from server.store.federation.rows import InboxRow
from server.verify.answers import Ground, Outside

SHOWN_AFTER = timedelta(days=45)  # so that the next monthly session's dossier names the restore
COUNTED_WITHIN, OFTEN = timedelta(days=365), 3


async def witnessed_hashes(services: CoreServices, row: InboxRow) -> dict[int, str]:
    """The hashes that the report's log must have, by seq.

    A restored cell continues a log from the end of its sealed report, and so corrects it. The
    entries that we had witnessed beyond that end were lost with the restore.
    """
    read, of, last = services.database.read, (row.peer_id, row.session_id), 2**31 - 1
    if returned := await read(peers.returned_reports, *of):
        restores = await read(declared_restores, row.peer_id)
        if any(one.covers(returned[0].received_at) for one in restores):
            with suppress(Unavailable):
                package = await load_received_package(services, returned[0].blob)
                last = package.files.get(LOG, b"").count(b"\n")
    return await read(peers.hashes, *of, 1, last)


async def restore_grounds(services: CoreServices, row: InboxRow) -> Outside:
    restores = await services.database.read(declared_restores, row.peer_id)
    ours = await services.database.read(own)
    return _grounds(restores, row.received_at) | _own_grounds(ours, row.received_at)


def _own_grounds(restores: Sequence[Restore], received_at: datetime) -> Outside:
    """What we witnessed of that session is lost, and its files came late through our fault."""
    times = [restore.restored_at for restore in restores if restore.covers(received_at)]
    if not times:
        return Outside()
    sentence = say("recovery.verdict.received_again", restored=stamp_vi(times[-1]))
    return Outside(intact=(Ground("info", "received_again", sentence),))


def _grounds(restores: Sequence[Restore], received_at: datetime) -> Outside:
    """The restores that concern a report received at that time, and how often there was one."""
    near = [
        one for one in restores if one.backup_at <= received_at <= one.restored_at + SHOWN_AFTER
    ]
    if not near:
        return Outside()
    last = near[-1]
    times = {"backup": stamp_vi(last.backup_at), "restored": stamp_vi(last.restored_at)}
    grounds = [Ground("info", "restored", say("recovery.verdict.restored", **times))]
    count = sum(abs(last.restored_at - one.restored_at) <= COUNTED_WITHIN for one in restores)
    if count > 1:
        sentence = say("recovery.verdict.repeated", count=count)
        grounds.append(Ground("doubt" if count >= OFTEN else "info", "restored_again", sentence))
    return Outside(intact=tuple(grounds))
