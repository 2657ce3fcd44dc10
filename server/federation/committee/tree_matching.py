"""Finds the committee's bodies that a peer's claim names. Pure."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from server.base.names import canonical_spelling
from server.base.tree import Body, Tree
from server.federation.protocol.tree import ClaimedBody


@dataclass(frozen=True, slots=True)
class Matches:
    """Both mappings are by claimed body.

    `joined` has the committee's body, which may have ended. `homes` has the body for its cells:
    the heir of the nearest joined body that lies within the paired one, or else the paired one.
    """

    joined: Mapping[str, str]
    homes: Mapping[str, str]
    stand_in: str  # the claimed body that is taken for the paired one without a match, if any

    def is_matched(self, claimed_id: str) -> bool:
        return claimed_id in self.joined or claimed_id == self.stand_in


def match_bodies(
    tree: Tree, paired: str, shown: Collection[str], claimed: Sequence[ClaimedBody], sender: str
) -> Matches:
    """A body is recognised by its id, else by its code, else by its path of names.

    Only bodies within `paired` and those `shown` to the peer anyway can match. The sender's root
    has the id `sender` and the installation's name, so only a code identifies it.
    """
    within = tree.subtree([paired])
    allowed = within.union(shown)
    candidates = {key: one for key, one in tree.bodies.items() if tree.heir(key) in allowed}
    by_code, by_name = defaultdict[str, list[Body]](list), defaultdict[str, list[Body]](list)
    for body in candidates.values():
        by_code[body.code].append(body)
        if body.until is None:
            by_name[canonical_spelling(body.name)].append(body)
    joined: dict[str, str] = {}
    homes: dict[str, str] = {}
    only_top, stand_in = sum(not one.parent for one in claimed) == 1, ""

    def by_path(one: ClaimedBody) -> list[Body]:
        parent = tree.heir(joined[one.parent]) if one.parent in joined else None
        parent = parent or (paired if one.parent in ("", stand_in) else None)
        named = [b for b in by_name[canonical_spelling(one.name)] if not (b.code and one.code)]
        below = [body for body in named if parent and tree.parents.get(body.id) == parent]
        return below or [body for body in named if body.id == paired and one.parent not in joined]

    for one in claimed:
        coded = by_code[one.code] if one.code else []
        found = [body for body in coded if body.until is None] or coded
        if one.id != sender:
            found = (
                [candidates[one.known_as]] if one.known_as in candidates else found or by_path(one)
            )
        if len(found) == 1:
            joined[one.id] = tree.heir(found[0].id) if one.id == sender else found[0].id
        elif one.id == sender or (
            only_top and not one.parent and one.level == tree.bodies[paired].level
        ):
            stand_in = one.id
        heir = tree.heir(joined[one.id]) if one.id in joined else None
        homes[one.id] = heir if heir and heir in within else homes.get(one.parent, paired)
    return Matches(joined, homes, stand_in)
