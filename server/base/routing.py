"""Which paired committee the cells of each body report to. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from server.base.tree import Tree


@dataclass(frozen=True)
class Routing:
    """Maps bodies to the committees they report to. `committees` is in order of pairing."""

    tree: Tree
    committees: Sequence[str]

    def committee_of(self, body_id: str) -> str | None:
        """Returns the paired committee that a Party body's cells report to, or None.

        It is the one set for the body or its nearest ancestor. If none is set, the installation's
        own commune uses the first paired committee. Other communes get None, because a roster sent
        to the wrong committee cannot be taken back.
        """
        tree = self.tree
        chain = [tree.bodies[id_] for id_ in tree.chain(tree.heir(body_id)) if id_ in tree.bodies]
        if chosen := next((body.peer_id for body in chain if body.peer_id), None):
            return chosen if chosen in self.committees else None
        if any(body.level != "base" and body.id != tree.root for body in chain):
            return None
        return self._default

    @cached_property
    def _default(self) -> str | None:
        """The committee reported to by default: the first paired, unless assigned to one body."""
        first = next(iter(self.committees), None)
        taken = any(self.tree.bodies[body_id].peer_id == first for body_id in self.tree.parents)
        return None if taken else first
