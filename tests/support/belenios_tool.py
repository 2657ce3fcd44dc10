"""Runs Debian's `belenios-tool` on an archive. Tests that use it need `needs("belenios-tool")`.

`election verify` alone is not enough: it passes most invalid ballots, a sum that omits a ballot, a
wrong number of ballots and an archive without a result. `check` closes these gaps.
"""

import io
import json
import subprocess
import tarfile
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

PROGRAM = Path(__file__).parents[2] / "build" / "belenios-tool"


class Refused(AssertionError):
    """A belenios-tool check failed; the message starts with the failed step."""


def run(folder: Path, *arguments: object, given: str = "") -> str:
    assert PROGRAM.exists(), f"{PROGRAM} is missing: make build/belenios-tool"
    command = [str(PROGRAM), *map(str, arguments)]
    done = subprocess.run(command, cwd=folder, input=given, capture_output=True, text=True)
    if done.returncode:
        raise Refused(f"{arguments[1]}: {done.stderr}")
    return done.stdout


class Archive:
    """The contents of `UUID.bel`, read without the product's code."""

    def __init__(self, content: bytes) -> None:
        self.content, self.data, self.events = content, dict[str, str](), list[Any]()
        self._ends: dict[str, int] = {}
        with tarfile.open(fileobj=io.BytesIO(content), mode="r:") as members:
            for member in members:
                end = member.offset_data + member.size
                text = content[member.offset_data : end].decode()
                if member.name.endswith(".event.json"):
                    self.events.append(json.loads(text))
                    self._ends[self.events[-1]["type"]] = end + -end % tarfile.BLOCKSIZE
                else:
                    self.data[member.name.removesuffix(".data.json")] = text
        self.setup = {name: self.data[digest] for name, digest in self.objects("Setup")[0].items()}
        self.uuid = json.loads(self.setup["election"])["uuid"]

    def payloads(self, kind: str) -> list[str]:
        return [self.data[event["payload"]] for event in self.events if event["type"] == kind]

    def objects(self, kind: str) -> list[Any]:
        return [json.loads(payload) for payload in self.payloads(kind)]

    @contextmanager
    def folder(self, until: str | None = None) -> Iterator[Path]:
        """Yields a folder with the archive, cut after the last event of type `until` if given."""
        with tempfile.TemporaryDirectory(prefix="chibo-belenios-") as name:
            end = self._ends[until] if until else None
            Path(name, f"{self.uuid}.bel").write_bytes(self.content[:end])
            yield Path(name)


def check(content: bytes) -> list[list[int]]:
    """Verifies an archive with the tool; returns each question's totals, blank votes first."""
    archive = Archive(content)
    ballots = archive.payloads("Ballot")
    with archive.folder(until="Setup") as folder:
        for ballot in ballots:
            (folder / "ballot").write_text(ballot)
            run(folder, "election", "verify-ballot", "--dir", ".", "--ballot", "ballot")
    with archive.folder() as folder:
        run(folder, "election", "verify", "--dir", ".")
    with archive.folder(until="EndBallots") as folder:
        tally, sized = run(folder, "election", "compute-encrypted-tally", "--dir", ".").splitlines()
    if [sized] != archive.payloads("EncryptedTally") or tally not in archive.data.values():
        raise Refused("sum: the tool adds these ballots up differently")
    if not archive.payloads("Result"):
        raise Refused("result: there is none")
    return list(archive.objects("Result")[0]["result"])
