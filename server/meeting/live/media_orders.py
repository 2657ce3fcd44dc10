"""What the media engine must change about an admitted participant. Pure.

A recess begins by muting everybody, because a stalled page does not switch itself off.
During it nothing is taken from a device that carries people who have not switched it on: a
hall's browser loses the right to publish, and the gateway's calls are muted.
"""

from collections.abc import Collection, Iterable

from livekit import api

from server.meeting.live.context import person_of
from server.meeting.live.telephones import is_telephone
from server.session.law.context import ROOM
from server.session.log import events
from server.session.log.stages import Stage
from server.session.log.state import State

MuteEvent = events.Muted | events.AllMuted | events.RecessBegun

_SOURCES_OF: dict[str, tuple[int, ...]] = {
    "microphone": (api.TrackSource.MICROPHONE, api.TrackSource.SCREEN_SHARE_AUDIO),
    "camera": (api.TrackSource.CAMERA,),
    "screen": (api.TrackSource.SCREEN_SHARE, api.TrackSource.SCREEN_SHARE_AUDIO),
}


def hall_may_publish(state: State) -> bool:
    return state.stage is not Stage.RECESS


def permission_change(
    state: State, participant: api.ParticipantInfo, halls: Collection[str]
) -> api.UpdateParticipantRequest | None:
    """Withdraws or returns the right to publish of one of `halls`. That switches nothing on."""
    may_publish = hall_may_publish(state)
    if participant.identity not in halls or participant.permission.can_publish == may_publish:
        return None
    request = api.UpdateParticipantRequest(
        room=state.session, identity=participant.identity, permission=participant.permission
    )
    request.permission.can_publish = may_publish
    return request


def mutes(
    state: State, participant: api.ParticipantInfo, orders: Iterable[MuteEvent]
) -> list[api.MuteRoomTrackRequest]:
    """Mutes the tracks that the chair's orders or a recess forbid."""
    person = person_of(participant.identity)
    sources = {source for order in orders for source in _sources_to_mute(order, person)}
    is_shared = person == ROOM or is_telephone(participant.identity.partition(".")[2])
    mutes_all = is_shared and state.stage is Stage.RECESS
    return [
        api.MuteRoomTrackRequest(
            room=state.session, identity=participant.identity, track_sid=track.sid, muted=True
        )
        for track in participant.tracks
        if not track.muted and (mutes_all or track.source in sources)
    ]


def _sources_to_mute(order: MuteEvent, person: str) -> tuple[int, ...]:
    if isinstance(order, events.RecessBegun):
        return _SOURCES_OF["microphone"] + _SOURCES_OF["camera"] + _SOURCES_OF["screen"]
    if isinstance(order, events.AllMuted):
        return () if person in order.spared else _SOURCES_OF["microphone"]
    return _SOURCES_OF[order.source] if person == order.person else ()
