"""Tells a peer which records the committee holds and which changed, so that it can copy them."""

import secrets
from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import cache

from server.federation.protocol.comparison import PAGE, ComparisonAnswer, ComparisonRequest
from server.federation.protocol.reviews import ReviewListed, ReviewsAsked, ReviewsListed
from server.federation.replication import Replica, Scope, inventory
from server.http.call import Call
from server.store import comparisons as store
from server.store.database import Connection
from server.store.federation import peer_keys, peers, subjects


async def answer_comparison(
    call: Call[ComparisonRequest], replicas: Sequence[Replica]
) -> ComparisonAnswer:
    """Tells a peer which records we hold, for the sessions or ids that it names or that changed.

    Writes nothing to the database if there are none.
    """
    database = call.services.database
    request = call.body
    peer_id = call.peer_id

    def restart(conn: Connection) -> int:
        for shared in {replica.subjects for replica in replicas if replica.fetch}:
            store.mark_all(conn, peer_id, shared.above(peer_id))
        peer_keys.mark_key_delivered(conn, peer_id, "")  # a restored peer may have lost a rotation
        first = 1 + secrets.randbits(48)
        store.put_progress(conn, peer_id, store.Progress(first), call.now)
        return first

    def list_held(conn: Connection, wanted: Collection[str]) -> dict[str, dict[str, list[str]]]:
        of_peer = cache(lambda shared: subjects.among(conn, shared.above(peer_id), wanted))
        scopes = {
            replica: Scope(call.services, peer_id, of_peer(replica.subjects))
            for replica in replicas
        }
        return {
            replica.name: inventory(replica.above(conn, scope)) if scope.subjects else {}
            for replica, scope in scopes.items()
        }

    sequence = request.sequence or await database.write(restart)
    progress = await database.read(store.progress, peer_id)
    # Our sequence number is one ahead if the last response was lost.
    if progress is None or progress.sequence - sequence not in (0, 1):
        return ComparisonAnswer(sequence=0)
    if request.compared:
        await database.write(store.forget_changes, peer_id, request.compared)
    page: list[str] = []
    if request.archive:
        created = {replica.subjects for replica in replicas if replica.subjects.created_above}
        queries = [shared.above(peer_id) for shared in created]
        page = await database.read(subjects.page_after, queries, progress.cursor, PAGE)
        progress = progress.after(page, PAGE)
    changed = await database.read(store.changed, peer_id, PAGE)
    if not (wanted := {*request.subjects, *changed, *page}):
        return ComparisonAnswer(sequence=sequence)
    progress = replace(progress, sequence=sequence + 1)
    await database.write(store.put_progress, peer_id, progress, call.now)
    held = await database.read(list_held, wanted)
    return ComparisonAnswer(sequence=sequence + 1, changed=changed, page=page, held=held)


async def list_reviews(call: Call[ReviewsAsked]) -> ReviewsListed:
    sender = call.peer_id
    rows = await call.services.database.read(peers.inbox_rows, sender, call.body.sessions)
    return ReviewsListed(reports=[ReviewListed.from_row(row) for row in rows])
