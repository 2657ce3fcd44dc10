"""The cell's requests to its upper committee's server as trustee of a secret vote."""

import json
from collections.abc import Callable, Collection, Sequence

from server.base.model import Done, Model
from server.base.texts import UnknownText, say
from server.base.threads import in_thread_pool
from server.federation.cell.progress import (
    build_live_status,
    committee_for,
    event_payloads,
    header_of,
)
from server.federation.outbox import Peer, address
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.models import Countersignature, KeyPayload
from server.secret_ballots import protocol
from server.secret_ballots.queries import ballots
from server.session.log.chain import Entry
from server.session.log.fold import fold
from server.store.core import CoreServices
from server.store.federation import restores
from server.store.meeting import events as event_store

ATTEMPTS = 4  # of one request, while the log grows past the entries that it carries


class BoxRefused(Exception):
    """The committee refused a request about a ballot box. `sentence` is shown to the chair."""

    def __init__(self, code: str, sentence: str) -> None:
        super().__init__(code)
        self.code = code
        self.sentence = sentence


class CommitteeTrustee:
    """Client for the committee's server as trustee of one ballot box.

    Requests are built from the session's log and are idempotent. They raise PeerUnavailable, which
    can be retried, or BoxRefused.
    """

    def __init__(
        self, services: CoreServices, client: PeerClient, session_id: str, box: str
    ) -> None:
        self.services = services
        self.client = client
        self.session = session_id
        self.box = box

    async def key(self) -> str:
        """Requests the committee's public key for this ballot box."""
        return (
            await self._with_entries("key", protocol.KEY_ENTRIES, self._entries, protocol.BoxKey)
        ).key

    async def sign(
        self, election: str, trustees: str, signatures: Sequence[protocol.TrusteeSignature]
    ) -> protocol.TrusteeSignature:
        """Asks the committee to sign the election parameters that the other trustees signed."""

        def body(entries: list[KeyPayload]) -> protocol.BoxElection:
            return protocol.BoxElection(
                session_id=self.session,
                entries=entries,
                election=election,
                trustees=trustees,
                signatures=list(signatures),
            )

        return await self._with_entries(
            "election", protocol.KEY_ENTRIES, body, protocol.TrusteeSignature
        )

    async def send_ballots(self) -> None:
        """Sends the logged ballots that the committee lacks."""
        log = await self._log()
        logged = [
            json.loads(entry.body)["data"]["ballot"]["choice"]
            for entry in log
            if entry.type == "box-ballot"
        ]
        try:
            held = await self._post_ballots([], log)
            lacking = await self.services.database.read(
                ballots.of_box, self.box, set(logged) - set(held.hashes)
            )
            for batch in protocol.batches(lacking.values()):
                await self._post_ballots(batch, log)
        except PeerRefused as refusal:
            raise _refusal_error(refusal) from None

    async def count(self) -> protocol.BoxCount:
        """Requests the last decryption share and the result, once the other shares are logged."""
        await self.send_ballots()
        return await self._with_entries(
            "count", protocol.COUNT_ENTRIES, self._entries, protocol.BoxCount
        )

    async def void(self) -> None:
        """Asks the committee to erase its key part. A finished count is kept."""
        try:
            await self._post("void", protocol.BoxRequest(session_id=self.session), Done)
        except PeerRefused as refusal:
            raise _refusal_error(refusal) from None

    async def require_same_log(self) -> None:
        """Raises BoxRefused if the committee countersigned a different log, as after a restore."""
        log = await self._log()
        try:
            try:
                await self._send_headers(log, len(log) - 1)
            except PeerRefused as refusal:
                await self._send_missing_headers(log, refusal)
        except PeerRefused as refusal:
            raise _refusal_error(refusal) from None

    def _entries(self, entries: list[KeyPayload]) -> protocol.BoxEntries:
        return protocol.BoxEntries(session_id=self.session, entries=entries)

    async def _with_entries[M: Model](
        self,
        route: str,
        types: Collection[str],
        body: Callable[[list[KeyPayload]], Model],
        answer: type[M],
    ) -> M:
        for _ in range(ATTEMPTS):
            log = await self._log()
            entries = [
                KeyPayload(seq=entry.seq, salt=entry.salt, body=entry.body)
                for entry in log
                if entry.type in types
            ]
            try:
                return await self._post_synced(route, body(entries), answer, log)
            except PeerRefused as refusal:
                await self.require_same_log()  # else the refusal would name only a consequence
                if refusal.code not in ("box_entry_missing", "headers_missing"):
                    raise _refusal_error(refusal) from None
        raise PeerUnavailable("the log keeps growing")

    async def _post_synced[M: Model](
        self, route: str, body: Model, answer: type[M], log: Sequence[Entry]
    ) -> M:
        """Posts a request; if the committee lacks log headers, sends them and retries."""
        try:
            return await self._post(route, body, answer)
        except PeerRefused as refusal:
            await self._send_missing_headers(log, refusal)
        return await self._post(route, body, answer)

    async def _send_missing_headers(self, log: Sequence[Entry], refusal: PeerRefused) -> None:
        """Sends the log headers that the refusal asks for. Re-raises any other refusal."""
        seq = refusal.params.get("seq")
        if refusal.code != "headers_missing" or not isinstance(seq, int):
            raise refusal
        await self._send_headers(log, max(seq, 0))

    async def _send_headers(self, log: Sequence[Entry], after: int) -> None:
        """Sends the committee the log headers after entry `after`, without logging its reply."""
        if await self.services.database.read(restores.not_to_countersign, [self.session]):
            raise _own_refusal("restored")
        state = await in_thread_pool(lambda: fold(self.session, (e.logged() for e in log)))
        assert state is not None
        headers = [header_of(entry) for entry in log]
        keys = event_payloads(log)
        committee_address = address(await self._committee())
        while after < len(headers):
            status = build_live_status(state, headers, keys, after)
            await self.client.post_model(
                committee_address, "/api/peer/running", status, Countersignature
            )
            after = status.seq

    async def _post_ballots(self, texts: list[str], log: Sequence[Entry]) -> protocol.BallotsHeld:
        body = protocol.SentBallots(session_id=self.session, ballots=texts)
        return await self._post_synced("ballots", body, protocol.BallotsHeld, log)

    async def _log(self) -> list[Entry]:
        return await self.services.database.read(event_store.entries_after, self.session, 0)

    async def _committee(self) -> Peer:
        committee = await committee_for(self.services, self.session)
        if committee is None:
            raise _own_refusal("unpaired")
        return committee

    async def _post[M: Model](self, route: str, body: Model, answer: type[M]) -> M:
        to = address(await self._committee())
        return await self.client.post_model(to, f"/api/peer/boxes/{self.box}/{route}", body, answer)


def _own_refusal(code: str, **params: str) -> BoxRefused:
    return BoxRefused(code, say(f"trustee.{code}", **params))


def _refusal_error(refusal: PeerRefused) -> BoxRefused:
    """Converts the committee's refusal to BoxRefused, using local text to prevent injection."""
    if refusal.code == "history_differs":
        return _own_refusal(refusal.code)
    try:
        if refusal.code.startswith("box_"):
            return BoxRefused(refusal.code, say(f"refused.{refusal.code}"))
    except UnknownText:
        pass
    return BoxRefused(refusal.code, say("trustee.refused"))
