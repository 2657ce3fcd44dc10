"""Tells the upper committee that this cell was restored, and fetches back lost sessions.

Until the committee has answered, the cell numbers no documents.
"""

from collections.abc import Sequence
from typing import Any

import structlog

from server.base.keys import Keyring
from server.base.texts import say
from server.base.times import to_text, vietnam_day
from server.base.user_text import shorten
from server.federation.outbox import Kind, Message, Peer, PeerError, address
from server.federation.outbox import explain_error as explain_peer_error
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.recovery_models import (
    MAX_RESTORES,
    HeldSession,
    HeldSinceBackup,
    Restores,
    SignedRestore,
)
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope
from server.ops.recovery import notices
from server.ops.recovery.sessions import NotOurs, recover_documents, recover_report
from server.recordings.retention.destruction import mark_destroyed
from server.store.archive import retention
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, routing, subjects
from server.store.federation import restores as store
from server.store.federation.restores import Restore, RestoreAnswer
from server.verify.recording.destruction import certificate_fault

PATH = "/api/peer/restores"
MAX_NAMES_LENGTH = 300  # characters of committees' names in a notice
log = structlog.get_logger()


class Recovery:
    """Delivers the outbox messages that declare a restore, and applies the answers."""

    def __init__(self, services: CoreServices, client: PeerClient) -> None:
        self.services = services
        self.client = client

    def kind(self) -> Kind[list[Restore]]:
        return Kind("restore", _pending_messages, self._recover, _explain)

    async def _recover(self, committee: Peer, restores: list[Restore]) -> None:
        services = self.services
        # The oldest restore decides how far back the committee lists sessions, so it is always
        # sent. If there are more than MAX_RESTORES, those in the middle are left out.
        oldest, *later_restores = restores
        declared_restores = [oldest, *later_restores[-(MAX_RESTORES - 1) :]]
        body = Restores(restores=[_sign(services.keys, restore) for restore in declared_restores])
        reply = await self.client.post_model(address(committee), PATH, body, HeldSinceBackup)
        failed_titles = [
            row.title for row in reply.sessions if not await self._fetch(committee, row)
        ]

        def settle(conn: Connection) -> None:
            for certificate in reply.destroyed:
                _destroy_again(conn, services, certificate)
            recovered_count = sum(
                store.is_recovered(conn, row.session_id) for row in reply.sessions
            )
            answer = RestoreAnswer(True, recovered_count, failed_titles, reply.unreported)
            now = services.clock()
            store.record_answer(conn, committee.id, answer, now)
            cells = routing.cells_of_committee(conn, committee.id, vietnam_day(now))
            notices.tell_leaders(conn, now, _describe_answers([answer]), cells)
            notices.tell_administrators(conn, now, _describe_all_answers(conn))

        await services.database.write(settle)

    async def _fetch(self, committee: Peer, session: HeldSession) -> bool:
        """Recovers one session. Returns False if the committee's copy is permanently unusable."""

        async def fetch(sha256: str) -> bytes:
            return await self.client.fetch(
                address(committee), f"{PATH}/{session.session_id}/{sha256}"
            )

        try:
            await recover_report(self.services, committee.id, session, fetch)
            await recover_documents(self.services, session, fetch)
        except (NotOurs, PeerRefused) as error:
            if isinstance(error, PeerRefused) and error.status != 404:
                raise
            log.error("session_not_recovered", session=session.session_id)
            return False
        return True


def _sign(keys: Keyring, restore: Restore) -> SignedRestore:
    times = {"backup": to_text(restore.backup_at), "restored": to_text(restore.restored_at)}
    statement = SignedRestore(**times, signature="").statement(keys.installation_id)
    return SignedRestore(**times, signature=keys.seal.sign(statement))


def _pending_messages(conn: Connection, committee: Peer) -> Sequence[Message[list[Restore]]]:
    restores = store.unsettled_with(conn, committee.id)
    return [Message("", restores)] if restores else []


def _explain(error: PeerError) -> str:
    return f"{explain_peer_error(error)} {say('recovery.way_on')}"


def _destroy_again(conn: Connection, services: CoreServices, certificate: dict[str, Any]) -> None:
    """Reapplies a recording's destruction that a restore undid, given our signed certificate."""
    if certificate_fault(certificate) or certificate["seal"]["spki"] not in services.keys.spkis:
        return
    if not retention.destroyed(conn, certificate["statement"]["session"]):
        mark_destroyed(conn, certificate)


def _describe_all_answers(conn: Connection) -> list[str]:
    answers = store.answers(conn)
    silent_names = [peer.name for peer in peers.committees(conn) if peer.id not in answers]
    waiting_sentences = []
    if silent_names:
        names = shorten("; ".join(silent_names), MAX_NAMES_LENGTH)
        waiting_sentences.append(say("recovery.silent", names=names))
    return [*_describe_answers(list(answers.values())), *waiting_sentences]


def _describe_answers(answers: Sequence[RestoreAnswer]) -> list[str]:
    count = sum(answer.recovered for answer in answers)
    failed_titles = [title for answer in answers for title in answer.failed]
    unreported_titles = [title for answer in answers for title in answer.unreported]
    sentences = [say("recovery.came_back", count=count) if count else say("recovery.asked")]
    if failed_titles:
        sentences.append(say("recovery.failed", titles="; ".join(failed_titles)))
    if unreported_titles:
        sentences.append(say("recovery.unreported", titles="; ".join(unreported_titles)))
    return sentences


def _settled_restores(conn: Connection, scope: Scope) -> Held:
    unsettled_restores = store.unsettled_with(conn, scope.peer_id)
    times = (
        restore.restored_at for restore in store.own(conn) if restore not in unsettled_restores
    )
    return [(subjects.INSTALLATION_ID, to_text(time)) for time in times]


def _declared_restores(conn: Connection, scope: Scope) -> Held:
    return [(subjects.INSTALLATION_ID, row.restored) for row in store.declared(conn, scope.peer_id)]


async def _declare_again(link: Link, _subject: str, restored_at: str) -> None:
    """Tells the committee again of our restore from backup, after its own restore lost that.

    The statement explains why some of our data is missing.
    """
    for restore in await link.services.database.read(store.own):
        if to_text(restore.restored_at) == restored_at:
            body = Restores(restores=[_sign(link.services.keys, restore)])
            await link.post(PATH, body, HeldSinceBackup)


RESTORE_STATEMENTS = Replica(
    "restore_statement",
    "documents",
    _settled_restores,
    _declared_restores,
    send=_declare_again,
    subjects=subjects.INSTALLATION,
)
