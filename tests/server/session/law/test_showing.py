"""Which attachment is shown when an item starts, and which the chair may show."""

from dataclasses import replace

import pytest

from server.session.law.drafts import circulate
from server.session.law.showing import opening_paper
from server.session.log.events import PaperPutAway, PaperShown
from server.session.log.personal_matters import is_general
from tests.server.session.law.drafted import logged, offered
from tests.server.session.showing import REPORT
from tests.support.callers import dial, hang_up, with_callers
from tests.support.drafting import TEXT
from tests.support.meeting import AGENDA, Meeting, convened

PERSONAL = replace(REPORT, id="personal", contents=("personnel",))


def with_papers(*papers, **more):
    return Meeting(replace(convened(), documents=papers, **more))


def test_item_opens_at_the_top_of_its_first_general_paper_unless_it_has_a_draft():
    elsewhere = replace(REPORT, id="d0", item_id="i2")
    m = with_papers(elsewhere, PERSONAL, REPORT, replace(REPORT, id="d2"), law=2)
    assert opening_paper(m.state, AGENDA[0]) == [PaperShown("d1", 1, 0)]
    m.append(circulate(m.state, "p01", "i1", TEXT), "p01")
    assert opening_paper(m.state, AGENDA[0]) == []


@pytest.mark.parametrize(
    ("item", "general"),
    [
        ({"decision": "ordinary"}, True),
        ({"decision": "resolution"}, True),
        ({"decision": "admit_member"}, False),
        ({"contents": ("personnel",)}, False),
    ],
)
def test_paper_is_about_people_if_its_own_item_is(item, general):
    state = with_papers(REPORT, items=(replace(AGENDA[0], **item),)).state
    assert is_general(state, REPORT) is general
    assert is_general(state, replace(REPORT, item_id=None))


def test_last_page_can_be_shown_and_is_put_away_once():
    m = with_papers(REPORT).gather().open().give("p01", "show-paper", document="d1", page=3)
    assert logged(m, "p01", "put-paper-away") == [PaperPutAway()]
    assert logged(m, "p01", "put-paper-away") == []
    assert not offered(m, "p01", "put-paper-away")


def test_paper_about_people_is_not_shown_while_any_caller_listens():
    m = dial(with_callers("p04", documents=(REPORT, replace(PERSONAL, item_id=None))), "p05")
    assert m.refused("p01", "show-paper", document="personal").code == "shown_paper_callers_listen"
    assert logged(m, "p01", "show-paper", document="d1")
    assert logged(hang_up(m, "p04"), "p01", "show-paper", document="personal")
