"""The command with which the chair or the minute-taker states why an attendee was away."""

from pydantic import AwareDatetime, Field

from server.base.times import to_text
from server.base.user_text import OneLine
from server.session.law.context import CommandContext, Events, member_of
from server.session.law.refusal import Unlawful
from server.session.law.requests import PersonCommand
from server.session.log.events import AbsenceExplained, StatedCause
from server.session.record.people import Cause, all_absences

# By the logged cause. Somebody who pressed "leave" did not lose the connection.
STATED_CAUSES: dict[Cause, tuple[StatedCause, ...]] = {
    "disconnected": ("disconnected", "permitted", "unpermitted"),
    "left": ("permitted", "unpermitted"),
}


class ExplainAbsence(PersonCommand):
    """`since` is the start of the absence. Its times come from the log and cannot be changed."""

    since: AwareDatetime
    cause: StatedCause
    reason: OneLine = Field(default="", max_length=300)


def may_explain(context: CommandContext) -> bool:
    # Law 4 added the command that explains an absence.
    return context.state.convened.under_law(4)


def explain_absence(context: CommandContext[ExplainAbsence]) -> Events:
    body = context.body
    member = member_of(context.state, body.person)
    absences = all_absences(context.state, member, context.now) if may_explain(context) else ()
    logged = (away.cause for away in absences if away.period.start == body.since)
    if not any(body.cause in STATED_CAUSES.get(cause, ()) for cause in logged):
        raise Unlawful("absence_unknown", name=member.line.name)
    event = AbsenceExplained(body.person, to_text(body.since), body.cause, body.reason.strip())
    return [] if member.explanations.get(event.since) == event else [event]
