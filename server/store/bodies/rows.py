"""Row types for the body links and rulings received from a committee above."""

from dataclasses import dataclass
from datetime import date
from typing import Any


@dataclass(frozen=True, slots=True)
class BodyLinkRow:
    body_id: str
    peer_id: str
    remote_id: str
    described: dict[str, str]
    bound_by: list[str]


@dataclass(frozen=True, slots=True)
class Binding:
    """The bodies of a paired committee whose rulings bind one of ours, the highest first."""

    peer_id: str
    bound_by: list[str]
    witness: bool


@dataclass(frozen=True, slots=True)
class ReceivedRulingRow:
    peer_id: str
    id: str
    remote_id: str
    body_name: str
    key: str
    value: Any
    effective_from: date
    until: date | None
    source: str
    withdrawn: str | None
