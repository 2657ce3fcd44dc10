"""Counting encrypted ballots: the tally, the decryption shares and the result."""

import json
from itertools import combinations

import pytest

from tests.support.boxes import QUESTION, SURPLUS, VOTES, chance, keyed, refused, slip_name
from tests.voting.bad_ballots import ORDER_TWO
from voting import belenios
from voting.belenios.counting import decrypt, partial_decryption
from voting.belenios.encoding import write
from voting.belenios.group import G, Q, hash_to_scalar, multiply, product
from voting.paper import mismatches

HELD = keyed(QUESTION)
BOX, BALLOTS = HELD.box, HELD.ballots(VOTES[QUESTION][0])
TALLY = belenios.add_up(BOX, BALLOTS)
SHARES = HELD.shares(TALLY, range(1, 6))
RESULT = '{"result":[[3,0,1]]}'


@pytest.mark.parametrize("slip", VOTES, ids=slip_name)
def test_decrypted_tally_matches_paper_count(slip):
    votes, sheet = VOTES[slip]
    assert keyed(slip).sheet(votes, issued=5) == sheet
    assert not list(mismatches(slip, sheet, 5))


@pytest.mark.parametrize("board", [2, 3, 4])
def test_decryption_needs_both_servers_and_board_majority(board):
    election = keyed(QUESTION, board)
    tally = belenios.add_up(election.box, election.ballots(VOTES[QUESTION][0]))
    shares = election.shares(tally, list(election.secrets))
    for size in range(len(shares) + 1):
        for owners in combinations(shares, size):
            subset = {owner: shares[owner] for owner in owners}
            if owners[:2] == (1, 2) and size - 2 >= belenios.threshold(board):
                assert belenios.result(election.box, tally, subset, 4) == RESULT
            else:
                with refused("shares_missing"):
                    belenios.result(election.box, tally, subset, 4)


def test_tally_is_independent_of_ballot_order():
    assert belenios.add_up(BOX, reversed(BALLOTS)) == TALLY


def test_second_ballot_with_same_credential_is_refused():
    for again in (BALLOTS[0], HELD.ballot([1], voter=0)):
        with refused("copied"):
            belenios.add_up(BOX, [*BALLOTS, again])


def test_tally_refuses_ballot_from_another_box():
    with refused("election"):
        belenios.add_up(BOX, [*BALLOTS, keyed(QUESTION, seed=2).ballot([0], voter=9)])


def test_decryption_share_is_bound_to_trustee_and_tally():
    belenios.check_share(BOX, TALLY, 3, SHARES[3])
    for owner in (4, 0, -2, 6):
        with refused("share"):
            belenios.check_share(BOX, TALLY, owner, SHARES[3])
    with refused("share"):
        belenios.result(BOX, belenios.add_up(BOX, BALLOTS[1:]), SHARES, 3)


@pytest.mark.parametrize("owner", SHARES)
@pytest.mark.parametrize(("factor", "reason"), [(G, "share"), (ORDER_TWO, "point")], ids=["g", "2"])
def test_altered_decryption_share_is_refused(owner, factor, reason):
    share = json.loads(SHARES[owner])
    share["decryption_factors"][0][2] = multiply([share["decryption_factors"][0][2], factor])
    with refused(reason):
        belenios.result(BOX, TALLY, SHARES | {owner: write(share)}, 4)


def test_incomplete_decryption_share_is_refused():
    short = {name: [rows[0][:2]] for name, rows in json.loads(SHARES[1]).items()}
    with refused("malformed"):
        belenios.check_share(BOX, TALLY, 1, write(short))


def test_decrypted_total_above_number_of_ballots_is_refused():
    with refused("sum"):
        belenios.result(BOX, TALLY, SHARES, 2)


@pytest.mark.parametrize("rows", ["[[3,0,1]]", "[[0,1,1,1,-1]]", "[[0,1,1,1,true]]", "[]"])
def test_result_not_matching_ballot_layout_is_refused(rows):
    with refused("malformed"):
        belenios.sheet(SURPLUS, f'{{"result":{rows}}}', 5, 4)


def test_colluding_trustee_and_last_voter_cannot_forge_result():
    """The voter picks its randomness to fit proofs that the trustee made beforehand."""
    secret, moves, earlier = int(HELD.secrets[1]), (4, -4, 0), HELD.ballots([[1]] * 4)
    randomness, proofs = [], []
    for ciphertext, move in zip(json.loads(belenios.add_up(BOX, earlier))[0], moves, strict=True):
        commitments = f"{G},{multiply([ciphertext['alpha'], G])}"
        challenge = hash_to_scalar("decrypt", BOX.fingerprint, BOX.keys[0], commitments)
        randomness.append(((1 + move * challenge) % Q).to_bytes(64))
        proofs.append({"challenge": str(challenge), "response": str((1 - secret * challenge) % Q)})
    draw = chance("last")
    last = belenios.make_ballot(BOX, [0], "7", lambda n: (randomness or [draw(n)]).pop(0))
    belenios.check_ballot(BOX, last)
    tally = belenios.add_up(BOX, [*earlier, last])
    shares = HELD.shares(tally)
    assert belenios.result(BOX, tally, shares, 5) == '{"result":[[1,4,0]]}'

    forged = json.loads(shares[1]) | {"decryption_proofs": [proofs]}
    factors = zip(forged["decryption_factors"][0], moves, strict=True)
    forged["decryption_factors"] = [[product((factor, 1), (G, -move)) for factor, move in factors]]
    shares[1] = write(forged)
    specified = {owner: partial_decryption(share) for owner, share in shares.items()}
    assert decrypt(BOX, tally, specified, 5, bound=False) == '{"result":[[5,0,0]]}'
    for share, reason in (
        (shares[1], "share"),
        (write(forged | {"bound_proofs": [proofs]}), "share"),
        (specified[1], "malformed"),
    ):
        with refused(reason):
            belenios.result(BOX, tally, shares | {1: share}, 5)
