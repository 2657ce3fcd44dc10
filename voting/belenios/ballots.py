"""Encrypted ballots: making one, and checking that one holds a valid choice."""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from voting.belenios.election import Box, Question, has_surplus
from voting.belenios.encoding import (
    check_shape,
    fingerprint,
    point,
    read,
    require,
    secret_scalar,
    string,
    write,
)
from voting.belenios.group import G, Random, multiply, power, product, random_scalar
from voting.belenios.proofs import (
    PROOF,
    Case,
    logarithm_holds,
    one_of_holds,
    prove_logarithm,
    prove_one_of,
)

Marks = Sequence[int | None]  # for each row of the slip, the marked column or None

_CIPHERTEXT = {"alpha": point, "beta": point}
_BALLOT = {
    "election_uuid": string,
    "election_hash": string,
    "credential": point,
    "answers": None,
    "signature": {"hash": string, "proof": PROOF},
}


class Ciphertext(NamedTuple):
    alpha: str
    beta: str


class Claim(NamedTuple):
    """What one proof of an answer shows: that one of these cases holds."""

    context: str
    cases: list[Case]


def combine(ciphertexts: Sequence[Ciphertext]) -> Ciphertext:
    """Adds ciphertexts homomorphically, giving the encryption of their sum."""
    alphas = [term.alpha for term in ciphertexts]
    betas = [term.beta for term in ciphertexts]
    return Ciphertext(multiply(alphas), multiply(betas))


def make_credential(random: Random) -> str:
    """Generates the secret key that signs a voter's ballots in one ballot box."""
    return str(random_scalar(random))


def make_ballot(box: Box, marks: Marks, credential: str, random: Random) -> str:
    """Builds a signed, encrypted ballot with validity proofs from a voter's marks.

    With more candidates than seats, the mark 0 keeps a name and None strikes it out.
    """
    secret = secret_scalar(credential)
    public_credential = power(G, secret)
    answers = [
        _make_answer(box, public_credential, question, bits, random)
        for question, bits in zip(box.questions, _bits(box, marks), strict=True)
    ]
    return sign_ballot(box, answers, secret, random)


def sign_ballot(box: Box, answers: object, secret: int, random: Random) -> str:
    body = {
        "election_uuid": box.id,
        "election_hash": box.fingerprint,
        "credential": power(G, secret),
        "answers": answers,
    }
    body_hash = fingerprint(write(body))
    proof = prove_logarithm(f"sig|{body_hash}", [G], secret, random)
    return write({**body, "signature": {"hash": body_hash, "proof": proof}})


def check_ballot(box: Box, ballot: str) -> str:
    """Verifies an encrypted ballot's form, signature and proofs; returns its credential."""
    value = read_ballot(box, ballot)
    credential = value["credential"]
    signature = value.pop("signature")
    body_hash = fingerprint(write(value))
    require(signature["hash"] == body_hash, "signature")
    require(logarithm_holds(f"sig|{body_hash}", [(G, credential)], signature["proof"]), "signature")
    for question, answer in zip(box.questions, value["answers"], strict=True):
        choices = [Ciphertext(**choice) for choice in answer["choices"]]
        proofs = [*answer["individual_proofs"], answer["overall_proof"]]
        proofs += [answer["blank_proof"]] if question.blank else []
        for claim, proof in zip(_claims(box, credential, question, choices), proofs, strict=True):
            require(one_of_holds(claim.context, box.key, claim.cases, proof), "proof")
    return str(credential)


def credential_of(ballot: str) -> str:
    """Returns the public credential in a ballot, without verifying the ballot."""
    return str(read(ballot, _BALLOT)["credential"])


def read_ballot(box: Box, ballot: str) -> Any:
    """Parses a ballot, checking its form, its election and that its points are in the group."""
    value = read(ballot, _BALLOT)
    named_election = (value["election_uuid"], value["election_hash"])
    require(named_election == (box.id, box.fingerprint), "election")
    check_shape(value["answers"], [_answer_shape(question) for question in box.questions])
    return value


def _answer_shape(question: Question) -> dict[str, object]:
    return {
        "choices": [_CIPHERTEXT] * question.width,
        "individual_proofs": [[PROOF] * 2] * question.width,
        "overall_proof": [PROOF] * (question.blank + question.most - question.least + 1),
        **({"blank_proof": [PROOF] * 2} if question.blank else {}),
    }


def _bits(box: Box, marks: Marks) -> list[list[int]]:
    """Converts marks to the plaintext bits of each question, one for each ciphertext."""
    columns = range(len(box.slip.columns))
    require(len(marks) == box.slip.rows, "malformed")
    require(all(mark is None or mark in columns for mark in marks), "malformed")
    if has_surplus(box.slip):
        keep_bits = [int(mark is not None) for mark in marks]
        return [[int(not any(keep_bits)), *keep_bits]]
    return [[int(mark == column) for column in columns] for mark in marks]


def _claims(
    box: Box, credential: str, question: Question, choices: Sequence[Ciphertext]
) -> Iterator[Claim]:
    """Yields the statements that an answer's individual, overall and blank proofs must prove."""
    voter_context = f"{box.fingerprint}|{credential}"
    for bit in choices:
        yield Claim(f"prove|{voter_context}|{bit.alpha},{bit.beta}", [Case(*bit, 0), Case(*bit, 1)])
    answer_context = f"{voter_context}|" + ",".join(f"{bit.alpha},{bit.beta}" for bit in choices)
    total = combine(choices[question.blank :])
    allowed_totals = [Case(*total, value) for value in range(question.least, question.most + 1)]
    if question.blank:
        yield Claim(f"bproof1|{answer_context}", [Case(*choices[0], 1), *allowed_totals])
        yield Claim(f"bproof0|{answer_context}", [Case(*choices[0], 0), Case(*total, 0)])
    else:
        yield Claim(f"prove|{answer_context}|{total.alpha},{total.beta}", allowed_totals)


def _make_answer(
    box: Box, credential: str, question: Question, bits: Sequence[int], random: Random
) -> dict[str, object]:
    randomness = [random_scalar(random) for _ in bits]
    pairs = list(zip(bits, randomness, strict=True))
    choices = [Ciphertext(power(G, r), product((box.key, r), (G, bit))) for bit, r in pairs]
    total = sum(bits[question.blank :])
    total_randomness = sum(randomness[question.blank :])
    # For each claim: its true case, and the randomness of that case's ciphertext.
    if question.blank and bits[0]:
        witnesses = [*pairs, (0, randomness[0]), (1, total_randomness)]
    else:
        require(question.least <= total <= question.most, "malformed")
        witnesses = [*pairs, (question.blank + total - question.least, total_randomness)]
        witnesses += [(0, randomness[0])] if question.blank else []
    claims = _claims(box, credential, question, choices)
    proofs = [
        prove_one_of(claim.context, box.key, claim.cases, *witness, random)
        for claim, witness in zip(claims, witnesses, strict=True)
    ]
    return {
        "choices": [choice._asdict() for choice in choices],
        "individual_proofs": proofs[: len(bits)],
        "overall_proof": proofs[len(bits)],
        **({"blank_proof": proofs[-1]} if question.blank else {}),
    }
