"""A cell learns from its committee only which members have a trusted device."""

import pytest

from server.ops.onboarding.cell_enrolment import as_known_here, enrolled_members
from server.ops.onboarding.cell_models import EnrolledMembers
from server.oversight.enrolment.devices import hold_after_recovery
from tests.server.accounts.identity.links import waiting
from tests.support.enrolment import Committee, MemberPhone, above
from tests.support.village import DEPUTY, MEMBER, SECRETARY, Village, village

__all__ = ["above", "village"]


async def test_held_and_revoked_phones_are_not_reported_as_enrolled(above: Committee) -> None:
    async def reported(peer_id: str = "peer1") -> set[str]:
        answer = await above.services.database.read(enrolled_members, peer_id, "cell1")
        assert set(answer.known_at) == set(answer.member_ids)
        return set(answer.member_ids)

    for n in range(2):
        await MemberPhone(above, f"10.0.{n}.1").enrol(n, await above.invite(n))
    assert await reported() == {"person0", "person1"}
    assert await reported("another installation") == set()

    await above.on_device(1, "revoke", {})
    for n in range(2, 5):
        await MemberPhone(above, "10.0.9.1").enrol(n, await above.invite(n))
    assert await reported() == {"person0"}


async def test_enrolment_from_before_a_recovery_is_marked(village: Village) -> None:
    async def marked() -> list[str]:
        answer = EnrolledMembers(member_ids=list(known_at), known_at=known_at)
        read = village.services.database.read
        return (await read(as_known_here, village.cell_id, answer)).recovered_since

    member_id = village.members[MEMBER]
    known_at = dict.fromkeys(village.members.values(), village.clock())
    village.clock.forward(minutes=1)
    secretary = await village.signed_in(SECRETARY)
    request = await (await waiting(village)).typed_by(secretary, f"/api/members/{member_id}")
    await (await village.signed_in(DEPUTY)).ok("POST", request, {"approve": True})
    assert await marked() == [member_id]

    village.clock.forward(minutes=1)
    known_at[member_id] = village.clock()
    assert await marked() == []


@pytest.mark.usefixtures("database_url")
async def test_phone_held_after_a_recovery_is_marked_until_checked(above: Committee) -> None:
    database = above.services.database

    async def shown() -> tuple[list[str] | None, list[str]]:
        answer = await database.read(enrolled_members, "peer1", "cell1")
        known = await database.read(as_known_here, "cell1", answer)
        return known.enrolled, known.recovered_since

    await MemberPhone(above).enrol(0, await above.invite(0))
    above.clock.forward(seconds=1)
    await database.write(hold_after_recovery, "m0", above.clock())
    assert await shown() == ([], ["person0"])
    await above.on_device(0, "check")
    assert await shown() == (["person0"], [])
