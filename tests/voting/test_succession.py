from dataclasses import replace

import pytest

from voting.errors import BrokenSuccession
from voting.signing import PrivateKey, to_base64url
from voting.succession import Rotation, successors

A, B, C = (PrivateKey.generate() for _ in range(3))
FIRST = Rotation.make("here", A, B, "2026-11-22T01:00:00.000Z")
SECOND = Rotation.make("here", B, C, "2026-11-23T01:00:00.000Z")


def test_rotation_chain_leads_from_any_key_to_latest() -> None:
    assert successors(A.public, "here", [FIRST, SECOND]) == (B.public, C.public)
    assert successors(B.public, "here", [FIRST, SECOND]) == (C.public,)
    assert successors(C.public, "here", [FIRST, SECOND]) == ()
    assert successors(A.public, "here", [SECOND]) == ()


@pytest.mark.parametrize(
    "forged",
    [
        replace(FIRST, signature=Rotation.make("here", C, B, FIRST.time).signature),
        replace(FIRST, proof=Rotation.make("here", A, C, FIRST.time).proof),
        replace(FIRST, spki=to_base64url(C.public.spki)),
        replace(FIRST, time="2026-11-22T02:00:00.000Z"),
        replace(FIRST, signature=""),
        replace(FIRST, spki="not a key"),
        replace(FIRST, spki=to_base64url(b"not a key")),
        Rotation.make("elsewhere", A, B, FIRST.time),
        replace(FIRST, installation="elsewhere"),
        Rotation.make("here", A, A, FIRST.time),
    ],
    ids=[
        "signed by another",
        "proven by another",
        "another key",
        "another time",
        "unsigned",
        "no text of a key",
        "no key",
        "of another installation",
        "said to be of another",
        "to itself",
    ],
)
def test_forged_or_foreign_key_rotation_is_refused(forged: Rotation):
    with pytest.raises(BrokenSuccession):
        successors(A.public, "here", [forged])


def test_rotation_back_to_retired_key_is_refused() -> None:
    back = Rotation.make("here", B, A, "2026-11-24T01:00:00.000Z")
    with pytest.raises(BrokenSuccession):
        successors(A.public, "here", [FIRST, back])


def test_single_rotation_must_name_its_signer_and_change_the_key() -> None:
    named = {"installation": "here", "former": SECOND.spki, "spki": FIRST.spki, "time": FIRST.time}
    statement = {"purpose": "key-rotation", **named}
    misnamed = Rotation(**named, signature=A.sign(statement), proof=B.sign(statement))
    for rotation in (misnamed, Rotation.make("here", A, A, FIRST.time)):
        with pytest.raises(BrokenSuccession):
            rotation.successor(A.public)
