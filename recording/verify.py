"""Fixity check of a recording: recomputes the manifest's hash chain and every segment's hash, and
names the first mismatch."""

import hashlib
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from recording import manifest, packs
from recording.errors import BadManifest
from signaling.shared.files import exists


def first_fault(
    lines: Iterable[bytes], hash_of: Callable[[str], str | None], head: str = ""
) -> str | None:
    """Describes the first broken manifest line or segment file; returns None if all are intact.

    `hash_of` gives a segment's SHA-256 by its name in the manifest, None if it is missing.
    `head`, if given, is a chain head that somebody else kept: it must occur in this chain."""
    lines = list(lines)
    try:
        records, _ = manifest.parse(lines)
        manifest.check_fields(records)
    except BadManifest as error:
        return str(error)
    if not records or records[0].get("type") != "begin":
        return f"{manifest.NAME} line 1 does not begin a recording"
    if head and head not in map(manifest.digest, lines):
        return f"{manifest.NAME} does not contain the head {head}: records are missing"
    for number, record in enumerate(records, 1):
        if record.get("type") != "segment":
            continue
        digest = hash_of(record["file"])
        if digest is None:
            return f"{record['file']} is missing ({manifest.NAME} line {number})"
        if digest != record["sha256"]:
            return f"{record['file']} was altered ({manifest.NAME} line {number})"
    return None


def verify(directory: Path, head: str = "") -> str | None:
    """Checks a recording's directory; returns its first fault, or None if it is intact."""
    path = directory / manifest.NAME
    if not exists(path):
        return f"{manifest.NAME} is missing"
    data = path.read_bytes()
    if not data.endswith(b"\n"):
        complete = data.count(b"\n")
        return f"{manifest.NAME} line {complete + 1} is incomplete"

    def hash_of(name: str) -> str | None:
        file = directory / name
        with suppress(OSError, ValueError):  # the latter for a name that no file can have
            if file.resolve().is_relative_to(directory.resolve()):
                return hashlib.sha256(packs.read_file(file)).hexdigest()
        return None

    return first_fault(data.split(b"\n")[:-1], hash_of, head)
