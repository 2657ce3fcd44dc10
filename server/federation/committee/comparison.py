"""Tells a peer which records the committee holds and which changed, so that it can copy them."""

import secrets
from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import cache

from server.federation.protocol.comparison import PAGE, ComparisonAnswer, ComparisonRequest
from server.federation.replication import Replica, Scope, inventory
from server.http.call import Call
from server.store import comparisons as store
from server.store.database import Connection
from server.store.federation import peer_keys, subjects

SEQUENCE_BITS = 48  # of the random number at which a new sequence starts


async def answer_comparison(
    call: Call[ComparisonRequest], replicas: Sequence[Replica]
) -> ComparisonAnswer:
    """Tells a peer which records we hold, for the sessions or ids that it names or that changed.

    Writes nothing to the database if there are none.
    """
    database = call.services.database
    request = call.body
    peer_id = call.peer_id

    sequence = request.sequence or await database.write(_restart, call, replicas)
    progress = await database.read(store.progress, peer_id)
    # Our sequence number is one ahead if the last response was lost.
    if progress is None or progress.sequence - sequence not in (0, 1):
        return ComparisonAnswer(sequence=0)  # tells the peer to compare everything again
    if request.compared:
        await database.write(store.forget_changes, peer_id, request.compared)
    page: list[str] = []
    if request.archive:
        sources = {replica.subjects for replica in replicas if replica.subjects.created_above}
        queries = [source.above(peer_id) for source in sources]
        page = await database.read(subjects.page_after, queries, progress.cursor, PAGE)
        progress = progress.after(page, PAGE)
    changes = await database.read(store.changed, peer_id, PAGE)
    compared_subjects = {*request.subjects, *changes, *page}
    if not compared_subjects:
        return ComparisonAnswer(sequence=sequence)
    progress = replace(progress, sequence=sequence + 1)
    await database.write(store.put_progress, peer_id, progress, call.now)
    inventories = await database.read(_list_records, call, replicas, compared_subjects)
    return ComparisonAnswer(sequence=sequence + 1, changed=changes, page=page, held=inventories)


def _restart(conn: Connection, call: Call[ComparisonRequest], replicas: Sequence[Replica]) -> int:
    """Marks the records that the peer can fetch as changed, and returns a new sequence number."""
    peer_id = call.peer_id
    for source in {replica.subjects for replica in replicas if replica.fetch}:
        store.mark_all(conn, peer_id, source.above(peer_id))
    peer_keys.mark_key_delivered(conn, peer_id, "")  # a restored peer may have lost a rotation
    sequence = 1 + secrets.randbits(SEQUENCE_BITS)  # never 0, which stands for a restart
    store.put_progress(conn, peer_id, store.Progress(sequence), call.now)
    return sequence


def _list_records(
    conn: Connection,
    call: Call[ComparisonRequest],
    replicas: Sequence[Replica],
    compared_subjects: Collection[str],
) -> dict[str, dict[str, list[str]]]:
    """Lists the records that we hold for the peer, by kind of record and then by subject."""
    peer_id = call.peer_id
    peer_subjects_of = cache(
        lambda source: subjects.among(conn, source.above(peer_id), compared_subjects)
    )
    scopes = {
        replica: Scope(call.services, peer_id, peer_subjects_of(replica.subjects))
        for replica in replicas
    }
    return {
        replica.name: inventory(replica.above(conn, scope)) if scope.subjects else {}
        for replica, scope in scopes.items()
    }
