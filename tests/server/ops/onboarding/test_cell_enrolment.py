"""A cell learns from its committee only which members have a trusted device."""

from server.ops.onboarding.cell_enrolment import enrolled_members
from tests.support.enrolment import Committee, MemberPhone, above

__all__ = ["above"]


async def test_held_and_revoked_phones_are_not_reported_as_enrolled(above: Committee) -> None:
    async def reported(peer_id: str = "peer1") -> set[str]:
        answer = await above.services.database.read(enrolled_members, peer_id, "cell1")
        return set(answer.member_ids)

    for n in range(2):
        await MemberPhone(above, f"10.0.{n}.1").enrol(n, await above.invite(n))
    assert await reported() == {"person0", "person1"}
    assert await reported("another installation") == set()

    await above.on_device(1, "revoke", {})
    for n in range(2, 5):
        await MemberPhone(above, "10.0.9.1").enrol(n, await above.invite(n))
    assert await reported() == {"person0"}
