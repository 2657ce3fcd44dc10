"""Holds back reports and documents whose format the committee's release cannot verify."""

from dataclasses import replace
from datetime import timedelta
from functools import partial

import structlog

from server.base.texts import say
from server.base.threads import in_thread_pool
from server.documents.issuing.record import Record
from server.documents.reports.bundle import LOG, unpack_report
from server.federation.outbox import Kind, Peer, RetryLater, address, poll
from server.federation.peers.formats import remember_formats
from server.federation.protocol.client import PeerClient, PeerRefused, has_chunked_upload
from server.federation.protocol.formats import (
    PASSED_SIGNATURES,
    RELEASE_0_1_0,
    RELEASE_0_2_0,
    SESSION_MONTH,
    SET_APART,
    Formats,
    formats_of_log,
    own_formats,
)
from server.federation.protocol.models import ScheduleBody
from server.store.core import CoreServices
from server.store.federation import peers

PATH = "/api/peer/formats"
EXCHANGE_INTERVAL = timedelta(minutes=15)
log = structlog.get_logger()


def formats_kind(services: CoreServices, client: PeerClient) -> Kind[None]:
    """Returns the outbox poll that exchanges supported formats, to warn of a mismatch early."""
    kind = poll("formats", partial(exchange_formats, services, client), EXCHANGE_INTERVAL)
    return replace(kind, receivers=peers.committees_above)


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


async def require_document_formats(
    services: CoreServices, client: PeerClient, to: Peer, record: Record
) -> None:
    """Raises RetryLater if the committee's release is too old to verify this signed document."""
    if not (record.passed or record.set_apart):
        return
    supported = await exchange_formats(services, client, to)
    if record.passed and supported.lacks(PASSED_SIGNATURES):
        raise RetryLater(say("signers.committee_older", release=supported.release))
    if record.set_apart and supported.lacks(SET_APART):
        raise RetryLater(say("issuing.sending.set_apart", release=supported.release))


async def supported_schedule(
    services: CoreServices, client: PeerClient, to: Peer, schedule: ScheduleBody
) -> ScheduleBody:
    """Returns the schedule without its month if the committee's release would refuse that."""
    if schedule.month and (await exchange_formats(services, client, to)).lacks(SESSION_MONTH):
        return schedule.model_copy(update={"month": None})
    return schedule


async def exchange_formats(services: CoreServices, client: PeerClient, to: Peer) -> Formats:
    try:
        remote = await client.post_model(address(to), PATH, own_formats(), Formats)
    except PeerRefused as refusal:
        if not refusal.is_unknown_route:
            raise
        remote = RELEASE_0_2_0 if await has_chunked_upload(client, address(to)) else RELEASE_0_1_0
    await services.database.write(remember_formats, to.id, remote, services.clock())
    return remote
