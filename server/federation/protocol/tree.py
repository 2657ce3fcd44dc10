"""Messages that sync the hierarchy of Party bodies and their rulings between two peers."""

import hashlib
from collections.abc import Mapping
from datetime import date
from typing import Annotated, Any, Self

from pydantic import Field, JsonValue, model_validator

from server.base.model import Model
from server.base.user_text import OneLine
from server.federation.protocol.register import MAX_CELLS, RowId

PATH = "/api/peer/tree"
MAX_BODIES = 2000  # of one installation
MAX_DEPTH = 10
MAX_CLAIM_BYTES = 2 * 1024 * 1024
OptionalId = Annotated[str, Field(pattern=r"^[A-Za-z0-9_-]{0,40}$")]
Digest = Annotated[str, Field(pattern=r"^([0-9a-f]{64})?$")]


class ClaimedBody(Model):
    id: RowId
    parent: OptionalId  # empty if the body above does not report to this committee
    level: str = Field(max_length=20)
    name: OneLine = Field(max_length=300)
    code: OneLine = Field(max_length=100)
    known_as: OptionalId  # its id at the committee, from an earlier answer


class Claim(Model):
    """The sender's bodies and cells that report to the committee. Parents come first."""

    bodies: list[ClaimedBody] = Field(max_length=MAX_BODIES)
    cells: dict[RowId, RowId] = Field(max_length=MAX_CELLS)  # the claimed body of each

    def digest(self) -> str:
        return hashlib.sha256(self.model_dump_json().encode()).hexdigest()


class TreeQuestion(Model):
    """Without `claim`, it only asks whether `version` is still the answer to that digest."""

    nonce: RowId
    digest: Digest
    version: Digest
    claim: Claim | None = None


class BodyAbove(Model):
    id: RowId
    parent: OptionalId
    level: str
    name: OneLine
    code: OneLine
    since: date
    moved_on: date  # the day on which it came under its parent
    until: date | None
    successor: OptionalId
    bound_by: list[RowId]  # the bodies whose rulings bind it, the highest first


class Placement(Model):
    body: RowId
    since: date


class BindingRuling(Model):
    id: RowId
    body: RowId
    body_name: OneLine
    key: str = Field(max_length=80)
    value: JsonValue  # a later release may know other rules, and other kinds of value
    effective_from: date
    until: date | None  # the first day of that body's next ruling on the rule
    source: OneLine
    withdrawn: OneLine | None  # the reason


class TreeAbove(Model):
    """A committee's snapshot for a peer: Party bodies, each cell's body and binding rulings."""

    receiver: RowId
    nonce: RowId
    version: Digest
    paired: RowId  # the body that the peer was paired for
    stand_in: OptionalId  # the claimed body that stands for it without being joined to it
    joined: dict[RowId, RowId]  # the committee's body, by the claimed one
    bodies: list[BodyAbove]
    cells: dict[RowId, Placement]  # only those that the committee has placed
    rulings: list[BindingRuling]

    @model_validator(mode="after")
    def _names_only_its_bodies(self) -> Self:
        parents = {body.id: body.parent for body in self.bodies}
        named = {self.paired, *self.joined.values(), *(at.body for at in self.cells.values())}
        named |= {*parents.values(), *(body.successor for body in self.bodies)} - {""}
        if not named <= parents.keys():
            raise ValueError("it names a body that it does not describe")
        if any(len(self.chain(body_id, parents)) > MAX_DEPTH for body_id in parents):
            raise ValueError("its bodies are no tree")
        return self

    @staticmethod
    def chain(body_id: str, parents: Mapping[str, str]) -> list[str]:
        path = [body_id]
        while parents[path[-1]] and len(path) <= MAX_DEPTH:
            path.append(parents[path[-1]])
        return path


class TreeAnswer(Model):
    """`body` is a TreeAbove as JSON. It is empty in the answer to a question without a claim."""

    same: bool
    body: str = ""
    signature: str = ""


def statement(body: str) -> dict[str, Any]:
    return {"purpose": "tree", "body": body}
