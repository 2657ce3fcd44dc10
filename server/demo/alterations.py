"""Three ways to falsify a copy of a dossier. Nothing here knows the verifier's result."""

import io
import json
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.base.times import VIETNAM
from server.demo.models import DemoChange
from server.verify.chain import VerifiedEntry, read_log
from server.verify.files.bag import PAYLOAD, find_bags
from server.verify.files.dossier import export_in
from server.verify.files.enclosed import EVIDENCE, payloads_of, unzipped
from server.verify.files.reports import PACKAGE
from server.verify.findings import Findings
from server.verify.log.amendments import names_of
from server.verify.recording.manifest import FOLDER, MANIFEST, hashes_by_name, person_of
from server.verify.source import LOG, Source, read_lines
from voting.signing import canonical_bytes

MINUTES = "minutes.html"


@dataclass(frozen=True, slots=True)
class Alteration:
    """New content for one file of a dossier's evidence."""

    change: DemoChange
    file: str
    content: bytes

    def applied_to(self, dossier: bytes) -> bytes:
        (bag,) = find_bags(unzipped(dossier))
        return _replaced(dossier, bag + PAYLOAD + EVIDENCE + self.file, self.content)


def alterations_of(dossier: bytes) -> dict[str, Alteration]:
    """Returns the possible alterations: a session may have had no vote or no speech."""
    export = export_in(unzipped(dossier))
    log = read_log(read_lines(export, LOG), Findings())
    first = (next(way(export, log), None) for way in (_ballots, _speeches, _results))
    return {alteration.change.kind: alteration for alteration in first if alteration}


def _ballots(export: Source, log: list[VerifiedEntry]) -> Iterator[Alteration]:
    """Reverses a ballot in the log, beginning with those against."""
    cast = [(e.seq, e.data["ballot"]) for e in log if e.type == "ballot-cast" and e.data]
    for seq, ballot in sorted(cast, key=lambda pair: pair[1]["choice"] != "disapprove"):
        before = ballot["choice"]
        after = "disapprove" if before == "approve" else "approve"
        lines = read_lines(export, LOG)
        entry = json.loads(lines[seq - 1])
        entry["body"] = entry["body"].replace(f'"{before}"', f'"{after}"')
        lines[seq - 1] = canonical_bytes(entry)
        name = names_of(log)[ballot["member"]]
        change = DemoChange(kind="ballot", name=name, before=before, after=after)
        yield Alteration(change, LOG, b"\n".join([*lines, b""]))


def _speeches(export: Source, log: list[VerifiedEntry]) -> Iterator[Alteration]:
    """Cuts off the second half of a sound file, beginning with the largest."""
    records: Iterator[dict[str, Any]] = map(json.loads, read_lines(export, MANIFEST))
    sounds = [row for row in records if row["type"] == "segment" and row["kind"] == "audio"]
    for sound in sorted(sounds, key=lambda row: -row["bytes"]):
        for file in {FOLDER + name for name in hashes_by_name(sound)}.intersection(export.names()):
            whole = export.read(file)
            half = whole[: len(whole) // 2]
            before, after = (f"{len(data) // 1000} kB" for data in (whole, half))
            start = datetime.fromtimestamp(sound["start_utc_ms"] / 1000, VIETNAM)
            name = f"{names_of(log).get(person_of(sound), '')} ({start:%T})"
            change = DemoChange(kind="speech", name=name, before=before, after=after)
            yield Alteration(change, file, half)


def _results(export: Source, log: list[VerifiedEntry]) -> Iterator[Alteration]:
    """Makes a vote unanimous in the sealed minutes."""
    report = export.read(PACKAGE)
    minutes = unzipped(report).read(MINUTES)
    for result in payloads_of(log, "vote-announced"):
        before, after = (f"{result[count]}/{result['base']}" for count in ("approve", "base"))
        if (edited := minutes.replace(before.encode(), after.encode())) != minutes:
            change = DemoChange(kind="minutes", name="", before=before, after=after)
            yield Alteration(change, PACKAGE, _replaced(report, MINUTES, edited))


def _replaced(archive: bytes, name: str, content: bytes) -> bytes:
    copy = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(archive)) as old, zipfile.ZipFile(copy, "w") as new:
        for file in old.infolist():
            new.writestr(file, content if file.filename == name else old.read(file))
    return copy.getvalue()
