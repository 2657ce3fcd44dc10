"""Counts encrypted ballots: sums them, and decrypts the sum with the key holders' shares."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import accumulate
from math import prod

from voting.belenios.ballots import Ciphertext, combine, read_ballot
from voting.belenios.election import BOARD, CELL, COMMITTEE, Box, has_surplus, questions
from voting.belenios.encoding import any_point, natural, read, require, secret_scalar, write
from voting.belenios.group import IDENTITY, G, Q, Random, multiply, power, product
from voting.belenios.proofs import PROOF, Proof, logarithm_holds, prove_logarithm
from voting.paper import Sheet, Slip

# The specification's proof of a share hashes neither the sum nor the factor, so that a trustee
# and the last voter together could choose the result. A share therefore has each proof twice: as
# specified, and with both in the hash.
BOUND = "bound_proofs"


def add_up(box: Box, ballots: Iterable[str]) -> str:
    """Sums ballots into the encrypted tally. Pass each voter's last one, already checked."""
    columns: list[list[list[Ciphertext]]] = [[[] for _ in range(q.width)] for q in box.questions]
    credentials = set()
    for ballot in ballots:
        value = read_ballot(box, ballot)
        require(value["credential"] not in credentials, "copied")
        credentials.add(value["credential"])
        for row, answer in zip(columns, value["answers"], strict=True):
            for column, choice in zip(row, answer["choices"], strict=True):
                column.append(Ciphertext(**choice))
    return write([[combine(column)._asdict() for column in row] for row in columns])


def make_share(box: Box, tally: str, secret: str, random: Random) -> str:
    """Makes a trustee's partial decryption with proofs. It must have summed the tally itself."""
    context = _context(box, box.owner_of(secret))
    key = secret_scalar(secret)
    rows = [[(total, power(total.alpha, key)) for total in row] for row in _read_tally(box, tally)]

    def prove(context: str, total: Ciphertext) -> Proof:
        return prove_logarithm(context, [G, total.alpha], key, random)

    return write(
        {
            "decryption_factors": [[factor for _, factor in row] for row in rows],
            "decryption_proofs": [[prove(context, total) for total, _ in row] for row in rows],
            BOUND: [
                [prove(_bound_context(context, total, part), total) for total, part in row]
                for row in rows
            ],
        }
    )


def check_share(box: Box, tally: str, owner: int, share: str) -> None:
    _verified_factors(box, _read_tally(box, tally), owner, share, bound=True)


def partial_decryption(share: str) -> str:
    """Converts a checked decryption share to Belenios's format by dropping our extra proofs."""
    return write({name: rows for name, rows in read(share).items() if name != BOUND})


def result(box: Box, tally: str, shares: Mapping[int, str], ballots: int) -> str:
    """Verifies the key holders' decryption shares and decrypts the tally of `ballots` ballots."""
    return decrypt(box, tally, shares, ballots, bound=True)


def decrypt(box: Box, tally: str, shares: Mapping[int, str], ballots: int, *, bound: bool) -> str:
    """Verifies shares and decrypts the tally; other programs' shares lack the `bound` proofs."""
    sums = _read_tally(box, tally)
    factors = {
        owner: _verified_factors(box, sums, owner, text, bound=bound)
        for owner, text in shares.items()
    }
    board = sorted(owner for owner in shares if owner >= BOARD)[: box.threshold]
    require({CELL, COMMITTEE} <= set(shares) and len(board) == box.threshold, "shares_missing")
    weights = {CELL: 1, COMMITTEE: 1} | {owner: _lagrange(owner, board) for owner in board}
    # Decryption yields G to the power of a count, so the count is looked up in a table.
    powers = accumulate([G] * ballots, lambda *two: multiply(two), initial=IDENTITY)
    logarithms = {point: votes for votes, point in enumerate(powers)}

    def votes(row: int, column: int) -> int:
        masks = ((factors[owner][row][column], -weight) for owner, weight in weights.items())
        count_point = product((sums[row][column].beta, 1), *masks)
        require(count_point in logarithms, "sum")
        return logarithms[count_point]

    counts = [[votes(row, column) for column in range(len(line))] for row, line in enumerate(sums)]
    return write({"result": counts})


def sheet(slip: Slip, result: str, issued: int, returned: int) -> Sheet:
    """Converts a decrypted result to a tally sheet; ballots that strike all names are invalid."""
    rows = read(result, {"result": [[natural] * q.width for q in questions(slip)]})["result"]
    if has_surplus(slip):
        invalid_count, *candidate_votes = rows[0]
        return Sheet(
            issued,
            returned,
            returned - invalid_count,
            invalid_count,
            tuple((votes,) for votes in candidate_votes),
        )
    return Sheet(issued, returned, returned, 0, tuple(map(tuple, rows)))


def _for_each_sum(box: Box, shape: object) -> list[list[object]]:
    return [[shape] * question.width for question in box.questions]


def _read_tally(box: Box, tally: str) -> list[list[Ciphertext]]:
    rows = read(tally, _for_each_sum(box, {"alpha": any_point, "beta": any_point}))
    return [[Ciphertext(**total) for total in row] for row in rows]


def _context(box: Box, owner: int) -> str:
    return f"decrypt|{box.fingerprint}|{box.keys[owner - 1]}"


def _bound_context(context: str, total: Ciphertext, factor: str) -> str:
    return f"chibo|{context}|{total.alpha},{total.beta}|{factor}"


def _verified_factors(
    box: Box, sums: list[list[Ciphertext]], owner: int, share: str, *, bound: bool
) -> list[list[str]]:
    require(CELL <= owner <= len(box.keys), "share")
    kinds = ("decryption_proofs", BOUND) if bound else ("decryption_proofs",)
    shape = {"decryption_factors": _for_each_sum(box, any_point)}
    value = read(share, shape | dict.fromkeys(kinds, _for_each_sum(box, PROOF)))
    context = _context(box, owner)
    key = box.keys[owner - 1]
    factors: list[list[str]] = value["decryption_factors"]
    for kind in kinds:
        for row in zip(sums, factors, value[kind], strict=True):
            for total, factor, proof in zip(*row, strict=True):
                proof_context = _bound_context(context, total, factor) if kind == BOUND else context
                require(
                    logarithm_holds(proof_context, [(G, key), (total.alpha, factor)], proof),
                    "share",
                )
    return factors


def _lagrange(owner: int, board: Sequence[int]) -> int:
    """Returns a vote counter's Lagrange coefficient for decryption; positions count from 1."""
    other_owners = (other for other in board if other != owner)
    return prod((other - COMMITTEE) * pow(other - owner, -1, Q) for other in other_owners) % Q
