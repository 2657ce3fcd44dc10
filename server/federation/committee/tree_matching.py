"""Matches a peer's claimed bodies to ours, and lists the unmatched ones for administrators."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from server.base.names import canonical_spelling
from server.base.tree import Body, Tree
from server.federation.protocol.tree import ClaimedBody


@dataclass(frozen=True, slots=True)
class Matches:
    """The result of matching a peer's claimed bodies to ours, keyed by claimed body.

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
    """Matches claimed bodies to ours by id, else by code, else by their path of names.

    Only bodies within `paired` and those `shown` to the peer anyway can match. The sender's root
    has the id `sender` and the installation's name, so only a code identifies it.
    """
    within = tree.subtree([paired])
    allowed = within.union(shown)
    candidates = {key: body for key, body in tree.bodies.items() if tree.heir(key) in allowed}
    by_code, by_name = defaultdict[str, list[Body]](list), defaultdict[str, list[Body]](list)
    for body in candidates.values():
        by_code[body.code].append(body)
        if body.until is None:
            by_name[canonical_spelling(body.name)].append(body)
    joined: dict[str, str] = {}
    homes: dict[str, str] = {}
    only_top, stand_in = sum(not body.parent for body in claimed) == 1, ""

    def by_path(claim: ClaimedBody) -> list[Body]:
        parent = tree.heir(joined[claim.parent]) if claim.parent in joined else None
        parent = parent or (paired if claim.parent in ("", stand_in) else None)
        named = [b for b in by_name[canonical_spelling(claim.name)] if not (b.code and claim.code)]
        below = [body for body in named if parent and tree.parents.get(body.id) == parent]
        return below or [body for body in named if body.id == paired and claim.parent not in joined]

    for claim in claimed:
        coded = by_code[claim.code] if claim.code else []
        matches = [body for body in coded if body.until is None] or coded
        if claim.id != sender:
            matches = (
                [candidates[claim.known_as]]
                if claim.known_as in candidates
                else matches or by_path(claim)
            )
        if len(matches) == 1:
            joined[claim.id] = tree.heir(matches[0].id) if claim.id == sender else matches[0].id
        elif claim.id == sender or (
            only_top and not claim.parent and claim.level == tree.bodies[paired].level
        ):
            stand_in = claim.id
        heir = tree.heir(joined[claim.id]) if claim.id in joined else None
        homes[claim.id] = heir if heir and heir in within else homes.get(claim.parent, paired)
    return Matches(joined, homes, stand_in)
