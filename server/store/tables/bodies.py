"""Tables of the tree of Party bodies and their overrides of default rules."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import false

from server.store.columns import Id, Key, Sql, ref, table


# A Party body. Never deleted once it has a history.
@dataclass(frozen=True, slots=True)
class BodyRow:
    id: Key
    level: Annotated[str, Sql(20)]
    name: str
    code: str
    since: dt.date
    until: dt.date | None
    successor_id: Annotated[str, Sql(40, default="")]
    peer_id: Annotated[str, Sql(40, default="")]


body = table("body", BodyRow)


@dataclass(frozen=True, slots=True)
class BodyParentRow:
    body_id: Key
    since: Annotated[dt.date, Sql(primary_key=True)]
    until: dt.date | None
    parent_id: Id


body_parent = table("body_parent", BodyParentRow)


@dataclass(frozen=True, slots=True)
class CellPeriod:
    peer_id: Key  # empty: a cell of this installation
    cell_id: Key
    since: Annotated[dt.date, Sql(primary_key=True)]
    until: dt.date | None
    body_id: Annotated[str, Sql(40, index=True)]


cell_body = table("cell_body", CellPeriod)


@dataclass(frozen=True, slots=True)
class TreeChangeRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    kind: Annotated[str, Sql(20)]
    day: dt.date  # the effective date
    document: str
    body_id: Annotated[str, Sql(40, index=True)]
    other_id: Annotated[str, Sql(40, index=True)]  # a second body, or empty
    peer_id: Id
    cell_id: Annotated[str, Sql(40, index=True)]  # of a cell that moved
    former_name: str  # of a body that was renamed
    subject: str  # the change in words, with the names of that time
    entered_by: Id | None
    entered_at: dt.datetime


tree_change = table("tree_change", TreeChangeRow)


# A body's decision on one rule of `voting`, and the document it rests on.
@dataclass(frozen=True, slots=True)
class RulingRow:
    id: Key
    key: Annotated[str, Sql(80)]
    value: Any
    effective_from: dt.date
    issuer: str
    number: str
    date: dt.date
    account_id: Annotated[str, ref("account")]
    created_at: dt.datetime
    body_id: Annotated[str, Sql(40, index=True, default="")]
    binding: Annotated[bool, Sql(default=false())] = False


ruling = table("ruling", RulingRow)


@dataclass(frozen=True, slots=True)
class RulingWithdrawalRow:
    ruling_id: Annotated[str, ref("ruling", index=False, primary_key=True)]
    reason: str
    account_id: Annotated[str, ref("account")]
    created_at: dt.datetime


ruling_withdrawal = table("ruling_withdrawal", RulingWithdrawalRow)


# Links one of our Party bodies to its counterpart at the committee.
@dataclass(frozen=True, slots=True)
class BodyLinkRow:
    body_id: Key
    peer_id: Key
    remote_id: Id  # empty: it knows no such body
    described: dict[str, str]  # its name, code and parent there
    bound_by: list[str]  # ids of its bodies, the highest first


body_link = table("body_link", BodyLinkRow)


# The Party body in which the committee has placed one of our cells.
@dataclass(frozen=True, slots=True)
class ReceivedPlacementRow:
    peer_id: Key
    cell_id: Key
    remote_id: Id  # empty: it has not placed the cell


received_placement = table("received_placement", ReceivedPlacementRow)


@dataclass(frozen=True, slots=True)
class ReceivedRulingRow:
    peer_id: Key
    id: Key
    remote_id: Id  # of the body that made it
    body_name: str
    key: Annotated[str, Sql(80)]
    value: Any
    effective_from: dt.date
    until: dt.date | None  # the first day of that body's next ruling on the rule
    source: str
    withdrawn: str | None  # the reason


received_ruling = table("received_ruling", ReceivedRulingRow)


@dataclass(frozen=True, slots=True)
class Binding:
    """A paired committee's Party bodies whose rulings apply to ours, highest first."""

    peer_id: str
    bound_by: list[str]
    witness: bool
