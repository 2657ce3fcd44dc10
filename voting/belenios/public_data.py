"""The archive `UUID.bel`, which Belenios's own tool verifies."""

from collections.abc import Mapping, Sequence

from voting.belenios.ballots import credential_of
from voting.belenios.counting import add_up, partial_decryption, result
from voting.belenios.election import Box
from voting.belenios.encoding import digest, write

_BLOCK = 512


def archive(box: Box, ballots: Sequence[str], shares: Mapping[int, str], timestamp: int) -> bytes:
    """Builds the Belenios archive of the counted ballots, shares and result.

    The ballots' credentials serve as the list of voters.
    """
    tally = add_up(box, ballots)
    return pack(box, ballots, tally, shares, result(box, tally, shares, len(ballots)), timestamp)


def empty_archive(box: Box, ballots: Sequence[str], timestamp: int) -> bytes:
    """Builds the archive with only its setup, against which Belenios checks single ballots."""
    return _set_up(box, ballots, timestamp).tar()


def pack(
    box: Box,
    ballots: Sequence[str],
    tally: str,
    shares: Mapping[int, str],
    result: str,
    timestamp: int,
) -> bytes:
    """Writes a Belenios archive from the given parts without checking them."""
    chain = _set_up(box, ballots, timestamp)
    for ballot in ballots:
        chain.event("Ballot", ballot)
    chain.event("EndBallots")
    sizes = {"num_tallied": len(ballots), "total_weight": len(ballots)}
    chain.event("EncryptedTally", write({**sizes, "encrypted_tally": chain.data(tally)}))
    for owner, share in sorted(shares.items()):
        payload = chain.data(partial_decryption(share))
        chain.event("PartialDecryption", write({"owner": owner, "payload": payload}))
    chain.event("Result", result)
    return chain.tar()


class _Chain:
    """Builds a Belenios archive: data files and hash-chained events, named by their hashes."""

    def __init__(self, timestamp: int) -> None:
        self._timestamp = timestamp
        self._files = {"BELENIOS": write({"version": 1, "timestamp": str(timestamp)})}
        self._parent: dict[str, str] = {}
        self._height = 0

    def data(self, text: str) -> str:
        self._files[f"{digest(text)}.data.json"] = text
        return digest(text)

    def event(self, kind: str, payload: str | None = None) -> None:
        named = {} if payload is None else {"payload": self.data(payload)}
        text = write({**self._parent, "height": self._height, "type": kind, **named})
        self._files[f"{digest(text)}.event.json"] = text
        self._parent = {"parent": digest(text)}
        self._height = self._height + 1

    def tar(self) -> bytes:
        return b"".join(_member(*file, self._timestamp) for file in self._files.items())


def _set_up(box: Box, ballots: Sequence[str], timestamp: int) -> _Chain:
    chain = _Chain(timestamp)
    setup = {
        "election": chain.data(box.election),
        "trustees": chain.data(box.trustees),
        "credentials": chain.data(write(sorted({credential_of(text) for text in ballots}))),
    }
    chain.event("Setup", write(setup))
    return chain


def _member(name: str, text: str, timestamp: int) -> bytes:
    """Encodes a file in the old tar format without magic, which `tarfile` cannot write."""
    content = text.encode()
    numbers = f"0000644\0{0:07o}\0{0:07o}\0{len(content):011o}\0{timestamp:011o}\0"
    before = name.encode().ljust(100, b"\0") + numbers.encode()
    checksum = sum(before + b" " * 8 + b"0")
    header = (before + f"{checksum:06o}\0 0".encode()).ljust(_BLOCK, b"\0")
    return header + content + b"\0" * (-len(content) % _BLOCK)
