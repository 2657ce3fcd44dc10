"""Finds the records that we or a committee above lack, and queues them to be copied.

A round covers only the sessions and other subjects that changed on either side and, as a safety
net, one page of the older ones at intervals. Everything is compared after a pairing, an upgrade or
a restore.
"""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache
from typing import Any

import structlog

from server.federation.outbox import Kind, Message, Peer
from server.federation.protocol.comparison import PAGE, PATH, ComparisonAnswer, ComparisonRequest
from server.federation.replication import Inventory, Link, Replica, Scope, inventory, queue
from server.store import comparisons as store
from server.store.comparisons import Progress
from server.store.database import Connection
from server.store.federation import outbox, peers, subjects

POLL_INTERVAL = timedelta(seconds=10)
ARCHIVE_INTERVAL = timedelta(minutes=15)  # between two pages of the archive
log = structlog.get_logger()


class Comparison:
    """Compares our records with each committee's, and queues the missing ones to be copied.

    A kind of record marked `prerequisite` is copied before the kinds listed after it.
    """

    def __init__(self, replicas: Sequence[Replica], link_to: Callable[[Peer], Link]) -> None:
        self.replicas = replicas
        self.link_to = link_to
        self._to_acknowledge: dict[str, dict[str, int]] = {}  # by peer: its changes, compared
        self._archive_compared_at: dict[str, datetime] = {}  # by peer

    def kinds(self) -> list[Kind[Any]]:
        """Returns two outbox tasks that compare records with committees: periodic and on change."""
        changes = Kind("changes", self._changes, self._compare, receivers=peers.committees_above)
        poll_messages = [Message("", None)]
        poll = replace(
            changes, name="comparison", pending=lambda *_: poll_messages, every=POLL_INTERVAL
        )
        return [poll, changes]

    def _changes(self, conn: Connection, peer: Peer) -> Sequence[Message[None]]:
        pending_changes = self._to_acknowledge.get(peer.id) or store.changed(conn, peer.id, 1)
        return [Message("", None)] if pending_changes else []

    async def _compare(self, peer: Peer, _: None) -> None:
        link = self.link_to(peer)
        database = link.services.database
        progress = await database.read(store.progress, peer.id)
        if progress is None or not await self._compare_page(link, progress):
            log.info("comparing_everything", peer=peer.id)
            await self._compare_page(link, await database.write(self._restart, link))

    def _restart(self, conn: Connection, link: Link) -> Progress:
        for subject_source in {replica.subjects for replica in self.replicas}:
            store.mark_all(conn, link.peer.id, subject_source.below(link.peer.id))
        return store.restart(conn, link.peer.id, link.services.clock())

    async def _compare_page(self, link: Link, progress: Progress) -> bool:
        """Compares a batch of changed records, and at intervals older ones, with the committee.

        Returns False if either side was restored from a backup.
        """
        database = link.services.database
        peer_id = link.peer.id
        local_changes = await database.read(store.changed, peer_id, PAGE)
        page = list[str]()
        if archive_is_due := self._is_archive_due(link):
            sources = {replica.subjects for replica in self.replicas}
            queries = [source.below(peer_id) for source in sources]
            page = await database.read(subjects.page_after, queries, progress.cursor, PAGE)
            progress = progress.after(page, PAGE)
        request = ComparisonRequest(
            sequence=progress.sequence,
            subjects=list(dict.fromkeys([*local_changes, *page])),
            compared=self._to_acknowledge.pop(peer_id, {}),
            archive=archive_is_due,
        )
        answer = await link.post(PATH, request, ComparisonAnswer)
        if not answer.sequence:  # the committee answers 0 if its sequence does not match ours
            return False
        if compared_subjects := [*answer.changed, *request.subjects, *answer.page]:
            remote_inventories = {
                name: {subject: listing.get(subject, ()) for subject in compared_subjects}
                for name, listing in answer.held.items()
            }
            await self._queue(link, remote_inventories, local_changes)
        if archive_is_due or answer.sequence != progress.sequence:
            progress = replace(progress, sequence=answer.sequence)
            await database.write(store.put_progress, peer_id, progress, link.services.clock())
        if archive_is_due:
            self._archive_compared_at[peer_id] = link.services.clock()
        self._to_acknowledge[peer_id] = answer.changed
        return True

    async def _queue(
        self, link: Link, remote: Mapping[str, Inventory], changed: Mapping[str, int]
    ) -> None:
        """Queues a copy of each record that either side lacks, and clears our change flags."""
        peer_id = link.peer.id

        def write(conn: Connection) -> None:
            named_subjects = {subject for listing in remote.values() for subject in listing}
            own_subjects_of = cache(
                lambda source: subjects.among(conn, source.below(peer_id), named_subjects)
            )
            blocked_subjects = set[str]()  # those that still lack a prerequisite
            for replica in self._replicas_for(conn, link.peer):
                if remote_inventory := remote.get(replica.name):
                    own_subjects = own_subjects_of(replica.subjects)
                    _queue_differences(
                        conn, link, replica, remote_inventory, own_subjects, blocked_subjects
                    )
            store.forget_changes(conn, peer_id, changed)

        await link.services.database.write(write)

    def _replicas_for(self, conn: Connection, peer: Peer) -> list[Replica]:
        is_receiver = cache(lambda receivers: peer.id in {row.id for row in receivers(conn)})
        return [replica for replica in self.replicas if is_receiver(replica.receivers)]

    def _is_archive_due(self, link: Link) -> bool:
        last = self._archive_compared_at.get(link.peer.id)
        return last is None or not last <= link.services.clock() < last + ARCHIVE_INTERVAL


def _queue_differences(
    conn: Connection,
    link: Link,
    replica: Replica,
    remote_inventory: Inventory,
    own_subjects: Collection[str],
    blocked_subjects: set[str],
) -> None:
    """Queues the copies of one kind of record, except for the blocked subjects.

    If this kind is a prerequisite, the subjects that differ are added to `blocked_subjects`.
    """
    # A committee may name any subject, but learns nothing about those of another committee.
    compared_subjects = [
        subject
        for subject, records in remote_inventory.items()
        if subject in own_subjects or (replica.subjects.created_above and records)
    ]
    if not compared_subjects:
        return
    scope = Scope(link.services, link.peer.id, set(own_subjects).intersection(compared_subjects))
    local_inventory = inventory(replica.below(conn, scope), compared_subjects)
    differences = [
        difference
        for subject in compared_subjects
        if subject not in blocked_subjects
        for difference in replica.differences(
            subject, local_inventory[subject], remote_inventory[subject]
        )
    ]
    queue(conn, link, replica, compared_subjects, differences)
    if replica.prerequisite:
        blocked_subjects.update(difference.subject for difference in differences)


def after_replicas[T](kind: Kind[T], names: Collection[str]) -> Kind[T]:
    """Wraps an outbox message type so that a session's messages wait for its other records.

    They wait until the kinds of record in `names` were compared and their copying was tried.
    """

    def pending(conn: Connection, peer: Peer) -> Sequence[Message[T]]:
        # A peer that is down is compared with nothing, and the message should say why it waits.
        if outbox.backoff(conn, peer.id):
            return kind.pending(conn, peer)
        return [
            message
            for message in kind.pending(conn, peer)
            if not store.is_unsettled(conn, peer.id, message.session_id or "", names)
        ]

    return replace(kind, pending=pending)
