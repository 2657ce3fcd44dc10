"""The comparison of a session with the register, the rulings and the permits."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import timedelta
from typing import get_args

import pytest

from server.base.names import is_respelling
from server.documents.reports.bundle import log_as_jsonl
from server.federation.committee.register_history import RegisterEntry, Step, compare_members
from server.federation.protocol.register import RosterMember
from server.oversight.register.length_grounds import length_grounds
from server.oversight.register.permit_grounds import permit_grounds
from server.oversight.register.roster_grounds import contact_grounds, name_grounds, roster_grounds
from server.oversight.register.ruling_grounds import ruling_grounds
from server.oversight.register.session_claims import SessionClaims, read_claims
from server.store.federation.dispatch_models import Dispatch
from server.store.federation.permits import Permit
from server.verify.answers import Ground
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.oversight.register.members import MEMBERS
from tests.support.meeting import Meeting, convened
from voting.kinds import SessionKind

WEEK = timedelta(days=7)
OTHERS = [MEMBERS[0].model_copy(update={"id": f"other{n}", "name": f"Khác {n}"}) for n in (1, 2)]


@pytest.fixture(scope="module")
def session() -> SessionClaims:
    """Four of five voted in favour and three were needed, so two voters could reverse it."""
    m = Meeting(convened()).gather().open().roll_call().to_items().to_vote()
    m.voted(**{f"p0{n}": "approve" for n in range(1, 5)}).to_close()
    return read_claims(read_log(log_as_jsonl(m.entries).splitlines(), Findings()))


def steps(
    session: SessionClaims, *states: tuple[float, Sequence[RosterMember]], restored: bool = False
) -> list[Step]:
    """Each state arrived so many days after the opening."""
    found: list[Step] = []
    for days, members in states:
        at, after = session.opened_at + timedelta(days=days), {one.id: one for one in members}
        changes = list(compare_members(found[-1].members if found else {}, after))
        found.append(Step(RegisterEntry.model_construct(at=at, restored=restored), after, changes))
    return found


def tones(grounds: Iterable[Ground]) -> dict[str, str]:
    return {one.code.partition("_")[2] or one.code: one.tone for one in grounds}


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        ([], {"none": "info"}),
        ([(-30, MEMBERS)], {"agrees": "good"}),
        ([(0.1, MEMBERS)], {"later": "info"}),
        ([(0.1, MEMBERS[1:])], {"later_differs": "info"}),
        ([(-30, MEMBERS + OTHERS[:1])], {"differs": "doubt"}),
        ([(-30, MEMBERS[1:])], {"differs": "doubt"}),
        ([(-30, MEMBERS + OTHERS[:1]), (-8, MEMBERS)], {"agrees": "good"}),
        ([(-30, MEMBERS + OTHERS), (-8, MEMBERS)], {"agrees": "good", "fewer": "doubt"}),
        ([(-90, MEMBERS + OTHERS), (-40, MEMBERS)], {"agrees": "good"}),
        ([(-30, MEMBERS[:3]), (-8, MEMBERS)], {"agrees": "good"}),
        ([(-30, MEMBERS + OTHERS[:1]), (-2, MEMBERS)], {"agrees": "good", "recent": "info"}),
        ([(-30, MEMBERS + OTHERS), (-2, MEMBERS)], {"agrees": "good", "recent": "doubt"}),
        ([(-30, MEMBERS[:4]), (-2, MEMBERS)], {"agrees": "good", "recent": "info"}),
        ([(-30, MEMBERS[1:]), (0.1, MEMBERS)], {"late": "info"}),
        ([(-30, MEMBERS + OTHERS), (0.1, MEMBERS)], {"late": "doubt"}),
        ([(-30, MEMBERS), (0.1, MEMBERS[1:])], {"agrees": "good"}),
    ],
)
def test_the_roster_against_the_register(session: SessionClaims, states: list, expected: dict):
    assert tones(roster_grounds(session, steps(session, *states), WEEK)) == expected


def test_a_part_of_the_cell_and_a_restored_cell_raise_no_doubt(session: SessionClaims):
    part = replace(session, whole_cell=False)
    found = roster_grounds(part, steps(part, (-30, MEMBERS), (-2, MEMBERS + OTHERS)), WEEK)
    assert tones(found) == {"agrees": "good"}
    again = steps(session, (-30, MEMBERS + OTHERS[:1]), (-2, MEMBERS), restored=True)
    assert tones(roster_grounds(session, again, WEEK)) == {"agrees": "good", "restored": "info"}


def test_names_are_compared_with_earlier_logs_or_the_register(session: SessionClaims):
    earlier = {"member1": "Lò Văn An", "member2": "Dang vien 02"}
    assert tones(name_grounds(session, [], earlier, WEEK)) == {
        "renamed": "doubt",
        "respelled": "info",
    }
    before = [MEMBERS[0].model_copy(update={"name": "Lò Văn An"}), *MEMBERS[1:]]
    for days, expected in ((-2, {"renamed": "doubt"}), (-20, {})):
        history = steps(session, (-30, before), (days, MEMBERS))
        assert tones(name_grounds(session, history, {}, WEEK)) == expected


@pytest.mark.parametrize(
    ("other", "same"),
    [
        ("Lo Van Thanh", True),
        ("Lò Văn Thnah", True),
        ("Lò Vănn Thanh", True),
        ("Lò Văn Thanh B", True),
        ("Lò Thị Thanh", False),
        ("Lò Văn Khanh", False),
        ("Cà Văn Thanh", False),
    ],
)
def test_a_corrected_spelling_is_not_another_person(other: str, same: bool):
    assert is_respelling("Lò Văn Thanh", other) is is_respelling(other, "Lò Văn Thanh") is same


@pytest.mark.parametrize(("sharing", "tone"), [(2, "info"), (6, "doubt")])
def test_one_mailbox_for_many_members(session: SessionClaims, sharing: int, tone: str):
    given = [one.model_copy(update={"email": f"van+{one.id}@example.vn"}) for one in MEMBERS]
    history = steps(session, (-30, MEMBERS), (-1, given[:sharing] + MEMBERS[sharing:]))
    assert tones(contact_grounds(session, history, WEEK)) == {"shared": tone, "changed": "info"}
    notes = [one for one in contact_grounds(session, history, WEEK) if one.tone == "info"]
    assert not any("Đảng viên" in one.sentence for one in notes)


@pytest.mark.parametrize(
    ("count", "days", "email", "expected"),
    [
        (3, -10, "", {"replaced": "doubt"}),
        (3, 0.1, "other{}@example.vn", {"replaced": "doubt"}),
        (2, -2, "other{}@example.vn", {"changed": "info"}),
        (3, -40, "", {}),
    ],
)
def test_contacts_taken_from_several_members(session: SessionClaims, count, days, email, expected):
    def reached(address: str) -> list[RosterMember]:
        return [one.model_copy(update={"email": address.format(one.id)}) for one in MEMBERS]

    before = reached("{}@example.vn")
    history = steps(session, (-90, before), (days, reached(email)[:count] + before[count:]))
    assert tones(contact_grounds(session, history, WEEK)) == expected


@pytest.mark.parametrize(
    ("cited", "ruled", "expected"),
    [
        (None, None, {}),
        (60, 60, {"ours": "good"}),
        (1, None, {"unknown": "doubt"}),
        (90, None, {"unknown_same": "info"}),
        (1, 60, {"differs": "doubt"}),
        (None, 120, {"not_applied": "doubt"}),
    ],
)
def test_rulings(session: SessionClaims, cited: int | None, ruled: int | None, expected: dict):
    theirs, ours = (
        session.rules.adjusted({"session.min_minutes": value} if value else {}, "88-QĐ/ĐU")
        for value in (cited, ruled)
    )
    assert tones(ruling_grounds(theirs, ours)) == expected


@pytest.mark.parametrize(
    ("number", "revoked", "told", "current", "expected"),
    [
        ("12-CV/ĐU", None, None, True, {}),
        ("11-CV/ĐU", None, None, True, {"unchecked": "doubt"}),
        ("012 cv/du", -9, -8, True, {"revoked": "bad"}),
        ("12-CV/ĐU", -9, 1, True, {"revoked_late": "doubt"}),
        ("12-CV/ĐU", -9, None, True, {"revoked_untold": "doubt"}),
        ("12-CV/ĐU", -9, None, False, {"revoked_older": "doubt"}),
        ("12-CV/ĐU", 0.1, 0.1, True, {"revoked_later": "info"}),
        ("11-CV/ĐU", -9, -8, True, {"other": "doubt"}),
    ],
)
def test_a_revocation_counts_by_its_time_and_its_arrival(
    session: SessionClaims, number: str, revoked: float, told: float, current: bool, expected: dict
):
    issued_at, revoked_at, told_at = (
        hours and session.opened_at + timedelta(hours=hours) for hours in (-99, revoked, told)
    )
    issued = Dispatch.model_construct(number=number, at=issued_at)
    permit = Permit(issued, revoked_at and issued.model_copy(update={"at": revoked_at}), told_at)
    assert tones(permit_grounds(session, [permit], current)) == expected


@pytest.mark.parametrize("kind", get_args(SessionKind))
def test_under_a_third_of_the_minimum_length_is_a_doubt(session: SessionClaims, kind: str):
    def doubted(minutes: int) -> bool:
        held = replace(session, kind=kind, length=timedelta(minutes=minutes))
        return any(length_grounds(held, session.rules))

    first_credible = {"monthly": 30, "group": 30, "monthly_thematic": 40}.get(kind, 0)
    assert list(filter(doubted, range(130))) == list(range(first_credible))


def test_only_the_committees_own_ruling_shortens_the_minimum(session: SessionClaims):
    small_cell = session.rules.adjusted({"session.min_minutes": 45}, "88-QĐ/ĐU")
    held = replace(session, rules=small_cell, length=timedelta(minutes=20))
    assert any(length_grounds(held, session.rules))
    assert not any(length_grounds(held, small_cell))
