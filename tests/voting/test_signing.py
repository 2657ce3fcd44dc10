import base64
import json
from pathlib import Path
from typing import Any

import pytest
import rfc8785
from hypothesis import example, given
from hypothesis import strategies as st

from voting.ballot import Ballot
from voting.errors import KeyUnusable, MalformedStatement
from voting.signing import (
    PrivateKey,
    PublicKey,
    canonical_bytes,
    from_base64url,
    statement_hash,
    to_base64url,
)

VECTORS: dict[str, Any] = json.loads(
    (Path(__file__).parent / "vectors.json").read_text(encoding="utf-8")
)
KEY = PrivateKey.generate()


def vector_private_key() -> PrivateKey:
    der = base64.encodebytes(from_base64url(VECTORS["key"]["pkcs8"])).decode()
    return PrivateKey.from_pem(
        f"-----BEGIN PRIVATE KEY-----\n{der}-----END PRIVATE KEY-----\n".encode()
    )


@pytest.mark.parametrize("vector", VECTORS["canonical"], ids=lambda v: v["sha256"][:6])
def test_canonical_bytes_match_shared_vectors(vector: dict[str, Any]) -> None:
    assert canonical_bytes(vector["value"]) == vector["bytes"].encode()
    assert statement_hash(vector["value"]) == vector["sha256"]


def test_keys_are_read_from_spki_and_jwk_alike() -> None:
    vector = VECTORS["key"]
    key = PublicKey.from_jwk(vector["jwk"])
    assert key == PublicKey.from_spki(from_base64url(vector["spki"]))
    assert key == vector_private_key().public
    assert key.key_id == vector["key_id"]
    assert key.jwk() == vector["jwk"]


@pytest.mark.parametrize("vector", VECTORS["ballots"], ids=lambda v: v["hash"][:6])
def test_ballots_hash_and_verify_as_in_the_shared_vectors(vector: dict[str, Any]) -> None:
    ballot = Ballot.from_statement(vector["statement"])
    key = PublicKey.from_jwk(VECTORS["key"]["jwk"])
    assert canonical_bytes(ballot.to_statement()) == vector["canonical"].encode()
    assert ballot.ballot_hash == vector["hash"]
    assert key.verify(ballot.to_statement(), vector["signature"])


def test_signatures_made_by_webcrypto_verify() -> None:
    vector = VECTORS["webcrypto"]
    key = PublicKey.from_spki(from_base64url(vector["spki"]))
    assert key == PublicKey.from_jwk(vector["jwk"])
    assert key.key_id == vector["key_id"]
    for row in vector["signatures"]:
        assert key.verify(json.loads(row["bytes"]), row["signature"])


def test_the_published_signature_of_rfc_6979_verifies() -> None:
    vector = VECTORS["rfc6979"]
    key = PublicKey.from_jwk(VECTORS["key"]["jwk"])
    assert key.verify_bytes(vector["message"].encode(), vector["signature"])
    assert not key.verify_bytes(b"Sample", vector["signature"])


json_values = st.recursive(
    st.none() | st.booleans() | st.integers(-(2**53) + 1, 2**53 - 1) | st.text(),
    lambda inner: st.lists(inner, max_size=4) | st.dictionaries(st.text(), inner, max_size=4),
    max_leaves=10,
)


@given(json_values)
def test_canonical_bytes_read_back_as_the_same_value(value: Any) -> None:
    assert json.loads(canonical_bytes(value)) == value


@given(json_values)
def test_signature_is_64_bytes_and_verifies_only_its_statement(value: Any) -> None:
    signature = KEY.sign(value)
    assert len(from_base64url(signature)) == 64
    assert KEY.public.verify(value, signature)
    assert not KEY.public.verify([value], signature)


