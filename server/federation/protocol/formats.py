"""The data format versions that a release can verify, and those that a log needs. Pure."""

from typing import Annotated

from pydantic import Field

from server.base.model import Model
from server.base.release import PEER_FEATURES, VERSION
from server.session.log import events
from server.session.log.chain import Entry
from server.verify.chain import parse_line
from server.verify.source import lines_of

Name = Annotated[str, Field(pattern=r"^[a-z0-9_.-]{1,60}$")]


class Formats(Model):
    """What a release writes and can judge. `versions` has the highest version of each format.

    Never add a field, which earlier releases would refuse. A new format is a key of `versions`.
    """

    release: str = Field(pattern=r"^[0-9A-Za-z.+-]{1,30}$")
    versions: dict[Name, int] = Field(max_length=100)
    entry_types: list[Name] = Field(max_length=1000)

    def lacks(self, needed: Formats) -> list[str]:
        """Returns the formats and log entry types in `needed` that this release lacks."""
        later = [
            f"{name} {version}"
            for name, version in needed.versions.items()
            if version > self.versions.get(name, 0)
        ]
        return later + sorted(set(needed.entry_types) - set(self.entry_types))


def own_formats() -> Formats:
    versions = {"law": events.LAW, "wording": events.WORDING, **dict.fromkeys(PEER_FEATURES, 1)}
    return Formats(release=VERSION, versions=versions, entry_types=sorted(events.BY_TYPE))


def formats_of_log(log: bytes) -> Formats:
    """Returns the formats that a committee must support to verify a report with this log."""
    # Only the lines are parsed: a log with a faulty entry must still reach the committee.
    entries = [Entry(**parse_line(line)) for line in lines_of(log)]
    convened = entries[0].logged().event
    assert isinstance(convened, events.Convened)
    versions = {"law": convened.law, "wording": convened.wording}
    types = sorted({entry.type for entry in entries})
    return Formats(release=VERSION, versions=versions, entry_types=types)
