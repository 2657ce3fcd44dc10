"""Words the chair's corrections for the minutes, the report and the recording's chapters."""

from server.base.texts import say
from server.session.log import events
from server.session.log.state import CorrectedStep, State
from server.session.minutes.document import time_vi
from server.session.minutes.origins import cite, said_by_chair
from server.session.minutes.phrases import quoted


def correction_title(state: State, step: CorrectedStep) -> str:
    """Says what the chair did, without any typed text."""
    event = step.event
    code = f"reports.corrected.{step.event.TYPE}"
    if isinstance(event, events.Readmitted | events.HandLowered):
        return say(code, name=state.name(event.person))
    return say(code, number=state.items[event.item].label)


def correction_sentence(state: State, step: CorrectedStep) -> str:
    title = correction_title(state, step)
    sentence = say("reports.corrected.at", what=title, time=time_vi(step.at))
    if step.removed_at is not None:
        reason = said_by_chair(step.removed_for).brief()
        removal = {"time": time_vi(step.removed_at), "reason": quoted(reason)}
        return f"{sentence} {cite('reports.corrected.removal', **removal)}"
    if isinstance(step.event, events.ItemAdded):
        return f"{sentence} {say('reports.corrected.agreed')}"
    return sentence
