"""Checks that this machine reaches each paired installation, and that it accepts our key."""

import asyncio
from collections.abc import Sequence
from contextlib import AsyncExitStack, suppress
from datetime import UTC, datetime

import httpx

from server.base.connection_failures import CERTIFICATE_FAILURES
from server.base.keys import Keyring, KeysUnusable, new_id
from server.base.texts import say
from server.config import Config
from server.federation.peers.pairing import explain_unavailable
from server.federation.protocol.client import (
    PeerAddress,
    PeerClient,
    PeerRefused,
    PeerUnavailable,
    peer_http_client,
    probe,
)
from server.ops.setup.finding import CheckResult, fault, good, note
from server.ops.setup.stored_state import StoredStatus
from server.ops.setup.timeouts import run_async_with_timeout
from server.store.tables.federation import PeerRow
from signaling.shared.files import exists

AT_ONCE = 20
ANSWERS = 15.0  # timeout per peer, in seconds
EXPLAINED = ("peer_removed", "peer_receiver", "peer_signature", "peer_time")


def check_peers(config: Config, stored: StoredStatus) -> list[CheckResult]:
    paired = [peer for peer in stored.peers if peer.removed_at is None]
    if not paired:
        return []
    keys = None
    # A restored copy must not speak as the original, and a check must create no keys.
    with suppress(KeysUnusable, OSError):
        if not stored.copy_of and exists(config.keys_dir / "installation.id"):
            keys = Keyring.open(config.keys_dir)
    return run_async_with_timeout(ANSWERS * (len(paired) + 1), _check_all(paired, keys))


async def _check_all(peers: Sequence[PeerRow], keys: Keyring | None) -> list[CheckResult]:
    slots = asyncio.Semaphore(AT_ONCE)
    async with AsyncExitStack() as stack:
        http = await stack.enter_async_context(peer_http_client())
        signing = None
        if keys:
            signing = await stack.enter_async_context(PeerClient(keys, lambda: datetime.now(UTC)))
        return await asyncio.gather(*(_check(http, signing, peer, slots) for peer in peers))


async def _check(
    http: httpx.AsyncClient, signing: PeerClient | None, peer: PeerRow, slots: asyncio.Semaphore
) -> CheckResult:
    try:
        async with slots, asyncio.timeout(ANSWERS):
            await probe(http, peer.url)
            if peer.confirmed_at is None:
                return note("peer_unconfirmed", name=peer.name)
            if signing and (reason := await _refusal(signing, peer)):
                return fault("peer_away", name=peer.name, why=reason)
    except TimeoutError:
        failure = PeerUnavailable("timeout", cause="silent")
    except PeerUnavailable as error:
        failure = error
    else:
        return good("peer", name=peer.name, url=peer.url)
    # A committee keeps working while one of its cells is switched off.
    urgent = peer.kind == "committee" or failure.cause in CERTIFICATE_FAILURES
    reason = explain_unavailable(failure, peer.url).message
    return (fault if urgent else note)("peer_away", name=peer.name, why=reason)


async def _refusal(signing: PeerClient, peer: PeerRow) -> str:
    """Why the peer refuses our signed requests, if it does. Raises PeerUnavailable.

    It asks for a report that does not exist: every release has that route, and 404 means that
    the signature was accepted.
    """
    try:
        await signing.fetch(PeerAddress(peer.id, peer.url), f"/api/peer/reports/{new_id()}")
    except PeerRefused as refusal:
        if refusal.status == httpx.codes.UNAUTHORIZED:
            known = refusal.code in EXPLAINED
            return say(f"refused.{refusal.code}" if known else "check.peer_unknown")
    return ""
