"""Gives each reader of a verdict only what their access scope covers.

One verdict is stored for all readers. The catalogue marks the grounds that need the whole cell.
"""

from collections.abc import Iterable
from dataclasses import replace

from server.http.call import Call
from server.store.accounts.assignments import session_access
from server.store.federation.verdict_models import Verdict
from server.verify.answers import Answer, Ground, ground
from server.verify.catalogue import row_of

_WITHHELD = ground("committee_sessions.withheld")


async def for_reader(call: Call, session_id: str, verdict: Verdict) -> Verdict:
    access = await call.services.database.read(
        session_access, call.account_id, session_id, call.actor.today
    )
    return verdict if access and access.whole_cell else of_this_session(verdict)


def of_this_session(verdict: Verdict) -> Verdict:
    """Withholds what the verdict says of other sessions. Each answer keeps its colour."""
    answers = verdict.answers
    if answers is None:
        return verdict
    grounds = (*answers.lawful.grounds, *answers.intact.grounds, *answers.witnesses.grounds)
    hidden_sentences = {row.sentence for row in grounds if _is_hidden(row)}
    checks = [
        check | {"sentence": _WITHHELD.sentence} if check["sentence"] in hidden_sentences else check
        for check in verdict.checks
    ]
    answers = replace(
        answers,
        lawful=_shown_answer(answers.lawful),
        intact=_shown_answer(answers.intact),
        witnesses=_shown_answer(answers.witnesses),
        points=_shown_grounds(answers.points),
    )
    return verdict.model_copy(update={"answers": answers, "checks": checks})


def _is_hidden(row: Ground) -> bool:
    return bool(row.key) and row_of(row.key).needs_whole_cell


def _shown_answer(answer: Answer) -> Answer:
    quotes_hidden = any(
        row.sentence in answer.sentence for row in filter(_is_hidden, answer.grounds)
    )
    sentence = _WITHHELD.sentence if quotes_hidden else answer.sentence
    return replace(answer, sentence=sentence, grounds=_shown_grounds(answer.grounds))


def _shown_grounds(grounds: Iterable[Ground]) -> tuple[Ground, ...]:
    """Leaves out the hidden grounds, but marks the place of those that colour an answer."""
    shown: list[Ground] = []
    for row in grounds:
        if not _is_hidden(row):
            shown.append(row)
        elif row.tone != "info" and (mark := _withheld(row)) not in shown:
            shown.append(mark)
    return tuple(shown)


def _withheld(row: Ground) -> Ground:
    return replace(
        _WITHHELD, tone=row.tone, question=row.question, affects=row.affects, point=row.point
    )
