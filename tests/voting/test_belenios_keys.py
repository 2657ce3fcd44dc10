"""The key of three parts: what each trustee checks before it trusts an election."""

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


def test_a_majority_of_the_board_is_needed_and_never_one_alone():
    assert [belenios.threshold(size) for size in range(2, 8)] == [2, 2, 3, 3, 4, 4]
    with refused("key"):
        keyed(QUESTION, board=1)


def test_each_attempt_has_a_box_of_its_own():
    ids = {belenios.box_id("i", "s", motion, attempt) for motion in "ab" for attempt in (1, 2)}
    assert [len(one) for one in ids] == [22] * 4


def test_every_trustee_finds_its_part():
    assert [OURS.box.owner_of(secret) for secret in OURS.secrets.values()] == [1, 2, 3, 4, 5]
    belenios.check_owner(OURS.box, COMMITTEE, OURS.keys[1])
    with refused("key"):
        belenios.check_owner(OURS.box, CELL, OURS.keys[1])


def test_a_trustee_notices_a_key_in_place_of_its_own():
    box = box_of(with_servers(OURS.keys[0], THEIRS.keys[1]))
    with refused("key"):
        belenios.check_owner(box, COMMITTEE, OURS.keys[1])
    with refused("key"):
        belenios.make_share(box, belenios.add_up(box, []), OURS.secrets[COMMITTEE], DRAW)


def test_the_cell_cannot_choose_a_part_that_cancels_the_others():
    cancelling = product((G, 7), (OURS.box.key, -1), (OURS.box.keys[0], 1))
    key = write({**json.loads(OURS.keys[0]), "public_key": cancelling})
    with refused("key"):
        belenios.check_key(key)
    with refused("key"):
        box_of(with_servers(key, OURS.keys[1]))


def test_a_part_is_neither_empty_nor_another_trustees():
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
def test_the_election_is_exactly_what_trustees_and_slip_give(change):
    box = OURS.box
    given = {"box_id": box.id, "description": DESCRIPTION, "slip": box.slip}
    with refused("election"):
        belenios.read_box(**given | {"election": box.election, "trustees": box.trustees} | change)


def test_the_order_of_names_is_part_of_the_election():
    box, turned = keyed(SURPLUS).box, Slip("election", SURPLUS.names[::-1], SURPLUS.seats)
    with refused("election"):
        belenios.read_box(box.id, DESCRIPTION, turned, box.election, box.trustees)


@pytest.mark.parametrize("order", [(0, 1), (0, 2), (0, 2, 1), (0, 1, 2, 2), ()])
def test_the_key_has_all_three_parts_in_order(order):
    parts = json.loads(OURS.box.trustees)
    with refused("malformed"):
        box_of(write([parts[number] for number in order]))


@pytest.mark.parametrize("field", ["certs", "coefexps", "signatures", "verification_keys"])
def test_nothing_of_a_board_member_can_be_substituted(field):
    for member in range(3):
        parts = json.loads(OURS.box.trustees)
        parts[2][1][field][member] = json.loads(THEIRS.box.trustees)[2][1][field][member]
        with refused("key"):
            box_of(write(parts))


def test_the_threshold_cannot_be_lowered():
    with refused("key"):
        box_of(OURS.box.trustees.replace('"threshold":2', '"threshold":1'))


def test_each_round_is_checked_for_its_sender():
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


def test_a_member_stops_when_its_cert_was_replaced():
    with refused("key"):
        belenios.make_polynomial(OURS.seeds[0], (THEIRS.certs[0], *OURS.certs[1:]), DRAW)


def test_a_member_stops_when_another_was_shown_a_different_board():
    shown = belenios.make_polynomial(OURS.seeds[1], (THEIRS.certs[0], *OURS.certs[1:]), DRAW)
    with refused("key"):
        belenios.check_polynomial(shown, 1, OURS.certs)


def test_a_member_stops_at_a_secret_that_does_not_fit_the_senders_polynomial():
    false = json.loads(OURS.polynomials[1])
    recipient = belenios.check_cert(OURS.certs[0], 0, 3)["encryption"]
    unfitting = send({"secret": "5"}, hash_to_scalar("sk", OURS.seeds[1]), recipient, DRAW)
    for sent in (unfitting, false["secrets"][2], json.loads(OURS.polynomials[2])["secrets"][0]):
        false["secrets"][0] = sent
        polynomials = (OURS.polynomials[0], write(false), OURS.polynomials[2])
        with refused("key"):
            belenios.make_verification_key(OURS.seeds[0], OURS.certs, polynomials, DRAW)


def test_a_member_cannot_publish_a_key_of_its_own_choice():
    own = signature(power(G, 7), hash_to_scalar("sk", OURS.seeds[0]), DRAW)
    key = write({**proved_key(7, DRAW), "signature": own})
    with refused("key"):
        belenios.check_verification_key(key, 0, OURS.certs, OURS.polynomials)


def test_a_message_is_read_by_its_recipient_and_only_as_its_senders():
    sent = send({"secret": "5"}, 2, power(G, 3), DRAW)
    assert receive(sent, power(G, 2), 3, None) == {"secret": "5"}
    for sender, recipient in ((2, 4), (4, 3)):
        with refused("key"):
            receive(sent, power(G, sender), recipient, None)


def test_a_member_who_reloads_gets_the_same_secret_from_its_seed():
    secret, _ = belenios.make_verification_key(OURS.seeds[2], OURS.certs, OURS.polynomials, DRAW)
    assert secret == OURS.secrets[5]


def test_a_message_cannot_be_passed_on_to_another_member(monkeypatch):
    def addressed_elsewhere(message, *signer):
        return signed({**message, "recipient": power(G, 4)}, *signer)

    monkeypatch.setattr(channel, "signed", addressed_elsewhere)
    with refused("key"):
        receive(send({"secret": "5"}, 2, power(G, 3), DRAW), power(G, 2), 3, None)


@pytest.mark.parametrize("change", [{"algorithm": "AES-CCM"}, {"data": "xyz"}])
def test_a_malformed_message_is_refused(change):
    sent = json.loads(send({"secret": "5"}, 2, power(G, 3), DRAW))
    with refused("malformed"):
        receive(write(sent | change), power(G, 2), 3, None)


def test_nobody_can_put_another_encryption_key_into_a_cert():
    own = belenios.check_cert(OURS.certs[0], 0, 3)["encryption"]
    with refused("key"):
        belenios.check_cert(OURS.certs[0].replace(own, power(G, 7)), 0, 3)


def test_one_seed_cannot_hold_two_places():
    twice = (*OURS.certs[:2], belenios.make_cert(OURS.seeds[1], 2, 3, DRAW))
    with refused("key"):
        belenios.make_polynomial(OURS.seeds[0], twice, DRAW)


def test_a_member_needs_every_polynomial():
    with refused("malformed"):
        belenios.make_verification_key(OURS.seeds[0], OURS.certs, OURS.polynomials[:2], DRAW)


def test_a_member_proves_that_it_knows_its_secret():
    unproved = json.loads(OURS.verification_keys[0]) | {"pok": json.loads(OURS.keys[0])["pok"]}
    with refused("key"):
        belenios.check_verification_key(write(unproved), 0, OURS.certs, OURS.polynomials)


def test_the_board_is_not_one_trustee():
    for kind in ("Single", "Pedersen"):
        parts = [*json.loads(OURS.box.trustees)[:2], [kind, json.loads(THEIRS.keys[0])]]
        with refused("malformed"):
            box_of(write(parts))
