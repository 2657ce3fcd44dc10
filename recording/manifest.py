"""The manifest of a recording: an append-only hash chain of JSON lines, each holding the hash of
the line before it. The head is the SHA-256 of the last line, without its newline.

Every record has `seq`, `prev`, `time_ms` (when written) and `type`:
begin (session, room), segment (a file), gap (missing media), speech (who was heard), resume
(the recorder came back), pause (it was stopped), end (the session is over)."""

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from recording.errors import BadManifest

NAME = "manifest.jsonl"
FIRST_PREV = "0" * 64
Record = dict[str, Any]
# By type of record, the fields that playback and the fixity check rely on.
_FIELDS: Mapping[str, Mapping[str, type | tuple[type, ...]]] = {
    "segment": {
        **dict.fromkeys(("file", "sha256", "track", "participant", "source", "kind"), str),
        **dict.fromkeys(("index", "start_utc_ms", "duration_ms", "bytes", "width", "height"), int),
    },
    "gap": {"track": str, "from_ms": int, "to_ms": int, "reason": str},
    "speech": {"participant": str, "from_ms": int, "to_ms": int, "level": (int, float)},
    **{name: {} for name in ("begin", "resume", "pause", "end")},
}


@dataclass(frozen=True, slots=True)
class Chain:
    """The position in a manifest: the next sequence number and the hash of the last line."""

    seq: int = 0
    head: str = FIRST_PREV

    def line(self, record: Mapping[str, Any]) -> tuple[bytes, Chain]:
        """Encodes a record as the next line, with newline; also returns the advanced chain."""
        whole = {**record, "seq": self.seq, "prev": self.head}
        line = encode(whole)
        return line + b"\n", Chain(self.seq + 1, digest(line))


def encode(record: Mapping[str, Any]) -> bytes:
    return json.dumps(record, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()


def digest(line: bytes) -> str:
    return hashlib.sha256(line).hexdigest()


def parse(lines: Iterable[bytes]) -> tuple[list[Record], Chain]:
    """Parses manifest lines and checks their hash chain. Raises BadManifest at a broken line."""
    chain = Chain()
    records: list[Record] = []
    for number, line in enumerate(lines, 1):
        try:
            record = json.loads(line)
        except ValueError, RecursionError:
            raise BadManifest(f"{NAME} line {number} is not JSON") from None
        if not isinstance(record, dict) or record.get("seq") != chain.seq:
            raise BadManifest(f"{NAME} line {number} is out of sequence")
        if record.get("prev") != chain.head:
            raise BadManifest(f"{NAME} line {number} does not follow line {number - 1}")
        records.append(record)
        chain = Chain(chain.seq + 1, digest(line))
    return records, chain


def check_fields(records: Iterable[Record]) -> None:
    """Raises BadManifest for a malformed record. The chain does not protect its last line."""
    for number, record in enumerate(records, 1):
        fields = _FIELDS.get(str(record.get("type")))
        if fields is None:
            raise BadManifest(f"{NAME} line {number} has an unknown type")
        for name, expected in fields.items():
            if not isinstance(record.get(name), expected):
                raise BadManifest(f"{NAME} line {number} has no valid {name}")


def read(directory: Path) -> tuple[list[Record], Chain]:
    """Reads a recording's manifest, ignoring an unterminated (never acknowledged) last line.

    Raises BadManifest if the file is missing, the chain broken or a record malformed.
    """
    try:
        data = (directory / NAME).read_bytes()
    except FileNotFoundError:
        raise BadManifest(f"{directory.name} has no {NAME}") from None
    records, chain = parse(data.split(b"\n")[:-1])
    check_fields(records)
    return records, chain
