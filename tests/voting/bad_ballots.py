"""Ballots that a dishonest phone could send, each valid except for one fault."""

import json
from collections.abc import Callable
from dataclasses import replace
from typing import Any

from tests.support.boxes import SURPLUS, chance, keyed
from voting import belenios
from voting.belenios.ballots import sign_ballot
from voting.belenios.encoding import write
from voting.belenios.group import G, Q, multiply

MARKS = [0, None, 0, None]
SECRET = 12345
ORDER_TWO = f"{2**255 - 20:064x}"  # the point (0, -1)


def honest() -> str:
    return belenios.make_ballot(keyed(SURPLUS).box, MARKS, str(SECRET), chance("honest"))


def signed_again(change: Callable[[Any], object]) -> str:
    """Returns the honest ballot, signed again after `change` has altered its answer."""
    answers = json.loads(honest())["answers"]
    change(answers[0])
    return sign_ballot(keyed(SURPLUS).box, answers, SECRET, chance("again"))


def overfull() -> str:
    """Returns a ballot with three names for two seats, proved for a different range."""
    box = keyed(SURPLUS).box
    wider = replace(box, questions=(replace(box.questions[0], least=2, most=3),))
    return belenios.make_ballot(wider, [0, 0, 0, None], str(SECRET), chance("overfull"))


def _multiply_ciphertext(answer: Any, choice: int, half: str, point: str) -> None:
    answer["choices"][choice][half] = multiply([answer["choices"][choice][half], point])


def double_vote() -> str:
    return signed_again(lambda answer: _multiply_ciphertext(answer, 1, "beta", G))


def outside_the_group() -> str:
    return signed_again(lambda answer: _multiply_ciphertext(answer, 1, "alpha", ORDER_TWO))


def false_signature() -> str:
    ballot = json.loads(honest())
    proof = ballot["signature"]["proof"]
    proof["response"] = str((int(proof["response"]) + 1) % Q)
    return write(ballot)


def copied() -> str:
    """Returns a ballot with another voter's answers under this voter's credential."""
    answers = json.loads(keyed(SURPLUS).ballot(MARKS, "victim"))["answers"]
    return sign_ballot(keyed(SURPLUS).box, answers, SECRET, chance("copy"))


# Each with the reason for which it is refused.
BAD_BALLOTS = {
    overfull: "proof",
    double_vote: "proof",
    copied: "proof",
    false_signature: "signature",
    outside_the_group: "point",
}
