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
from server.oversight.register.grounds import length_grounds, permit_grounds, ruling_grounds
from server.oversight.register.roster_grounds import contact_grounds, name_grounds, roster_grounds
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
    """The claims of a session whose vote passed 4 of 5, so two voters could reverse it."""
    m = Meeting(convened()).gather().open().roll_call().to_items().to_vote()
    m.voted(**{f"p0{n}": "approve" for n in range(1, 5)}).to_close()
    return read_claims(read_log(log_as_jsonl(m.entries).splitlines(), Findings()))


def steps(
    session: SessionClaims, *states: tuple[float, Sequence[RosterMember]], restored: bool = False
) -> list[Step]:
    """Builds a register history from pairs of (days after the session's opening, members)."""
    history: list[Step] = []
    for days, members in states:
        at, after = session.opened_at + timedelta(days=days), {row.id: row for row in members}
        changes = list(compare_members(history[-1].members if history else {}, after))
        history.append(
            Step(RegisterEntry.model_construct(at=at, restored=restored), after, changes)
        )
    return history


def tones(grounds: Iterable[Ground]) -> dict[str, str]:
    return {row.code.partition("_")[2] or row.code: row.tone for row in grounds}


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
def test_roster_mismatch_or_recent_shrinking_of_register_raises_doubt(
    session: SessionClaims, states: list, expected: dict
):
    assert tones(roster_grounds(session, steps(session, *states), WEEK)) == expected


def test_partial_cell_session_or_backup_restore_raises_no_roster_doubt(session: SessionClaims):
    part = replace(session, whole_cell=False)
    grounds = roster_grounds(part, steps(part, (-30, MEMBERS), (-2, MEMBERS + OTHERS)), WEEK)
    assert tones(grounds) == {"agrees": "good"}
    again = steps(session, (-30, MEMBERS + OTHERS[:1]), (-2, MEMBERS), restored=True)
    assert tones(roster_grounds(session, again, WEEK)) == {"agrees": "good", "restored": "info"}


def test_recently_renamed_member_raises_doubt_but_respelling_does_not(session: SessionClaims):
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
def test_spelling_correction_is_distinguished_from_different_name(other: str, same: bool):
    assert is_respelling("Lò Văn Thanh", other) is is_respelling(other, "Lò Văn Thanh") is same


@pytest.mark.parametrize(("sharing", "tone"), [(2, "info"), (6, "doubt")])
def test_mailbox_shared_by_many_members_raises_doubt(
    session: SessionClaims, sharing: int, tone: str
):
    shared = [row.model_copy(update={"email": f"van+{row.id}@example.vn"}) for row in MEMBERS]
    history = steps(session, (-30, MEMBERS), (-1, shared[:sharing] + MEMBERS[sharing:]))
    assert tones(contact_grounds(session, history, WEEK)) == {"shared": tone, "changed": "info"}
    notes = [row for row in contact_grounds(session, history, WEEK) if row.tone == "info"]
    assert not any("Đảng viên" in row.sentence for row in notes)


@pytest.mark.parametrize(
    ("count", "days", "email", "expected"),
    [
        (3, -10, "", {"replaced": "doubt"}),
        (3, 0.1, "other{}@example.vn", {"replaced": "doubt"}),
        (2, -2, "other{}@example.vn", {"changed": "info"}),
        (3, -40, "", {}),
    ],
)
def test_recently_replaced_contacts_of_several_members_raise_doubt(
    session: SessionClaims, count, days, email, expected
):
    def reached(address: str) -> list[RosterMember]:
        return [row.model_copy(update={"email": address.format(row.id)}) for row in MEMBERS]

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
def test_unknown_differing_or_unapplied_committee_ruling_raises_doubt(
    session: SessionClaims, cited: int | None, ruled: int | None, expected: dict
):
    of_cell, of_committee = (
        session.rules.adjusted({"session.min_minutes": value} if value else {}, "88-QĐ/ĐU")
        for value in (cited, ruled)
    )
    assert tones(ruling_grounds(of_cell, of_committee)) == expected


@pytest.mark.parametrize(
    ("number", "revoked", "told", "expected"),
    [
        ("12-CV/ĐU", None, None, {}),
        ("11-CV/ĐU", None, None, {"unchecked": "open"}),
        ("012 cv/du", -9, -8, {"revoked": "bad"}),
        ("12-CV/ĐU", -9, 1, {"revoked_late": "doubt"}),
        ("12-CV/ĐU", -9, None, {"revoked_untold": "doubt"}),
        ("12-CV/ĐU", 0.1, 0.1, {"revoked_later": "info"}),
        ("11-CV/ĐU", -9, -8, {"other": "doubt"}),
    ],
)
def test_revoked_permit_finding_depends_on_revocation_and_delivery_time(
    session: SessionClaims, number: str, revoked: float, told: float, expected: dict
):
    issued_at, revoked_at, told_at = (
        hours and session.opened_at + timedelta(hours=hours) for hours in (-99, revoked, told)
    )
    issued = Dispatch.model_construct(number=number, at=issued_at)
    permit = Permit(issued, revoked_at and issued.model_copy(update={"at": revoked_at}), told_at)
    assert tones(permit_grounds(session, [permit])) == expected


@pytest.mark.parametrize("kind", get_args(SessionKind))
def test_session_under_third_of_minimum_length_raises_doubt(session: SessionClaims, kind: str):
    def doubted(minutes: int) -> bool:
        claims = replace(session, kind=kind, length=timedelta(minutes=minutes))
        return any(length_grounds(claims, session.rules))

    first_credible = {"monthly": 30, "group": 30, "monthly_thematic": 40}.get(kind, 0)
    assert list(filter(doubted, range(130))) == list(range(first_credible))


def test_only_committees_own_ruling_lowers_minimum_session_length(session: SessionClaims):
    small_cell = session.rules.adjusted({"session.min_minutes": 45}, "88-QĐ/ĐU")
    claims = replace(session, rules=small_cell, length=timedelta(minutes=20))
    assert any(length_grounds(claims, session.rules))
    assert not any(length_grounds(claims, small_cell))
