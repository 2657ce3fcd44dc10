"""The three-part election key, and the checks that each trustee makes on it."""

import json

import pytest

from tests.support.boxes import DESCRIPTION, QUESTION, SURPLUS, chance, keyed, refused
from voting import belenios
from voting.belenios import CELL, COMMITTEE, channel
from voting.belenios.channel import receive, send
from voting.belenios.encoding import write
from voting.belenios.group import G, hash_to_scalar, power, product
from voting.belenios.keys import proved_key, signature, signed
from voting.paper import Slip

OURS, THEIRS = keyed(QUESTION), keyed(QUESTION, seed=2)
DRAW = chance("keys")


def box_of(trustees: str) -> belenios.Box:
    election = belenios.make_election(OURS.box.id, DESCRIPTION, QUESTION, trustees)
    return belenios.read_box(OURS.box.id, DESCRIPTION, QUESTION, election, trustees)


def with_servers(cell: str, committee: str) -> str:
    board = (OURS.certs, OURS.polynomials, OURS.verification_keys)
    return belenios.make_trustees(cell, committee, *board)


def test_decryption_threshold_is_counting_board_majority_and_at_least_two():
    assert [belenios.threshold(size) for size in range(2, 8)] == [2, 2, 3, 3, 4, 4]
    with refused("key"):
        keyed(QUESTION, board=1)


def test_each_voting_attempt_has_distinct_box_id():
    ids = {belenios.box_id("i", "s", motion, attempt) for motion in "ab" for attempt in (1, 2)}
    assert [len(box_id) for box_id in ids] == [22] * 4


def test_trustee_secret_maps_to_its_index_and_wrong_owner_is_refused():
    assert [OURS.box.owner_of(secret) for secret in OURS.secrets.values()] == [1, 2, 3, 4, 5]
    belenios.check_owner(OURS.box, COMMITTEE, OURS.keys[1])
    with refused("key"):
        belenios.check_owner(OURS.box, CELL, OURS.keys[1])


def test_trustee_detects_substitution_of_its_key():
    box = box_of(with_servers(OURS.keys[0], THEIRS.keys[1]))
    with refused("key"):
        belenios.check_owner(box, COMMITTEE, OURS.keys[1])
    with refused("key"):
        belenios.make_share(box, belenios.add_up(box, []), OURS.secrets[COMMITTEE], DRAW)


def test_cell_key_that_cancels_other_keys_is_refused():
    cancelling = product((G, 7), (OURS.box.key, -1), (OURS.box.keys[0], 1))
    key = write({**json.loads(OURS.keys[0]), "public_key": cancelling})
    with refused("key"):
        belenios.check_key(key)
    with refused("key"):
        box_of(with_servers(key, OURS.keys[1]))


def test_zero_or_duplicate_trustee_key_is_refused():
    with refused("point"):
        belenios.check_key(write(proved_key(0, DRAW)))
    with refused("key"):
        box_of(with_servers(OURS.keys[1], OURS.keys[1]))


@pytest.mark.parametrize(
    "change",
    [
        {"election": OURS.box.election.replace(OURS.box.key, THEIRS.box.key)},
        {"election": OURS.box.election.replace('"max":1', '"max":2')},
        {"trustees": THEIRS.box.trustees},
        {"box_id": THEIRS.box.id},
        {"description": DESCRIPTION.replace("motion", "another")},
        {"slip": SURPLUS},
    ],
    ids=["key", "limit", "trustees", "id", "description", "slip"],
)
def test_election_must_match_trustees_and_ballot_layout(change):
    box = OURS.box
    arguments = {"box_id": box.id, "description": DESCRIPTION, "slip": box.slip}
    with refused("election"):
        belenios.read_box(
            **arguments | {"election": box.election, "trustees": box.trustees} | change
        )


def test_election_with_reordered_candidates_is_refused():
    box, turned = keyed(SURPLUS).box, Slip("election", SURPLUS.names[::-1], SURPLUS.seats)
    with refused("election"):
        belenios.read_box(box.id, DESCRIPTION, turned, box.election, box.trustees)


@pytest.mark.parametrize("order", [(0, 1), (0, 2), (0, 2, 1), (0, 1, 2, 2), ()])
def test_trustee_list_is_malformed_unless_cell_committee_and_board_in_order(order):
    parts = json.loads(OURS.box.trustees)
    with refused("malformed"):
        box_of(write([parts[number] for number in order]))


@pytest.mark.parametrize("field", ["certs", "coefexps", "signatures", "verification_keys"])
def test_substituted_key_material_of_board_member_is_refused(field):
    for member in range(3):
        parts = json.loads(OURS.box.trustees)
        parts[2][1][field][member] = json.loads(THEIRS.box.trustees)[2][1][field][member]
        with refused("key"):
            box_of(write(parts))


