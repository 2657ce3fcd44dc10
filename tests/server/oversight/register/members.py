"""The register's entries for the members of the session tests."""

from server.federation.protocol.register import RosterMember, RosterStanding

MEMBERS = [
    RosterMember(id=f"member{n}", name=f"Đảng viên {n:02}", standing=RosterStanding(official=n < 6))
    for n in range(1, 7)
]
