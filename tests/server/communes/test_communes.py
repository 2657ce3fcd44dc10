"""Random histories of two communes on real installations, compared with `model.py`."""

import sys
from contextlib import closing
from random import Random

import pytest
from hypothesis import Phase, note, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test

from server.recordings.retention import destruction
from signaling.shared.backoff import Backoff
from tests.server.communes.model import Session
from tests.server.communes.province import Province
from tests.server.communes.rules import Communes, draw_step

# A card has 30 codes, and each step uses one.
EXAMPLES, STEPS = (1, 20) if settings().derandomize else (20, 28)
# Histories that once failed, in the form in which a failure prints them.
HISTORIES = {
    "the former commune resets a returned member": [
        ("transfer", "An", "A1", "B1", "secretary", True),
        ("bring_back", "An", "A1", "administrator", True),
        ("reset", "An", "B1"),
    ],
    "a host cell recovers a guest, and a restore revives what a recovery ended": [
        ("add", "An", "B1", "guest", True),
        ("recover", "An", "B1", True),
        ("recover", "An", "A1", False),
        ("restore", "cells", True, True),
    ],
    "a restore revives an expelled member and a lost phone, and lifts restrictions": [
        ("expel", "An", "A1"),
        ("reset", "Bình", "B1"),
        ("suspend", "B2"),
        ("hold", "cells", Session("A1", 0), "attachment"),
        ("restore_damaged", "cells", Session("B1", 0), "recording"),
    ],
    "a restored committee lacks a recording, an officer's role, an assignment and a hold": [
        ("report", "B2"),
        ("merge",),
        ("assign", "B1"),
        ("hold", "committee", Session("A1", 0), "recording"),
        ("destroy", "cells", Session("A1", 0), "recording", True),
    ],
    "pruning ruins an unreadable backup, and deletes one newer than the restored": [
        ("destroy", "cells", Session("A1", 0), "attachment", False),
        ("back_up", "cells", "unreadable"),
        ("restore", "cells", False, True, True),
        ("back_up", "cells", "intact"),
    ],
}


class History(RuleBasedStateMachine):
    """Plays a random sequence of weighted steps from a seed that Hypothesis supplies.

    With a rule for each step it would spend its first examples on repeating two or three of them,
    and an example takes many seconds. For the same reason, nothing is shrunk.
    """

    def __init__(self, province: Province) -> None:
        super().__init__()
        self.communes = Communes(province.start())

    @initialize(random=st.randoms(use_true_random=True))
    def seed(self, random: Random) -> None:
        self.random = random

    @rule()
    def step(self) -> None:
        step = draw_step(self.communes.model, self.random)
        note(f"    {step},")
        self.communes.play(*step)

    def teardown(self) -> None:
        try:
            if sys.exception() is None:
                self.communes.play("connect")
        finally:
            self.communes.driver.close()


@pytest.fixture(scope="module")
def province(tmp_path_factory: pytest.TempPathFactory) -> Province:
    return Province(tmp_path_factory.mktemp("province"))


@pytest.fixture(autouse=True)
def destruction_retries_at_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Removes the destruction job's retry delay, which would count in real time."""
    monkeypatch.setattr(destruction, "BACKOFF", Backoff(0.0, 0.0))


@pytest.mark.timeout(240 * (EXAMPLES + 1))
@pytest.mark.slow(slice=16)
def test_random_action_sequences_match_reference_model(province: Province):
    search = settings(
        max_examples=EXAMPLES,
        stateful_step_count=STEPS,
        phases=[Phase.generate],
        report_multiple_bugs=False,
    )
    run_state_machine_as_test(lambda: History(province), settings=search)


@pytest.mark.parametrize("name", HISTORIES)
def test_regression_action_sequences_match_reference_model(province: Province, name: str):
    with closing(province.start()) as driver:
        communes = Communes(driver)
        for step in HISTORIES[name]:
            communes.play(*step)
