"""The tree of Party bodies on one day, and the body of each cell. Pure."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import Literal

Cell = tuple[str, str]  # the installation ("" for this one), and the cell there
Level = Literal["province", "commune", "base"]
LEVELS: tuple[Level, ...] = ("province", "commune", "base")  # from the top
ALWAYS = date(1900, 1, 1)  # the start date of anything that predates the installation


@dataclass(frozen=True, slots=True)
class Body:
    """A Party body (committee), which exists from `since` to the day before `until`."""

    id: str
    level: Level
    name: str
    code: str
    since: date
    until: date | None
    successor_id: str  # the body that took over its records when it ended
    peer_id: str  # the installation of its officers, if that is not this one

    def exists_on(self, day: date) -> bool:
        return self.since <= day and (self.until is None or day < self.until)


@dataclass(frozen=True)
class Tree:
    """The hierarchy of Party bodies on one day. The root has the installation's id.

    `bodies` includes ended bodies; `parents` has only those that exist on that day.
    """

    root: str
    bodies: Mapping[str, Body]
    parents: Mapping[str, str]

    def chain(self, body_id: str) -> list[str]:
        """Returns the ids of a body and its ancestors, the root last."""
        chain = [body_id]
        while chain[-1] != self.root:
            parent = self.parents.get(chain[-1], self.root)
            chain.append(self.root if parent in chain else parent)
        return chain

    def within(self, body_id: str, upper: str) -> bool:
        """Whether the body is `upper` or lies below it."""
        return upper in self.chain(body_id)

    def children(self, body_id: str) -> list[str]:
        return list(self._children.get(body_id, ()))

    def subtree(self, tops: Iterable[str]) -> frozenset[str]:
        """Returns the ids of these bodies and all their descendants."""
        visited = set()
        waiting = list(tops)
        while waiting:
            if (body_id := waiting.pop()) not in visited:
                visited.add(body_id)
                waiting += self.children(body_id)
        return frozenset(visited)

    def heir(self, body_id: str) -> str:
        """Returns the body's id or, if it has ended, that of the successor with its records."""
        visited = {body_id}
        while body_id != self.root and body_id not in self.parents:
            body = self.bodies.get(body_id)
            if body is None or not body.successor_id or body.successor_id in visited:
                break
            visited.add(body_id := body.successor_id)
        return body_id

    @cached_property
    def _children(self) -> dict[str, list[str]]:
        children: dict[str, list[str]] = {}
        for child, parent in self.parents.items():
            children.setdefault(parent, []).append(child)
        return children


@dataclass(frozen=True, slots=True)
class Placements:
    """Maps each cell to its parent Party body on one day.

    A cell that nobody placed is in the body that its installation was paired for, or in the root.
    """

    root: str
    placed: Mapping[Cell, str]
    of_peers: Mapping[str, str]

    def body_of(self, cell: Cell) -> str:
        return self.placed.get(cell) or self.of_peers.get(cell[0]) or self.root
