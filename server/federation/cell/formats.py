"""Holds back reports whose format the committee's release cannot verify."""

from dataclasses import replace
from datetime import timedelta
from functools import partial

import structlog

from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.reports.bundle import LOG, unpack_report
from server.federation.outbox import Kind, Peer, RetryLater, address, poll, upgrade_awaited
from server.federation.peers.formats import remember_formats
from server.federation.protocol.client import PeerClient, PeerRefused
from server.federation.protocol.formats import (
    Formats,
    formats_of_log,
    own_formats,
)
from server.store.core import CoreServices
from server.store.federation import peer_releases, peers

PATH = "/api/peer/formats"
EXCHANGE_INTERVAL = timedelta(minutes=15)
# The formats of a release that lacks the route.
UNANNOUNCED = Formats.model_construct(release="< 0.3.0", versions={}, entry_types=[])
log = structlog.get_logger()


def formats_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    """Returns the outbox poll that exchanges supported formats, to warn of a mismatch early."""
    kind = poll("formats", partial(exchange_formats, services, client), EXCHANGE_INTERVAL)
    return replace(kind, receivers=peers.committees_above, to_any_release=True)


async def require_supported_formats(
    services: CoreServices, client: PeerClient, to: Peer, report: bytes
) -> None:
    """Raises RetryLater if the committee's release is too old to verify this report.

    It asks each time, because the committee may have been upgraded or rolled back since.
    """
    supported = await exchange_formats(services, client, to)
    if not supported.lacks(own_formats()):
        return
    needed = await in_thread_pool(lambda: formats_of_log(unpack_report(report).files[LOG]))
    if lacking := supported.lacks(needed):
        log.info("committee_lacks_formats", release=supported.release, lacking=lacking)
        raise RetryLater(say("outbox.error.formats", release=supported.release))


async def exchange_formats(services: CoreServices, client: PeerClient, to: Peer) -> Formats:
    """Returns and stores the committee's formats. Raises RetryLater if its release is too old."""
    try:
        remote = await client.post_model(address(to), PATH, own_formats(), Formats)
    except PeerRefused as refusal:
        if not refusal.is_unknown_route:
            raise
        remote = UNANNOUNCED
    await services.database.write(remember_formats, to.id, remote, services.clock())
    if await services.database.read(peer_releases.is_too_old, to.id):
        raise upgrade_awaited()
    return remote
