"""The simulated members of the short session, whose actions follow the script's lines."""

import asyncio
import time

from server.config import Config
from server.demo import script
from server.demo.box_phone import BoxPhone
from server.demo.cues import has_floor, is_discussing, row_of
from server.demo.dialogue import Dialogue
from server.demo.headless import HeadlessMember
from server.demo.members import SimulatedMember, seconds_since
from server.demo.people import CHAIR, MINUTE_TAKER, TOUR_CAST, FictionalPerson
from server.demo.script import OBJECTOR, RANGER, SUPPORTER, Line

REACTION_SECONDS = 0.15
BALLOT_SECONDS = (1.0, 4.0)  # the least and the most that a member takes to vote
SILENT_TURN_SECONDS = 1.5  # the length of a turn for which the script has no line
DROP_AFTER_SECONDS = 1.0  # from the start of the agenda item
DROP_SECONDS = 20.0  # the server notices only after about half of this
TURNS = {SUPPORTER: script.SUPPORT, OBJECTOR: script.OBJECTION}


class ScriptedMember(SimulatedMember):
    """A member of the cast without a part of their own: checks in and votes."""

    def __init__(self, config: Config, person: FictionalPerson, dialogue: Dialogue) -> None:
        choice = "disapprove" if person in script.OPPONENTS else "approve"
        super().__init__(config, person, choice)
        self.dialogue = dialogue
        dialogue.members[person] = self
        self._ballot_seconds = self._random.uniform(*BALLOT_SECONDS)

    def reaction_seconds(self) -> float:
        return REACTION_SECONDS

    def is_ready_to_check_in(self) -> bool:
        """Members check in with one of the answers, so the quorum comes only with the last."""
        answers = script.ANSWERS
        shared_answer = answers[TOUR_CAST.index(self.person) % len(answers)]
        answer = next((line for line in answers if line.speaker == self.person), shared_answer)
        return not self.dialogue.is_due(answer)

    def is_ready_to_vote(self) -> bool:
        has_considered = seconds_since(self.view["motion"]["opened_at"]) > self._ballot_seconds
        return has_considered and not self.dialogue.is_due(script.CALL_TO_VOTE)

    async def use_floor(self, member: HeadlessMember) -> None:
        if not has_floor(self.person, self.view) or self.has_more_to_say():
            return
        if seconds_since(self.view["floor"]["since"]) > SILENT_TURN_SECONDS:
            await member.command("leave-floor")

    def has_more_to_say(self) -> bool:
        return False


class Debater(ScriptedMember):
    """Asks for the floor once. The objector follows the supporter, and proposes the amendment.

    Each keeps the floor until the chair has that next thing to deal with.
    """

    def __init__(self, config: Config, person: FictionalPerson, dialogue: Dialogue) -> None:
        super().__init__(config, person, dialogue)
        self._line = TURNS[person]
        self._has_proposed = False

    async def use_floor(self, member: HeadlessMember) -> None:
        if self.person not in self.dialogue.asked_for_floor and self._wants_floor():
            await member.command("ask-floor")
            self.dialogue.asked_for_floor.add(self.person)
        elif self.view["me"] in self.view["queue"] and not is_discussing(self.view):
            await member.command("withdraw-floor")
        elif self._owes_amendment():
            await self._propose_amendment(member)
        else:
            await super().use_floor(member)

    def has_more_to_say(self) -> bool:
        dialogue = self.dialogue
        if dialogue.is_due(self._line) or dialogue.sounding_line is self._line:
            return True
        is_objector_missing = OBJECTOR not in dialogue.asked_for_floor
        return is_objector_missing and dialogue.is_connected(OBJECTOR) and is_discussing(self.view)

    def _wants_floor(self) -> bool:
        view = self.dialogue.view
        if not is_discussing(view) or self._line in self.dialogue.finished_lines:
            return False
        if self.person == SUPPORTER or script.SUPPORT in self.dialogue.finished_lines:
            return True
        has_turn_begun = any(
            turn["person"] == row_of(SUPPORTER, view)["id"] for turn in view["contributions"]
        )
        return has_turn_begun and not has_floor(SUPPORTER, view)  # the chair has ended it early

    def _owes_amendment(self) -> bool:
        has_objected = self.person == OBJECTOR and self._line in self.dialogue.finished_lines
        return has_objected and not self._has_proposed and is_discussing(self.view)

    async def _propose_amendment(self, member: HeadlessMember) -> None:
        self._has_proposed = True
        for draft in self.view["drafts"]:
            for part in draft["parts"]:
                if part["text"] == script.MONEY_POINT:  # unless a visitor has reworded it
                    await member.command(
                        "propose-amendment",
                        item=draft["id"],
                        version=draft["version"],
                        action="change",
                        part=part["id"],
                        text=script.AMENDED_POINT,
                    )


