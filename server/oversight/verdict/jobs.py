"""Background jobs that compute verdicts, verify received documents and renew time stamps."""

from datetime import datetime, timedelta
from functools import partial

from server.documents.issuing.queries import issuing
from server.documents.issuing.record import sha256_of
from server.documents.issuing.signing import renew_timestamp
from server.federation.committee.document_check import verify_received_document
from server.jobs.scheduler import Job
from server.oversight.verdict.stored import VerdictChecker
from server.store.accounts import accounts
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation.verdicts import STALE

RETRY_DELAY = timedelta(days=1)


async def recheck_next_document(services: CoreServices) -> datetime | None:
    """Verifies one received document, or renews the time stamp of one of ours.

    Each takes a second of CPU time, so the job handles one and is due again at once.
    """
    now = services.clock()
    row = await services.database.read(issuing.next_due_for_check, now)
    if row is None:
        return None
    # Postponed first, so that one that fails holds up no others.
    await services.database.write(issuing.put, row, {"look_at": now + RETRY_DELAY})
    if row.peer_id != issuing.OURS:
        await verify_received_document(services, row)
    elif not await renew_timestamp(services, row):
        await services.database.write(_notify_administrators, services.clock())
    return now


def _notify_administrators(conn: Connection, now: datetime) -> None:
    notice = {"code": "stamps_ending", "params": {}, "created_at": now}
    ids = {
        sha256_of(f"stamps/{id_}".encode())[:40]: id_ for id_ in accounts.administrator_ids(conn)
    }
    notices = [{"id": key, "account_id": admin, **notice} for key, admin in ids.items()]
    issuing.replace_notices(conn, list(ids), notices)


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("document_checks", partial(recheck_next_document, services), ["issued_document"]),
        Job(
            "verdicts",
            VerdictChecker(services).run,
            woken_by=["inbox", STALE],
            max_interval=300,
            min_interval=0.02,
            shared=True,
        ),
    ]
