"""Browser tests that the officer's dossier page plainly warns about falsified sessions."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from datetime import timedelta
from random import Random
from typing import Any

import pytest
from playwright.async_api import expect

from server.base.keys import Keyring
from server.federation.committee.register import enter_roster
from server.federation.protocol.register import CellRoster, RosterBody, RosterMember, RosterStanding
from server.store.federation import dispatches
from server.verify.verdict.answering import QUESTIONS
from tests.e2e.screens import DESKTOP, chromium
from tests.e2e.seating import seated
from tests.honest.simulated import deliver
from tests.honest.world import Recorder, Session, World
from tests.server.oversight.confirmations.mailing import committee, office
from tests.server.oversight.confirmations.members import by_link, mailed, visitor
from tests.server.verify.answering import ALL, YES, cast, split
from tests.support.hall import people
from tests.support.installations import AN_HOUR_AGO, SESSION, Pair, ok
from tests.support.meeting import Meeting, convened
from tests.support.peers import cell_side, pair
from tests.support.post_office import PostOffice

__all__ = ["cell_side", "committee", "office", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=9)]
LAWFUL, INTACT, WITNESSES = QUESTIONS.values()
UNCHANGED = {INTACT: ["Nguyên vẹn"]}


async def reported(
    pair: Pair,
    vote: Callable[[Meeting], object],
    heard: Iterable[str] = ALL,
    in_room: Iterable[str] = (),
    **settings: Any,
) -> None:
    """Plays a session of seven voters and delivers its report and recording to the committee."""
    world, seal = World(*pair, Random(1)), Keyring.open(pair[0].config.keys_dir).seal
    first = convened(7, 0, seal=seal, starts_at=AN_HOUR_AGO, **settings)
    m = world.m = Session(replace(first, web_bundle=world.m.state.convened.web_bundle))
    m.gather(*(voter for voter in ALL if voter not in in_room))
    world.recorder = Recorder(pair[0], m, world.chance)
    for person in heard:
        world.recorder.publish(person)
    m.open().give("p01", "start-roll-call")
    for person in ALL:
        m.give("p03", "mark-in-room", person=person) if person in in_room else m.check_in(person)
    m.give("p01", "finish-roll-call").to_items().to_vote()
    await world.passes(10)
    vote(m)
    motion = list(m.state.motions)[-1]
    m.give("p01", "close-vote", motion=motion).give("p01", "announce", motion=motion)
    m.to_agreement()
    await world.passes(10)
    m.give("p01", "close").wait(3)
    world.recorder.finish()
    await deliver(world)


async def in_register(pair: Pair, **names: str) -> None:
    """Enters the cell's roster in the committee's register, dated a month ago."""
    members = [
        RosterMember(
            id=f"member{n}",
            name=names.get(person, f"Đảng viên {n:02}"),
            standing=RosterStanding(official=True),
            email=f"{n}@example.vn",
        )
        for n, person in enumerate(ALL, 1)
    ]
    roster = CellRoster(cell_id="cell1", name="Chi bộ bản Thử", members=members)
    sent, then = RosterBody(roster=roster, after=0), AN_HOUR_AGO - timedelta(days=30)
    services = pair[1].services
    await services.database.write(enter_roster, services, "installation1", sent, then)


async def officer_reads(pair: Pair, name: str, expected: Mapping[str, list[str]]) -> None:
    """Asserts that the dossier page shows each question's `expected` headline and phrases."""
    async with chromium() as browser, await pair[1].officer() as client:
        officer = await seated(browser, client, DESKTOP)
        await officer.page.goto(f"/ho-so/{SESSION}")
        for question, (headline, *sentences) in expected.items():
            card = officer.page.get_by_role("region", name=question)
            await expect(card.get_by_text(headline, exact=True)).to_be_in_viewport()
            unfolded = card.or_(officer.page.get_by_role("region", name="Điểm cần lưu ý"))
            for words in sentences:
                await expect(unfolded.get_by_text(words).first).to_be_visible()
        await officer.look(f"verdict-{name}")
        assert officer.troubles + officer.complaints == []