@given(st.integers(0, 511))
def test_signature_with_flipped_bit_is_invalid(bit: int) -> None:
    raw = bytearray(from_base64url(VECTORS["ballots"][0]["signature"]))
    raw[bit // 8] ^= 1 << bit % 8
    key = PublicKey.from_jwk(VECTORS["key"]["jwk"])
    assert not key.verify(VECTORS["ballots"][0]["statement"], to_base64url(bytes(raw)))


def test_zero_padded_signature_is_invalid() -> None:
    raw = from_base64url(VECTORS["ballots"][0]["signature"])
    padded = to_base64url(raw[:32] + b"\0" + raw[32:])
    key = PublicKey.from_jwk(VECTORS["key"]["jwk"])
    assert not key.verify(VECTORS["ballots"][0]["statement"], padded)


@given(st.text() | st.binary(max_size=80).map(to_base64url))
def test_arbitrary_signature_text_fails_verification_without_raising(text: str) -> None:
    assert not KEY.public.verify({"a": 1}, text)


@given(st.binary(max_size=120))
def test_base64url_round_trips_and_refuses_padding(data: bytes) -> None:
    text = to_base64url(data)
    assert from_base64url(text) == data
    with pytest.raises(MalformedStatement):
        from_base64url(text + "=")


@pytest.mark.parametrize("value", [2**53, float("nan"), "\ud800", {1: 2}, b"bytes"])
def test_value_not_representable_in_json_is_malformed(value: object) -> None:
    with pytest.raises(MalformedStatement):
        canonical_bytes(value)


@pytest.mark.parametrize(
    "jwk",
    [
        {},
        {"kty": "EC", "crv": "P-384", "x": "AA", "y": "AA"},
        {"kty": "EC", "crv": "P-256", "x": "AA", "y": "AA"},
        {"kty": "EC", "crv": "P-256", "x": 1, "y": None},
        {"kty": "EC", "crv": "P-256", "x": to_base64url(b"\1" * 32), "y": to_base64url(b"\1" * 32)},
    ],
)
def test_jwk_without_valid_p256_point_is_refused(jwk: dict[str, Any]) -> None:
    with pytest.raises(KeyUnusable):
        PublicKey.from_jwk(jwk)


@given(st.binary(max_size=100))
def test_arbitrary_bytes_are_refused_as_public_key(data: bytes) -> None:
    with pytest.raises(KeyUnusable):
        PublicKey.from_spki(data)


def test_private_key_round_trips_encrypted_and_repr_hides_it() -> None:
    pem = KEY.to_pem(b"mat khau")
    assert PrivateKey.from_pem(pem, b"mat khau").public == KEY.public
    with pytest.raises(KeyUnusable):
        PrivateKey.from_pem(pem, b"sai")
    assert "PRIVATE" not in repr(KEY)


def test_compressed_point_gives_same_public_key() -> None:
    key = PublicKey.from_jwk(VECTORS["key"]["jwk"])
    prefix, point = key.spki[:26], key.spki[27:]
    sign = b"\x03" if point[-1] & 1 else b"\x02"
    # The lengths inside the DER shrink by the 32 bytes of y.
    short = bytes([0x30, prefix[1] - 32]) + prefix[2:]
    at = short.rindex(bytes([0x03, 0x42]))
    short = short[:at] + bytes([0x03, 0x22]) + short[at + 2 :] + sign + point[:32]
    assert PublicKey.from_spki(short) == key


JSON_VALUES = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats() | st.text(st.characters()),
    lambda inner: st.lists(inner) | st.dictionaries(st.text("aB_é\uffff😀", max_size=2), inner),
    max_leaves=6,
)


@given(JSON_VALUES)
@example({"text": "".join(map(chr, range(0xA0))) + "\u2028ệ😀", "limit": [2**53 - 1, 1 - 2**53]})
@example({"\uffff": 1, "😀": 2})
@example([2**53])
@example([1.0])
@example(["\ud800"])
@example({1: 2})
def test_canonical_bytes_match_reference_library(value: Any) -> None:
    try:
        expected = rfc8785.dumps(value)
    except rfc8785.CanonicalizationError, UnicodeError:
        with pytest.raises(MalformedStatement):
            canonical_bytes(value)
    else:
        assert canonical_bytes(value) == expected


def test_float_in_a_list_of_plain_values_is_canonical():
    assert canonical_bytes(["a", 1.0]) == b'["a",1]'


def test_float_beside_a_plain_value_in_an_object_is_canonical() -> None:
    assert canonical_bytes({"a": 1, "b": 2.0}) == b'{"a":1,"b":2}'


def test_statement_without_canonical_form_fails_verification() -> None:
    assert not KEY.public.verify({1: 2}, KEY.sign({"1": 2}))


@pytest.mark.parametrize("change", [{"kty": "OKP"}, {"crv": "P-384"}])
def test_good_point_under_another_key_type_is_refused(change: dict[str, str]) -> None:
    with pytest.raises(KeyUnusable):
        PublicKey.from_jwk(VECTORS["key"]["jwk"] | change)


@pytest.mark.parametrize("name", ["x", "y"])
def test_zero_padded_coordinate_is_refused(name: str) -> None:
    jwk = VECTORS["key"]["jwk"]
    with pytest.raises(KeyUnusable):
        PublicKey.from_jwk(jwk | {name: to_base64url(b"\0" + from_base64url(jwk[name]))})
