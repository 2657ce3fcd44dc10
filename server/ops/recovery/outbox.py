"""Tells the upper committee that this cell was restored, and fetches back lost sessions.

Until the committee has answered, the cell numbers no documents.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

import structlog

from server.base.keys import Keyring
from server.base.texts import say
from server.base.times import to_text, vietnam_day
from server.base.user_text import shorten
from server.documents.issuing.queries import issuing
from server.federation.cell.lost_reports import HOLDINGS_PATH
from server.federation.outbox import Kind, Message, Peer, PeerError, RetryLater, address
from server.federation.outbox import explain_error as explain_peer_error
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.models import Holdings
from server.federation.protocol.recovery_models import (
    MAX_RESTORES,
    HeldSession,
    HeldSinceBackup,
    Restores,
    SignedRestore,
)
from server.federation.queries import holdings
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
        self._compared_peer_ids: set[str] = set()

    def kind(self) -> Kind[list[Restore]]:
        return Kind("restore", _pending_messages, self._recover, _explain)

    async def _recover(self, committee: Peer, restores: list[Restore]) -> None:
        services = self.services
        # The oldest restore decides how far back the committee lists sessions, so it is always
        # sent. If there are more than MAX_RESTORES, those in the middle are left out.
        oldest, *later_restores = restores
        declared_restores = [oldest, *later_restores[-(MAX_RESTORES - 1) :]]
        body = Restores(restores=[_sign(services.keys, restore) for restore in declared_restores])
        try:
            reply = await self.client.post_model(address(committee), PATH, body, HeldSinceBackup)
        except PeerRefused as refusal:
            if not refusal.is_unknown_route:
                raise
            await self._compare_with_older(committee)
            raise RetryLater(say("recovery.older")) from None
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

    async def _compare_with_older(self, committee: Peer) -> None:
        """Checks if a restore lost data, when the committee's release is too old to return it."""
        database = self.services.database
        now = self.services.clock()
        if committee.id in self._compared_peer_ids or not await database.read(store.numbers_wait):
            return
        try:
            remote_holdings = await self.client.get(address(committee), HOLDINGS_PATH, Holdings)
        except PeerRefused as refusal:
            if not refusal.is_unknown_route:
                raise
            remote_holdings = None
        await database.write(_record_comparison, now, committee, remote_holdings)
        self._compared_peer_ids.add(committee.id)


def _sign(keys: Keyring, restore: Restore) -> SignedRestore:
    times = {"backup": to_text(restore.backup_at), "restored": to_text(restore.restored_at)}
    statement = SignedRestore(**times, signature="").statement(keys.installation_id)
    return SignedRestore(**times, signature=keys.seal.sign(statement))


def _record_comparison(
    conn: Connection, now: datetime, committee: Peer, remote_holdings: Holdings | None
) -> None:
    sessions = subjects.reported_sessions(conn, committee.id)
    local_hashes = {row.sha256 for row in holdings.acknowledged(conn, committee.id, sessions)}
    local_hashes |= {row.sha256 for row in issuing.delivered(conn, issuing.OURS, committee.id)}
    cells = routing.cells_of_committee(conn, committee.id, vietnam_day(now))
    if (
        remote_holdings is not None
        and {*remote_holdings.reports, *remote_holdings.documents} <= local_hashes
    ):
        store.record_answer(conn, committee.id, RestoreAnswer(complete=False), now)
        notices.tell(conn, now, [say("recovery.nothing_missing")], cells)
    else:
        notices.tell_waiting(conn, now, "older", cells)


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
