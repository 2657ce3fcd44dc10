"""Decides from a session's view which lines of the script fit its state. Pure."""

from datetime import datetime
from typing import Any

from server.demo.people import FictionalPerson
from server.demo.script import AMENDED_POINT, RANGER, Line

View = dict[str, Any]


def row_of(person: FictionalPerson, view: View) -> dict[str, Any]:
    """Returns the person's row of the roster, whose `id` is their pseudonym in this session."""
    rows: dict[str, dict[str, Any]] = {row["name"]: row for row in view["people"]}
    return rows[person.name]


def has_floor(person: FictionalPerson, view: View) -> bool:
    return view["floor"] is not None and view["floor"]["person"] == row_of(person, view)["id"]


def is_discussing(view: View) -> bool:
    """Whether the agenda item has begun, and its draft has not yet been put to the vote."""
    is_at_item = view["stage"] == "items" and view["current_item"] is not None
    return is_at_item and _resolution_vote(view) is None


def fits(line: Line, view: View) -> bool:
    """Whether the line may begin now. While somebody has the floor, the others keep silent."""
    if line.cue == "own_turn":
        return is_discussing(view) and has_floor(line.speaker, view)
    if line.cue == "item":  # the report precedes the turns, also one that was given early
        return is_discussing(view)
    if view["floor"] is not None:
        return False
    match line.cue:
        case "amended":
            return is_discussing(view) and _is_amended(view)
        case "returned":
            return is_discussing(view) and _is_amended(view) and _has_ranger_returned(view)
        case "vote":
            vote = _resolution_vote(view)
            return vote is not None and vote["state"] == "open"
        case "eleven_to_three" | "adopted" | "rejected":
            return line.cue in _result_cues(view)
        case stage:
            return bool(view["stage"] == stage)


def _resolution_vote(view: View) -> dict[str, Any] | None:
    """Returns the last motion on the whole draft, not on a part of it or an amendment."""
    newest_first: list[dict[str, Any]] = view["motions"][::-1]
    for motion in newest_first:
        question = motion["draft"]
        if question and not question.get("amendment") and not question.get("part"):
            return motion
    return None


def _result_cues(view: View) -> set[str]:
    vote = _resolution_vote(view)
    if view["stage"] != "items" or vote is None or vote["state"] != "announced":
        return set()
    cues = {"adopted" if vote["passed"] else "rejected"}
    if (vote["approve"], vote["disapprove"]) == (11, 3):
        cues.add("eleven_to_three")
    return cues


def _is_amended(view: View) -> bool:
    parts = (part for draft in view["drafts"] for part in draft["parts"])
    return any(part["text"] == AMENDED_POINT and part["change"] != "deleted" for part in parts)


def _has_ranger_returned(view: View) -> bool:
    ranger = row_of(RANGER, view)
    item_started_at = view["items"][0]["started_at"]
    if ranger["attendance"] != "present" or item_started_at is None:
        return False
    return datetime.fromisoformat(ranger["since"]) > datetime.fromisoformat(item_started_at)
