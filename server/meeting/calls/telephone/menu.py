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
        self._chosen: Cast | None = None
        self._read_back = False  # whether the caller has heard `_chosen` to its end

    def update(self, new: Situation) -> Prompts:
        """Returns the announcements of what has changed."""
        old = self._situation
        self._situation = new
        prompts = _announcements(old, new)
        if self._chosen and (new.place != "admitted" or new.motion != self._chosen.motion):
            self._chosen = None
            return ["ballot_refused", *prompts]
        if self._chosen and prompts:  # they interrupt the read-back
            return [*prompts, f"chose_{self._chosen.choice}"]
        return prompts

    def played(self, prompts: Prompts) -> Prompts:
        """Notes that the newest prompts were played to their end. Returns those that follow."""
        if self._chosen and f"chose_{self._chosen.choice}" in prompts:
            self._read_back = True
            return ["confirm"]
        return []

    def reminder(self) -> Prompts:
        """Returns what to repeat to a caller who hears only silence, or has a key to press."""
        now = self._situation
        if now is None or now.place != "admitted":
            return _why_outside(now) if now else []
        if self._chosen:
            return ["ballot_refused", f"chose_{self._chosen.choice}"]
        if now.muted and (now.floor or not now.vouched):
            return ["muted"]
        if now.motion and not now.voted:
            return ["vote_open"]
        return ["recess"] if now.recess else []

    def press(self, key: str) -> Prompts | Cast | SetMuted | ToggleHand:
        now = self._situation
        if now is None or now.place != "admitted":
            return _why_outside(now) if now else []
        if key == MICROPHONE_KEY:
            return SetMuted(not now.muted)
        if key == CONFIRM_KEY and self._chosen and not self._read_back:
            return []  # the read-back goes on, and then asks for this key
        chosen = self._chosen
        self._chosen = None
        if key == CONFIRM_KEY and chosen:
            return chosen
        if key in (HAND_KEY, *CHOICE_KEYS) and not now.vouched:
            return ["not_vouched"]
        if key == HAND_KEY:
            return ToggleHand()
        if key in CHOICE_KEYS and now.motion:
            self._chosen = Cast(now.motion, CHOICE_KEYS[key])
            self._read_back = False
            return [f"chose_{self._chosen.choice}"]
        if key in CHOICE_KEYS:
            return ["no_vote"]
        if key == CONFIRM_KEY:
            return []  # a repeated press must not cut off the answer to the first
        return ["vote_open", "help"] if now.motion else ["help"]


def _why_outside(now: Situation) -> Prompts:
    return ["secret_vote", now.place] if now.secret_vote else [now.place]


def _announcements(old: Situation | None, new: Situation) -> Prompts:
    if new.place != "admitted":
        return [] if old == new else _why_outside(new)
    prompts = []
    if old is None or old.place != "admitted":
        prompts = ["admitted", "recording", *([] if new.vouched else ["not_vouched"])]
        old = replace(new, muted=not new.muted, floor=False, motion="", recess=False)
    given_floor = new.floor and not old.floor
    due = {
        "vouched": new.vouched and not old.vouched,
        "hand_raised": new.hand and not old.hand,
        "hand_lowered": (old.hand or old.floor) and not (new.hand or new.floor),
        "floor": given_floor,
        "muted": new.muted and (given_floor or not old.muted),
        "unmuted": old.muted and not new.muted,
        "vote_closed": old.motion not in ("", new.motion),
        "vote_open": new.motion not in ("", old.motion),
        "recess": new.recess and not old.recess,
        "recording": new.recess and not new.muted and (old.muted or not old.recess),
        "recess_over": old.recess and not new.recess,
    }
    return prompts + [prompt for prompt, is_due in due.items() if is_due]
