from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING, Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from voting.ballot import (
    Accepted,
    Ballot,
    Choice,
    DeviceKey,
    Refusal,
    Rejected,
    SignedBallot,
)
from voting.chain import Break, chain_breaks
from voting.errors import MalformedStatement

if TYPE_CHECKING:
    from tests.voting.room import Room


def counted_choice(room: Room, member: str) -> str | None:
    ballot = room.ledger.counted(room.motion.motion, member)
    return None if ballot is None else ballot.choice


def test_ballot_has_exactly_the_protocol_fields(room: Room) -> None:
    assert set(room.ballot("m1").to_statement()) == {
        "purpose",
        "installation",
        "session",
        "motion",
        "motion_hash",
        "rule_version",
        "choice",
        "member",
        "device",
        "counter",
        "previous",
        "seen_seq",
        "seen_head",
    }


def test_valid_ballot_is_accepted(room: Room) -> None:
    ballot = room.ballot("m1", "abstain")
    assert room.send(ballot) == Accepted(ballot.ballot_hash, Choice.ABSTAIN, repeated=False)


def test_member_may_change_choice_while_voting_is_open(room: Room) -> None:
    room.send(room.ballot("m1", "approve"))
    assert isinstance(room.send(room.ballot("m1", "disapprove")), Accepted)
    assert counted_choice(room, "m1") == "disapprove"


def test_resent_ballot_is_acknowledged_after_voting_closes(room: Room) -> None:
    ballot = room.ballot("m1")
    room.send(ballot)
    closed = replace(room.motion, is_open=False)
    again = room.send(ballot, motion=closed)
    assert again == Accepted(ballot.ballot_hash, Choice.APPROVE, repeated=True)
    assert len(room.ledger.ballots) == 1


def test_resent_ballot_is_acknowledged_after_vote_on_next_motion(room: Room) -> None:
    first = room.ballot("m1")
    room.send(first)
    second_motion = replace(room.motion, motion="motion-2")
    room.send(room.ballot("m1", motion="motion-2"), motion=second_motion)
    assert room.send(first) == Accepted(first.ballot_hash, Choice.APPROVE, repeated=True)


def test_replayed_older_ballot_is_rejected_and_latest_choice_stands(room: Room) -> None:
    old = room.ballot("m1", "approve")
    room.send(old)
    room.send(room.ballot("m1", "disapprove"))
    assert room.send(old) == Rejected(Refusal.SUPERSEDED)
    assert counted_choice(room, "m1") == "disapprove"


@pytest.mark.parametrize(
    ("changes", "code"),
    [
        ({"purpose": "check_in"}, Refusal.WRONG_PURPOSE),
        ({"installation": "other"}, Refusal.WRONG_INSTALLATION),
        ({"session": "session-b"}, Refusal.WRONG_SESSION),
        ({"motion": "motion-2"}, Refusal.WRONG_MOTION),
        ({"motion_hash": "cd" * 32}, Refusal.WRONG_MOTION_TEXT),
        ({"rule_version": "vn-chibo-older"}, Refusal.WRONG_RULE_VERSION),
        ({"choice": "APPROVE"}, Refusal.CHOICE_INVALID),
        ({"device": "00" * 8}, Refusal.KEY_UNKNOWN),
        ({"counter": 0}, Refusal.COUNTER_NOT_HIGHER),
        ({"previous": "ee" * 32}, Refusal.PREVIOUS_UNKNOWN),
        ({"seen_head": "ff" * 32}, Refusal.HISTORY_DIFFERS),
        ({"seen_seq": 99}, Refusal.HISTORY_DIFFERS),
        ({"seen_seq": 4, "seen_head": "04" * 32}, Refusal.MOTION_NOT_SEEN),
    ],
)
def test_ballot_with_wrong_field_gets_specific_refusal(
    changes: dict[str, Any], code: Refusal, room: Room
) -> None:
    assert room.send(room.ballot("m1", **changes)) == Rejected(code)
    assert counted_choice(room, "m1") is None


