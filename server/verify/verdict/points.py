"""Derives the officer's one list of points from the grounds of the three answers. Pure."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from server.verify.answers import WORST_FIRST, Answer, Answers, Ground, worst
from server.verify.chain import VerifiedEntry
from server.verify.log.session import ENDS


def is_pending(grounds: Sequence[Ground]) -> bool:
    """Whether the answer is open, and waits for something that is under way."""
    waits = any(row.weight == "pending" for row in grounds)
    return waits and worst(row.tone for row in grounds) == "open"


def with_points(answers: Answers, log: Sequence[VerifiedEntry]) -> Answers:
    times = _times_in_session(log)

    def timed(answer: Answer) -> Answer:
        grounds = tuple(
            replace(row, at=row.at or times.get(row.seq), point=_is_point(row))
            for row in answer.grounds
        )
        pending = answer.tone == "open" and is_pending(grounds)
        return replace(answer, grounds=grounds, pending=pending)

    first, second, third = map(timed, (answers.lawful, answers.intact, answers.witnesses))
    points = (row for answer in (first, second, third) for row in answer.grounds if row.point)
    ranked = tuple(sorted(points, key=_rank))
    return replace(answers, lawful=first, intact=second, witnesses=third, points=ranked)


def _times_in_session(log: Sequence[VerifiedEntry]) -> dict[int, datetime]:
    first = next((entry.seq for entry in log if entry.type == "opened"), len(log) + 1)
    last = next((entry.seq for entry in log if entry.type in ENDS), len(log))
    return {entry.seq: entry.time for entry in log if first <= entry.seq <= last}


def _is_point(row: Ground) -> bool:
    if row.weight == "unchecked":  # a missing confirmation is no point, nor is a mere consequence
        return row.question != "witnesses" and not row.key.startswith("answers.")
    return row.weight == "point" or row.tone in ("doubt", "bad")


def _rank(row: Ground) -> tuple[int, bool, bool, float]:
    time = row.at.timestamp() if row.at else 0
    return WORST_FIRST.index(row.tone), row.affects != "result", row.at is None, time
