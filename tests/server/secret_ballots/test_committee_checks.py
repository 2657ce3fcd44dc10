"""The committee refuses to count a secret vote whose log the cell has manipulated."""

import copy
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache

import pytest

from server.base.errors import Refused
from server.federation.cell.progress import header_of
from server.federation.protocol.models import KeyPayload
from server.oversight.confirmations.statement import statement_of
from server.secret_ballots.committee import checks
from server.secret_ballots.committee.checks import read_countersigned
from server.secret_ballots.protocol import COUNT_ENTRIES
from server.session.log.events import DeviceKeyRevoked, VoteVoided
from tests.server.federation.secret_vote import MARKS, MOTION, RULING, VOTERS, SecretVote
from tests.support.ballot_box import APPROVE, BoxHall, online
from tests.support.meeting import meeting
from voting import belenios
from voting.signing import PrivateKey


@cache
def _keyed() -> SecretVote:
    vote = SecretVote(meeting(rules=RULING), PrivateKey.generate()).request()
    vote.make_key(vote.parts.keys[1])
    return vote


@pytest.fixture
def vote() -> SecretVote:
    fresh = copy.copy(_keyed())
    fresh.m, fresh.texts = copy.copy(fresh.m), {}
    fresh.m.entries, fresh.m.keys = list(fresh.m.entries), dict(fresh.m.keys)
    return fresh


def payloads(vote: SecretVote) -> list[KeyPayload]:
    return [KeyPayload(seq=entry.seq, salt=entry.salt, body=entry.body) for entry in vote.m.entries]


def judge(vote: SecretVote, shown: list[KeyPayload] | None = None) -> list[str]:
    headers = [header_of(entry) for entry in vote.m.entries]
    log = read_countersigned(headers, shown or payloads(vote), COUNT_ENTRIES)
    request = checks.read_request(log, "installation1", "s1", vote.id)
    counted = checks.counted_ballots(log, request, vote.box, vote.texts, vote.m.state.rules)
    tally = belenios.add_up(vote.box, (vote.texts[digest] for digest in counted))
    checks.other_shares(log, request, vote.box, tally, [vote.seal.public])
    return counted


def refusal(vote: SecretVote, shown: list[KeyPayload] | None = None) -> Refused:
    with pytest.raises(Refused) as caught:
        judge(vote, shown)
    return caught.value


def test_only_last_ballot_of_each_voter_counts(vote: SecretVote) -> None:
    again = vote.encrypted("p01", [None, None, 0])
    counted = judge(vote.open().cast_all().cast("p01", again).close().share())
    assert (len(counted), counted[-1]) == (4, belenios.digest(again))


def lawful_votes() -> Iterator[BoxHall]:
    """Yields valid closed secret votes that have the cell's and board's decryption shares."""

    def shared(m: BoxHall, *marks: belenios.Marks) -> BoxHall:
        return m.opened().marked(*marks).press().shared("cell", *m.box.board)

    m = online("elect_committee", 6, kind="congress", mode="hybrid", excused=("p06",), exempt=1)
    m.propose("secretary", "p01", "p02", seats=1).board("p03", "p04", "p05")
    yield shared(m, *[[0, None]] * 6)
    m = online("classify_member", 4).propose("classify", "p01").board("p02", "p03", "p04")
    yield shared(m, *[APPROVE] * 4)
    first = m.motion.id
    m.give("p01", "void-vote", motion=first, reason="Nhầm danh sách")
    m.give("p01", "repeat-vote", motion=first)
    yield shared(m, *[APPROVE] * 4)


def test_valid_secret_votes_pass_committees_checks_before_decryption() -> None:
    for m in lawful_votes():
        shown = [KeyPayload(seq=row.seq, salt=row.salt, body=row.body) for row in m.entries]
        log = read_countersigned([header_of(row) for row in m.entries], shown, COUNT_ENTRIES)
        request, box = checks.read_request(log, "installation1", "s1", m.box.id), m.key.public
        checks.require_allowed(log, request, m.state.rules)
        counted = checks.counted_ballots(log, request, box, m.stored, m.state.rules)
        assert counted == [digest for _, digest in m.box.counted]
        assert len(checks.other_shares(log, request, box, m.sum(), [m.cell_key.public])) > 2


def lists_a_subset(vote: SecretVote) -> None:
    some = vote.open().cast_all().last_ballots()[:3]
    vote.close(some).share(of=some)


def decrypts_a_subset(vote: SecretVote) -> None:
    vote.open().cast_all().close().share(of=vote.last_ballots()[:1])


def lists_a_superseded_ballot(vote: SecretVote) -> None:
    first = vote.open().cast_all().last_ballots()
    vote.cast("p01", vote.encrypted("p01", [None, None, 0])).close(first)


def logs_an_old_ballot_again(vote: SecretVote) -> None:
    old = vote.open().cast_all("p01").m.entries[-1].logged().event
    vote.cast_all("p02", "p03").cast("p01", vote.encrypted("p01", [None, None, 0]))
    vote.log(old).close()


