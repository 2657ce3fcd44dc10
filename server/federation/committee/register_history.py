"""Signs, replays and verifies the committee's history of a cell's membership. Pure."""

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Literal

from pydantic import AwareDatetime, ValidationError

from server.base.model import Model
from server.base.names import is_respelling
from server.federation.protocol.register import RosterMember
from server.federation.tables import RegisterEntryRow
from voting.errors import VotingError
from voting.signing import PrivateKey, PublicKey

Members = Mapping[str, RosterMember]  # by id
ChangeKind = Literal["added", "left", "renamed", "respelled", "standing", "contact"]


class RegisterEntry(Model):
    """A signed record of how a cell's member list differed from the one it sent before."""

    body_id: str
    peer_id: str
    cell_id: str
    n: int
    prev: str  # SHA-256 of the entry before; empty in the first
    at: AwareDatetime  # by the committee's clock
    name: str
    digest: str  # of the roster
    restored: bool  # the cell had forgotten later entries, and sent an earlier roster again
    members: list[RosterMember]  # new or changed
    left: list[str]


@dataclass(frozen=True, slots=True)
class Change:
    """One change to a member. `before` is None for `added`, and equals `member` for `left`."""

    kind: ChangeKind
    member: RosterMember
    before: RosterMember | None


@dataclass(frozen=True, slots=True)
class Step:
    """One entry of a cell's membership history, with its changes and the resulting members."""

    entry: RegisterEntry
    members: Members
    changes: Sequence[Change]


def sign_entry(key: PrivateKey, entry: RegisterEntry) -> RegisterEntryRow:
    body = entry.model_dump_json()
    return RegisterEntryRow(entry.peer_id, entry.cell_id, entry.n, body, key.sign(_statement(body)))


def head_of(rows: Sequence[RegisterEntryRow]) -> str:
    return hashlib.sha256(rows[-1].body.encode()).hexdigest() if rows else ""


def read_steps(rows: Sequence[RegisterEntryRow]) -> list[Step]:
    """Replays a cell's membership history, skipping unreadable entries; checks no signatures."""
    steps: list[Step] = []
    before: Members = {}
    for row in rows:
        with suppress(ValidationError):
            entry = RegisterEntry.model_validate_json(row.body)
            after = {old.id: old for old in before.values() if old.id not in entry.left}
            after |= {new.id: new for new in entry.members}
            steps.append(Step(entry, after, list(compare_members(before, after))))
            before = after
    return steps


def is_intact(rows: Sequence[RegisterEntryRow], keys: Sequence[PublicKey]) -> bool:
    """Whether a cell's membership history is a hash chain, each entry signed by one of `keys`."""
    try:
        for n, row in enumerate(rows):
            entry = RegisterEntry.model_validate_json(row.body)
            place = row.peer_id, row.cell_id, head_of(rows[max(0, n - 1) : n])
            signed = any(key.verify(_statement(row.body), row.signature) for key in keys)
            if not signed or (entry.peer_id, entry.cell_id, entry.prev) != place:
                return False
    except (ValidationError, VotingError):
        return False
    return True


def compare_members(before: Members, after: Members) -> Iterator[Change]:
    yield from (Change("left", old, old) for old in before.values() if old.id not in after)
    for member in after.values():
        old = before.get(member.id)
        if old is None:
            yield Change("added", member, None)
        elif old is not member:
            if old.name != member.name:
                slip = is_respelling(old.name, member.name)
                yield Change("respelled" if slip else "renamed", member, old)
            if old.standing != member.standing:
                yield Change("standing", member, old)
            if (old.email, old.phone) != (member.email, member.phone):
                yield Change("contact", member, old)


def identities_since(steps: Sequence[Step]) -> dict[str, datetime]:
    """Returns, by member id, when the member was last added or renamed to another person."""
    return {
        change.member.id: step.entry.at
        for step in steps
        for change in step.changes
        if change.kind in ("added", "renamed")
    }


def _statement(body: str) -> dict[str, Any]:
    return {"purpose": "register-entry", "body": body}
