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
        """Returns the committee chosen for this body or its nearest ancestor, or else None.

        Without a choice, the installation's own commune reports to the first committee. Any other
        commune waits, because a roster that went to the wrong committee cannot be taken back.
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
        """The first paired committee, unless a particular body has chosen it."""
        first = next(iter(self.committees), None)
        taken = any(self.tree.bodies[body_id].peer_id == first for body_id in self.tree.parents)
        return None if taken else first
