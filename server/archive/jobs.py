"""Background jobs of the archive: fixity checks, disposals and the destruction of old ballots."""

from datetime import datetime, timedelta
from functools import partial

from server.archive.disposal_job import dispose_due, require_no_committee_hold
from server.archive.fixity_job import CHECK_REQUESTED_KEY, run_due_fixity_checks
from server.base.errors import Conflict
from server.base.times import VIETNAM
from server.federation.protocol.client import PeerClient, PeerUnavailable
from server.jobs.scheduler import Job
from server.secret_ballots.queries import ballots, secrets
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_session
from server.store.archive import disposals
from server.store.core import CoreServices
from server.store.database import Connection
from server.verify.recording.destruction import months_after

TERM_RULE = "archive.ballots_months"
LEFTOVER_AGE = timedelta(days=2)  # of key parts and ballots of a vote that never came to an end


async def destroy_old_ballots(services: CoreServices, client: PeerClient) -> None:
    database, now = services.database, services.clock()
    await secrets.erase_older(database, now - LEFTOVER_AGE)
    await database.write(ballots.drop_uncounted, now - LEFTOVER_AGE)
    for session_id in await database.read(_past_their_term, now):
        try:
            await require_no_committee_hold(services, client, session_id)
        except (Conflict, PeerUnavailable):
            continue
        await database.write(_destroy, session_id, now)
    await database.clear_journal()  # a long reader may have kept an earlier erasure from it


def _past_their_term(conn: Connection, now: datetime) -> list[str]:
    today = now.astimezone(VIETNAM).date()
    return [
        id_
        for id_, at in ballots.sessions(conn).items()
        if months_after(at, rules_of_session(conn, id_, today).number(TERM_RULE)) < today
    ]


def _destroy(conn: Connection, session_id: str, now: datetime) -> None:
    if not disposals.is_held(conn, session_id) and ballots.drop_session(conn, session_id):
        people.write_audit(conn, now, None, "disposal.ballots", session_id)


def jobs(services: CoreServices, client: PeerClient) -> list[Job]:
    return [
        Job("fixity_checks", partial(run_due_fixity_checks, services), [CHECK_REQUESTED_KEY]),
        Job("disposals", partial(dispose_due, services, client), ["disposal"]),
        Job("old_ballots", partial(destroy_old_ballots, services, client), [], 3600),
    ]
