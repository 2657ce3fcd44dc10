"""The way that is offered to a leader who is locked out leaves the cell two people."""

import pytest

from tests.server.accounts.identity.links import enrol_app, use, waiting
from tests.support.village import ADMINISTRATOR, DEPUTY, MEMBER, SECRETARY, Village


@pytest.mark.parametrize(
    ("verifier", "approver", "dependent"),
    [(ADMINISTRATOR, SECRETARY, []), (SECRETARY, ADMINISTRATOR, ["Hà Thị Mến"])],
)
async def test_warning_foretells_whether_the_deputy_stays_a_second_person(
    village: Village, verifier: str, approver: str, dependent: list[str]
) -> None:
    people = {phone: await village.signed_in(phone) for phone in (SECRETARY, ADMINISTRATOR)}
    entry = f"/api/members/{village.members[DEPUTY]}"
    facts = await people[verifier].ok("GET", f"{entry}/recovery")
    assert facts["makes_dependent"] == bool(dependent)
    assert facts["better_verifiers"] == (["Đinh Thị Vân"] if dependent else [])

    phone = await waiting(village)
    request = await phone.typed_by(people[verifier], entry)
    await people[approver].ok("POST", request, {"approve": True})
    assert await use(village, (await phone.progress())["link"]) == 200
    await enrol_app(village, DEPUTY)
    access = await people[SECRETARY].ok("GET", f"/api/cells/{village.cell_id}/access")
    assert access["dependent_leaders"] == dependent


async def test_members_recovery_has_no_such_warning(village: Village) -> None:
    secretary = await village.signed_in(SECRETARY)
    facts = await secretary.ok("GET", f"/api/members/{village.members[MEMBER]}/recovery")
    assert (facts["makes_dependent"], facts["better_verifiers"]) == (False, [])
