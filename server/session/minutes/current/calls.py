"""Sentences on telephone calls."""

from collections.abc import Iterator
from itertools import groupby

from server.base.texts import say
from server.session.log.state import State
from server.session.minutes.current.sentences import comrades
from server.session.minutes.document import time_vi


def call_sentences(state: State) -> Iterator[str]:
    if state.call_steps:
        yield say("reports.telephone.ruling", ruling=state.rules.rule("telephone.allowed").source)
    # A hold is stated among the absences.
    other_steps = (step for step in state.call_steps if step.kind not in ("held", "resumed"))
    for (kind, time), steps in groupby(other_steps, lambda s: (s.kind, time_vi(s.at))):
        who = comrades(dict.fromkeys(state.name(step.person) for step in steps))
        yield say(f"reports.telephone.{kind}", names=who, time=time)
