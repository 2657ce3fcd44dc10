"""Collects what the committee knows of a session beside its report, for the three answers."""

from collections.abc import Sequence
from datetime import datetime

from server.oversight.confirmations.witnesses import members_statements
from server.oversight.register.grounds import register_grounds
from server.oversight.verdict.boxes import count_grounds
from server.oversight.verdict.connections import note_reconnections
from server.oversight.verdict.own_records import own_record_grounds
from server.oversight.verdict.restores import restore_grounds
from server.recordings.committee.assessment import RecordingEvidence
from server.recordings.presence.grounds import recorded_presence
from server.store.core import CoreServices
from server.store.federation.rows import ReceivedReport
from server.verify.answers import Outside
from server.verify.chain import VerifiedEntry


async def gather_outside(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
    now: datetime,
    earlier: Sequence[Sequence[VerifiedEntry]] = (),
) -> Outside:
    """Each source adds its part. `log` is not empty, but its content is the cell's claim."""
    found = await register_grounds(services, row, log, earlier)
    found |= await recorded_presence(services, row, log, recording)
    found |= note_reconnections(log)
    found |= await members_statements(services, row)
    found |= await restore_grounds(services, row)
    found |= await own_record_grounds(services, row)
    found |= await count_grounds(services, row, log)
    return found