def copies_a_superseded_ballot(vote: SecretVote) -> None:
    vote.open().cast_all().cast("p01", vote.encrypted("p01", [None, None, 0]))
    vote.cast("p05", vote.encrypted("p01", MARKS["p01"])).close()


def lets_a_probationer_vote(vote: SecretVote) -> None:
    vote.open().cast_all().cast("p06", vote.encrypted("p06", [0, 0, None])).close()


def puts_a_probationer_in_the_base(vote: SecretVote) -> None:
    vote.open(base=(*VOTERS, "p06")).cast_all().close()


def shrinks_the_base(vote: SecretVote) -> None:
    vote.open(base=VOTERS[:3]).cast_all(*VOTERS[:3]).close()


def signs_for_a_voter(vote: SecretVote) -> None:
    genuine, vote.m.keys["p04"] = vote.m.keys["p04"], PrivateKey.generate()
    vote.open().cast("p04", vote.encrypted("p04", MARKS["p04"]), device=genuine.key_id).close()


def uses_a_revoked_key(vote: SecretVote) -> None:
    revoked = DeviceKeyRevoked("p04", vote.m.keys["p04"].key_id, "member")
    vote.open().log(revoked).cast_all().close()


def takes_a_late_ballot(vote: SecretVote) -> None:
    vote.open().cast_all("p01", "p02", "p03").close().cast_all("p04")


def counts_two_ballots(vote: SecretVote) -> None:
    vote.open().cast_all("p01", "p02").close().share()


def asks_before_the_board(vote: SecretVote) -> None:
    vote.open().cast_all().close().share("cell", "p04")


def keeps_its_own_share(vote: SecretVote) -> None:
    vote.open().cast_all().close().share("p04", "p05")


def gives_a_second_share(vote: SecretVote) -> None:
    vote.open().cast_all().close().share().share("cell")


def voids_first(vote: SecretVote) -> None:
    vote.open().cast_all().close().share().log(VoteVoided(MOTION, "Bỏ phiếu lại"))


def logs_another_key(vote: SecretVote) -> None:
    genuine = vote.box
    vote.box = replace(genuine, election=vote.parts.box.election)
    vote.open().box = genuine
    vote.cast_all().close()


@pytest.mark.parametrize(
    ("cell", "code"),
    [
        (lists_a_subset, "box_list_differs"),
        (decrypts_a_subset, "box_sum_differs"),
        (lists_a_superseded_ballot, "box_list_differs"),
        (logs_an_old_ballot_again, "box_ballot_unlawful"),
        (copies_a_superseded_ballot, "box_ballot_copied"),
        (lets_a_probationer_vote, "box_ballot_unlawful"),
        (puts_a_probationer_in_the_base, "box_base_differs"),
        (shrinks_the_base, "box_base_differs"),
        (signs_for_a_voter, "box_ballot_unlawful"),
        (uses_a_revoked_key, "box_ballot_unlawful"),
        (takes_a_late_ballot, "box_ballot_unlawful"),
        (counts_two_ballots, "box_too_few"),
        (asks_before_the_board, "box_shares_missing"),
        (keeps_its_own_share, "box_shares_missing"),
        (gives_a_second_share, "box_sum_differs"),
        (voids_first, "box_over"),
        (logs_another_key, "box_key_differs"),
    ],
)
def test_committee_refuses_to_count_manipulated_secret_vote(
    vote: SecretVote, cell: Callable[[SecretVote], None], code: str
) -> None:
    cell(vote)
    assert refusal(vote).code == code


def test_count_refusal_identifies_dropped_or_changed_ballot(vote: SecretVote) -> None:
    seq = vote.open().cast_all("p01").m.state.seq
    vote.cast_all("p02", "p03").close().share()
    whole, digest = payloads(vote), vote.last_ballots()[0][1]
    dropped = refusal(vote, [row for row in whole if row.seq != seq])
    assert (dropped.code, dropped.params) == ("box_entry_missing", {"seq": seq})
    other = [row.model_copy(update={"body": row.body.replace(digest, "0" * 64)}) for row in whole]
    changed = refusal(vote, other)
    assert (changed.code, changed.params) == ("box_entry_differs", {"seq": seq})
    del vote.texts[digest]
    lost = refusal(vote)
    assert (lost.code, lost.params) == ("box_ballot_missing", {"seq": seq, "ballot": digest})


def test_witness_statement_shows_secret_vote_participation_but_not_choice(vote: SecretVote) -> None:
    vote.open().cast_all("p01", "p02").log(VoteVoided(MOTION, "Thiếu phiếu"))
    vote.m.give("p01", "abandon", reason="Mất điện cả bản")
    voter, other, silent = (statement_of(vote.m.state, person) for person in ("p01", "p02", "p05"))
    assert voter.votes == other.votes
    assert (voter.votes[0].own, voter.for_link().votes[0].own) == ("secret", "secret")
    assert silent.votes[0].own == "none"
