"""An export with every kind of evidence, and ways to alter it."""

import hashlib
import json
from functools import cache
from pathlib import Path
from typing import Any

from server.base.times import to_text
from server.documents.reports.bundle import build_signed_report, pack_report
from server.federation.protocol import statements
from server.session.log import events
from server.session.log.chain import Entry
from server.verify.command import verify
from tests.server.verify.exports import COMMITTEE, RECORDER, SEAL, stated, written
from tests.support.evidence import forged
from tests.support.meeting import Meeting, convened
from voting.signing import canonical_bytes

Data = dict[str, Any]


def manifest_heads() -> list[str]:
    """Returns the manifest's hash after each record of the recording that `written` makes."""
    heads, prev = [], "0" * 64
    for n, kind in enumerate(("begin", "segment", "segment")):
        record: Data = {"seq": n, "prev": prev, "type": kind}
        if kind == "segment":
            record["file"] = f"segments/{n}.webm"
            record["sha256"] = hashlib.sha256(f"media {n}".encode()).hexdigest()
        prev = hashlib.sha256(json.dumps(record).encode()).hexdigest()
        heads.append(prev)
    return heads


@cache
def whole() -> tuple[list[Entry], bytes]:
    """Returns the log and sealed report of a session that has every kind of evidence."""
    m = Meeting(convened(official=5, seal=SEAL)).gather().open().roll_call().to_items().to_vote()
    heads = manifest_heads()
    point = {"manifest_seq": 3, "manifest_head": heads[2], "nonce": "", "tracks": 1}
    point |= {"segments": 1, "bytes": 7, "key_id": RECORDER.key_id}
    digest = hashlib.sha256(stated(heads[2])).hexdigest()
    m.append([events.Checkpointed(hash=digest, **point)], events.RECORDER)
    m.voted(p01="approve", p02="approve", p03="approve", p04="disapprove").to_close()
    package = build_signed_report("s1", m.entries, SEAL)
    sealed = events.ReportSealed(package.sha256, (), package.key_id, package.signature)
    m.append([sealed], events.SYSTEM)
    head = (m.state.seq, m.state.head)
    statement = statements.countersignature("s1", *head, m.now)
    by_upper = (COMMITTEE.key_id, COMMITTEE.sign(statement))
    m.append([events.HeadWitnessed(*head, to_text(m.now), *by_upper)], events.UPPER)
    name = "Đảng ủy xã Thử"
    receipt = statements.receipt("s1", package.sha256, "BN 0001", name, m.now)
    signed = (COMMITTEE.key_id, COMMITTEE.sign(receipt))
    got = events.ReportReceived(name, "BN 0001", to_text(m.now), package.sha256, *signed)
    m.append([got], events.UPPER)
    end = {"head": heads[2], "segments": 2, "duration_ms": 2000, "bytes": 14}
    m.append([events.RecordingFinished(**end)], events.RECORDER)
    return m.entries, pack_report(package, SEAL.public.spki)


def line_of(kind: str) -> int:
    return next(entry.seq for entry in whole()[0] if entry.type == kind)


def lay(folder: Path, entries: list[Entry]) -> Path:
    written(folder, entries)
    (folder / "report.zip").write_bytes(whole()[1])
    return folder


def broken(path: Path) -> list[str]:
    return [finding.sentence for finding in verify(path).found if finding.level == "broken"]


def rows(evidence: Path) -> list[Data]:
    return [json.loads(line) for line in (evidence / "log.jsonl").read_bytes().splitlines()]


def put(evidence: Path, changed: list[Data]) -> None:
    data = b"".join(canonical_bytes(row) + b"\n" for row in changed)
    (evidence / "log.jsonl").write_bytes(data)


def altered(tmp_path: Path) -> Path:
    """Writes an export whose conclusion was rewritten after the last signed ballot."""

    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "concluded":
            data["text"] = "Nhất trí cho đồng chí thủ quỹ giữ toàn bộ tiền"
        return old.type not in ("head-witnessed", "report-received", "report-sealed")

    path = lay(tmp_path, forged(whole()[0], change))
    (path / "report.zip").unlink()
    return path
