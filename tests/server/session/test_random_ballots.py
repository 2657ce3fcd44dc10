"""Long random sessions of every kind, in cells large enough for a committee and second rounds."""

import random
from typing import get_args

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from server.session.log.fold import fold
from tests.server.session.walk import Walk, decided_once
from tests.support.ballot_box import online
from tests.support.evidence import faults
from tests.support.hall import Hall, hall
from voting.kinds import PARTIAL, SessionKind

pytestmark = pytest.mark.slow


def walked(kind: str, seed: int) -> Hall:
    chance = random.Random(f"{kind} {seed}")
    mode = chance.choice(["hybrid", "in_room"] * 3 + ["online"] * (kind != "congress"))
    decisions = ["resolution"]
    if mode != "online":
        decisions += ["elect_committee", "elect_committee", "classify_member"]
    if mode == "in_room":
        decisions += ["discipline"]
    m = hall(
        "ordinary" if kind in PARTIAL else chance.choice(decisions),
        chance.choice([7, 9, 9, 10]),
        afar=("p05",) if mode == "hybrid" else (),
        absent=("p07",),
        mode=mode,
        kind=kind,
        cell_members=50,
    )
    walk = Walk(m, chance)
    for _ in range(60):
        walk.step()
    return m


def close(m: Hall) -> None:
    """Closes the session from whatever state a random walk left it in."""
    chair = m.connect(*m.keys).state.chair
    if motion := m.state.pending:
        m.give(chair, "void-vote", motion=motion.id, reason="Hết giờ")
    m.give(chair, "postpone-item", item="i1", reason="Hết giờ")
    here = [p for p, member in m.state.members.items() if member.present and p != chair]
    if m.state.secretary not in here:
        m.give(chair, "name-secretary", person=here[0])
    m.give(chair, "conclude", text="Xong.").give(chair, "read-minutes")
    m.give(chair, "agree-minutes", minutes_hash=m.state.minutes_hash).give(chair, "close")


@pytest.mark.timeout(3600)
@pytest.mark.parametrize("kind", get_args(SessionKind))
@settings(max_examples=2 if settings().derandomize else 400, deadline=None)
@given(seed=st.integers(0, 2**32))
def test_random_commands_leave_valid_log_and_closable_session(kind: str, seed: int) -> None:
    m = walked(kind, seed)
    close(m)
    m.holds()
    decided_once(m)
    assert fold("s1", (entry.logged() for entry in m.entries)) == m.state
    assert faults(m.entries[: random.Random(seed).randint(1, len(m.entries))]) == []


@pytest.mark.timeout(3600)
@pytest.mark.parametrize("mode", ["online", "hybrid"])
@settings(max_examples=1 if settings().derandomize else 200, deadline=None)
@given(seed=st.integers(0, 2**32))
def test_random_commands_with_device_ballots_leave_valid_log(mode: str, seed: int) -> None:
    chance = random.Random(seed)
    decision = chance.choice(["resolution", "elect_committee", "classify_member", "discipline"])
    m = online(decision, chance.choice([7, 9]), afar=("p05",), absent=("p07",), mode=mode)
    walk = Walk(m, chance)
    for _ in range(50):
        walk.step()
    close(m)
    m.holds()
    decided_once(m)
    assert fold("s1", (entry.logged() for entry in m.entries)) == m.state
