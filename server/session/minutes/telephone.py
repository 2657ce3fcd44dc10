"""The sentences on telephone calls up to wording 4."""

from collections.abc import Iterator
from itertools import groupby

from server.base.texts import say
from server.session.log.state import State
from server.session.minutes.document import time_vi
from server.session.minutes.phrases import comrade, names


def call_sentences(state: State) -> Iterator[str]:
    if state.call_steps:
        yield say("reports.telephone.ruling", ruling=state.rules.rule("telephone.allowed").source)
    for (kind, time), steps in groupby(state.call_steps, lambda s: (s.kind, time_vi(s.at))):
        who = names(dict.fromkeys(comrade(state.name(step.person)) for step in steps))
        yield say(f"reports.telephone.{kind}", names=who, time=time)
