"""Sentences on telephone calls."""

from collections.abc import Iterator
from itertools import groupby

from server.base.texts import say
from server.session.log.state import Member, State
from server.session.minutes.current.sentences import capital, comrades, text
from server.session.minutes.document import time_vi


def call_sentences(state: State) -> Iterator[str]:
    if state.call_steps:
        yield say("reports.telephone.ruling", ruling=state.rules.rule("telephone.allowed").source)
    # A hold is stated among the absences.
    other_steps = (step for step in state.call_steps if step.kind not in ("held", "resumed"))
    for (kind, time), steps in groupby(other_steps, lambda s: (s.kind, time_vi(s.at))):
        names = [state.name(step.person) for step in steps]
        # The sentence on an unidentified call speaks of one call.
        groups = [[name] for name in names] if kind == "unidentified" else [names]
        for group in groups:
            yield say(f"reports.telephone.{kind}", names=comrades(dict.fromkeys(group)), time=time)
    for member in state.members.values():
        for clause in move_clauses(member):
            yield capital(f"{comrades([member.line.name])} {clause}.")


def move_clauses(member: Member) -> Iterator[str]:
    for move in member.moves_from_telephone:
        yield text("from_telephone", time=time_vi(move.at))
