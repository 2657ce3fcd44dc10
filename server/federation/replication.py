"""Defines how each kind of record is kept in sync between an installation and its committee.

A `Replica` declares what the installation below and the committee above each hold, and how one
missing item is copied. It keeps no record of what it has sent, so it stays right after a restore.
`cell/comparison.py` finds the differences and queues them in the outbox.
"""

import hashlib
import json
from collections.abc import Awaitable, Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import timedelta
from typing import Literal

from server.base.model import Model
from server.federation.outbox import (
    Kind,
    Message,
    Peer,
    PeerError,
    address,
    explain_error,
    has_failed,
    row_id,
)
from server.federation.protocol.client import PeerClient, upload_resumable
from server.federation.queries.holdings import EVERYTHING, Held
from server.session.log.events import Event
from server.store import comparisons
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox, peers, subjects
from server.store.federation.subjects import Subjects

LONGEST_RETRY_DELAY = timedelta(days=1)  # for what only an upgrade or a repair can change

Inventory = Mapping[str, Collection[str]]  # the items that one side holds, by subject


@dataclass(frozen=True, slots=True)
class Scope:
    """A peer, and the ids (usually of sessions) shared with it whose records are to be listed."""

    services: CoreServices
    peer_id: str
    subjects: Collection[str]


@dataclass(frozen=True, slots=True)
class Link:
    """The worker's connection to one committee. Requests raise PeerUnavailable or PeerRefused."""

    services: CoreServices
    client: PeerClient
    append_event: Callable[[str, Event], Awaitable[None]]  # to a session's log
    peer: Peer
    is_retry: bool = False

    async def get[M: Model](self, path: str, answer: type[M]) -> M:
        return await self.client.get(address(self.peer), path, answer)

    async def post[M: Model](self, path: str, body: Model, answer: type[M]) -> M:
        return await self.client.post_model(address(self.peer), path, body, answer)

    async def download(self, path: str) -> bytes:
        return await self.client.fetch(address(self.peer), path)

    async def upload[M: Model](self, path: str, data: bytes, answer: type[M]) -> M:
        """Uploads a file to the committee. A retry sends only the missing chunks."""
        to = address(self.peer)
        return await upload_resumable(self.client, to, path, data, answer, self.is_retry)


@dataclass(frozen=True, slots=True)
class Difference:
    """A record that we or the committee lack, and whether to send or fetch it."""

    direction: Literal["send", "fetch"]
    subject: str
    item: str


Holding = Callable[[Connection, Scope], Held]
Copy = Callable[[Link, str, str], Awaitable[object]]  # takes subject and item; idempotent


@dataclass(frozen=True, slots=True)
class Replica:
    """Declares a kind of record synced with the committee: how to list it and how to copy it.

    A subject, such as a session, has any number of items. An item is a short identifier, such as a
    hash. A side that wants nothing of a subject, for example after destroying it, lists
    `EVERYTHING`.
    """

    name: str  # of its kind in the outbox
    lane: Literal["polls", "documents", "recordings"]  # the outbox job that copies it
    below: Holding
    above: Holding
    send: Copy | None = None  # copies an item that the committee lacks
    fetch: Copy | None = None  # copies an item that we lack
    subjects: Subjects = subjects.REPORTED_SESSIONS
    versioned: bool = False  # items sort by age, and only a later one is copied
    prerequisite: bool = False  # while a subject differs in this, later replicas wait
    # Items whose receipt a screen is waiting for. They are sent without a comparison.
    without_receipt: Callable[[Connection, str], Held] | None = None
    bulk: bool = False
    explain: Callable[[PeerError], str] = explain_error
    receivers: Callable[[Connection], Sequence[Peer]] = peers.committees

    def differences(
        self, subject: str, below: Collection[str], above: Collection[str]
    ) -> Iterator[Difference]:
        if self.send:
            yield from (Difference("send", subject, i) for i in self._missing(below, above))
        if self.fetch:
            yield from (Difference("fetch", subject, i) for i in self._missing(above, below))

    def _missing(self, source: Collection[str], target: Collection[str]) -> list[str]:
        if EVERYTHING in target:
            return []
        missing = [item for item in source if item != EVERYTHING and item not in target]
        latest = max(target, default="")
        return [item for item in missing if item > latest] if self.versioned else missing

    def message(self, difference: Difference) -> Message[Difference]:
        """Builds the outbox message that copies one missing record.

        Its key is a hash, or the record's own identifier if the UI looks the message up by that.
        """
        digest = hashlib.sha256(repr(difference).encode()).hexdigest()
        session_id = difference.subject if self.subjects.are_sessions else None
        return Message(difference.item if self.without_receipt else digest, difference, session_id)


