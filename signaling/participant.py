"""A participant's state in a room: identity, permissions, publications, subscriptions. Pure."""

from dataclasses import dataclass, field

from livekit.protocol.models import ParticipantInfo, ParticipantPermission, TrackInfo, TrackSource
from livekit.protocol.rtc import SubscriptionPermission

from signaling.tokens import Grants

State = ParticipantInfo.State

TRANSITIONS: dict[State, frozenset[State]] = {
    State.JOINING: frozenset((State.JOINED, State.DISCONNECTED)),
    State.JOINED: frozenset((State.ACTIVE, State.DISCONNECTED)),
    State.ACTIVE: frozenset((State.DISCONNECTED,)),
    State.DISCONNECTED: frozenset(),
}


@dataclass(slots=True)
class Publication:
    """A track between `add_track` and its end; others see it once it is `live`."""

    info: TrackInfo
    cid: str
    live: bool = False


class TrackRules:
    """A publisher's subscription permissions; the first rule that names a participant applies. They
    are indexed, because they are checked for every track and participant."""

    def __init__(self, permission: SubscriptionPermission) -> None:
        self._everybody = permission.all_participants
        self._by_name: dict[tuple[str, str], tuple[int, bool, frozenset[str]]] = {}
        for index, rule in enumerate(permission.track_permissions):
            allowed = (index, rule.all_tracks, frozenset(rule.track_sids))
            if rule.participant_sid:
                self._by_name.setdefault(("sid", rule.participant_sid), allowed)
            if rule.participant_identity:
                self._by_name.setdefault(("identity", rule.participant_identity), allowed)

    def allow(self, sid: str, identity: str, track_sid: str) -> bool:
        if self._everybody:
            return True
        names = (("sid", sid), ("identity", identity))
        rules = [self._by_name[name] for name in names if name in self._by_name]
        if not rules:
            return False
        _, all_tracks, track_sids = min(rules, key=lambda rule: rule[0])
        return all_tracks or track_sid in track_sids


@dataclass(slots=True)
class Participant:
    """A participant. `publications` are keyed by track sid."""

    info: ParticipantInfo
    grants: Grants
    auto_subscribe: bool = True
    publications: dict[str, Publication] = field(default_factory=dict)
    choices: dict[str, bool] = field(default_factory=dict)
    subscribed: set[str] = field(default_factory=set)
    denied: set[str] = field(default_factory=set)
    track_rules: TrackRules | None = None

    @property
    def sid(self) -> str:
        return self.info.sid

    @property
    def identity(self) -> str:
        return self.info.identity

    @property
    def permission(self) -> ParticipantPermission:
        return self.info.permission

    @property
    def hidden(self) -> bool:
        return self.permission.hidden

    def move(self, state: State) -> bool:
        """Changes the participant's state if the transition is valid; returns whether it did."""
        if state not in TRANSITIONS[self.info.state]:
            return False
        self.info.state = state
        return True

    def may_publish(self, source: TrackSource) -> bool:
        permission = self.permission
        if not permission.can_publish or permission.hidden:
            return False
        sources = permission.can_publish_sources
        return not sources or source in sources

    def lets_subscribe(self, other: Participant, track_sid: str) -> bool:
        """Whether this publisher's track permissions let `other` subscribe to the track.

        Recorders are exempt: nobody can hide from the recording.
        """
        if self.track_rules is None or other.permission.recorder:
            return True
        return self.track_rules.allow(other.sid, other.identity, track_sid)

    def refresh_info(self) -> ParticipantInfo:
        """Brings the public description up to date and gives it a new version."""
        live = [item.info for item in self.publications.values() if item.live]
        del self.info.tracks[:]
        self.info.tracks.extend(live)
        self.info.is_publisher = bool(live)
        self.info.version += 1
        return self.info
