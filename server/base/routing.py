"""Which paired committee the cells of each body report to. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from server.base.tree import Tree


@dataclass(frozen=True)
class Routing:
    """`committees` are the ids of the confirmed committees, the first enrolled first."""

    tree: Tree
    committees: Sequence[str]

    def committee_of(self, body_id: str) -> str | None:
        """The choice of the nearest body at or above this one. None while it is unclear.

        Without a choice, the installation's own commune reports to the first committee. Any other
        commune waits, because a roster that went to the wrong committee cannot be taken back.
        """
        tree = self.tree
        chain = [tree.bodies[one] for one in tree.chain(tree.heir(body_id)) if one in tree.bodies]
        if chosen := next((body.peer_id for body in chain if body.peer_id), None):
            return chosen if chosen in self.committees else None
        if any(body.level != "base" and body.id != tree.root for body in chain):
            return None
        return self._default

    @cached_property
    def _default(self) -> str | None:
        """The first committee, unless it was chosen for a body and so is that body's."""
        first = next(iter(self.committees), None)
        taken = any(self.tree.bodies[one].peer_id == first for one in self.tree.parents)
        return None if taken else first
