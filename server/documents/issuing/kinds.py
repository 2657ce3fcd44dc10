"""The kinds of document that a session issues, and who signs each. Pure."""

from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import wraps
from typing import Concatenate

from server.base.texts import in_wording, say, stored_text
from server.documents.signatures.messages import Signer
from server.session.log.chain import Entry
from server.session.log.fold import fold
from server.session.log.stages import ENDED
from server.session.log.state import State
from server.session.minutes.facts import NotEnded, SessionFacts, fold_ended_entries
from server.session.minutes.phrases import on_behalf
from server.session.minutes.vote_facts import VoteFacts
from voting.decision import DecisionKind

IN_SEALED_REPORT = ("minutes", "report", "addendum")  # signed as they stand in the sealed report
REQUIRED_DOCUMENTS = (
    *IN_SEALED_REPORT,
    "resolution",
)  # the other kinds of document are optional
ANNEXES = ("attendance", "tally")  # annexes of the minutes: unnumbered, with the same signers
DISPOSABLE_DOCUMENTS = (
    "conclusion",
    "notice",
    "summons",
    *ANNEXES,
)  # documents that may be destroyed after their retention period
FOR_MEMBERS = ("resolution", "conclusion", "notice", "summons")  # read by all, once signed
OFFICES = ("Bí thư", "Phó Bí thư")  # who may sign for the cell, as rosters name them
_NO_DECISION = (DecisionKind.RESOLUTION, DecisionKind.ELECT_PRESIDIUM, DecisionKind.ELECT_COMMITTEE)


@dataclass(frozen=True, slots=True)
class SessionHistory:
    """A session's state, rebuilt from its log; `facts` is set once it was held and has ended."""

    state: State
    facts: SessionFacts | None = None
    read: SessionFacts | None = None  # when the minutes were read
    summoned_seq: int = 1  # the entry that last set time and place

    @property
    def ended(self) -> SessionFacts:
        if self.facts is None:
            raise NotEnded
        return self.facts


def in_session_wording[**P, T](
    function: Callable[Concatenate[SessionHistory, P], T],
) -> Callable[Concatenate[SessionHistory, P], T]:
    """Decorates a function to use the version of the text templates that its session recorded."""

    @wraps(function)
    def worded(history: SessionHistory, /, *args: P.args, **kwargs: P.kwargs) -> T:
        with in_wording(history.state.convened.wording):
            return function(history, *args, **kwargs)

    return worded


def fold_history(entries: Sequence[Entry]) -> SessionHistory:
    session = entries[0].session
    summoned = max((entry.seq for entry in entries if entry.type == "rescheduled"), default=1)
    try:
        history = fold_ended_entries(session, tuple(entries))
    except NotEnded:
        state = fold(session, [entry.logged() for entry in entries])
        assert state is not None
        return SessionHistory(state, summoned_seq=summoned)
    return SessionHistory(history.whole, history.ended, history.read, summoned)


def kind_of(name: str) -> str:
    """Returns the kind in a document's name: `decision` for `decision-m2`."""
    return name.partition("-")[0]


def decisions(history: SessionHistory) -> dict[str, VoteFacts]:
    passed = (vote for vote in passed_votes(history) if vote.decision not in _NO_DECISION)
    return {f"decision-{vote.motion}": vote for vote in passed}


def passed_votes(history: SessionHistory) -> Iterator[VoteFacts]:
    """Yields the passed votes, except those on one point or amendment of a draft resolution."""
    if not history.facts:
        return
    for vote in history.facts.votes:
        question = history.state.motions[vote.motion].draft
        if vote.passed and (question is None or question.whole):
            yield vote


def exceeds_authority(history: SessionHistory, name: str) -> bool:
    """Whether a party group would decide or announce for the cell with this document."""
    return history.state.convened.kind == "group" and kind_of(name) in ("decision", "notice")


def issuable_names(history: SessionHistory) -> list[str]:
    """The names of the documents that the log supports now, required ones first."""
    facts = history.facts
    state = history.state
    if facts is None:
        return ["summons"] if state.opened_at is None and state.stage not in ENDED else []
    possible = {
        "minutes": True,
        "resolution": facts.resolved,
        "report": True,
        "addendum": bool(state.corrections),
        **dict.fromkeys(decisions(history), True),
        "conclusion": bool(facts.conclusion) or any(item.conclusion for item in facts.items),
        "notice": True,
        "attendance": facts.roll_called,
        "tally": bool(facts.votes),
    }
    names = [name for name, can in possible.items() if can]
    if state.convened.wording < 4:  # what a group signed before release 0.5.0 stays valid
        return names
    return [name for name in names if not exceeds_authority(history, name)]


def needs_cell_leader(history: SessionHistory, name: str) -> bool:
    """Whether the cell's secretary or deputy must sign this document, instead of the chair."""
    own_chair = history.state.convened.kind in ("congress", "group")
    return name not in (*IN_SEALED_REPORT, *ANNEXES) and not own_chair


@in_session_wording
def signers_of(history: SessionHistory, name: str, leaders: Collection[str]) -> tuple[Signer, ...]:
    """Returns a document's signers in signing order; empty if nobody is entitled.

    The signer for the cell is one of `leaders` who also holds office on the roster: the chair, else
    the secretary, else the deputy.
    """
    state = history.state

    def signer(person: str, line: str, left: bool = False) -> Signer:
        return Signer(person, state.name(person), line, left)

    presiding = signer(state.chair, say("reports.minutes.presiding"))
    if name == "addendum":
        return signer(state.corrections[-1].person, say("reports.addendum.writer"), True), presiding
    if name == "minutes" or name in ANNEXES:
        if not state.secretary:
            return (presiding,)
        return signer(state.secretary, say("reports.minutes.scribe"), True), presiding
    titles = {person: member.line.title for person, member in state.members.items()}
    if not needs_cell_leader(history, name):
        line = titles[state.chair].upper() or on_behalf(state.convened.kind)
        return (signer(state.chair, line),)
    entitled = [person for person in titles if person in leaders and titles[person] in OFFICES]
    entitled.sort(key=lambda person: (person != state.chair, OFFICES.index(titles[person])))
    return tuple(signer(person, titles[person].upper()) for person in entitled[:1])


def stored_title(title: str) -> str:
    """Makes the title in a document's record translatable."""
    return stored_text(title, "issuing.")


def title_of(name: str) -> str:
    return say(f"issuing.{kind_of(name)}.name")


@in_session_wording
def recorded_title(_history: SessionHistory, name: str) -> str:
    """Returns the title for a document's signed metadata, which the committee checks."""
    return title_of(name)
