"""The types of the route table: a route, and who may call it."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from enum import Enum
from typing import Any

from server.base.model import Model
from server.http.rate_limits import DEFAULT_RATE, RateLimit


class Who(Enum):
    """The relation a caller must have to what the path names. Checked before the handler runs."""

    ANYONE = "anyone"
    PASSWORD_GIVEN = "password_given"  # password checked, second factor still missing
    SIGNED_IN = "signed_in"  # password and second factor
    WATCHING = "watching"  # with a step-up recent enough for playing a recording
    CELL_MEMBER = "cell_member"  # of {cell_id}, not a former one
    CELL_LEADER = "cell_leader"  # secretary or deputy of {cell_id}
    CELL_KEEPER = "cell_keeper"  # leader of {cell_id}, or its administrator
    PARTICIPANT = "participant"  # on the roster of {session_id}, not removed
    PARTICIPANT_STEPPED_UP = "participant_stepped_up"  # and proved the second factor lately
    COUNTING_BOARD = "counting_board"  # a participant who holds a part of the key of {box}
    # A participant, or one who has transferred away. The latter gets only what waits for their
    # signature, which the handler finds in the session's log.
    SIGNER = "signer"
    SIGNER_STEPPED_UP = "signer_stepped_up"
    SESSION_LEADER = "session_leader"  # secretary or deputy of the cell that holds {session_id}
    SESSION_LEADER_STEPPED_UP = "session_leader_stepped_up"  # and proved the second factor lately
    SESSION_LEADER_WATCHING = "session_leader_watching"  # or not long ago: what they opened goes on
    LEADER_OF_MEMBER = "leader_of_member"  # secretary or deputy of {member_id}'s cell
    KEEPER_OF_MEMBER = "keeper_of_member"  # leader of {member_id}'s cell, or an administrator
    SECRETARY_OF_MEMBER = "secretary_of_member"  # that leader, subject to `account_control`
    INVITER_OF_MEMBER = "inviter_of_member"  # the same, or an administrator
    OFFICER = "officer"  # of the upper committee
    BODY_OVERSEER = "body_overseer"  # officer of {body_id} or of a body above it
    BODY_OFFICER = "body_officer"  # officer of {body_id} itself
    BODY_OFFICER_STEPPED_UP = "body_officer_stepped_up"
    FOLLOWER = "follower"  # officer who may see all of {cell_id} at {peer_id}
    CELL_OVERSEER = "cell_overseer"  # a follower, an officer above, or one of its former body
    ASSIGNED_STEPPED_UP = "assigned_stepped_up"  # a follower by assignment, not by a grant
    READER = "reader"  # officer who follows the cell of {session_id}, or was granted to see it
    READER_IN_BODY = "reader_in_body"  # and the cell is now in the officer's own body
    READER_STEPPED_UP = "reader_stepped_up"  # with a step-up as recent as the rules require
    READER_WATCHING = "reader_watching"
    GRANTER_STEPPED_UP = "granter_stepped_up"  # follows the cell of {grant_id}, or administers it
    ADMINISTRATOR_STEPPED_UP = "administrator_stepped_up"
    ADMINISTRATOR = "administrator"  # of the installation
    ANY_ADMINISTRATOR = "any_administrator"  # or of a body: the handler keeps to `managed_by`
    ANY_ADMINISTRATOR_STEPPED_UP = "any_administrator_stepped_up"
    # Of the installation, or of a body at or above what the path names.
    ADMINISTRATOR_OF_BODY = "administrator_of_body"  # {body_id}
    ADMINISTRATOR_OF_BODY_STEPPED_UP = "administrator_of_body_stepped_up"
    ADMINISTRATOR_OF_CELL = "administrator_of_cell"  # {cell_id}
    ADMINISTRATOR_OF_MEMBER_STEPPED_UP = "administrator_of_member_stepped_up"  # {member_id}
    ADMINISTRATOR_OF_STAFF_STEPPED_UP = "administrator_of_staff_stepped_up"  # {account_id}
    RECORDER = "recorder"  # service key
    WORKER = "worker"  # a key that only holders of the installation's key files can derive
    PEER = "peer"  # a cells' installation that reports here, by the signature of its paired key
    LOWER_COMMITTEE = "lower_committee"  # a committee's installation that reports here
    PEER_BELOW = "peer_below"  # either of these
    WITNESS = "witness"  # the committee that this cells' installation reports to
    METRICS = "metrics"  # loopback, or the metrics token


PEERS = (Who.PEER, Who.LOWER_COMMITTEE, Who.PEER_BELOW, Who.WITNESS)  # who sign their requests
Handler = Callable[..., Awaitable[Any]]


@dataclass(frozen=True, slots=True)
class Route:
    """One row: `GET`/`POST`/`PUT`/`DELETE`/`WS`, path, models, who, handler."""

    method: str
    path: str
    body: type[Model] | None
    answer: type[Model] | None  # None: the handler answers with a file or a stream
    who: Who
    handler: Handler
    role: str = ""  # in the session, only for its commands
    max_body: int = 64 * 1024  # bytes
    rate: RateLimit = DEFAULT_RATE  # of one sign-in, or of one other installation
    summary: str = ""
    rehearsed: bool = False  # whether {session_id} may be a rehearsal
    urgent: bool = False  # of a peer: a running session needs it, so overload refuses it last
