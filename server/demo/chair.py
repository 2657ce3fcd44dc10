"""The simulated chair: takes each step that the server offers, once its lines have been said."""

import time
from collections.abc import Callable
from typing import Any

from server.config import Config
from server.demo.box_phone import BoxPhone
from server.demo.cast import ScriptedMember
from server.demo.cues import row_of
from server.demo.dialogue import Dialogue
from server.demo.headless import JOIN_SECONDS
from server.demo.people import CHAIR, MINUTE_TAKER, TOUR_CAST
from server.demo.script import CONCLUSION

VOTE_SECONDS = 600
# Seconds of silence before a step, by its code.
PAUSES = {"take_amendment": 1.5, "announce": 1, "end_floor": 8}
PAUSES_FOR_VISITOR = PAUSES | {"close_vote": 2, "finish_item": 3, "agree_minutes": 3}
BLOCKED_SECONDS = 45  # after this long, the terminal shows what blocks the chair


class SimulatedChair(ScriptedMember):
    """A simulated chair who leads the demo session. `report` gets a line for each milestone."""

    def __init__(self, config: Config, dialogue: Dialogue, report: Callable[[str], None]) -> None:
        super().__init__(config, CHAIR, dialogue)
        self.report = report
        self._step = ""
        self._step_since = time.monotonic()

    async def act(self, phone: BoxPhone) -> None:
        chair = phone.member
        for guest in chair.view["guests"]:
            if not guest["admitted"] and not guest["bar"] and not chair.view["minutes_agreed"]:
                await chair.command("answer-guest", guest=guest["id"], admitted=True)
        offered = chair.view["next"]
        act = offered.get("first") or (None if offered["blocked"] else offered["act"])
        if chair.view["floor"]:
            act = {"code": "end_floor", "command": "end-floor", "body": {}}
        if act is None:
            self._report_long_block(offered["blocked"])
        if act is None or not self._is_due(act["code"]):
            return
        match act["command"]:
            case "check-in":
                ack = await chair.check_in()
            case "cast-ballot":
                ack = await chair.vote(self.choice)
            case command:
                ack = await chair.command(command, **act["body"] | _input_for(command, chair.view))
        await chair.until(lambda view: view["head"]["seq"] >= ack["seq"], JOIN_SECONDS)
        if line := _milestone(act["command"], chair.view):
            self.report(line)

    def _report_long_block(self, refusal: dict[str, str] | None) -> None:
        if refusal and time.monotonic() - self._step_since > BLOCKED_SECONDS:
            self._step_since = time.monotonic()
            self.report(f"The chair has to wait ({refusal['code']}): {refusal['reason']}")

    def _is_due(self, step: str) -> bool:
        if step == "own_check_in":
            return True
        if step != self._step or self.dialogue.is_busy or self._waits_for_people(step):
            self._step = step
            self._step_since = time.monotonic()
            return False
        pauses = PAUSES_FOR_VISITOR if self.dialogue.visitor else PAUSES
        return time.monotonic() - self._step_since >= pauses.get(step, 0)

    def _waits_for_people(self, step: str) -> bool:
        view = self.view
        match step:
            case "open":
                return bool(sum(row["connected"] for row in view["people"]) < len(TOUR_CAST))
            case "finish_roll_call":
                return bool(view["quorum"]["present"] < len(TOUR_CAST))
            case "close_vote":
                return bool(view["motion"]["cast"] < len(TOUR_CAST))
            case _:
                return False


def _input_for(command: str, view: dict[str, Any]) -> dict[str, Any]:
    """Returns the values that a human chair would enter in the command's dialog."""
    inputs: dict[str, dict[str, Any]] = {
        "name-secretary": {"person": row_of(MINUTE_TAKER, view)["id"]},
        "put-draft": {"seconds": VOTE_SECONDS, "why_unheard": "Mời phát biểu sau khi biểu quyết."},
        "conclude": {"text": CONCLUSION.vi},
    }
    return inputs.get(command, {})


def _milestone(command: str, view: dict[str, Any]) -> str:
    if command == "finish-roll-call":
        line = "Quorum: {present} of {base} voters present, {needed_half} needed"
        return line.format(**view["quorum"])
    if command == "take-amendment":
        return "Discussion: a member objects to the payment; the draft now allows work instead"
    if command == "announce":
        motion = view["motions"][-1]
        counts = "{approve} for, {disapprove} against, {needed} needed".format(**motion)
        return f"Result: resolution {'adopted' if motion['passed'] else 'rejected'}; {counts}"
    return ""
