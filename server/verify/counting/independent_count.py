"""An independent, deliberately simple vote count that shares no code with `voting`.

Where the two counts agree, neither has an error of its own.
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

CLASSES = ("excellent", "good", "fulfilled", "unfulfilled")


def votes_needed(threshold: str, base: int) -> int:
    """Returns the fewest votes that reach the threshold, found by simply counting up."""
    for votes in range(1, base + 1):
        share = Fraction(votes, base)
        enough = {
            "more_than_half": share > Fraction(1, 2),
            "at_least_two_thirds": share >= Fraction(2, 3),
        }
        if enough[threshold]:
            return votes
    return 1


def count_by_name(
    base: Sequence[str],
    if_voting: Sequence[str],
    ballots: Mapping[str, str],
    hands: Mapping[str, str],
    threshold: str,
) -> dict[str, Any]:
    """Recounts an open vote from each member's last ballot or, failing that, raised hand."""
    piles = {"approve": 0, "disapprove": 0, "abstain": 0, "not_voted": 0}
    for member in base:
        if member in ballots:
            piles[ballots[member]] += 1
        elif member in hands:
            piles[hands[member]] += 1
        elif member not in if_voting:
            piles["not_voted"] += 1
    size = sum(piles.values())
    votes_required = votes_needed(threshold, size)
    return {
        **piles,
        "base": size,
        "needed": votes_required,
        "passed": piles["approve"] >= votes_required,
    }


def adds_up(slip: Mapping[str, Any], sheet: Mapping[str, Any], base: int) -> bool:
    valid = sheet["valid"]
    rows = sheet["marks"]
    if not 0 <= valid <= valid + sheet["invalid"] == sheet["returned"] <= sheet["issued"] <= base:
        return False
    if any(min(row) < 0 or sum(row) > valid for row in rows):
        return False
    if slip["form"] == "question":
        return [sum(row) for row in rows] == [valid]
    too_many = slip["form"] == "election" and sum(row[0] for row in rows) > valid * slip["seats"]
    return len(rows) == len(slip["names"]) and not too_many


def count_on_paper(
    slip: Mapping[str, Any],
    marks: Sequence[Sequence[int]],
    base: int,
    threshold: str,
    rules: Mapping[str, Any],
) -> dict[str, Any]:
    """Recounts a secret vote from its tally sheet; `rules` are the log's values by key."""
    votes_required = votes_needed(threshold, base)
    if slip["runoff"] and rules.get("election.runoff_needs_majority") is False:
        votes_required = 1
    if slip["form"] == "question":
        verdicts = ["passed" if marks[0][0] >= votes_required else "failed"]
    elif slip["form"] == "classes":
        adds_downwards = rules.get("classes.added_downwards", False)
        verdicts = [_class_of(row, votes_required, adds_downwards) for row in marks]
    else:
        verdicts = _seat_verdicts([row[0] for row in marks], slip["seats"], votes_required)
    passed = any(verdict in ("passed", "elected", *CLASSES) for verdict in verdicts)
    return {"base": base, "needed": votes_required, "verdicts": verdicts, "passed": passed}


def _class_of(row: Sequence[int], votes_required: int, adds_downwards: bool) -> str:
    pile = 0
    for name, votes in zip(CLASSES, row, strict=True):
        pile = pile + votes if adds_downwards else votes
        if pile >= votes_required:
            return name
    return "unclassed"


def _seat_verdicts(votes: Sequence[int], seats: int, votes_required: int) -> list[str]:
    """Fills seats by descending votes; returns elected, tied or not_elected per candidate."""
    verdicts = ["not_elected"] * len(votes)
    for vote_count in range(max(votes), votes_required - 1, -1):
        if seats <= 0:
            break
        candidates = [place for place, own_votes in enumerate(votes) if own_votes == vote_count]
        for place in candidates:
            verdicts[place] = "elected" if len(candidates) <= seats else "tied"
        seats -= len(candidates)
    return verdicts
