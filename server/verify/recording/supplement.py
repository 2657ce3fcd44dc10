"""The supplement of a recording: speech that a device sent after a lost connection.

The cell, the committee and `chibo verify` judge a piece by the same rule, `PieceRule`.
docs/specifications/late-speech.md describes the format. Times are milliseconds since 1970.
`check_pieces` adds its results to the `findings` that it is given.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from typing import Any, Literal

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Findings
from server.verify.log.amendments import names_of
from server.verify.log.session import ENDS
from server.verify.log.session_times import (
    Span,
    clip_spans,
    format_clock,
    merge_spans,
    moment_at,
    subtract_spans,
)
from server.verify.recording import speaking_times as times
from server.verify.recording.destruction import abbreviate_list
from server.verify.schema import Shape, shape_mismatch
from voting.errors import VotingError
from voting.signing import PublicKey

NAME = "supplement.jsonl"
PURPOSE = "late-speech"
TYPE = "late"
TRACK_PREFIX = "late-"
ENTRY_TYPES = (*times.ENTRY_TYPES, "device-certified", "device-key-revoked")
AFTER_CLOSE_MS = 15 * 60_000
SHORTEST_MS = 100
LONGEST_MS = 20_000
MAX_OVERLAP_MS = 200  # with live sound: a segment's time is corrected when it is finished
MAX_PIECES = 2000
MAX_AUDIO_BYTES = 96 * 1024

Piece = dict[str, Any]  # a line of the supplement, with the fields of a segment
Device = tuple[str, str, str]  # session, person and key id
Fault = Literal["late_signature", "late_closed", "late_not_allowed", "late_recorded"]

_LINE: Shape = {
    **dict.fromkeys(("seq", "time_ms", "bytes"), int),
    **dict.fromkeys(("signature", "sha256", "closed"), str),
    "statement": {
        **dict.fromkeys(("purpose", "session", "person", "device", "format", "sha256"), str),
        **dict.fromkeys(("from_ms", "to_ms"), int),
    },
}
_SENTENCES: Mapping[Fault, str] = {
    "late_signature": phrase("supplement.wrong_signature"),
    "late_closed": phrase("supplement.too_late"),
    "late_not_allowed": phrase("supplement.out_of_turn"),
    "late_recorded": phrase("supplement.overlaps"),
}


def piece_of(line: Mapping[str, Any]) -> Piece | None:
    """Converts the record of an audio clip uploaded late to a segment; None if malformed."""
    if line["type"] != TYPE or shape_mismatch(line, _LINE) is not None:
        return None
    signed_statement = line["statement"]
    duration = signed_statement["to_ms"] - signed_statement["from_ms"]
    if not (
        line["seq"] < MAX_PIECES
        and SHORTEST_MS <= duration <= LONGEST_MS
        and 0 < signed_statement["from_ms"] < 10**13
        and 0 < line["bytes"] <= 2 * MAX_AUDIO_BYTES
        and signed_statement["format"] in ("ogg", "wav")
        and re.fullmatch("[0-9a-f]{64}", line["sha256"])
    ):
        return None
    return {
        **line,
        "file": file_name(line["seq"], signed_statement["format"]),
        "clear_sha256": signed_statement["sha256"],
        "track": TRACK_PREFIX + signed_statement["person"],
        "index": line["seq"],
        "participant": f"{signed_statement['person']}.{signed_statement['device']}",
        "kind": "audio",
        "source": "microphone",
        "start_utc_ms": signed_statement["from_ms"],
        "duration_ms": duration,
        "width": 0,
        "height": 0,
    }


def file_name(seq: int, form: str) -> str:
    return f"segments/{TRACK_PREFIX}{seq:05}.{form}.age"


def is_late(record: Mapping[str, Any]) -> bool:
    return record.get("type") == TYPE


def supplied_times(pieces: Sequence[Piece], person: str) -> list[Span]:
    return merge_spans(
        times.segment_times(row) for row in pieces if row["statement"]["person"] == person
    )


def late_segments(pieces: Sequence[Piece], manifest: Sequence[Mapping[str, Any]]) -> list[Piece]:
    """Marks where audio clips uploaded late overlap the live recording (`silenced`, in ms).

    The spans count from the clip's start. Live sound wins even if it arrived after the clip.
    """
    speakers = {piece["statement"]["person"] for piece in pieces}
    recorded_spans = {person: times.recorded_times(manifest, person) for person in speakers}
    segments = []
    for piece in pieces:
        begin, end = times.segment_times(piece)
        overlaps = clip_spans(recorded_spans[piece["statement"]["person"]], begin, end)
        silenced_spans = [(round(a - begin), round(b - begin)) for a, b in overlaps]
        segments.append({**piece, "silenced": silenced_spans})
    return segments


def _device_of(line: Mapping[str, Any]) -> Device:
    statement = line["statement"]
    return statement["session"], statement["person"], statement["device"]


class PieceRule:
    """Validates audio clips uploaded after a lost connection against the log's `ENTRY_TYPES`."""

    def __init__(self, log: Sequence[VerifiedEntry]) -> None:
        self.allowed = times.speaking_times(log)
        self.deadline_ms: int | None = None
        self._keys: dict[Device, str] = {}
        self._certified: dict[Device, int] = {}
        self._revoked: dict[Device, int] = {}
        self._erased_types = {entry.type for entry in log if entry.data is None}
        for entry in log:
            data = entry.data or {}
            device = entry.session, str(data.get("person")), str(data.get("key_id"))
            if entry.type in ENDS:
                self.deadline_ms = times.entry_ms(entry) + AFTER_CLOSE_MS
                break  # the committee's copy of the log may end here
            if entry.type == "device-certified":
                self._keys[device] = str(data.get("spki"))
                self._certified.setdefault(device, times.entry_ms(entry))
            elif entry.type == "device-key-revoked":
                self._revoked.setdefault(device, times.entry_ms(entry))

    def is_closed(self, now_ms: int) -> bool:
        return self.deadline_ms is not None and now_ms > self.deadline_ms

    def fault(self, line: Mapping[str, Any], earlier: Sequence[Piece]) -> Fault | None:
        """Returns a late audio upload's fault (signature, deadline, turn, overlap), or None."""
        statement = line["statement"]
        begin, end = statement["from_ms"], statement["to_ms"]
        if not self._is_signed(line):
            return "late_signature"
        if self.is_closed(line["time_ms"]):
            return "late_closed"
        outside = subtract_spans([(begin, end)], self.allowed.get(statement["person"], ()))
        if outside or end > line["time_ms"]:
            return "late_not_allowed"
        if any(a < end and begin < b for a, b in map(times.segment_times, earlier)):
            return "late_recorded"
        return None

    def faults(self, pieces: Sequence[Piece]) -> Iterator[tuple[Piece, Fault]]:
        for number, piece in enumerate(pieces):
            if fault := self.fault(piece, pieces[:number]):
                yield piece, fault

    def erasure_explains(self, piece: Piece, fault: Fault) -> bool:
        """Whether erased log entries could explain why an audio clip uploaded late is invalid."""
        if fault == "late_signature":
            return _device_of(piece) not in self._keys and "device-certified" in self._erased_types
        return fault == "late_not_allowed" and not self._erased_types.isdisjoint(times.ENTRY_TYPES)

    def has_newer_key(self, piece: Piece) -> bool:
        """Whether an uploaded audio clip's signing key was certified only after it was spoken."""
        return self._certified[_device_of(piece)] > times.segment_times(piece)[1]

    def _is_signed(self, line: Mapping[str, Any]) -> bool:
        signed = line["statement"]
        device = _device_of(line)
        revoked = self._revoked.get(device, float("inf")) < line["time_ms"]
        if signed["purpose"] == PURPOSE and device in self._keys and not revoked:
            with suppress(VotingError):
                return PublicKey.from_text(self._keys[device]).verify(signed, line["signature"])
        return False


