"""Gives each reader of a verdict only what their access scope covers.

One verdict is stored for all readers. The catalogue marks the points that need the whole cell.
"""

from collections.abc import Iterable
from dataclasses import replace

from server.http.call import Call
from server.store.accounts.assignments import session_access
from server.store.federation.verdict_models import Verdict
from server.verify.answers import Ground
from server.verify.catalogue import row_of


async def for_reader(call: Call, session_id: str, verdict: Verdict) -> Verdict:
    access = await call.services.database.read(
        session_access, call.account_id, session_id, call.actor.today
    )
    answers = verdict.answers
    if answers is None or (access and access.whole_cell):
        return verdict
    lawful = replace(answers.lawful, grounds=_of_this_session(answers.lawful.grounds))
    answers = replace(answers, lawful=lawful, points=_of_this_session(answers.points))
    return verdict.model_copy(update={"answers": answers})


def _of_this_session(grounds: Iterable[Ground]) -> tuple[Ground, ...]:
    return tuple(row for row in grounds if not (row.key and row_of(row.key).needs_whole_cell))