def test_decryption_threshold_cannot_be_lowered():
    with refused("key"):
        box_of(OURS.box.trustees.replace('"threshold":2', '"threshold":1'))


def test_key_generation_messages_are_bound_to_sender():
    certs, polynomials = OURS.certs, OURS.polynomials
    for check in (
        lambda index: belenios.check_cert(certs[1], index, 3),
        lambda index: belenios.check_polynomial(polynomials[1], index, certs),
        lambda n: belenios.check_verification_key(OURS.verification_keys[1], n, certs, polynomials),
    ):
        check(1)
        for index in (0, 2, 3, -2):
            with refused("key"):
                check(index)


def test_member_aborts_when_own_certificate_is_replaced():
    with refused("key"):
        belenios.make_polynomial(OURS.seeds[0], (THEIRS.certs[0], *OURS.certs[1:]), DRAW)


def test_polynomial_made_for_different_board_is_refused():
    shown = belenios.make_polynomial(OURS.seeds[1], (THEIRS.certs[0], *OURS.certs[1:]), DRAW)
    with refused("key"):
        belenios.check_polynomial(shown, 1, OURS.certs)


def test_secret_not_matching_senders_polynomial_is_refused():
    false = json.loads(OURS.polynomials[1])
    recipient = belenios.check_cert(OURS.certs[0], 0, 3)["encryption"]
    unfitting = send({"secret": "5"}, hash_to_scalar("sk", OURS.seeds[1]), recipient, DRAW)
    for sent in (unfitting, false["secrets"][2], json.loads(OURS.polynomials[2])["secrets"][0]):
        false["secrets"][0] = sent
        polynomials = (OURS.polynomials[0], write(false), OURS.polynomials[2])
        with refused("key"):
            belenios.make_verification_key(OURS.seeds[0], OURS.certs, polynomials, DRAW)


def test_freely_chosen_verification_key_is_refused():
    own = signature(power(G, 7), hash_to_scalar("sk", OURS.seeds[0]), DRAW)
    key = write({**proved_key(7, DRAW), "signature": own})
    with refused("key"):
        belenios.check_verification_key(key, 0, OURS.certs, OURS.polynomials)


def test_message_opens_only_with_correct_sender_and_recipient():
    sent = send({"secret": "5"}, 2, power(G, 3), DRAW)
    assert receive(sent, power(G, 2), 3, None) == {"secret": "5"}
    for sender, recipient in ((2, 4), (4, 3)):
        with refused("key"):
            receive(sent, power(G, sender), recipient, None)


def test_same_seed_gives_member_same_secret():
    secret, _ = belenios.make_verification_key(OURS.seeds[2], OURS.certs, OURS.polynomials, DRAW)
    assert secret == OURS.secrets[5]


def test_message_addressed_to_another_member_is_refused(monkeypatch):
    def addressed_elsewhere(message, *signer):
        return signed({**message, "recipient": power(G, 4)}, *signer)

    monkeypatch.setattr(channel, "signed", addressed_elsewhere)
    with refused("key"):
        receive(send({"secret": "5"}, 2, power(G, 3), DRAW), power(G, 2), 3, None)


@pytest.mark.parametrize("change", [{"algorithm": "AES-CCM"}, {"data": "xyz"}])
def test_malformed_channel_message_is_refused(change):
    sent = json.loads(send({"secret": "5"}, 2, power(G, 3), DRAW))
    with refused("malformed"):
        receive(write(sent | change), power(G, 2), 3, None)


def test_certificate_with_replaced_encryption_key_is_refused():
    own = belenios.check_cert(OURS.certs[0], 0, 3)["encryption"]
    with refused("key"):
        belenios.check_cert(OURS.certs[0].replace(own, power(G, 7)), 0, 3)


def test_one_seed_cannot_serve_two_board_members():
    twice = (*OURS.certs[:2], belenios.make_cert(OURS.seeds[1], 2, 3, DRAW))
    with refused("key"):
        belenios.make_polynomial(OURS.seeds[0], twice, DRAW)


def test_verification_key_needs_every_polynomial():
    with refused("malformed"):
        belenios.make_verification_key(OURS.seeds[0], OURS.certs, OURS.polynomials[:2], DRAW)


def test_verification_key_needs_proof_of_knowledge():
    unproved = json.loads(OURS.verification_keys[0]) | {"pok": json.loads(OURS.keys[0])["pok"]}
    with refused("key"):
        belenios.check_verification_key(write(unproved), 0, OURS.certs, OURS.polynomials)


def test_single_trustee_cannot_replace_board():
    for kind in ("Single", "Pedersen"):
        parts = [*json.loads(OURS.box.trustees)[:2], [kind, json.loads(THEIRS.keys[0])]]
        with refused("malformed"):
            box_of(write(parts))
