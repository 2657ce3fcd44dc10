"""The kind of a session and the work that follows from it, as plain data for its documents."""

from dataclasses import dataclass

from server.session.log.state import State


@dataclass(frozen=True, slots=True)
class CourseFacts:
    kind: str = "monthly"
    quorum: str = ""  # the share of those summoned that this kind asks to attend
    cell_members: int = 0  # of whom a committee or a group is a part
    secret_items: tuple[int, ...] = ()  # their numbers


def course_facts(state: State) -> CourseFacts:
    told = state.convened
    return CourseFacts(
        kind=told.kind,
        quorum=str(state.rules.share("quorum.of_summoned") or ""),
        cell_members=told.cell_members,
        secret_items=tuple(item.number for item in told.items if item.secret),
    )
