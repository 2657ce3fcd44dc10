"""The application's notice to the media engine that a vote has opened in a room.

It is a RoomService data packet for an identity that nobody has, so LiveKit delivers it to nobody.
"""

from collections.abc import Iterable

from livekit.protocol.room import SendDataRequest

TOPIC = "chibo.vote"


def vote_notice(room: str, spared: Iterable[str]) -> SendDataRequest:
    """Builds the notice. Identities that begin with one of `spared` keep receiving all video."""
    data = " ".join(spared).encode()
    return SendDataRequest(room=room, topic=TOPIC, destination_identities=[TOPIC], data=data)


def spared_by(request: SendDataRequest) -> tuple[str, ...] | None:
    """Returns the identity prefixes that a notice spares, or None for any other packet."""
    return tuple(request.data.decode(errors="replace").split()) if request.topic == TOPIC else None
