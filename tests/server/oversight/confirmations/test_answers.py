"""The weight of members' confirmations, and what the cell can learn of a dispute."""

from datetime import UTC, datetime
from functools import partial
from typing import Any

import httpx
import pytest

from server.archive.jobs import HOLDS_PATH
from server.base.keys import Keyring
from server.http.peer_signatures import signed_headers
from server.http.routing import Who
from server.oversight.confirmations.asking import ask_members
from server.routes import ROUTES
from server.store.federation import dispatches, verdicts
from tests.server.oversight.confirmations.members import (
    DOSSIER,
    WITNESSES,
    Phone,
    answer_text,
    by_link,
    held,
    held_and_delivered,
    listed,
    mailed,
    opened,
    registered,
    third_answer,
    visitor,
)
from tests.support.correspondence import exchange, of_cell
from tests.support.installations import (
    SESSION,
    Pair,
    meeting_of,
    officers_board,
    ok,
    review,
)
from tests.support.post_office import PostOffice
from tests.support.reported import delivered
from tests.support.snapshots import from_snapshot

WORDS = "Tôi không tán thành mà"
FRESH = {"signature", "checked_at", "challenge"}  # made anew for every answer


async def on_board(pair: Pair) -> int:
    return sum(row.count for row in (await officers_board(pair[1].services)).disputes)


async def test_device_confirmations_outrank_links_sent_to_cell_supplied_contacts(
    pair: Pair, office: PostOffice
) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee)  # the operator reads all of these addresses
    links = await mailed(committee, office)
    async with await committee.officer() as officer, visitor(committee) as http:
        for token in links.values():
            ok(await by_link(http, token, "confirmed"))
        assert {row["way"] for row in (await listed(officer)).values()} == {"cell_contact"}
        answer = await third_answer(officer)
        assert answer["tone"] != "good"
        assert "chi bộ cung cấp" in answer_text(answer)

        phones = [await Phone(http, n).enrolled(officer) for n in (1, 2, 3, 4)]
        assert (await phones[3].waiting())["statement"]["votes"][0]["own"] == "disapprove"
        assert (await Phone(http, 4, phones[0].key).reads()).status_code == 403
        others = (await phones[3].waiting())["id"]
        assert (await phones[0].answers("confirmed", id=others)).status_code == 403
        stale = await phones[0].answers("confirmed", shown="0" * 64)
        assert stale.json()["code"] == "statement_changed"
        for phone in phones:
            ok(await phone.answers("confirmed"))
        votes = ok(await officer.get(f"{DOSSIER}/verdict"))["answers"]["votes"]
        assert [(row["confirmed"], row["stands_on_confirmed"]) for row in votes] == [(3, True)]

        # The operator can neither undo a device's confirmation nor bury its dispute.
        ok(await by_link(http, links["1"], "disputed"))
        ok(await phones[3].answers("disputed", about="ballot", words=WORDS))
        ok(await by_link(http, links["4"], "confirmed"))
        ok(await phones[3].answers("confirmed"))
        now = await listed(officer)
        assert [(now[n]["answer"], now[n]["way"]) for n in (1, 4)] == [
            ("confirmed", "device"),
            ("disputed", "device"),
        ]
        assert [row["words"] for row in now[4]["disputes"]] == [WORDS]
        assert (await third_answer(officer))["tone"] == "doubt"
        assert await on_board(pair) == 2
        for n in range(12):
            ok(await by_link(http, links["1"], "disputed", words=str(n)))
        assert (await on_board(pair), ok(await officer.get(WITNESSES))["open_disputes"]) == (2, 11)


async def test_non_voter_counts_only_once_asked_and_cannot_take_back_being_unable(
    pair: Pair,
) -> None:
    committee, m = pair[1], meeting_of(pair[0]).gather().open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="disapprove", p04="disapprove").to_close()
    await delivered(pair, m)
    await registered(committee)
    await ask_members(committee.services)
    async with await committee.officer() as officer, visitor(committee) as http:
        for n in (2, 3, 4, 5):
            phone = await Phone(http, n).enrolled(officer)
            ok(await phone.answers("confirmed"))  # as a released page signs it
        assert (await third_answer(officer))["tone"] == "open"
        assert (await phone.answers("confirmed", unable=["session"])).is_client_error
        at = (await phone.waiting())["statement"]["votes"][0]["at"]
        read = committee.services.database.read
        for_cell = partial(read, verdicts.cell_answers, "installation1", SESSION)
        for unable, tone in (([], "good"), ([at], "open"), ([], "open")):
            before = await for_cell()
            ok(await phone.answers("confirmed", unable=unable))
            assert await for_cell() == before, "the cell can tell that a member has answered"
            assert (await third_answer(officer))["tone"] == tone


def without_fresh(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: without_fresh(child) for key, child in value.items() if key not in FRESH}
    return [without_fresh(child) for child in value] if isinstance(value, list) else value


