"""Writes the recovery of a member's account into a session."""

from server.base.times import to_text
from server.session.log import events
from tests.support.meeting import Meeting


def recover(meeting: Meeting, person: str) -> Meeting:
    """Revokes the member's device key, states the recovery, and certifies their new phone."""
    revoked = events.DeviceKeyRevoked(person, meeting.keys[person].key_id, "reset")
    recovered = events.AccountRecovered(
        person, to_text(meeting.now), "call", "Lò Văn Chung", "Hà Thị Mến"
    )
    meeting.append([revoked, recovered], events.SYSTEM)
    return meeting.certify(person)
