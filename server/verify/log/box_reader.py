"""Reads encrypted votes from a session log, and their ballots from the export's files."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.paper_ballots import slip_of
from server.verify.malformed import DATA_ERRORS, Known
from server.verify.source import Source
from voting import belenios
from voting.paper import Slip

CELL = "cell"  # a trustee that is a server
COMMITTEE = "committee"  # a trustee that is a server
BALLOTS = "ballots/"
_BALLOT_FILE = re.compile(BALLOTS + r"([0-9a-f]{64})\.json")
Data = Mapping[str, Any]


@dataclass(slots=True)
class LoggedBox:
    """The unverified log data of one encrypted vote. Steps not reached are empty."""

    installation: str
    session: str
    motion_hash: str
    request: Data
    seq: int = 0  # of its last entry
    title: str = ""
    keyed: Data = field(default_factory=dict)
    credentials: dict[str, str] = field(default_factory=dict)  # by the hash of the ballot
    counted: Sequence[tuple[str, str]] = ()  # each member, and the hash of their ballot
    opened_by: list[Data] = field(default_factory=list)  # the `box-share` entries
    count: Data = field(default_factory=dict)
    voided: bool = False

    @property
    def id(self) -> str:
        return str(self.request["box"])

    @property
    def motion(self) -> str:
        return str(self.request["motion"])

    @property
    def slip(self) -> Slip:
        return slip_of(self.request["slip"])

    @property
    def board(self) -> list[str]:
        return list(self.request["board"])

    @property
    def trustees(self) -> list[str]:
        """The holders of the vote's decryption key, in the order of Belenios's ids (from 1)."""
        return [CELL, COMMITTEE, *self.board]

    @property
    def shares(self) -> dict[int, str]:
        """The decryption shares by trustee number, counted from 1."""
        numbers = Known({trustee: number for number, trustee in enumerate(self.trustees, 1)})
        return {numbers[row["trustee"]]: row["share"] for row in self.opened_by}

    def read(self) -> belenios.Box:
        """Parses the encrypted vote, checking its key proofs and questions. Raises BoxInvalid."""
        description = belenios.description(
            self.installation, self.session, self.motion, self.motion_hash
        )
        return belenios.read_box(
            self.id, description, self.slip, self.keyed["election"], self.keyed["trustees"]
        )

    def key_statement(self, keyed: Data, signer: Data) -> dict[str, Any]:
        hashes = {name: belenios.digest(keyed[name]) for name in ("election", "trustees")}
        return self._statement("box-key", signer) | hashes

    def share_statement(self, share: Data) -> dict[str, Any]:
        hashes = {"tally": share["tally"], "share": belenios.digest(share["share"])}
        return self._statement("box-share", share) | hashes

    def _statement(self, purpose: str, signer: Data) -> dict[str, Any]:
        return {
            "purpose": purpose,
            "installation": self.installation,
            "session": self.session,
            "motion": self.motion,
            "box": self.id,
            "trustee": signer["trustee"],
            "device": signer["device"],
        }


def logged_boxes(log: Sequence[VerifiedEntry]) -> list[LoggedBox]:
    """Reads a log's ballot boxes. Raises Malformed if an entry names an unknown one."""
    boxes: list[LoggedBox] = []
    newest = Known[LoggedBox]()
    proposals = Known[Data]()
    for entry in log:
        if (data := entry.data) is None:
            continue
        if entry.type == "motion-proposed":
            proposals[data["motion"]] = data
        elif entry.type == "box-requested":
            installation = (log[0].data or {})["installation"]
            proposal = proposals[data["motion"]]
            box = LoggedBox(
                installation=installation,
                session=entry.session,
                motion_hash=proposal["hash"],
                request=data,
                seq=entry.seq,
                title=proposal["text"],
            )
            boxes.append(box)
            newest[box.motion] = box
        elif entry.type.startswith("box-"):
            _continue(newest[data["motion"]], entry, data)
        elif entry.type == "vote-voided" and data["motion"] in newest:
            newest[data["motion"]].voided = True
    return boxes


def _continue(box: LoggedBox, entry: VerifiedEntry, data: Data) -> None:
    box.seq = entry.seq
    match entry.type:
        case "box-keyed":
            box.keyed = data
        case "box-ballot":
            box.credentials[data["ballot"]["choice"]] = data["credential"]
        case "box-closed":
            box.counted = [(person, digest) for person, digest in data["counted"]]
        case "box-share":
            box.opened_by.append(data)
        case _:
            box.count = data


def ballot_file(digest: str) -> str:
    return f"{BALLOTS}{digest}.json"


def ballot_files(log: Sequence[VerifiedEntry]) -> set[str]:
    """Returns the file names of the encrypted ballots of all counted boxes."""
    try:
        counted_boxes = [box for box in logged_boxes(log) if box.count]
        return {ballot_file(digest) for box in counted_boxes for _, digest in box.counted}
    except DATA_ERRORS:  # which the checks of the boxes report
        return set()


def ballots_in(source: Source) -> Mapping[str, str]:
    """The encrypted ballots of an export, by the hash in their names."""
    return _BallotFiles(source)


class _BallotFiles(Mapping[str, str]):
    """Encrypted ballots by hash, read lazily, as a session may have hundreds of megabytes."""

    def __init__(self, source: Source) -> None:
        matches = filter(None, map(_BALLOT_FILE.fullmatch, source.names()))
        self._source = source
        self._names = {match[1]: match[0] for match in matches}

    def __getitem__(self, digest: str) -> str:
        return self._source.read(self._names[digest]).decode(errors="replace")

    def __contains__(self, digest: object) -> bool:
        return digest in self._names

    def __iter__(self) -> Iterator[str]:
        return iter(self._names)

    def __len__(self) -> int:
        return len(self._names)
