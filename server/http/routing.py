"""The types of the route table: a route, and who may call it."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from enum import Enum
from typing import Any, Literal, get_args, get_type_hints

from server.base.model import Model
from server.http.rate_limits import DEFAULT_RATE, RateLimit


class Who(Enum):
    """The relation that a caller must have to the cell, session or member named in the path."""

    ANYONE = "anyone"
    PASSWORD_GIVEN = "password_given"  # password checked, second factor still missing
    SIGNED_IN = "signed_in"  # password and second factor
    CELL_MEMBER = "cell_member"  # of {cell_id}, not a former one
    CELL_LEADER = "cell_leader"  # secretary or deputy of {cell_id}
    CELL_KEEPER = "cell_keeper"  # leader of {cell_id}, or its administrator
    PARTICIPANT = "participant"  # on the roster of {session_id}, not removed
    PAPER_READER = "paper_reader"  # may read {paper_id}, of a session or of a notice
    COUNTING_BOARD = "counting_board"  # a participant who holds a part of the key of {box}
    # A participant, or one who has transferred away. The latter gets only what waits for their
    # signature, which the handler finds in the session's log.
    SIGNER = "signer"
    SESSION_LEADER = "session_leader"  # secretary or deputy of the cell that holds {session_id}
    # Such a leader or, as HTML and PDF, the chair and session secretary with whom it ended.
    MINUTES_READER = "minutes_reader"
    GROUP_HEAD = "group_head"  # such a leader, or the head whose group meets in it for a round
    LEADER_OF_MEMBER = "leader_of_member"  # secretary or deputy of {member_id}'s cell
    KEEPER_OF_MEMBER = "keeper_of_member"  # leader of {member_id}'s cell, or an administrator
    SECRETARY_OF_MEMBER = "secretary_of_member"  # that leader, subject to `account_control`
    INVITER_OF_MEMBER = "inviter_of_member"  # the same, or an administrator
    OFFICER = "officer"  # of the upper committee
    BODY_OVERSEER = "body_overseer"  # officer of {body_id} or of a body above it
    BODY_OFFICER = "body_officer"  # officer of {body_id} itself
    FOLLOWER = "follower"  # officer who may see all of {cell_id} at {peer_id}
    CELL_OVERSEER = "cell_overseer"  # a follower, an officer above, or one of its former body
    ASSIGNED = "assigned"  # a follower by assignment, not by a grant
    READER = "reader"  # officer who follows the cell of {session_id}, or was granted to see it
    READER_IN_BODY = "reader_in_body"  # and the cell is now in the officer's own body
    GRANTER = "granter"  # follows the cell of {grant_id}, or administers it
    ADMINISTRATOR = "administrator"  # of the installation
    ANY_ADMINISTRATOR = "any_administrator"  # or of a body: the handler keeps to `managed_by`
    # Of the installation, or of a body at or above what the path names.
    ADMINISTRATOR_OF_BODY = "administrator_of_body"  # {body_id}
    ADMINISTRATOR_OF_CELL = "administrator_of_cell"  # {cell_id}
    ADMINISTRATOR_OF_MEMBER = "administrator_of_member"  # {member_id}
    ADMINISTRATOR_OF_STAFF = "administrator_of_staff"  # {account_id}
    RECORDER = "recorder"  # service key
    GATEWAY = "gateway"  # the SIP gateway's own service key
    WORKER = "worker"  # a key that only holders of the installation's key files can derive
    PEER = "peer"  # a cells' installation that reports here, by the signature of its paired key
    LOWER_COMMITTEE = "lower_committee"  # a committee's installation that reports here
    PEER_BELOW = "peer_below"  # either of these
    OWN_COMMITTEE = "witness"  # the committee that this cells' installation reports to
    METRICS = "metrics"  # the metrics token


class StepUp(Enum):
    """How recently the caller must have proved the second factor. The rules give the minutes."""

    RECENT = "stepped_up"
    PLAYBACK = "watching"  # longer, so that an opened recording plays to its end


PEERS = (Who.PEER, Who.LOWER_COMMITTEE, Who.PEER_BELOW, Who.OWN_COMMITTEE)  # they sign requests
SERVICES = (Who.RECORDER, Who.GATEWAY, Who.WORKER, Who.METRICS)  # they present a key
ACCOUNTS = frozenset(Who) - {Who.ANYONE, *PEERS, *SERVICES}  # they have signed in
# Their check finds the caller's membership of the cell that the path leads to.
MEMBERS = (
    Who.CELL_MEMBER,
    Who.CELL_LEADER,
    Who.PARTICIPANT,
    Who.COUNTING_BOARD,
    Who.SESSION_LEADER,
    Who.MINUTES_READER,
    Who.GROUP_HEAD,
    Who.LEADER_OF_MEMBER,
    Who.SECRETARY_OF_MEMBER,
)
Handler = Callable[..., Awaitable[Any]]


@dataclass(frozen=True, slots=True)
class Route:
    """A row of a route table. Its models are read from the handler's annotations.

    A handler takes `Call[Request]` and returns its response model. If it builds the JSON response
    itself, to set a cookie, it returns `Annotated[Response, TheModel]`.
    """

    method: str  # GET, POST, PUT, DELETE or WS
    path: str
    who: Who
    handler: Handler
    step_up: StepUp | None = None
    body: type[Model] | None = None  # given only if the handler accepts several models
    answer: type[Model] | None = None  # stays None for a file or a stream
    role: str = ""  # in the session, only for its commands
    max_body: int = 64 * 1024  # bytes of a request, or of one WebSocket message
    rate: RateLimit = DEFAULT_RATE  # of one sign-in, or of one other installation
    summary: str = ""
    rehearsed: bool = False  # whether {session_id} may be a rehearsal
    urgent: bool = False  # of a peer: a running session needs it, so overload refuses it last
    any_release: bool = False  # of a peer: open to one that is too old, to announce its upgrade
    # For a staff sign-in under the idle lock. `as_member`: only with the rights of a membership.
    when_locked: Literal["open", "as_member", "refused"] = "as_member"
    logs: str = ""  # if it changes access: its actions in the security log, as glob patterns

    def __post_init__(self) -> None:
        hints = get_type_hints(self.handler, include_extras=True)
        answer = hints.pop("return", None)
        object.__setattr__(self, "body", self.body or _model_in(next(iter(hints.values()), None)))
        object.__setattr__(self, "answer", self.answer or _model_in(answer))

    @property
    def permission(self) -> str:
        """The route's required role and second-factor check as one name: OpenAPI's `x-who`."""
        if self.step_up is None:
            return self.who.value
        return f"{self.who.value}_{self.step_up.value}".removeprefix("signed_in_")


def _model_in(annotation: object) -> type[Model] | None:
    """Returns the annotation if it is a model, or else the first model among its arguments."""
    for candidate in (annotation, *get_args(annotation)):
        if isinstance(candidate, type) and issubclass(candidate, Model):
            return candidate
    return None
