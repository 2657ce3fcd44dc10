"""Encrypted ballots: what a voter can make, and what the servers accept."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from tests.support.boxes import CLASSES, QUESTION, SURPLUS, VOTES, chance, keyed, refused, slip_name
from tests.voting.bad_ballots import BAD_BALLOTS, MARKS, ORDER_TWO, SECRET, honest, signed_again
from voting import belenios, edwards
from voting.belenios import ballots
from voting.belenios.encoding import write
from voting.belenios.group import IDENTITY, G, Q, multiply, power
from voting.errors import BoxInvalid


def check(ballot: str) -> str:
    return belenios.check_ballot(keyed(SURPLUS).box, ballot)


def places(value: Any) -> Iterator[tuple[Any, Any]]:
    """Yields (container, key) for every entry of a JSON value, recursively."""
    entry_keys = list(value) if isinstance(value, dict) else range(len(value))
    for key in entry_keys:
        yield value, key
        if isinstance(value[key], dict | list):
            yield from places(value[key])


@pytest.mark.parametrize("slip", VOTES, ids=slip_name)
def test_every_choice_gives_valid_ballot_of_same_shape(slip):
    election, forms = keyed(slip), set()
    for ballot in election.ballots(VOTES[slip][0]):
        assert belenios.check_ballot(election.box, ballot) == belenios.credential_of(ballot)
        assert ballot.count('"alpha"') == belenios.cells(slip)
        forms.add(tuple(key for _, key in places(json.loads(ballot))))
    assert len(forms) == 1


def test_same_choice_encrypted_twice_shares_no_ciphertext():
    again = belenios.make_ballot(keyed(SURPLUS).box, MARKS, str(SECRET), chance("other"))
    choices = [
        choice for b in (honest(), again) for choice in json.loads(b)["answers"][0]["choices"]
    ]
    assert len({point for choice in choices for point in choice.values()}) == 2 * len(choices)
    assert check(again) == check(honest()) == belenios.public_key(str(SECRET))


@pytest.mark.parametrize(
    ("slip", "marks"),
    [
        (QUESTION, [None]),
        (QUESTION, [3]),
        (QUESTION, [0, 0]),
        (SURPLUS, [0, 0, 0, None]),
        (SURPLUS, [1, None, None, None]),
        (CLASSES, [0, -1]),
        (CLASSES, [0]),
    ],
)
def test_disallowed_marks_cannot_be_encrypted(slip, marks):
    with refused("malformed"):
        keyed(slip).ballot(marks)


@pytest.mark.parametrize(("make", "reason"), BAD_BALLOTS.items())
def test_dishonest_ballot_is_refused(make, reason):
    ballot = make()
    with refused(reason):
        check(ballot)


@pytest.mark.parametrize(
    ("slip", "bits"),
    [(SURPLUS, [[1, 1, 0, 0, 0]]), (QUESTION, [[2, -1, 0]])],
    ids=["blank and a name", "two votes and minus one"],
)
def test_ballot_encrypting_disallowed_values_fails_its_proof(slip, bits, monkeypatch):
    prove = ballots.prove_one_of
    with monkeypatch.context() as patch:
        patch.setattr(ballots, "_bits", lambda *_: bits)
        patch.setattr(ballots, "prove_one_of", lambda *a: prove(*a[:3], a[3] % len(a[2]), *a[4:]))
        ballot = keyed(slip).ballot([])
    with refused("proof"):
        belenios.check_ballot(keyed(slip).box, ballot)


def test_ballot_for_another_ballot_box_is_refused():
    with refused("election"):
        check(keyed(SURPLUS, seed=2).ballot(MARKS))
    with refused("election"):  # the same id and key, but another slip
        check(keyed(QUESTION).ballot([0]))


def test_ballot_signature_covers_answers():
    other = json.loads(signed_again(lambda answer: answer["overall_proof"].reverse()))
    with refused("signature"):
        check(write({**json.loads(honest()), "signature": other["signature"]}))


@pytest.mark.parametrize("kind", ["individual_proofs", "overall_proof", "blank_proof"])
def test_ballot_is_refused_if_any_single_proof_is_corrupted(kind):
    for number in range(len(json.loads(honest())["answers"][0][kind])):

        def spoil(answer: Any, number: int = number) -> None:
            proof = answer[kind][number]
            (proof[1] if isinstance(proof, list) else proof)["response"] = "1"

        with refused("proof"):
            check(signed_again(spoil))


def test_non_canonical_ballot_encoding_is_refused():
    ballot = honest()
    value = json.loads(ballot)
    response = value["signature"]["proof"]["response"]
    numbers = (f"0{response}", f"+{response}", f"{response}\\n", str(int(response) + Q), "٣", "")
    for text in (
        ballot + "\n",
        "\ufeff" + ballot,
        json.dumps(value),
        write(dict(sorted(value.items()))),
        write({**value, "note": ""}),
        ballot.replace("{", '{"election_uuid":"x",', 1),
        ballot.replace("credential", "\\u0063redential"),
        ballot.replace(value["credential"], value["credential"].upper()),
        ballot.replace(f'"{response}"', response),
        *(ballot.replace(response, number) for number in numbers),
        *("", "null", "NaN", "\ud800", ballot[:-1], "[" * 100_000, "9" * 100_000),
    ):
        with refused("malformed"):
            check(text)


def test_ballot_with_missing_or_mistyped_field_is_refused():
    election = keyed(QUESTION)
    ballot = election.ballot([0])
    for number, _ in enumerate(places(json.loads(ballot))):
        for other in (..., None, 1, "\ud800", [], {}):
            value = json.loads(ballot)
            container, key = list(places(value))[number]
            if other is ...:
                del container[key]
            else:
                container[key] = other
            with pytest.raises(BoxInvalid):
                belenios.check_ballot(election.box, write(value))


def test_refusal_does_not_leak_ballot_text():
    with pytest.raises(BoxInvalid) as caught:
        check(honest()[:-1])
    assert (caught.value.args, caught.value.__context__) == (("malformed",), None)


NO_POINTS = {
    "not on the curve": f"{2:064x}",
    "of order two": ORDER_TWO,
    "of order four": "00" * 32,
    "with a component of order two": multiply([G, ORDER_TWO]),
    "with a component of order four": multiply([G, "00" * 32]),
    "the identity with y above p": f"{2**255 - 18:064x}",
    "the identity with a sign": f"{2**255 + 1:064x}",
}


@pytest.mark.parametrize("point", NO_POINTS.values(), ids=NO_POINTS)
def test_curve_point_outside_group_is_refused(point):
    assert not edwards.check(point)
    with refused("point"):
        check(signed_again(lambda answer: answer["choices"][2].update(beta=point)))


def test_ciphertext_without_randomness_is_refused():
    with refused("point"):
        check(signed_again(lambda answer: answer["choices"][2].update(alpha=IDENTITY)))


def test_curve_group_includes_identity():
    assert all(map(edwards.check, (IDENTITY, G)))
    assert power(G, 0) == power(G, Q) == power(IDENTITY, 7) == multiply([]) == IDENTITY
    assert multiply([power(G, 5), power(G, -5), G]) == G
