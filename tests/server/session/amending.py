"""Builds valid amendments of a test session's summons."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from server.session.law.standing import current_eligibility
from server.session.log.events import EligibilitySum, SummonsAmended
from server.session.log.fold_people import amended
from server.session.log.state import State


def amendment(
    state: State, changes: Mapping[str, Mapping[str, Any] | None], **more: Any
) -> SummonsAmended:
    """Builds a summons amendment. `changes` maps people to new values, or None to remove."""
    convened = state.convened
    lines = {line.id: line for line in convened.roster}
    for person, values in changes.items():
        new = replace(convened.roster[2], id=person, member_id=f"member-{person}")
        line = lines.pop(person) if values is None else lines.get(person, new)
        if values is not None:
            lines[person] = replace(line, **values)
    event = SummonsAmended(
        reason="Theo quyết định của Đảng ủy",
        roster=tuple(lines.values()),
        chair=more.get("chair", convened.chair),
        deputy=more.get("deputy", convened.deputy),
        eligibility=state.eligibility,
        cell_members=len(lines),
    )
    eligibility = current_eligibility(amended(state, event, "", state.time))
    sums = (
        eligibility.total,
        eligibility.denominator,
        eligibility.cannot_meet,
        eligibility.arithmetic.needed,
    )
    names = ("members", "denominator", "cannot_meet", "needed")
    counted = dict(zip(names, sums, strict=True))
    reckoned = EligibilitySum(
        **counted, eligible=eligibility.eligible, sentence=eligibility.sentence_vi
    )
    return replace(event, eligibility=reckoned)
