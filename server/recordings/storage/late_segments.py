"""Places a supplement's pieces among a recording's segments. Pure."""

from collections.abc import Sequence

from recording.manifest import Record
from server.verify.recordings import person_of
from server.verify.session_times import clip_spans
from server.verify.speaking_times import recorded_times, segment_times
from server.verify.supplement import Piece


def late_segments(pieces: Sequence[Piece], manifest: Sequence[Record]) -> list[Record]:
    """The pieces, each with `silenced`: the spans, in ms from its start, that were recorded live.

    Live sound wins even if it reached the recorder after the piece was accepted.
    """
    live = {person: recorded_times(manifest, person) for person in set(map(person_of, pieces))}
    found = []
    for piece in pieces:
        begin, end = segment_times(piece)
        overlaps = clip_spans(live[person_of(piece)], begin, end)
        silenced = [(round(a - begin), round(b - begin)) for a, b in overlaps]
        found.append({**piece, "silenced": silenced})
    return found