class MinuteTaker(ScriptedMember):
    """Notes the report, and each opinion once it has been said."""

    def __init__(self, config: Config, person: FictionalPerson, dialogue: Dialogue) -> None:
        super().__init__(config, person, dialogue)
        self._noted_lines: set[Line] = set()

    def keeps_microphone_on(self) -> bool:
        """She reads out for a visiting chair, whose console warns while no microphone is on."""
        is_reader = self.dialogue.visitor == CHAIR and self.view["stage"] in ("roll_call", "items")
        return is_reader or super().keeps_microphone_on()

    async def act(self, phone: BoxPhone) -> None:
        await super().act(phone)
        if self.view["stage"] != "items":  # a later note would have the minutes read again
            return
        for line in self._lines_to_note():
            if line not in self._noted_lines:
                self._noted_lines.add(line)
                await phone.member.command(
                    "note",
                    item=self.view["items"][0]["item"]["id"],
                    person=row_of(line.speaker, self.view)["id"],
                    text=line.vi,
                )

    def _lines_to_note(self) -> list[Line]:
        """Her own report is noted as she begins it, so that the next turn follows it in the log."""
        lines = [line for line in self.dialogue.finished_lines if line.is_noted]
        is_reporting = self.dialogue.sounding_line is script.REPORT
        return [*lines, script.REPORT] if is_reporting else lines


class Ranger(ScriptedMember):
    """Loses his connection during the report, and is back with sound only before any vote."""

    def __init__(self, config: Config, person: FictionalPerson, dialogue: Dialogue) -> None:
        super().__init__(config, person, dialogue)
        self._has_dropped = False

    async def act(self, phone: BoxPhone) -> None:
        await super().act(phone)
        if self._has_dropped or not self._can_be_away():
            return
        started_at = self.view["items"][0]["started_at"]
        if started_at and seconds_since(started_at) > DROP_AFTER_SECONDS:
            self._has_dropped = True
            await self._drop(phone.member)

    def _can_be_away(self) -> bool:
        view = self.dialogue.view
        return is_discussing(view) and not view["motions"]

    async def _drop(self, member: HeadlessMember) -> None:
        assert self.devices is not None
        back_at = time.monotonic() + DROP_SECONDS
        await member.leave()
        await self.devices.stop()
        while True:
            if time.monotonic() > back_at or not self._can_be_away():
                break
            await asyncio.sleep(REACTION_SECONDS)
        # A new camera would block the chair's next step until the recorder has confirmed it.
        member.camera = False
        await self.devices.restart_without_camera()
        await member.join()


PARTS = {SUPPORTER: Debater, OBJECTOR: Debater, MINUTE_TAKER: MinuteTaker, RANGER: Ranger}


def scripted_member(config: Config, person: FictionalPerson, dialogue: Dialogue) -> ScriptedMember:
    part: type[ScriptedMember] = PARTS.get(person, ScriptedMember)
    return part(config, person, dialogue)
