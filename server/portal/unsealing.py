"""Checks that a sample of our encrypted replicas decrypts to the manifest's hashes.

The hash of a ciphertext proves nothing about its content, or about the key that the
cell deposited.
"""

from collections.abc import Sequence

from server.aside import aside
from server.core import CoreServices
from server.http.errors import Conflict
from server.portal import copies
from server.portal.evidence import SETTLED
from server.portal.recorded import Received, Record, believed, holds, short_name
from server.store.database import RowMapping
from server.texts import say
from server.vault import keys
from server.verify.chain import Line
from server.verify.findings import Finding, Level
from server.verify.recordings import clear_name, read_manifest

VOICES, PICTURES = 32, 8  # files that are opened for one verdict


async def findings(
    services: CoreServices, row: RowMapping, log: Sequence[Line], received: Received
) -> list[Finding]:
    """`row` is the report's."""
    sealed = await aside(_sealed, log, received)
    here = [one for one in sealed if holds(received, one)]
    if not sealed or (received.destroyed and not here):
        return []
    identities = await keys.openers(services, row["session_id"])
    opened = shut = other = 0
    for record in await aside(_sample, services, here):
        data = await copies.kept(services, row, short_name(record), record["sha256"])
        if data is None:
            continue
        try:
            clear = await aside(keys.opened, data, identities)
        except Conflict:
            shut += 1
        else:
            opened += 1
            other += copies.digest_of(clear) != record["clear_sha256"]
    if other:
        return [Finding("broken", say("portal.unsealing.other", count=other, tried=opened))]
    if opened and shut:
        return [Finding("unchecked", say("portal.unsealing.shut", count=shut, tried=opened + shut))]
    if opened:
        return [Finding("ok", say("portal.unsealing.opened", count=opened, total=len(sealed)))]
    # Key and files follow the report by themselves, and are given the time to.
    level: Level = "note" if services.clock() < row["received_at"] + SETTLED else "unchecked"
    return [Finding(level, say("vault.no_key") if shut else say("portal.unsealing.none_here"))]


def _sealed(log: Sequence[Line], received: Received) -> list[Record]:
    copy = believed(log, received)
    manifest = read_manifest(copy.lines) if copy else 0
    return [] if isinstance(manifest, int) else list(filter(clear_name, manifest.segments))


def _sample(services: CoreServices, here: Sequence[Record]) -> list[Record]:
    """Draw a sample that is the same on every call and that the cell cannot predict."""
    drawn = sorted(here, key=lambda one: services.keys.mac("unsealing", one["sha256"].encode()))
    voices = [one for one in drawn if one["kind"] == "audio"]
    return voices[:VOICES] + [one for one in drawn if one["kind"] != "audio"][:PICTURES]
