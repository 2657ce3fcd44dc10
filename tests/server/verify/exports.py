"""Writes a session's evidence into a folder for the verifier."""

import hashlib
import json
from pathlib import Path
from typing import Any

from server.session.log.chain import Entry
from tests.support.evidence import lines
from voting.signing import PrivateKey, canonical_bytes, to_base64url

SEAL, RECORDER, COMMITTEE = (PrivateKey.generate() for _ in range(3))


def stated(head: str) -> bytes:
    """Returns the recorder's status statement for that manifest head."""
    return json.dumps({"session_id": "s1", "state": "recording", "seq": 3, "head": head}).encode()


def written(folder: Path, entries: list[Entry]) -> Path:
    """Writes an export of these log entries, with a two-segment recording, into the folder."""
    last = entries[-1]
    head = {"session": "s1", "seq": last.seq, "hash": last.hash, "time": last.time}
    export = {
        "format": "chibo-export/1",
        "session": "s1",
        "head": {**head, "key_id": SEAL.key_id, "signature": SEAL.sign(head)},
    }
    public = [
        {"key_id": k.key_id, "spki": to_base64url(k.public.spki)}
        for k in (SEAL, RECORDER, COMMITTEE)
    ]
    keys = {"installation": public[0], "recorder": public[1], "committees": [public[2]]}
    (folder / "recording/segments").mkdir(parents=True)
    records, prev = [], "0" * 64
    for n, kind in enumerate(("begin", "segment", "segment")):
        record: dict[str, Any] = {"seq": n, "prev": prev, "type": kind}
        if kind == "segment":
            media = f"media {n}".encode()
            record["file"] = f"segments/{n}.webm"
            record["sha256"] = hashlib.sha256(media).hexdigest()
            (folder / "recording" / record["file"]).write_bytes(media)
        line = json.dumps(record).encode()
        prev = hashlib.sha256(line).hexdigest()
        records.append(line)
    (folder / "recording/manifest.jsonl").write_bytes(b"\n".join(records) + b"\n")
    body = stated(prev)
    statement = {
        "received_at": last.time,
        "key_id": RECORDER.key_id,
        "signature": RECORDER.sign_bytes(body),
        "body": body.decode(),
    }
    (folder / "export.json").write_bytes(canonical_bytes(export))
    (folder / "keys.json").write_bytes(canonical_bytes(keys))
    (folder / "statements.jsonl").write_bytes(canonical_bytes(statement) + b"\n")
    (folder / "log.jsonl").write_bytes(lines(entries))
    return folder
