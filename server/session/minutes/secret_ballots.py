"""Data and document text for secret ballots on devices."""

from collections.abc import Iterator
from dataclasses import dataclass

from server.session.log.box_state import BoxStage
from server.session.log.state import Motion, State
from server.session.minutes.origins import cite
from server.session.minutes.phrases import listed_names
from voting.decision import DecisionKind


@dataclass(frozen=True, slots=True)
class BoxFacts:
    id: str
    ruling: str  # the documents that allow the method for this kind of decision
    stage: str  # BoxStage: how far it came
    board: tuple[str, ...]  # names
    opened_by: tuple[str, ...]
    voted: int
    paused: int  # members whose camera and microphone paused while they marked the slip


def box_facts(state: State, motion: Motion) -> BoxFacts | None:
    box = motion.box
    if box is None or motion.opened_at is None:
        return None
    return BoxFacts(
        id=box.id,
        ruling=_ruling(state, motion),
        stage=box.stage.value,
        board=listed_names(state, box.board),
        opened_by=listed_names(state, box.opened_by),
        voted=len(box.ballots),
        paused=len(box.paused),
    )


def _ruling(state: State, motion: Motion) -> str:
    """Returns the citations of the rules that allow this secret vote on devices."""
    keys = ["online.secret_ballot_allowed"]
    if motion.rule.contents:
        keys.append("online.barred_contents")
    if motion.kind is DecisionKind.CLASSIFY_MEMBER:
        keys.append("online.paper_only")
    return "; ".join(dict.fromkeys(state.rules.rule(key).source for key in keys))


def box_text(key: str, **params: object) -> str:
    return cite(f"ballots.minutes.box.{key}", **params)


def opening_sentences(box: BoxFacts) -> Iterator[str]:
    yield box_text("opened", names=", ".join(box.opened_by))
    yield from _pause(box)


def voided_box_sentences(box: BoxFacts) -> Iterator[str]:
    """Yields sentences on how far a voided encrypted vote had come, without its counts."""
    yield box_text("void", ruling=box.ruling, voted=box.voted)
    if box.stage == BoxStage.COUNTED:
        yield box_text("opened", names=", ".join(box.opened_by))
    elif box.stage == BoxStage.COUNTING:
        yield box_text("void_opened", names=", ".join(box.opened_by))
    else:
        yield box_text("void_unopened")
    yield from _pause(box)


def _pause(box: BoxFacts) -> Iterator[str]:
    if box.paused:
        yield box_text("paused", n=box.paused)
