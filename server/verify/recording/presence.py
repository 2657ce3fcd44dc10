"""Who was seen or heard in a recording: by its content if known, else by its manifest."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from server.verify.answers import Presence
from server.verify.log.session_times import Span, clip_spans, merge_spans, span_of
from server.verify.recording.manifest import person_of

ROOM = "room"  # the meeting room's own device
AROUND_A_VOTE = 120  # seconds


class Recorded:
    """Who was seen or heard in a recording: by its `examined` content, else by its manifest."""

    def __init__(
        self, manifest: Sequence[Mapping[str, Any]], examined: Mapping[str, Presence]
    ) -> None:
        segments = [record for record in manifest if record["type"] == "segment"]
        self.known = bool(manifest or examined)
        self.examined = any(seen != Presence(None, None) for seen in examined.values())
        self.seen = {
            person_of(segment)
            for segment in segments
            if segment["kind"] == "video" and segment.get("source") == "camera"
        }
        self.heard = {person_of(segment) for segment in segments if segment["kind"] == "audio"}
        for person, presence in examined.items():
            for people, detected in ((self.seen, presence.seen), (self.heard, presence.heard)):
                if detected is not None:
                    (people.add if detected else people.discard)(person)
        self._room: list[Span] = merge_spans(
            span_of(segment) for segment in segments if person_of(segment) == ROOM
        )

    def shows(self, person: str) -> bool:
        return person in self.seen or person in self.heard

    def shows_room(self, begin: datetime, end: datetime) -> bool:
        window = begin.timestamp() - AROUND_A_VOTE, end.timestamp() + AROUND_A_VOTE
        return self.shows(ROOM) and (not self._room or bool(clip_spans(self._room, *window)))
