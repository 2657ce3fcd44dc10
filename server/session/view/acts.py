"""Builds the actions (buttons) that are offered as a session's next step."""

from collections.abc import Callable
from typing import Any

from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from server.session.log.state import State
from server.session.view.models import Act, NextStep, Refusal
from voting.matter import Purpose


def make_act(code: str, command: str, body: dict[str, Any] | None = None, **params: Any) -> Act:
    return Act(code=code, command=command, body=body or {}, params=params)


def as_refusal(refused: Unlawful) -> Refusal:
    return Refusal(
        code=refused.code,
        reason=refused.reason,
        arithmetic=refused.arithmetic,
        remedy=refused.remedy,
    )


def checked_step(
    context: CommandContext, shown: Act, others: list[Act], obstacle: Callable[[], None]
) -> NextStep:
    try:
        obstacle()
    except Unlawful as refused:
        remedies = _switching_off(context.state, refused)
        return NextStep(act=shown, blocked=as_refusal(refused), others=[*remedies, *others])
    return NextStep(act=shown, blocked=None, others=others)


def _switching_off(state: State, refused: Unlawful) -> list[Act]:
    """Offers to mute the camera or microphone whose missing recording blocks the next step."""
    if refused.code not in ("camera_not_recorded", "voice_not_recorded"):
        return []
    params = refused.params
    if (params["person"], params["source"]) == (state.chair, "microphone"):
        return []  # the session would go on without sound
    body = {"person": params["person"], "source": params["source"]}
    return [make_act(f"mute_{params['source']}", "mute", body, name=params["name"])]


def matter_act(state: State, purpose: Purpose, **body: str) -> Act:
    fields = {"item": state.current, "purpose": purpose.value, **body}
    return make_act(f"propose_{purpose}", "propose-matter", fields)