def query(select: Callable[[Connection, str, Collection[str]], Held]) -> Holding:
    """Adapts a query taking (conn, peer id, ids) to a callback taking (conn, scope)."""
    return lambda conn, scope: select(conn, scope.peer_id, scope.subjects)


def inventory(held: Held, of_subjects: Iterable[str] = ()) -> dict[str, list[str]]:
    """Groups (subject id, item) pairs into a dict; ids in `of_subjects` appear even if empty."""
    grouped: dict[str, list[str]] = {subject: [] for subject in of_subjects}
    for subject, item in held:
        grouped.setdefault(subject, []).append(item)
    return grouped


def queue(
    conn: Connection,
    link: Link,
    replica: Replica,
    compared: Collection[str],
    differences: Sequence[Difference],
) -> None:
    """Queues outbox messages to copy missing records, replacing those for the `compared` ids."""
    messages = [replica.message(difference) for difference in differences]
    rows = [
        {
            "id": row_id(link.peer, replica.name, message.key),
            "sha256": message.key,
            "session_id": message.session_id,
            "subject": message.data.subject,
            "body": json.dumps(asdict(message.data)),
        }
        for message in messages
    ]
    outbox.queue_differences(
        conn, link.peer.id, replica.name, compared, rows, link.services.clock()
    )


def outbox_kind(replica: Replica, link_to: Callable[[Peer], Link]) -> Kind[Difference]:
    """Returns the outbox task that sends or fetches the missing records of one synced kind."""

    def pending(conn: Connection, peer: Peer) -> Sequence[Message[Difference]]:
        rows = outbox.waiting(conn, peer.id, replica.name)
        queued = [Difference(**json.loads(row.body)) for row in rows if row.body]
        if replica.without_receipt:
            queued += [Difference("send", *pair) for pair in replica.without_receipt(conn, peer.id)]
        return [replica.message(difference) for difference in dict.fromkeys(queued)]

    def still_differs(conn: Connection, link: Link, difference: Difference) -> bool:
        """Whether a queued record still needs copying; ours may since be destroyed or withheld."""
        subject = difference.subject
        item = difference.item
        local = [i for _, i in replica.below(conn, Scope(link.services, link.peer.id, [subject]))]
        remote = [item] if difference.direction == "fetch" else []
        return difference in replica.differences(subject, local, remote)

    async def copy(peer: Peer, difference: Difference) -> None:
        link = link_to(peer)
        key = replica.message(difference).key
        database = link.services.database
        transfer = replica.send if difference.direction == "send" else replica.fetch
        if transfer is not None and await database.read(still_differs, link, difference):
            is_retry = await database.read(has_failed, peer, replica.name, key)
            await transfer(replace(link, is_retry=is_retry), difference.subject, difference.item)
        if replica.prerequisite:
            await database.write(comparisons.mark_changed, peer.id, difference.subject)

    return Kind(
        replica.name,
        pending,
        copy,
        replica.explain,
        replica.receivers,
        bulk=replica.bulk,
        longest_delay=LONGEST_RETRY_DELAY,
    )