@pytest.mark.parametrize(
    ("where", "code"),
    [
        ({"session": "session-b"}, Refusal.WRONG_SESSION),
        ({"motion": "motion-2"}, Refusal.WRONG_MOTION),
        ({"installation": "another-cell"}, Refusal.WRONG_INSTALLATION),
        ({"motion_hash": "99" * 32}, Refusal.WRONG_MOTION_TEXT),
    ],
)
def test_accepted_ballot_cannot_be_replayed_elsewhere(
    where: dict[str, Any], code: Refusal, room: Room
) -> None:
    ballot = room.ballot("m1")
    room.send(ballot)
    assert room.send(ballot, motion=replace(room.motion, **where)) == Rejected(code)


def test_equal_or_lower_ballot_counter_is_refused(room: Room) -> None:
    room.send(room.ballot("m1", counter=7))
    for counter in (1, 6, 7):
        late = room.ballot("m1", "disapprove", counter=counter)
        assert room.send(late) == Rejected(Refusal.COUNTER_NOT_HIGHER)
    assert counted_choice(room, "m1") == "approve"


def test_ballot_not_linked_to_latest_is_refused_as_stale(room: Room) -> None:
    room.send(room.ballot("m1", "approve"))
    unaware = room.ballot("m1", "disapprove", previous=None)
    assert room.send(unaware) == Rejected(Refusal.PREVIOUS_STALE)


def test_late_ballot_is_refused_with_plain_message(room: Room) -> None:
    verdict = room.send(room.ballot("m1"), motion=replace(room.motion, is_open=False))
    assert verdict == Rejected(Refusal.MOTION_CLOSED)
    assert Refusal.MOTION_CLOSED.text_vi == (
        "Phiếu đến sau khi biểu quyết đã kết thúc nên không được tính."
    )


def test_every_refusal_has_distinct_vietnamese_message() -> None:
    assert len({code.text_vi for code in Refusal}) == len(Refusal), "two refusals read the same"
    for code in Refusal:
        text = code.text_vi
        words = text.removesuffix(".").lower().split()
        assert text[0].isupper(), code
        assert text.endswith("."), code
        assert len(words) >= 5, code
        assert not text.isascii(), f"{code} is not in Vietnamese"
        assert all(word.isalpha() for word in words), f"{code} shows a code or a placeholder"
        assert not set(words) & set(code.value.split("_")), f"{code} shows its English name"


def test_ballot_from_ineligible_member_is_refused(room: Room) -> None:
    assert room.send(room.ballot("stranger")) == Rejected(Refusal.NOT_IN_BASE)


def test_ballot_with_missing_foreign_or_revoked_key_is_refused(room: Room) -> None:
    ballot = room.ballot("m1")
    assert room.send(ballot, key=None) == Rejected(Refusal.KEY_UNKNOWN)
    assert room.send(ballot, key=room.keys["m2"]) == Rejected(Refusal.KEY_UNKNOWN)
    stolen = DeviceKey("m1", room.keys["m2"].key)
    assert room.send(ballot, key=stolen) == Rejected(Refusal.KEY_UNKNOWN)
    revoked = replace(room.keys["m1"], revoked_at=room.now)
    assert room.send(ballot, key=revoked) == Rejected(Refusal.KEY_REVOKED)
    later = replace(revoked, revoked_at=room.now + timedelta(seconds=1))
    assert isinstance(room.send(ballot, key=later), Accepted)


def test_ballot_signed_by_another_member_is_refused(room: Room) -> None:
    ballot = room.ballot("m1")
    forged = room.sign(ballot, signer="m2")
    assert room.send(ballot, signed=forged) == Rejected(Refusal.SIGNATURE_INVALID)


def test_member_cannot_vote_for_another_with_own_key(room: Room) -> None:
    ballot = room.ballot("m1", device=room.private["m2"].key_id)
    signed = room.sign(ballot, signer="m2")
    verdict = room.send(ballot, signed=signed, key=room.keys["m2"])
    assert verdict == Rejected(Refusal.KEY_UNKNOWN)


