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
    old_members: Members = {}
    for row in rows:
        with suppress(ValidationError):
            entry = RegisterEntry.model_validate_json(row.body)
            new_members = {
                old_member.id: old_member
                for old_member in old_members.values()
                if old_member.id not in entry.left
            }
            new_members |= {member.id: member for member in entry.members}
            steps.append(Step(entry, new_members, list(compare_members(old_members, new_members))))
            old_members = new_members
    return steps


def is_intact(rows: Sequence[RegisterEntryRow], keys: Sequence[PublicKey]) -> bool:
    """Whether a cell's membership history is a hash chain, each entry signed by one of `keys`."""
    try:
        for index, row in enumerate(rows):
            entry = RegisterEntry.model_validate_json(row.body)
            expected_position = row.peer_id, row.cell_id, head_of(rows[max(0, index - 1) : index])
            is_signed = any(key.verify(_statement(row.body), row.signature) for key in keys)
            if not is_signed or (entry.peer_id, entry.cell_id, entry.prev) != expected_position:
                return False
    except ValidationError, VotingError:
        return False
    return True


def compare_members(old_members: Members, new_members: Members) -> Iterator[Change]:
    yield from (
        Change("left", old_member, old_member)
        for old_member in old_members.values()
        if old_member.id not in new_members
    )
    for member in new_members.values():
        old_member = old_members.get(member.id)
        if old_member is None:
            yield Change("added", member, None)
        elif old_member is not member:
            yield from _changes_to_member(old_member, member)


def _changes_to_member(old_member: RosterMember, member: RosterMember) -> Iterator[Change]:
    if old_member.name != member.name:
        is_same_name = is_respelling(old_member.name, member.name)
        yield Change("respelled" if is_same_name else "renamed", member, old_member)
    if old_member.standing != member.standing:
        yield Change("standing", member, old_member)
    if (old_member.email, old_member.phone) != (member.email, member.phone):
        yield Change("contact", member, old_member)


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
