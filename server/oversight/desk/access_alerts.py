"""HTTP handlers that report last month's unusual access and searches.

Unusual access is shown to the administrators of both cell and committee.
"""

import asyncio
import json
from contextlib import suppress
from datetime import timedelta

from server.accounts.access import queries as access_log
from server.accounts.access.anomalies import (
    AccessEntry,
    AccessThresholds,
    UnusualAccess,
    find_unusual_access,
)
from server.accounts.access.audit_log import READER_CHAIN_PREFIX, build_reader_log
from server.accounts.access.audit_models import ReaderRecord, UnusualReading, UnusualReadings
from server.federation.outbox import address
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.http.call import Call
from server.store.accounts.rulings import rules_on
from server.store.database import Connection
from server.store.federation import peers as store
from server.store.tables.federation import PeerRow

COMMITTEE_TIMEOUT = 10.0  # seconds that the page waits for the slowest committee
REVIEW_PERIOD = timedelta(days=30)


async def list_unusual_access(call: Call) -> UnusualReadings:
    """Lists unusual access to dossiers here and, for a cell, to its dossiers at committees."""
    alerts, limits = await call.services.database.read(_load_unusual_access, call)
    committees = await call.services.database.read(store.committees)
    async with PeerClient(call.services.keys, call.services.clock) as client:
        answers = await asyncio.gather(*(_ask(client, peer) for peer in committees))
    silent = [row.name for row, answer in zip(committees, answers, strict=True) if answer is None]
    remote = next(filter(None, answers), None)
    if remote:
        combined = [alert for answer in answers if answer for alert in answer.found]
        remote = remote.model_copy(update={"found": combined})
    return _unusual_access_view(alerts, limits).model_copy(
        update={"has_committee": bool(committees), "committee": remote, "silent": silent}
    )


async def _ask(client: PeerClient, committee: PeerRow) -> UnusualReadings | None:
    """Fetches a committee's list of unusual access. Returns None if it does not answer."""
    with suppress(PeerUnavailable, PeerRefused, TimeoutError):
        async with asyncio.timeout(COMMITTEE_TIMEOUT):
            return await client.get(address(committee), "/api/peer/readings", UnusualReadings)
    return None


async def peer_unusual_access(call: Call) -> UnusualReadings:
    """Tells a peer about unusual access to the sessions that it reported."""
    alerts, limits = await call.services.database.read(_load_unusual_access, call)
    ids = await call.services.database.read(access_log.reported_by, call.peer_id)
    return _unusual_access_view([alert for alert in alerts if alert.sessions & ids], limits)


async def list_searches(call: Call) -> ReaderRecord:
    """Lists the last 30 days' searches and spreadsheet exports, including empty ones."""

    def read(conn: Connection) -> ReaderRecord:
        since = call.now - REVIEW_PERIOD
        chains = {row.session_id for row in access_log.entries_since(conn, since)}
        records = [
            build_reader_log(access_log.list_entries(conn, chain))
            for chain in chains
            if chain.startswith(READER_CHAIN_PREFIX)
        ]
        lines = [line for record in records for line in record.lines if line.at >= since]
        return ReaderRecord(
            lines=sorted(lines, key=lambda line: line.at),
            intact=all(record.intact for record in records),
        )

    return await call.services.database.read(read)


def _load_unusual_access(
    conn: Connection, call: Call
) -> tuple[list[UnusualAccess], AccessThresholds]:
    rules = rules_on(conn, call.actor.today)
    limits = AccessThresholds(
        rules.number("reading.many_dossiers"),
        rules.number("reading.many_minutes"),
        rules.number("reading.night_from"),
        rules.number("reading.night_to"),
    )
    accesses = []
    for row in access_log.entries_since(conn, call.now - REVIEW_PERIOD):
        record = json.loads(row.body)
        if row.at and not row.session_id.startswith(READER_CHAIN_PREFIX):
            who = (record["account"], record["name"])
            glance = record["act"] == "searched"
            accesses.append(AccessEntry(row.at, *who, row.session_id, glance))
    return find_unusual_access(accesses, limits), limits


def _unusual_access_view(alerts: list[UnusualAccess], limits: AccessThresholds) -> UnusualReadings:
    return UnusualReadings(
        found=[
            UnusualReading(
                kind=row.kind, name=row.name, first=row.first, last=row.last, dossiers=row.dossiers
            )
            for row in alerts
        ],
        many=limits.many,
        minutes=limits.minutes,
        night_from=limits.night_from,
        night_to=limits.night_to,
    )