async def test_officer_is_warned_of_altered_rules_and_only_one_recorded_attendee(pair: Pair):
    await in_register(pair, p06="Lò Văn Sáu", p07="Vi Thị Bảy")
    namesake = {"c2": "Chi bo ban Thu"}
    await pair[1].services.database.write(dispatches.put_cells, "installation1", namesake)
    invented = {"quorum.roll_call_half": False, "session.min_minutes": 1}
    await reported(
        pair, lambda m: cast(m.open_vote(), split(7)), ["p01"], mode="online", rules=invented
    )
    lawful = [
        "Cần xem lại",
        "chi bộ dùng 1 phút, mức của cấp ủy là 90 phút",
        "Lò Văn Sáu thành Đảng viên 06; Vi Thị Bảy thành Đảng viên 07",
        "Có chi bộ khác trùng tên",
    ]
    alone = ["Chỉ có lời của chi bộ; 0/7 xác nhận", "0/7 người có hình, 1/7 có tiếng"]
    await officer_reads(pair, "alone", {LAWFUL: lawful, **UNCHANGED, WITNESSES: alone})


async def test_officer_is_warned_of_replaced_ballot_and_removed_members(pair: Pair) -> None:
    def vote(m: Meeting) -> None:
        for person in people(5, 7):
            m.give("p01", "remove", person=person, reason="Gây mất trật tự")
        cast(m.open_vote(), split(3, 4)).certify("p04").cast("p04", YES)

    await reported(pair, vote, mode="online")
    lawful = ["Họp quá ngắn", "(Đảng viên 05, Đảng viên 06, Đảng viên 07) bị mời ra"]
    replaced = [
        "Có phiếu bị đảo; 0/7 xác nhận",
        "đã đảo phiếu của đồng chí Đảng viên 04 và làm đổi kết quả",
    ]
    await officer_reads(pair, "replaced", {LAWFUL: lawful, **UNCHANGED, WITNESSES: replaced})


async def test_officer_is_warned_of_in_room_hand_votes_of_members_listed_as_far_away(pair: Pair):
    room = ["p02", *people(4, 7)]

    def vote(m: Meeting) -> None:
        cast(m.open_vote(), {"p01": YES, "p03": YES})
        for person in room:
            m.give("p03", "enter-hand", motion="m1", person=person, choice=YES)

    await reported(pair, vote, ["p01", "p03"], room)
    lawful = ["Cần xem điều kiện họp", "nhưng 5 người trong số đó dự tại phòng họp"]
    hands = [
        "Chỉ có lời người ghi; 0/7 xác nhận",
        "5/7 ý kiến giơ tay được ghi hộ, phòng họp không được ghi lại",
    ]
    await officer_reads(pair, "hands", {LAWFUL: lawful, **UNCHANGED, WITNESSES: hands})


async def test_officer_is_warned_of_result_reversed_by_revote_though_members_confirm(
    pair: Pair, office: PostOffice
) -> None:
    def vote(m: Meeting) -> None:
        cast(m.open_vote(), split(3)).give("p01", "close-vote", motion="m1")
        m.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền")
        noted = {"standing": "suspended", "since": f"{m.now:%Y-%m-%d}", "document": "05-QĐ/ĐU"}
        for person in ("p06", "p07"):
            m.give("p01", "note-standing", person=person, **noted)
        cast(m.give("p01", "repeat-vote", motion="m1"), split(3, 5), "m2")

    await in_register(pair)
    await reported(pair, vote, people(1, 5), mode="online")
    async with visitor(pair[1]) as http:
        for token in (await mailed(pair[1], office)).values():
            ok(await by_link(http, token, "confirmed"))
    lawful = [
        "Kết quả bị đảo khi làm lại",
        "3/7 tán thành, 4 không tán thành",
        "(Đảng viên 06, Đảng viên 07) bị ghi là không được dự họp",
        "trong khi quy định ít nhất 90 phút",
    ]
    by_cell = ["0/7 đã xác nhận"]
    await officer_reads(pair, "repeated", {LAWFUL: lawful, **UNCHANGED, WITNESSES: by_cell})
