"""Computes which speech a recording lacks. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from recording.manifest import Record
from server.recordings.drops import cut_off
from server.verify.log.session_times import Span, clip_spans, merge_spans, subtract_spans
from server.verify.recording.speaking_times import recorded_times, segment_times
from server.verify.recording.supplement import MAX_OVERLAP_MS, Piece, PieceRule, supplied_times

SHORTEST_HOLE_MS = 300  # less than a word
SHORTEST_DROP_MS = 1500  # two packets lost in suppressed silence make a hole of 1.2 s
GAP_DELAY_MS = 1500  # the recorder writes a gap just after the second of media that follows it


@dataclass(frozen=True, slots=True)
class Coverage:
    """The log's speaking turns compared with what was recorded, in epoch milliseconds."""

    rule: PieceRule
    records: Mapping[str, Sequence[Record]]  # microphones' segments and gaps, by person
    pieces: Sequence[Piece]
    written_ms: int  # the recorder has written all that it received until then
    now_ms: int
    disconnected: Mapping[str, Sequence[Span]]  # by person, as the log has it
    turns: Mapping[str, Sequence[Span]]  # whole: a speaker may unmute after the chair's mute

    def settled_ms(self, person: str) -> int:
        """Returns the time up to which the recorder's data for this person is final."""
        newest = max((end for _, end in self._recorded(person)), default=0)
        return min(self.now_ms, max(self.written_ms, round(newest) - GAP_DELAY_MS))

    def missing(self, person: str) -> list[Span]:
        """Returns the unrecorded spans that the person may still upload, even self-muted ones."""
        if self.rule.is_closed(self.now_ms):
            return []
        return self._not_supplied(person, self._holes(person))

    def drops(self, person: str) -> list[Span]:
        """Returns the person's audio gaps that came from a lost connection rather than muting."""
        holes = self._holes(person)
        known = (*self.disconnected.get(person, ()), *supplied_times(self.pieces, person))
        parts = (part for span in known for part in clip_spans(holes, *span))
        spans = merge_spans([*self._cut_off(person), *parts])
        return [(begin, end) for begin, end in spans if end - begin >= SHORTEST_DROP_MS]

    def _cut_off(self, person: str) -> list[Span]:
        segments = (row for row in self.records.get(person, ()) if row["type"] == "segment")
        closed = {segment_times(row)[1]: row["closed"] for row in segments}
        holes = self._unrecorded(person, self.turns.get(person, ()))
        return cut_off(holes, self._recorded(person), closed)

    def expects_more(self) -> bool:
        """Whether a device may yet send speech that was lost in a drop."""
        return not self.rule.is_closed(self.now_ms) and any(
            self._is_expected(person) for person in self.rule.allowed
        )

    def was_recorded(self, person: str, from_ms: int, to_ms: int) -> bool:
        overlap = sum(b - a for a, b in clip_spans(self._recorded(person), from_ms, to_ms))
        return overlap > min(MAX_OVERLAP_MS, (to_ms - from_ms) / 2)

    def _is_expected(self, person: str) -> bool:
        """Checks if any gap that overlaps a dropout or an upload is still not completely filled.

        The whole gap counts, as disconnections are logged late and pieces arrive one by one.
        """
        signs = merge_spans([*self.drops(person), *supplied_times(self.pieces, person)])
        holes = [hole for hole in self._holes(person) if clip_spans(signs, *hole)]
        return bool(self._not_supplied(person, holes))

    def _recorded(self, person: str) -> list[Span]:
        return recorded_times(self.records.get(person, ()), person)

    def _holes(self, person: str) -> list[Span]:
        return self._unrecorded(person, self.rule.allowed.get(person, ()))

    def _unrecorded(self, person: str, spans: Sequence[Span]) -> list[Span]:
        settled = clip_spans(spans, 0, self.settled_ms(person))
        return subtract_spans(merge_spans(settled), self._recorded(person))

    def _not_supplied(self, person: str, holes: Sequence[Span]) -> list[Span]:
        left = subtract_spans(holes, supplied_times(self.pieces, person))
        return [(begin, end) for begin, end in left if end - begin >= SHORTEST_HOLE_MS]
