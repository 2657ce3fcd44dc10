"""Presence leases of voices, which hold while a device's WebSocket is stalled or reconnecting.

The recorder reports when it last wrote each microphone. That gives the device a second lease,
beside that of its heartbeats.
"""

from datetime import timedelta

from server.meeting.live.telephones import is_telephone
from server.session.law.checkpoint import Checkpoint
from server.session.log.state import MotionStage, State
from server.store.meeting.presence import LEASE, Device, Lease

_PREFIX = "voice-"


def voice_leases(state: State, checkpoint: Checkpoint) -> dict[str, Lease]:
    """Returns a lease for each member's browser whose sound lately arrived, by media identity."""
    leases = {}
    for track in sorted(checkpoint.tracks, key=lambda track: track.last_written_ms):
        person, _, device = track.participant.partition(".")
        if person not in state.members or is_telephone(device) or _awaits_ballot(state, person):
            continue
        age_ms = max(0, checkpoint.time_ms - track.last_written_ms)
        is_recent = age_ms < 1000 * LEASE.total_seconds()
        if track.source == "microphone" and not track.muted and is_recent:
            leases[track.participant] = Lease(
                session=state.session,
                person=person,
                device=_PREFIX + device,
                line="poor",  # shown only while no heartbeat arrives
                microphone=True,
                camera=False,
                age=timedelta(milliseconds=age_ms),
            )
    return leases


def _awaits_ballot(state: State, person: str) -> bool:
    """A ballot needs the WebSocket. Without it the voter must count as unlinked, not as silent."""
    return any(
        motion.stage is MotionStage.OPEN and not (motion.on_paper or motion.has_voted(person))
        for motion in state.motions.values()
        if motion.base is not None and person in motion.base
    )


def once_each(devices: list[Device]) -> list[Device]:
    """Leaves out the voices of devices whose heartbeats arrive too."""
    with_heartbeat = {(row.session, row.person, _PREFIX + row.device) for row in devices}
    return [row for row in devices if (row.session, row.person, row.device) not in with_heartbeat]
