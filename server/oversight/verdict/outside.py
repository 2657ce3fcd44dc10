"""Collects the committee's own evidence about a session, beyond its report, for the verdict."""

from collections.abc import Sequence
from datetime import datetime

from server.base.texts import say
from server.oversight.confirmations.witnesses import members_statements
from server.oversight.register.grounds import register_grounds
from server.oversight.verdict.own_records import own_record_grounds
from server.oversight.verdict.restores import restore_grounds
from server.oversight.verdict.secret_ballots import count_grounds
from server.recordings.committee.assessment import RecordingEvidence
from server.recordings.presence.grounds import recorded_presence
from server.store.core import CoreServices
from server.store.federation.peers import ReceivedReport
from server.verify.answers import Ground, Outside
from server.verify.chain import VerifiedEntry


async def gather_outside(
    services: CoreServices,
    row: ReceivedReport,
    log: Sequence[VerifiedEntry],
    recording: RecordingEvidence,
    now: datetime,
    earlier: Sequence[Sequence[VerifiedEntry]] = (),
) -> Outside:
    """Combines the committee's own evidence about a session. `log` is non-empty but untrusted."""
    evidence = await register_grounds(services, row, log, earlier)
    evidence |= await recorded_presence(services, row, log, recording)
    evidence |= note_reconnections(log)
    evidence |= await members_statements(services, row)
    evidence |= await restore_grounds(services, row)
    evidence |= await own_record_grounds(services, row)
    evidence |= await count_grounds(services, row, log)
    return evidence


def note_reconnections(log: Sequence[VerifiedEntry]) -> Outside:
    """Adds a neutral, anonymous count of reconnections, which explain gaps in the recording."""
    away, count = set[str](), 0
    for entry in log:
        person = str((entry.data or {}).get("person"))
        if entry.type == "disconnected":
            away.add(person)
        elif entry.type == "connected" and person in away:
            away.remove(person)
            count += 1
    if not count:
        return Outside()
    return Outside(intact=[Ground("info", "reconnected", say("portal.arrivals.back", count=count))])
