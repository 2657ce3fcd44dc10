"""The keypad menu of a caller who has entered a valid code. It does no I/O."""

from dataclasses import dataclass, replace

from server.meeting.calls.telephone.situation import Situation
from server.session.log.events import Choice

CHOICE_KEYS: dict[str, Choice] = {"1": "approve", "2": "disapprove", "3": "abstain"}
HAND_KEY = "5"
MICROPHONE_KEY = "6"
CONFIRM_KEY = "#"


@dataclass(frozen=True, slots=True)
class Cast:
    motion: str
    choice: Choice


@dataclass(frozen=True, slots=True)
class SetMuted:
    muted: bool


@dataclass(frozen=True, slots=True)
class ToggleHand:
    pass


Prompts = list[str]


class Menu:
    """Turns keys and changes of the session into prompts and requests."""

    def __init__(self) -> None:
        self._situation: Situation | None = None
        self._pending_choice: Cast | None = None
        self._read_back = False  # whether the caller has heard `_pending_choice` to its end

    def update(self, situation: Situation) -> Prompts:
        """Returns the announcements of what has changed."""
        old_situation = self._situation
        self._situation = situation
        prompts = _announcements(old_situation, situation)
        if self._pending_choice and (
            situation.place != "admitted" or situation.motion != self._pending_choice.motion
        ):
            self._pending_choice = None
            return ["ballot_refused", *prompts]
        if self._pending_choice and prompts:  # they interrupt the read-back
            return [*prompts, f"chose_{self._pending_choice.choice}"]
        return prompts

    def played(self, prompts: Prompts) -> Prompts:
        """Notes that the newest prompts were played to their end. Returns those that follow."""
        if self._pending_choice and f"chose_{self._pending_choice.choice}" in prompts:
            self._read_back = True
            return ["confirm"]
        return []

    def reminder(self) -> Prompts:
        """Returns what to repeat to a caller who hears only silence, or has a key to press."""
        situation = self._situation
        if situation is None or situation.place != "admitted":
            return _outside_prompts(situation) if situation else []
        if self._pending_choice:
            return ["ballot_refused", f"chose_{self._pending_choice.choice}"]
        if situation.recess:
            return ["recess"]
        if situation.muted and (situation.floor or not situation.vouched):
            return ["muted"]
        if situation.motion and not situation.voted:
            return ["vote_open"]
        return []

    def press(self, key: str) -> Prompts | Cast | SetMuted | ToggleHand:
        """Returns the prompts that answer a key, or the request that the key makes."""
        situation = self._situation
        if situation is None or situation.place != "admitted":
            return _outside_prompts(situation) if situation else []
        if key == MICROPHONE_KEY:
            return ["refused", "recess"] if situation.recess else SetMuted(not situation.muted)
        if key == CONFIRM_KEY and self._pending_choice and not self._read_back:
            return []  # the read-back goes on, and then asks for this key
        pending_choice = self._pending_choice
        self._pending_choice = None
        if key == CONFIRM_KEY and pending_choice:
            return pending_choice
        if key == HAND_KEY:
            return ToggleHand() if situation.vouched else ["not_vouched"]
        if key in CHOICE_KEYS:
            return self._choose(situation, CHOICE_KEYS[key])
        if key == CONFIRM_KEY:
            return []  # a repeated press must not cut off the answer to the first
        return ["vote_open", "help"] if situation.motion else ["help"]

    def _choose(self, situation: Situation, choice: Choice) -> Prompts:
        """Notes a choice that the caller has yet to confirm, and returns its read-back."""
        if not situation.vouched:
            return ["not_vouched"]
        if not situation.motion:
            return ["no_vote"]
        self._pending_choice = Cast(situation.motion, choice)
        self._read_back = False
        return [f"chose_{choice}"]


def _outside_prompts(situation: Situation) -> Prompts:
    return ["secret_vote", situation.place] if situation.secret_vote else [situation.place]


def _announcements(previous: Situation | None, current: Situation) -> Prompts:
    if current.place != "admitted":
        return [] if previous == current else _outside_prompts(current)
    prompts = []
    if previous is None or previous.place != "admitted":
        prompts = ["admitted", "recording"]
        if not current.vouched:
            prompts.append("not_vouched")
        # A caller who has just been admitted must hear the microphone's state, and any floor, open
        # vote or recess. Comparing with a situation that differs in these announces them below.
        previous = replace(current, muted=not current.muted, floor=False, motion="", recess=False)
    return prompts + _change_prompts(previous, current)


def _change_prompts(previous: Situation, current: Situation) -> Prompts:
    """Returns the prompts for what has changed for a caller who is admitted."""
    has_resumed = previous.recess and not current.recess
    was_given_floor = current.floor and not previous.floor
    must_hear_of_mute = was_given_floor or has_resumed or not previous.muted
    prompt_conditions = {
        "recess_over": has_resumed,
        "vouched": current.vouched and not previous.vouched,
        "hand_raised": current.hand and not previous.hand,
        "hand_lowered": (previous.hand or previous.floor) and not (current.hand or current.floor),
        "floor": was_given_floor,
        "muted": current.muted and must_hear_of_mute and not current.recess,
        "unmuted": previous.muted and not current.muted,
        "vote_closed": previous.motion not in ("", current.motion),
        "vote_open": current.motion not in ("", previous.motion),
        "recess": current.recess and not previous.recess,
    }
    return [prompt for prompt, is_due in prompt_conditions.items() if is_due]
