"""Canonical JSON Lines, the export format of session logs and signed recorder checkpoints."""

from collections.abc import Iterable, Mapping
from typing import Any

from voting.signing import canonical_bytes


def json_lines(records: Iterable[Mapping[str, Any]]) -> bytes:
    return b"".join(canonical_bytes(dict(record)) + b"\n" for record in records)
