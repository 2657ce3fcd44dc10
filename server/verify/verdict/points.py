"""Derives the officer's one list of points from the grounds of the three answers. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from server.verify.answers import WORST_FIRST, Answer, Answers, Ground, worst
from server.verify.chain import VerifiedEntry
from server.verify.log.session import ENDS


def is_pending(grounds: Sequence[Ground]) -> bool:
    """Whether the answer is open, and waits for something that is under way."""
    is_waiting = any(row.weight == "pending" for row in grounds)
    return is_waiting and worst(row.tone for row in grounds) == "open"


def with_points(answers: Answers, log: Sequence[VerifiedEntry]) -> Answers:
    times = _times_in_session(log)

    def annotate(answer: Answer) -> Answer:
        grounds = tuple(
            replace(row, at=row.at or times.get(row.seq), point=_is_point(row))
            for row in answer.grounds
        )
        pending = answer.tone == "open" and is_pending(grounds)
        return replace(answer, grounds=grounds, pending=pending)

    lawful, intact, witnesses = map(annotate, (answers.lawful, answers.intact, answers.witnesses))
    points = (row for answer in (lawful, intact, witnesses) for row in answer.grounds if row.point)
    ranked_points = tuple(sorted(points, key=_rank))
    return replace(answers, lawful=lawful, intact=intact, witnesses=witnesses, points=ranked_points)


def _times_in_session(log: Sequence[VerifiedEntry]) -> dict[int, datetime]:
    opening_seq = next((entry.seq for entry in log if entry.type == "opened"), len(log) + 1)
    end_seq = next((entry.seq for entry in log if entry.type in ENDS), len(log))
    return {entry.seq: entry.time for entry in log if opening_seq <= entry.seq <= end_seq}


def _is_point(row: Ground) -> bool:
    if row.weight == "unchecked":  # a missing confirmation is no point, nor is a mere consequence
        return row.question != "witnesses" and not row.key.startswith("answers.")
    return row.weight == "point" or row.tone in ("doubt", "bad")


def _rank(row: Ground) -> tuple[int, int, bool, float]:
    """Sorts the worst points first, then by what they may affect, then by time."""
    time = row.at.timestamp() if row.at else 0
    return WORST_FIRST.index(row.tone), _consequence(row), row.at is None, time


def _consequence(row: Ground) -> int:
    """Ranks points of one tone: on a result, other warnings, events, and last mere figures."""
    if row.affects:
        return 0 if row.affects == "result" else 1
    return 3 if row.key.startswith("figures.") else 2