async def all_the_cell_can_fetch(pair: Pair, links: dict[str, str]) -> dict[str, Any]:
    """Returns all that the cell can read at the committee: peer routes, dispatches and links."""
    keys, ours = (Keyring.open(side.config.keys_dir) for side in pair)
    seen: dict[str, Any] = {}
    async with httpx.AsyncClient(base_url=pair[1].url, timeout=60) as peer:
        for route in ROUTES:
            path = route.path.replace("{session_id}", SESSION).replace("{cell_id}", "cell1")
            if (route.who, route.method) == (Who.PEER, "GET") and "{" not in path:
                signed = signed_headers(
                    keys, ours.installation_id, "GET", path, b"", datetime.now(UTC)
                )
                seen[path] = (await peer.get(path, headers=signed)).json()
        signed = signed_headers(
            keys, ours.installation_id, "GET", HOLDS_PATH, b"", datetime.now(UTC)
        )
        seen["holds"] = ok(await peer.get(HOLDS_PATH, headers=signed))
    envelopes = await pair[1].services.database.read(dispatches.find)
    seen["dispatches"] = [envelope.body for envelope in envelopes]
    async with visitor(pair[1]) as http:
        seen["links"] = [await opened(http, token) for token in links.values()]
    return without_fresh(seen)


async def test_dispute_is_hidden_from_cell_until_officer_forwards_it(
    pair: Pair, office: PostOffice
) -> None:
    committee, m = pair[1], held(pair[0])
    await pair[0].hold(await delivered(pair, m))
    await registered(committee)
    links = await mailed(committee, office)
    async with await committee.officer() as officer, visitor(committee) as http:
        phone = await Phone(http, 4).enrolled(officer)
        verdict = ok(await officer.get(f"{DOSSIER}/verdict"))
        before = await all_the_cell_can_fetch(pair, links)
        assert before[f"/api/peer/reports/{SESSION}"]["state"] == "received"
        assert len(before) > 8
        assert (await opened(http, links["7"]))["statement"]["part"] == "not_summoned"

        ok(await phone.answers("disputed", about="ballot", words=WORDS))
        answers = [
            await by_link(http, links["7"], "disputed"),
            await by_link(http, links["6"], "confirmed"),
        ]
        assert answers[0].content == answers[1].content
        assert "Đảng viên 07 không có tên" in answer_text(await third_answer(officer))
        members = await listed(officer)
        own, left_out = (members[n]["disputes"][0]["id"] for n in (4, 7))
        unfounded = {"id": left_out, "outcome": "unfounded", "note": "Đã chuyển đi từ trước."}
        ok(await officer.post(f"{WITNESSES}/outcome", json=unfounded))
        assert (await review(officer, accept=True)).json()["code"] == "dispute_open"
        later = ok(await officer.get(f"{DOSSIER}/verdict"))
        assert later["checks"] == verdict["checks"]
        assert await all_the_cell_can_fetch(pair, links) == before

        text = "Đề nghị giải trình việc ghi nhận biểu quyết."
        ok(await officer.post(f"{WITNESSES}/release", json={"id": own, "text": text}))
        async with await of_cell(pair[0], "secretary") as leader:
            await exchange(pair[0])
            received = await leader.get("/api/cells/cell1/dispatches")
        assert text in received.text
        assert not any(secret in received.text for secret in (WORDS, "Đảng viên 04", own))

        sha256 = ok(await officer.get(DOSSIER))["sha256"]
        despite = {"sha256": sha256, "accept": True, "open_disputes": 1}
        assert ok(await officer.post(f"{DOSSIER}/review", json=despite))["state"] == "accepted"
        assert await on_board(pair) == 1
        upheld = {"id": own, "outcome": "upheld", "note": "Đã nghe lại bản ghi."}
        ok(await officer.post(f"{WITNESSES}/outcome", json=upheld))
        assert (await on_board(pair), (await third_answer(officer))["tone"]) == (0, "bad")
        ok(await by_link(http, links["5"], "disputed", about="attendance"))
        assert await on_board(pair) == 1


@pytest.mark.parametrize(
    ("number", "outcome"),
    [(2, "unfounded"), (1, "upheld"), (7, "upheld")],
    ids=["attended", "confirmed_on_device", "not_summoned"],
)
async def test_dispute_awaits_review_and_is_a_fault_only_once_upheld(
    pair: Pair, office: PostOffice, number: int, outcome: str
) -> None:
    committee = pair[1]
    await from_snapshot(pair, held_and_delivered)
    await registered(committee)
    links = await mailed(committee, office)
    async with await committee.officer() as officer, visitor(committee) as http:
        ok(await (await Phone(http, 1).enrolled(officer)).answers("confirmed"))
        before = await third_answer(officer)
        ok(await by_link(http, links[str(number)], "disputed"))
        waiting = await third_answer(officer)
        assert (waiting["tone"], waiting["headline"]) == ("doubt", "Báo sai, chờ xét; 1/5 xác nhận")

        (dispute,) = (await listed(officer))[number]["disputes"]
        conclusion = {"id": dispute["id"], "outcome": outcome, "note": "Đã nghe lại bản ghi."}
        ok(await officer.post(f"{WITNESSES}/outcome", json=conclusion))
        after = await third_answer(officer)
        assert after["tone"] == ("bad" if outcome == "upheld" else before["tone"])
        assert "chờ xét" not in answer_text(after)
        assert "Chưa ai báo sai" not in answer_text(after)