def test_resent_ballot_with_bad_signature_is_refused(room: Room) -> None:
    ballot = room.ballot("m1")
    room.send(ballot)
    forged = SignedBallot(ballot, "A" * 86)
    assert room.send(ballot, signed=forged) == Rejected(Refusal.SIGNATURE_INVALID)


# No example changes the room.
@settings(suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(
    name=st.sampled_from(["choice", "motion", "session", "counter", "member", "previous"]),
    data=st.data(),
)
def test_no_field_of_a_signed_ballot_can_be_altered(name: str, data: st.DataObject, room: Room):
    honest = room.ballot("m1")
    value = data.draw(
        st.sampled_from(["disapprove", "abstain", "motion-9", "m2", "x"])
        if name != "counter"
        else st.integers(2, 99)
    )
    altered = replace(honest, **{name: value})
    signed = SignedBallot(altered, room.sign(honest).signature)
    assert isinstance(room.send(altered, signed=signed, key=room.keys["m1"]), Rejected)


def test_ballot_is_rejected_if_server_dropped_voters_previous_ballot(room: Room) -> None:
    room.send(room.ballot("m1", "disapprove"))
    honest_ledger = room.ledger
    next_ballot = room.ballot("m1", "abstain")
    room.ledger = type(honest_ledger)(heads=honest_ledger.heads)
    assert room.send(next_ballot) == Rejected(Refusal.PREVIOUS_UNKNOWN)


def test_dropped_ballot_breaks_exported_chain(room: Room) -> None:
    for choice in ("approve", "disapprove", "abstain"):
        room.send(room.ballot("m1", choice))
        room.send(room.ballot("m2", choice))
    ballots = list(room.ledger.ballots.values())
    assert chain_breaks(ballots) == ()
    dropped = ballots[2]
    remaining = [ballot for ballot in ballots if ballot != dropped]
    (chain_break,) = chain_breaks(remaining)
    assert (chain_break.member, chain_break.at, chain_break.kind) == (
        "m1",
        ballots[4].ballot_hash,
        Break.MISSING,
    )


def test_fork_and_decreasing_counter_break_ballot_chain(room: Room) -> None:
    first = room.ballot("m1", counter=5)
    room.send(first)
    left = room.ballot("m1", "approve", counter=6)
    right = room.ballot("m1", "disapprove", counter=7)
    assert [b.kind for b in chain_breaks([first, left, right])] == [Break.FORKED]
    falling = room.ballot("m1", counter=4)
    assert [b.kind for b in chain_breaks([first, falling])] == [Break.ORDER]


@pytest.mark.parametrize(
    "change",
    [
        {"counter": True},
        {"counter": 1.0},
        {"counter": -1},
        {"counter": 2**53},
        {"counter": "1"},
        {"member": ""},
        {"member": None},
        {"member": "x" * 201},
        {"choice": ["approve"]},
        {"extra": 1},
    ],
)
def test_statement_with_invalid_or_extra_field_is_malformed(change: dict[str, Any], room: Room):
    with pytest.raises(MalformedStatement):
        Ballot.from_statement({**room.ballot("m1").to_statement(), **change})


def test_ballot_statement_round_trips_and_requires_every_field(room: Room) -> None:
    statement = room.ballot("m1").to_statement()
    assert Ballot.from_statement(statement) == room.ballot("m1")
    del statement["previous"]
    with pytest.raises(MalformedStatement):
        Ballot.from_statement(statement)


def test_ballot_may_reach_the_limits_of_its_fields(room: Room) -> None:
    ballot = room.ballot("m1", counter=2**53 - 1, seen_seq=0, motion="m", session="s" * 200)
    assert Ballot.from_statement(ballot.to_statement()) == ballot


def test_previous_ballot_is_named_by_a_text(room: Room) -> None:
    with pytest.raises(MalformedStatement):
        Ballot.from_statement(room.ballot("m1", previous=7).to_statement())


def test_device_need_only_have_seen_the_opening_of_the_vote(room: Room) -> None:
    assert isinstance(room.send(room.ballot("m1", seen_seq=5, seen_head="05" * 32)), Accepted)
