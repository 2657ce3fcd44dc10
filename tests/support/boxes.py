"""Encrypted ballot boxes whose trustees are all simulated from a seed."""

import random
from collections.abc import Iterable, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import cache

import pytest

from voting import belenios
from voting.belenios import BOARD, Box, Marks, Random
from voting.errors import BoxInvalid
from voting.paper import Sheet, Slip

DESCRIPTION = belenios.description("installation", "session", "motion", "0" * 64)

QUESTION = Slip("question")
SURPLUS = Slip("election", ("an", "binh", "chi", "dung"), 2)
NO_SURPLUS = Slip("election", ("an", "binh"), 2)
CLASSES = Slip("classes", ("an", "binh"))

# For each of the four slips: what four voters mark, and the sheet that a board would write.
VOTES: dict[Slip, tuple[list[Marks], Sheet]] = {
    QUESTION: ([[0], [0], [2], [0]], Sheet(5, 4, 4, 0, ((3, 0, 1),))),
    SURPLUS: (
        [[0, 0, None, None], [0, None, None, None], [None] * 4, [0, None, None, 0]],
        Sheet(5, 4, 3, 1, ((3,), (1,), (0,), (1,))),
    ),
    NO_SURPLUS: ([[0, 1], [0, None], [0, 0], [0, 1]], Sheet(5, 4, 4, 0, ((4, 0), (1, 2)))),
    CLASSES: (
        [[0, 3], [1, 3], [1, None], [None, 2]],
        Sheet(5, 4, 4, 0, ((1, 2, 0, 0), (0, 0, 1, 2))),
    ),
}


def slip_name(slip: Slip) -> str:
    return f"{slip.form}-{slip.columns[0]}"


def refused(reason: str) -> AbstractContextManager[object]:
    return pytest.raises(BoxInvalid, match=f"^{reason}$")


def chance(seed: object) -> Random:
    return random.Random(str(seed)).randbytes


@dataclass(frozen=True)
class Keyed:
    """A ballot box with all its key material.

    `secrets` is keyed by trustee number; `keys` are the two that the servers published.
    """

    box: Box
    secrets: dict[int, str]
    keys: tuple[str, ...]
    seeds: tuple[str, ...]
    certs: tuple[str, ...]
    polynomials: tuple[str, ...]
    verification_keys: tuple[str, ...]

    def ballot(self, marks: Marks, voter: object = 0) -> str:
        credential = belenios.make_credential(chance(("credential", voter)))
        return belenios.make_ballot(self.box, marks, credential, chance((voter, marks)))

    def ballots(self, votes: Iterable[Marks]) -> list[str]:
        return [self.ballot(marks, voter) for voter, marks in enumerate(votes)]

    def shares(self, tally: str, owners: Sequence[int] = ()) -> dict[int, str]:
        """Returns decryption shares, by default from both servers and just enough of the board."""
        return {
            owner: belenios.make_share(self.box, tally, self.secrets[owner], chance((owner, tally)))
            for owner in owners or range(1, BOARD + self.box.threshold)
        }

    def sheet(self, votes: Sequence[Marks], issued: int) -> Sheet:
        tally = belenios.add_up(self.box, self.ballots(votes))
        result = belenios.result(self.box, tally, self.shares(tally), len(votes))
        return belenios.sheet(self.box.slip, result, issued, len(votes))


@cache
def keyed(slip: Slip, board: int = 3, seed: int = 1) -> Keyed:
    draw = chance(seed)
    servers = [belenios.make_key(draw) for _ in range(2)]
    seeds = tuple(belenios.make_seed(draw) for _ in range(board))
    certs = tuple(belenios.make_cert(own_seed, n, board, draw) for n, own_seed in enumerate(seeds))
    polynomials = tuple(belenios.make_polynomial(own_seed, certs, draw) for own_seed in seeds)
    members = [
        belenios.make_verification_key(own_seed, certs, polynomials, draw) for own_seed in seeds
    ]
    secrets, keys = zip(*servers, *members, strict=True)
    trustees = belenios.make_trustees(keys[0], keys[1], certs, polynomials, keys[2:])
    box_id = belenios.box_id("installation", "session", "motion", seed)
    election = belenios.make_election(box_id, DESCRIPTION, slip, trustees)
    box = belenios.read_box(box_id, DESCRIPTION, slip, election, trustees)
    return Keyed(box, dict(enumerate(secrets, 1)), keys[:2], seeds, certs, polynomials, keys[2:])
