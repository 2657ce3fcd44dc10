"""Which of an earlier sitting's changes a later sitting's draft lacks."""

from dataclasses import replace

import pytest

from server.session.law import drafts
from server.session.log.resolution import Part, ResolutionText
from server.session.record.draft_changes import lost_changes
from server.session.record.record import SessionRecord
from server.session.record.sittings import sitting_of
from tests.support.hall import people
from tests.support.meeting import Meeting, convened

TEXT = ResolutionText(
    "Nghị quyết", (Part("a", "point", "Trồng quế."), Part("b", "point", "Góp công.")), ()
)
CHANGES = [
    ({"action": "delete", "part": "b"}, ("Góp công.", "")),
    ({"action": "change", "part": "b", "text": "Góp tiền."}, ("Góp công.", "Góp tiền.")),
    ({"action": "add", "part": "b", "text": "Sửa cầu."}, ("", "Sửa cầu.")),
]


def circulated(m: Meeting, text: ResolutionText) -> Meeting:
    m.append(drafts.circulate(m.state, "p01", "i1", text), "p01")
    return m


@pytest.mark.parametrize(("amendment", "expected"), CHANGES)
def test_change_is_lost_only_if_the_next_draft_lacks_it(
    amendment: dict[str, str], expected: tuple[str, str]
) -> None:
    summons = convened(official=7, probationary=0)
    first = circulated(Meeting(summons), TEXT).gather(*people(1, 6)).open().roll_call().to_items()
    first.item("i1").give("p04", "propose-amendment", item="i1", version=1, **amendment)
    first.give("p01", "take-amendment", amendment="a1").give("p01", "abandon", reason="Mưa")
    continued = replace(summons, sittings=(sitting_of(SessionRecord(first.state), []),))

    restarted = circulated(Meeting(continued, "s2"), TEXT)
    lost = [(row.change.old, row.change.new) for row in lost_changes(restarted.state)]
    assert lost == [expected]
    carried = circulated(Meeting(continued, "s2"), first.state.drafts["i1"].current.text)
    assert list(lost_changes(carried.state)) == []