def check_pieces(
    pieces: Sequence[Piece],
    log: Sequence[VerifiedEntry],
    manifest: Sequence[Mapping[str, Any]],
    findings: Findings,
) -> bool:
    """Checks the signatures and times of audio clips uploaded late; True if all are valid.

    It also lists the clips in `findings`. `manifest` has the recorder's records.
    """
    rule = PieceRule(log)
    faults = list(rule.faults(pieces))
    for piece, fault in faults:
        if not rule.erasure_explains(piece, fault):
            findings.add(
                "supplement.invalid", _start(piece), number=piece["seq"] + 1, why=_SENTENCES[fault]
            )
            return False
    if faults:
        findings.add("supplement.erased")
        return False
    names = names_of(log)
    findings.add("supplement.valid", count=len(pieces))
    findings.add(
        "supplement.listed", _start(pieces[0]) if pieces else None, pieces=_describe(pieces, names)
    )
    if newer := [piece for piece in pieces if rule.has_newer_key(piece)]:
        findings.add("supplement.newer_key", _start(newer[0]), pieces=_describe(newer, names))
    if doubled := [late for late in late_segments(pieces, manifest) if _overlaps_live_sound(late)]:
        findings.add("supplement.doubled", _start(doubled[0]), pieces=_describe(doubled, names))
    return True


def _overlaps_live_sound(segment: Piece) -> bool:
    return bool(sum(b - a for a, b in segment["silenced"]) > MAX_OVERLAP_MS)


def _start(piece: Piece) -> datetime:
    return moment_at(piece["start_utc_ms"] / 1000)


def _period_text(from_ms: float, to_ms: float) -> str:
    begin, end = format_clock(from_ms / 1000), format_clock(to_ms / 1000)
    return (
        phrase("supplement.at", time=begin)
        if begin == end
        else phrase("terms.span", begin=begin, end=end)
    )


def _describe(pieces: Sequence[Piece], names: Mapping[str, str]) -> str:
    spans = [
        phrase("supplement.piece", person=names.get(person, person), when=_period_text(a, b))
        for person in dict.fromkeys(piece["statement"]["person"] for piece in pieces)
        for a, b in supplied_times(pieces, person)
    ]
    return abbreviate_list(spans)
