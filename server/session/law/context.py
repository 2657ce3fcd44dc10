"""Core types for validating session commands, and the checks that all commands share.

A `Law` states who may give a command, in which stages, under which further
preconditions, and which events result.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from enum import Enum, auto
from typing import Any, Generic, TypeVar, cast

from server.base.texts import say
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.attendance import headcount
from server.session.log.events import (
    AgendaApproved,
    Event,
    ItemAdded,
    RollCallFinished,
    SingleSignOn,
)
from server.session.log.item_texts import Parts
from server.session.log.sites import site_of_teller
from server.session.log.stages import CALLED, COUNTED, ENDED, Stage
from server.session.log.state import Attendance, Item, Member, Motion, State


class RequiredRole(Enum):
    """The role that a command requires; checked against the current state."""

    PARTICIPANT = "participant"
    CHAIR = "chair"
    SECRETARY = "secretary"  # named session secretary
    CHAIR_OR_SECRETARY = "chair_or_secretary"
    TELLER = "teller"  # of a site; or the chair or session secretary
    DEPUTY = "deputy"  # or whoever the convening named as chair
    DEPUTY_OR_SECRETARY = "deputy_or_secretary"


Body_co = TypeVar("Body_co", covariant=True, default=object)

ROOM = "room"  # stands for the member where the meeting room's own device sends


@dataclass(frozen=True, slots=True)
class TrackFact:
    """The recorder's last reported status of a member's or the meeting room's media track."""

    person: str
    source: str  # camera, microphone, screen_share, ...
    muted: bool
    fresh: bool  # written to disk in the last seconds before the report
    device: str = ""


@dataclass(frozen=True, slots=True)
class RecorderFacts:
    """The status that the session's video recorder last reported in a signed checkpoint."""

    at: datetime  # received
    state: str
    tracks: tuple[TrackFact, ...]
    disk_free: int  # bytes
    problem: str = ""  # why it is not recording
    listeners: tuple[str, ...] = ()  # `<person>.<device>` of those connected without a track


@dataclass(frozen=True, slots=True)
class CommentFact:
    """A comment on a draft resolution. `person` is None if its author is no longer summoned."""

    item: str
    person: str | None = None
    name: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True)
class ExternalFacts:
    """Facts from outside the session log, loaded just before a command is validated."""

    factor_at: datetime | None = None  # second factor proven on this device
    code_good: bool = False  # the rotating code of the meeting room
    recorder: RecorderFacts | None = None
    switched_on: frozenset[tuple[str, str]] = frozenset()  # (person, camera|microphone) publishing
    changed: tuple[str, ...] = ()  # names of members whose status changed since the convening
    permit_revoked: bool = False  # the one that the summons cites
    excuses: Mapping[str, str] = field(default_factory=dict)  # answers to the summons: not coming
    without_part: frozenset[tuple[str, str]] = frozenset()  # (box, board member), as devices say
    sso: SingleSignOn | None = None  # how this device signed in, if not with the password
    unanswered: frozenset[str] = frozenset()  # whose absence request no leader has answered
    comments: Mapping[str, CommentFact] = field(default_factory=dict)  # by id, oldest first
    passkey_alone: bool = False  # this device signed in with a passkey and no password
    texts: Mapping[str, Parts] = field(default_factory=dict)  # their words, by item


@dataclass(frozen=True, slots=True)
class CommandContext(Generic[Body_co]):
    """A session command with all that is needed to validate it: state, sender, time and facts.

    A function that reads the request names its type, as in `CommandContext[Say]`. One that takes a
    plain `CommandContext` suits every command, and views, which have no request.
    """

    state: State
    body: Body_co  # the request, of the type `Law.carries`; None in a view
    actor: str
    now: datetime
    facts: ExternalFacts = field(default_factory=ExternalFacts)

    def with_body[Request: Command](self, body: Request) -> CommandContext[Request]:
        """Returns the same situation with another request."""
        return CommandContext(
            state=self.state, body=body, actor=self.actor, now=self.now, facts=self.facts
        )


Events = list[Event]


class Lookup(Enum):
    """Kinds of data from outside the log that are loaded only for commands that need them."""

    RECORDING = auto()  # the recorder's last statement
    ROSTER = auto()  # status changes since the convening, and a revoked permit
    EXCUSES = auto()  # the answers to the summons
    COMMENTS = auto()  # members' comments on the draft resolutions
    KEY_PARTS = auto()  # which of a counting board are on a device without their part
    TEXTS = auto()  # the words of the items' texts


class Undo(Enum):
    """Why no command corrects a command."""

    FINAL = auto()  # the consoles say so beforehand
    NEEDLESS = auto()  # it takes nothing from anybody, or those affected can reverse it
    PERSONAL = auto()  # a member's own act, not a step of the chair


class Needs(Enum):
    """Whom a command needs present. Every act in the cell's name needs the quorum."""

    NOBODY = auto()
    QUORUM = auto()
    VOTERS = auto()  # enough to reach the vote's majority, and then the quorum


