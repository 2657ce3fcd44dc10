"""Whoever hands out a link, a card or a way back in can tell two namesakes apart."""

import pytest

from server.federation.tables import registered_member
from server.store.database import Connection
from server.store.tables.people import member
from tests.support.enrolment import CELL, Committee, above
from tests.support.village import DEPUTY, MEMBER, SECRETARY, Village, village

__all__ = ["above", "village"]
NAME = "Lò Văn Em"


@pytest.mark.usefixtures("database_url")
async def test_leaders_list_sheet_and_recovery_show_the_numbers_end(village: Village) -> None:
    ids = [village.members[MEMBER], village.members[DEPUTY]]
    rename = member.update().where(member.c.id.in_(ids)).values(name=NAME)
    await village.services.database.write(lambda conn: conn.execute(rename))
    secretary = await village.signed_in(SECRETARY)
    cell = f"/api/cells/{village.cell_id}"
    label = f"{NAME} ({MEMBER[-4:]})"

    listed = (await secretary.ok("GET", f"{cell}/access"))["members"]
    assert {label, f"{NAME} ({DEPUTY[-4:]})", "Lò Văn Chung"} <= {row["name"] for row in listed}
    paper = {"way": "paper", "member_ids": ids[:1]}
    (sheet,) = (await secretary.ok("POST", f"{cell}/invitations", paper))["invitations"]
    assert sheet["member_name"] == label
    assert (await secretary.ok("GET", f"/api/members/{ids[0]}/recovery"))["name"] == label


@pytest.mark.parametrize(
    ("phones", "marks"),
    [
        (("0900000141", "0900000142"), ("0141", "0142")),
        (("0900000141", "0910000141"), ("0900000141", "0910000141")),
        (("", ""), ("#m0", "#m1")),
    ],
)
async def test_officers_list_and_cards_agree(
    above: Committee, phones: tuple[str, str], marks: tuple[str, str]
) -> None:
    def rename(conn: Connection) -> None:
        for n, phone in enumerate(phones):
            row = registered_member.update().filter_by(id=f"m{n}")
            conn.execute(row.values(name=NAME, phone=phone))

    await above.services.database.write(rename)
    for n, mark in enumerate(marks):
        path = f"{CELL}/members/m{n}/invitation"
        (card,) = (await above.officer.ok("POST", path, {"way": "card"}))["cards"]
        assert card["member_name"] == (await above.listed(n))["name"] == f"{NAME} ({mark})"
