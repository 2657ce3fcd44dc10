"""Checks that this machine reaches each paired installation and accepts its certificate."""

import asyncio
from collections.abc import Sequence

import httpx

from server.base.connection_failures import CERTIFICATE_FAILURES
from server.federation.peers.enrolment import explain_unavailable
from server.federation.protocol.client import PeerUnavailable, peer_http_client, probe
from server.ops.setup.finding import CheckResult, fault, good, note
from server.ops.setup.timeouts import run_async_with_timeout
from server.store.federation.rows import PeerRow

AT_ONCE = 20
ANSWERS = 15.0  # seconds for one peer


def check_peers(peers: Sequence[PeerRow]) -> list[CheckResult]:
    paired = [peer for peer in peers if peer.removed_at is None]
    return run_async_with_timeout(ANSWERS * (len(paired) + 1), _check_all(paired)) if paired else []


async def _check_all(peers: Sequence[PeerRow]) -> list[CheckResult]:
    turns = asyncio.Semaphore(AT_ONCE)
    async with peer_http_client() as http:
        return await asyncio.gather(*(_check(http, peer, turns) for peer in peers))


async def _check(http: httpx.AsyncClient, peer: PeerRow, turns: asyncio.Semaphore) -> CheckResult:
    try:
        async with turns, asyncio.timeout(ANSWERS):
            await probe(http, peer.url)
    except TimeoutError:
        failure = PeerUnavailable("timeout", cause="silent")
    except PeerUnavailable as error:
        failure = error
    else:
        return good("peer", name=peer.name, url=peer.url)
    # A committee keeps working while one of its cells is switched off.
    urgent = peer.kind == "committee" or failure.cause in CERTIFICATE_FAILURES
    why = explain_unavailable(failure, peer.url).message
    return (fault if urgent else note)("peer_away", name=peer.name, why=why)
