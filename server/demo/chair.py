"""The simulated chair: takes each step that the server offers, slowly enough for a visitor."""

import time
from collections.abc import Callable
from typing import Any

from server.config import Config
from server.demo.box_phone import BoxPhone
from server.demo.headless import JOIN_SECONDS, HeadlessMember
from server.demo.media import VOICE_SECONDS
from server.demo.members import SimulatedMember, current_item, seconds_since
from server.demo.people import CHAIR, MINUTE_TAKER, TOUR_CAST, FictionalPerson

CONCLUSION = "Chi bộ thực hiện nghị quyết như đã biểu quyết."
VOTE_SECONDS = 600
# Seconds before a step, by its code or by the kind of item that it finishes.
PAUSES = {"report": VOICE_SECONDS, "cast_ballot": VOICE_SECONDS, "discussion": 2, "end_floor": 15}
PAUSES_FOR_VISITOR = PAUSES | {
    "approve_agenda": 3,
    "report": 12,
    "put_draft": 6,
    "close_vote": 3,
    "vote": 10,
    "agree_minutes": 8,
}
BLOCKED_SECONDS = 45  # after this long, the terminal shows what blocks the chair
HAND_SECONDS = 60  # how long a discussion waits for the visitor to ask for the floor


class SimulatedChair(SimulatedMember):
    """A simulated chair who leads the demo session. `report` gets a line for each milestone."""

    def __init__(
        self,
        config: Config,
        visitor: FictionalPerson | None,
        report: Callable[[str], None] = lambda line: None,
    ) -> None:
        super().__init__(config, CHAIR)
        self.visitor = visitor
        self.report = report
        self._step = ""
        self._step_since = time.monotonic()

    def reaction_seconds(self) -> float:
        return 0.2

    def speaks(self, member: HeadlessMember) -> bool:
        """Returns whether the chair is speaking, which it does just after a vote opens."""
        motion = member.view["motion"]
        is_open = motion is not None and motion["state"] == "open"
        return is_open and seconds_since(motion["opened_at"]) < 2 * VOICE_SECONDS

    async def act(self, phone: BoxPhone) -> None:
        chair = phone.member
        offered = chair.view["next"]
        act = offered.get("first") or (None if offered["blocked"] else offered["act"])
        if chair.view["floor"]:
            act = {"code": "end_floor", "command": "end-floor", "body": {}}
        if act is None:
            self._report_long_block(offered["blocked"])
        if act is None or not self._is_due(chair, act):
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

    def _is_due(self, chair: HeadlessMember, act: dict[str, Any]) -> bool:
        view = chair.view
        kind, item_seconds = current_item(chair)
        step = kind if act["code"] == "finish_item" else act["code"]
        if step != self._step:
            self._step = step
            self._step_since = time.monotonic()
        if self._waits_for_people(step, view, item_seconds):
            self._step_since = time.monotonic()
            return False
        pauses = PAUSES_FOR_VISITOR if self.visitor else PAUSES
        return time.monotonic() - self._step_since >= pauses.get(step, 0)

    def _waits_for_people(self, step: str, view: dict[str, Any], item_seconds: float) -> bool:
        match step:
            case "open":
                return bool(sum(row["connected"] for row in view["people"]) < len(TOUR_CAST))
            case "finish_roll_call":
                return bool(view["quorum"]["present"] < len(TOUR_CAST))
            case "close_vote":
                return bool(view["motion"]["cast"] < len(TOUR_CAST))
            case "discussion" if self.visitor and item_seconds < HAND_SECONDS:
                speakers = {turn["person"] for turn in view["contributions"]}
                return id_of(self.visitor, view) not in speakers
            case _:
                return False


def id_of(person: FictionalPerson, view: dict[str, Any]) -> str:
    """Returns the person's pseudonymous id in this session."""
    return str({row["name"]: row["id"] for row in view["people"]}[person.name])


def _input_for(command: str, view: dict[str, Any]) -> dict[str, Any]:
    """Returns the values that a human chair would enter in the command's dialog."""
    inputs: dict[str, dict[str, Any]] = {
        "name-secretary": {"person": id_of(MINUTE_TAKER, view)},
        "put-draft": {"seconds": VOTE_SECONDS, "why_unheard": "Mời phát biểu ở mục sau."},
        "conclude": {"text": CONCLUSION},
    }
    return inputs.get(command, {})


def _milestone(command: str, view: dict[str, Any]) -> str:
    if command == "finish-roll-call":
        line = "Quorum: {present} of {base} voters present, {needed_half} needed"
        return line.format(**view["quorum"])
    if command == "announce":
        motion = view["motions"][-1]
        counts = "{approve} for, {disapprove} against, {needed} needed".format(**motion)
        return f"Result: resolution {'adopted' if motion['passed'] else 'rejected'}; {counts}"
    return ""
