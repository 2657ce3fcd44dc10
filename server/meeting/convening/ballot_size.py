"""Warns the convener of a secret vote that would be too large for devices. Pure."""

from collections.abc import Iterator

from server.base.texts import say
from server.meeting.convening.preparation import Preparation
from voting.box_limits import most_voters
from voting.decision import DecisionKind
from voting.matter import ON_PAPER
from voting.paper import Slip


def size_warnings(prepared: Preparation) -> Iterator[str]:
    """Warns of secret votes too large for devices. No obstacle: a list may be voted in parts."""
    rules = prepared.rules
    if prepared.one_room or not rules.flag("online.secret_ballot_allowed"):
        return
    voters = sum(row.kind == "official" and not row.exempt for row in prepared.summoned)
    for item in prepared.items:
        if item.decision not in ON_PAPER:
            continue
        slip = _likely_slip(prepared, item.decision)
        if voters > (most := most_voters(slip, rules)):
            sizes = {"names": slip.rows, "most": most, "voters": voters}
            yield say("boxes.too_large", number=item.number, **sizes)


def _likely_slip(prepared: Preparation, decision: str) -> Slip:
    """Estimates a secret vote's ballot: all members, or the most committee seats plus one."""
    if decision == DecisionKind.CLASSIFY_MEMBER:
        return Slip("classes", tuple(row.id for row in prepared.members if not row.exempt))
    if decision == DecisionKind.ELECT_COMMITTEE:
        seats = prepared.rules.number("election.committee_most")
        return Slip("election", tuple(map(str, range(seats + 1))), seats)
    return Slip("question")
