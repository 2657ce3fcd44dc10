"""One encrypted vote as a Belenios election, keyed by cell, committee and vote counters."""

from collections.abc import Sequence
from dataclasses import dataclass

from voting.belenios.board import check_parameters, parameters, threshold
from voting.belenios.encoding import BASE58, fingerprint, read, require, write
from voting.belenios.group import GROUP, IDENTITY, multiply, sha256
from voting.belenios.keys import KEY, check_key, known_key, public_key
from voting.paper import Slip

FORMAT = "belenios/1"
CELL = 1  # a trustee's number
COMMITTEE = 2  # a trustee's number
BOARD = 3  # board members are numbered from here up


@dataclass(frozen=True, slots=True)
class Question:
    name: str
    answers: tuple[str, ...]
    least: int
    most: int
    blank: bool = False

    @property
    def width(self) -> int:
        """The number of ciphertexts: one for each answer, plus the blank flag if there is one."""
        return self.blank + len(self.answers)


@dataclass(frozen=True, slots=True)
class Box:
    """An election whose key `read_box` has checked. `keys[n - 1]` is that of trustee n."""

    id: str
    slip: Slip
    election: str
    trustees: str
    questions: tuple[Question, ...]
    key: str
    keys: tuple[str, ...]

    @property
    def fingerprint(self) -> str:
        return fingerprint(self.election)

    @property
    def board(self) -> int:
        return len(self.keys) - COMMITTEE

    @property
    def threshold(self) -> int:
        return threshold(self.board)

    def owner_of(self, secret: str) -> int:
        """Returns the number of the trustee with this secret key. Raises BoxInvalid if none."""
        public = public_key(secret)
        require(public in self.keys, "key")
        return self.keys.index(public) + 1


def box_id(installation: str, session: str, motion: str, attempt: int) -> str:
    hashed = sha256(f"chibo box {installation} {session} {motion} {attempt}")
    return "".join(BASE58[byte % 58] for byte in hashed[:22])


def description(installation: str, session: str, motion: str, motion_hash: str) -> str:
    return f"{installation} {session} {motion} {motion_hash}"


def has_surplus(slip: Slip) -> bool:
    return slip.columns == ("votes",)


def questions(slip: Slip) -> tuple[Question, ...]:
    if slip.form == "question":
        return (Question("slip", slip.columns, 1, 1),)
    if has_surplus(slip):
        return (Question("slip", tuple(slip.names), 1, slip.seats, blank=True),)
    return tuple(Question(name, slip.columns, 0, 1) for name in slip.names)


def cells(slip: Slip) -> int:
    """Returns the number of ciphertexts in a ballot, which sets its size and checking time."""
    return sum(question.width for question in questions(slip))


def make_trustees(
    cell_key: str,
    committee_key: str,
    certs: Sequence[str],
    polynomials: Sequence[str],
    verification_keys: Sequence[str],
) -> str:
    servers = [["Single", read(key, KEY)] for key in (cell_key, committee_key)]
    return write([*servers, ["Pedersen", parameters(certs, polynomials, verification_keys)]])


def make_election(box_id: str, description: str, slip: Slip, trustees: str) -> str:
    return _election(box_id, description, slip, _check_trustees(trustees)[0])


def read_box(box_id: str, description: str, slip: Slip, election: str, trustees: str) -> Box:
    """Checks every trustee's proofs, and that the election is exactly what they and the slip give.

    Whose keys these are is not known here: see `Box.owner_of` and `check_owner`.
    """
    key, keys = _check_trustees(trustees)
    require(election == _election(box_id, description, slip, key), "election")
    return Box(box_id, slip, election, trustees, questions(slip), key, keys)


def check_owner(box: Box, owner: int, key: str) -> None:
    """Raises BoxInvalid unless the election lists this key for the given server trustee."""
    require(owner in (CELL, COMMITTEE) and box.keys[owner - 1] == check_key(key), "key")


def _check_trustees(trustees: str) -> tuple[str, tuple[str, ...]]:
    """Verifies the trustees' keys; returns the election's public key and each trustee's."""
    cell, committee, board = read(trustees, [[None, KEY], [None, KEY], [None, None]])
    require((cell[0], committee[0], board[0]) == ("Single", "Single", "Pedersen"), "malformed")
    servers = (known_key(cell[1]), known_key(committee[1]))
    board_key, members = check_parameters(board[1])
    key = multiply((*servers, board_key))
    keys = (*servers, *members)
    require(IDENTITY not in (key, board_key) and len(set(keys)) == len(keys), "key")
    return key, keys


def _election(box_id: str, description: str, slip: Slip, key: str) -> str:
    entries = [
        {
            "answers": question.answers,
            **({"blank": True} if question.blank else {}),
            "min": question.least,
            "max": question.most,
            "question": question.name,
        }
        for question in questions(slip)
    ]
    return write(
        {
            "version": 1,
            "description": description,
            "name": "chibo",
            "group": GROUP,
            "public_key": key,
            "questions": entries,
            "uuid": box_id,
        }
    )