@dataclass(frozen=True, slots=True)
class Law[Request: Command]:
    """The definition of one command: its role, stages, preconditions and resulting events.

    `ready` checks the conditions that do not depend on the request, so views can call it alone.
    `decide` runs after it.
    """

    role: RequiredRole
    stages: frozenset[Stage]
    carries: type[Request]
    decide: Callable[[CommandContext[Request]], Events]
    ready: Callable[[CommandContext], None] | None = None
    useful: Callable[[CommandContext], bool] | None = None  # screens offer it only then
    undo: str | Undo = field(kw_only=True)  # the command that corrects a mistaken use
    needs: Needs = field(default=Needs.NOBODY, kw_only=True)
    asks: frozenset[Lookup] = frozenset()
    makes: type[Event] | None = None  # its last event, if that contains all of its arguments
    vital: bool = False  # rate-limited with ballots, apart from ordinary commands
    most_bytes: int = 64 * 1024  # size limit of the request


Laws = Mapping[str, Law[Any]]


def law_table(rows: Mapping[str, object]) -> Laws:
    """Returns a table of laws in which mypy has checked each row's `decide` against its `carries`.

    In a literal that is annotated as `Laws`, mypy would take every request for Any and pass it.
    """
    return cast(Laws, rows)


_QUORATE_EARLIER = (RollCallFinished, AgendaApproved, ItemAdded)  # all that did before law 4
_NOT_PRESENT = (Attendance.LEFT, Attendance.ABSENT_REASON, Attendance.ABSENT)


def check_preconditions(law: Law[Any], context: CommandContext) -> None:
    """Raises Unlawful unless the sender's role, the stage and `law.ready` permit the command."""
    check_role(law.role, context)
    state = context.state
    if state.stage not in law.stages:
        if state.stage in ENDED:
            raise Unlawful("ended", stage=say(f"session.stage.{state.stage}"))
        if state.stage is Stage.RECESS:
            raise Unlawful("in_recess")
        raise Unlawful("wrong_stage", stage=say(f"session.stage.{state.stage}"))
    if law.ready is not None:
        law.ready(context)
    # Law 4 extended the need for a quorum to all of these commands.
    if law.needs is Needs.QUORUM and (state.convened.under_law(4) or law.makes in _QUORATE_EARLIER):
        require_quorum(state)


def require_quorum(state: State) -> None:
    count = headcount(state, state.time)
    if not count.quorate:
        figures = {"present": count.present, "base": count.base, "needed": count.needed}
        raise Unlawful("too_few_present", missing=count.needed - count.present, **figures)


def check_role(role: RequiredRole, context: CommandContext) -> None:
    state = context.state
    actor = context.actor
    member = state.member(actor)
    if member is None or member.attendance is Attendance.REMOVED:
        raise Unlawful("not_participant")
    if member.barred:
        raise Unlawful("may_not_attend", name=member.line.name, why=member.barred.text_vi)
    match role:
        case RequiredRole.PARTICIPANT:
            return
        case RequiredRole.CHAIR:
            if actor != state.chair:
                raise Unlawful("not_chair", chair=state.name(state.chair))
        case RequiredRole.SECRETARY | RequiredRole.CHAIR_OR_SECRETARY:
            if role is RequiredRole.SECRETARY and actor != state.secretary:
                raise Unlawful("not_secretary")
            if actor not in (state.chair, state.secretary):
                raise Unlawful("not_chair_or_secretary")
            if state.stage in COUNTED and member.attendance in _NOT_PRESENT:
                raise Unlawful("not_checked_in", name=member.line.name)
        case RequiredRole.TELLER:
            if site_of_teller(state, actor) is None:
                _require_no_absent_teller(state, actor)
                check_role(RequiredRole.CHAIR_OR_SECRETARY, context)
        case RequiredRole.DEPUTY:
            # Whoever was convened to preside may do so again when the chair has passed on.
            if actor not in (state.deputy, state.convened.chair):
                raise Unlawful("not_deputy")
        case RequiredRole.DEPUTY_OR_SECRETARY:
            if actor not in (state.deputy, state.convened.chair, state.secretary):
                raise Unlawful("not_deputy_or_secretary")


def _require_no_absent_teller(state: State, person: str) -> None:
    """Raises Unlawful for a site's teller who has no other right to enter hands."""
    is_teller = any(site.teller == person for site in state.sites.values())
    if is_teller and person not in (state.chair, state.secretary):
        raise Unlawful("teller_not_present")


def member_of(state: State, person: str) -> Member:
    member = state.member(person)
    if member is None:
        raise Unlawful("person_unknown")
    return member


def present_member(state: State, person: str) -> Member:
    """Returns the member. Raises Unlawful unless they are checked in."""
    member = member_of(state, person)
    if not member.checked_in:
        raise Unlawful("not_checked_in", name=member.line.name)
    return member


def require_here(state: State, person: str) -> None:
    """Raises Unlawful if the roll has been called and the person is not checked in.

    It guards the offices of chair and secretary, for which a telephone call is not enough.
    """
    if state.stage in CALLED:
        present_member(state, person)
    member = state.members[person]
    if member.only_on_telephone or member.checked_in_by_telephone:
        raise Unlawful("caller_takes_no_office", name=member.line.name)


def item_of(state: State, item: str) -> Item:
    if item not in state.items:
        raise Unlawful("item_unknown")
    return state.items[item]


def motion_of(state: State, motion: str) -> Motion:
    if motion not in state.motions:
        raise Unlawful("motion_unknown")
    return state.motions[motion]


def require_no_pending_vote(state: State) -> None:
    """Raises Unlawful while a vote is open, or closed but not yet announced."""
    motion = state.pending
    if motion is None:
        return
    number = state.items[motion.item].label
    code = "vote_still_open" if motion.stage == "open" else "vote_not_announced"
    raise Unlawful(code, number=number)
