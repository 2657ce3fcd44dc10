"""Three ways to falsify a copy of a dossier. Nothing here knows the verifier's result."""

import io
import json
import zipfile
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from server.demo.models import DemoChange, DemoWords
from server.demo.script import OBJECTION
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
WEBM_CLUSTER = bytes.fromhex("1f43b675")  # the element with which a WebM file's sound begins


@dataclass(frozen=True, slots=True)
class Alteration:
    """New contents for files of a dossier's evidence."""

    change: DemoChange
    contents: dict[str, bytes]  # by file name

    def applied_to(self, dossier: bytes) -> bytes:
        (bag,) = find_bags(unzipped(dossier))
        folder = bag + PAYLOAD + EVIDENCE
        return _replaced(dossier, {folder + file: data for file, data in self.contents.items()})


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
        yield Alteration(change, {LOG: b"\n".join([*lines, b""])})


def _speeches(export: Source, log: list[VerifiedEntry]) -> Iterator[Alteration]:
    """Empties the sound files of the script's objector, or else of whoever spoke most."""
    sounds_by_person = _sound_files(export)
    notes = payloads_of(log, "note-added")
    objectors = {note["person"] for note in notes if note["text"] == OBJECTION.vi}
    sizes = {person: _kilobytes(sounds) for person, sounds in sounds_by_person.items()}
    for person in sorted(sizes, key=lambda person: (person not in objectors, -sizes[person])):
        sounds = sounds_by_person[person]
        emptied = {file: _without_sound(data) for file, data in sounds.items()}
        change = DemoChange(
            kind="speech",
            name=names_of(log).get(person, ""),
            before=f"{sizes[person]} kB",
            after=f"{_kilobytes(emptied)} kB",
            quote=DemoWords(vi=OBJECTION.vi, en=OBJECTION.en) if person in objectors else None,
        )
        yield Alteration(change, emptied)


def _sound_files(export: Source) -> dict[str, dict[str, bytes]]:
    """Returns the enclosed sound files, by person and file name."""
    files = defaultdict[str, dict[str, bytes]](dict)
    records: Iterator[dict[str, Any]] = map(json.loads, read_lines(export, MANIFEST))
    enclosed_names = set(export.names())
    for record in records:
        if record["type"] == "segment" and record["kind"] == "audio":
            for file in enclosed_names & {FOLDER + name for name in hashes_by_name(record)}:
                files[person_of(record)][file] = export.read(file)
    return files


def _without_sound(webm: bytes) -> bytes:
    header, cluster, _ = webm.partition(WEBM_CLUSTER)
    return header if cluster else b""


def _kilobytes(files: dict[str, bytes]) -> int:
    return sum(map(len, files.values())) // 1000


def _results(export: Source, log: list[VerifiedEntry]) -> Iterator[Alteration]:
    """Makes a vote unanimous in the sealed minutes."""
    report = export.read(PACKAGE)
    minutes = unzipped(report).read(MINUTES)
    for result in payloads_of(log, "vote-announced"):
        before, after = (f"{result[count]}/{result['base']}" for count in ("approve", "base"))
        if (edited := minutes.replace(before.encode(), after.encode())) != minutes:
            change = DemoChange(kind="minutes", name="", before=before, after=after)
            yield Alteration(change, {PACKAGE: _replaced(report, {MINUTES: edited})})


def _replaced(archive: bytes, contents: dict[str, bytes]) -> bytes:
    copy = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(archive)) as old, zipfile.ZipFile(copy, "w") as new:
        for file in old.infolist():
            new.writestr(file, contents.get(file.filename, old.read(file)))
    return copy.getvalue()
