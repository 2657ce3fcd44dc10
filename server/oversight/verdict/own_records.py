"""Checks the committee's own records of a session for damage, and reports it in the verdict."""

from server.base.keys import Keyring
from server.base.times import stamp_vi
from server.federation.committee.access_heads import load_access_log
from server.federation.committee.decisions import (
    record_fault,
    signed_decision,
    with_signed_decision,
)
from server.federation.committee.index_seals import has_unsealed_index
from server.federation.queries import own_records
from server.oversight.desk.index_check import check_index
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.oversight import InboxRow
from server.verify.answers import Outside, ground
from server.verify.catalogue import phrase


async def check_own_records(services: CoreServices, row: InboxRow) -> bool:
    """Checks and repairs a session's search index and officer's decision. True if intact."""
    database = services.database
    repaired = await check_index(services, row.session_id)
    verified = await with_signed_decision(services, row)
    if not (await database.read(load_access_log, row.session_id)).intact:
        await database.write(record_fault, row, "access", services.clock())
    return not repaired and verified is row


async def repair_own_records(services: CoreServices, row: InboxRow) -> None:
    """Like `check_own_records`, but derives the index again only if a seal does not match."""
    if not await services.database.read(_match_their_seals, services.keys, row):
        await check_own_records(services, row)


def _match_their_seals(conn: Connection, keys: Keyring, row: InboxRow) -> bool:
    if has_unsealed_index(conn, keys, row):
        return False
    decision = signed_decision(conn, keys, row)
    if decision is None or not decision.is_in(row):
        return False
    return load_access_log(conn, row.session_id).intact


async def own_record_grounds(services: CoreServices, row: InboxRow) -> Outside:
    await repair_own_records(services, row)
    read = services.database.read
    blame = phrase("committee_database.not_the_cell")
    grounds = [
        ground(f"committee_database.own_{part}", at=stamp_vi(at), blame=blame)
        for part, at in (await read(own_records.faults, row.session_id)).items()
    ]
    if row.state != "received" and await read(signed_decision, services.keys, row) is None:
        grounds.append(ground("committee_database.own_unsigned"))
    return Outside(grounds=grounds)
