"""The committee's server as trustee of a secret vote, over HTTP and with real cryptography."""

import json
from collections.abc import AsyncIterator, Awaitable
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from server.base.probe_state import ProbeState
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.oversight.verdict.secret_ballots import compare_counts
from server.secret_ballots.cell.committee_client import BoxRefused, CommitteeTrustee
from server.secret_ballots.committee.api import erase_abandoned_parts
from server.secret_ballots.queries import ballots, committee_boxes
from server.session.log.events import VoteVoided
from server.store.composition import build_core
from server.verify.chain import VerifiedEntry
from tests.server.federation.secret_vote import MOTION
from tests.server.federation.trustees import Both, enter_ruling, secret_vote_between
from tests.support.boxes import chance
from tests.support.countersigning import say, told
from tests.support.installations import (
    SESSION,
    Installation,
    introduce,
    ok,
    report_delivered,
    send_once,
    signed_post,
)
from tests.support.peers import committee as committee
from voting import belenios


@pytest.fixture
async def both(committee: Installation, tmp_path: Path) -> AsyncIterator[Both]:
    cell = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ bản Thử", "installation1")
    async with secret_vote_between(cell, committee) as both:
        await introduce(cell, committee)
        yield both


@asynccontextmanager
async def running(site: Installation) -> AsyncIterator[None]:
    core = site.services
    await site.start()
    try:
        yield
    finally:
        await site.stop()
        site.services = core


async def refused(request: Awaitable[object]) -> str:
    with pytest.raises(BoxRefused) as caught:
        await request
    assert "Mời" in caught.value.sentence
    return caught.value.code


@pytest.mark.core
async def test_committee_decrypts_tally_once_and_stores_result(both: Both):
    count, vote = await both.counted(), both.vote
    assert json.loads(count.result) == {"result": [[0, 4, 3, 1]]}
    statement = vote.address.share_statement(
        belenios.digest(count.tally), count.share, "committee", count.device
    )
    assert both.committee.services.keys.seal.public.verify(statement, count.signature)
    assert not await both.has_part()
    await both.committee.stop()
    await both.committee.start()
    trustee = await both.trustee()
    await trustee.void()
    assert await trustee.count() == count
    assert await refused(trustee.key()) == "box_counted"

    rows = await both.committee.services.database.read(
        committee_boxes.of_session, "installation1", SESSION
    )

    def grounds(*entries: tuple[str, dict[str, str]]) -> list[tuple[str, str]]:
        first = VerifiedEntry(1, "convened", vote.m.now, "", "", SESSION, {"roster": []})
        log = [replace(first, type=kind, data={"motion": MOTION, **more}) for kind, more in entries]
        return [(row.tone, row.code) for row in compare_counts([first, *log], rows)]

    true, announced = {"tally": count.tally, "result": count.result}, ("count-announced", {})
    assert grounds(("box-counted", true), announced) == [("good", "box_same")]
    false = true | {"result": '{"result":[[0,4,1,3]]}'}
    assert grounds(("box-counted", false), announced) == [("bad", "box_changed")]
    assert grounds() == [("doubt", "box_unannounced")]
    # The log admits this count, so the first answer reports its void.
    assert grounds(("box-counted", true), ("vote-voided", {})) == [("good", "box_same")]

    some = vote.last_ballots()[:3]
    vote.close(some).share(of=some)
    assert await refused((await both.trustee()).count()) == "box_counted"
    vote.request()
    assert await refused((await both.trustee()).key()) == "box_counted"


async def test_committee_verdict_shows_voided_count_and_cell_resends_lost_ballots(both: Both):
    await both.counted()
    vote, upper_db = both.vote, both.committee.services.database
    vote.log(VoteVoided(MOTION, "Lỗi đường truyền")).m.give("p01", "abandon", reason="Mất điện")
    await both.trustee()
    await both.cell.services.database.write(ballots.keep_counted, vote.id, list(vote.texts))
    async with running(both.cell):
        await report_delivered(both.cell)
    async with await both.committee.officer() as officer:
        verdict = ok(await officer.get(f"/api/officer/sessions/{SESSION}/verdict"))
    grounds = {ground["code"]: ground for ground in verdict["answers"]["intact"]["grounds"]}
    assert "Đảng viên 02: được bầu 3; Đảng viên 03: được bầu 1" in grounds["box_voided"]["sentence"]

    assert await upper_db.write(ballots.drop_session, SESSION) == 4
    other = json.dumps({"session_id": SESSION, "ballots": [vote.encrypted("p05", [0, 0, None])]})
    answer = await signed_post(both.cell, both.committee, "/api/peer/boxes", other.encode())
    assert answer.json()["code"] == "box_ballot_invalid"
    await send_once(both.cell.services, "lost_ballots")
    assert await upper_db.read(ballots.of_session, SESSION) == vote.texts


async def test_committee_gives_trustee_key_only_if_its_own_ruling_allows_the_vote(both: Both):
    async def alarmed() -> bool:
        services = both.cell.services
        await send_once(services, "secret_ballots")
        health = await check_health(services, ProbeState(), services.clock())
        return "ruling_missing" in [
            alarm.code for alarm in evaluate_alarms(health, services.clock())
        ]

    trustee = await both.trustee()
    async with running(both.cell):
        await enter_ruling(both.cell)
    assert await refused(trustee.key()) == "box_not_allowed"
    await enter_ruling(both.committee, {"online.secret_ballot_allowed": True})
    assert await refused(trustee.key()) == "box_not_allowed"  # elections are still barred
    assert not await both.has_part()
    assert await alarmed()
    await enter_ruling(both.committee, {"online.barred_contents": ()})
    assert await trustee.key() == await trustee.key()
    assert not await alarmed()


async def test_committee_signs_only_election_matching_its_key_and_ballot(both: Both):
    await enter_ruling(both.committee)
    trustee, vote = await both.trustee(), both.vote
    key = await trustee.key()
    assert await refused(trustee.sign(*vote.make_key(vote.parts.keys[1]))) == "box_key_differs"
    assert await refused(trustee.sign(*vote.make_key(key, seats=1))) == "box_key_differs"
    election, trustees, signed = vote.make_key(key)
    assert await refused(trustee.sign(election, trustees, signed[:2])) == "box_signature"
    forged = signed[1].model_copy(update={"trustee": signed[2].trustee})
    assert await refused(trustee.sign(election, trustees, [*signed[:2], forged])) == "box_signature"
    assert (await trustee.sign(election, trustees, signed)).trustee == "committee"
    vote.parts = replace(vote.parts, keys=(belenios.make_key(chance("another"))[1],))
    assert await refused(trustee.sign(*vote.make_key(key))) == "box_key_differs"


async def test_invalid_ballots_and_other_peers_cannot_alter_ballot_box(both: Both, tmp_path: Path):
    vote = await both.opened()
    path, good = f"/api/peer/boxes/{vote.id}", vote.encrypted("p01", [0, 0, None])
    wider = replace(vote.box, questions=(replace(vote.box.questions[0], least=2, most=3),))
    overfull = belenios.make_ballot(wider, [0, 0, 0], "7", chance("overfull"))
    for bad in (overfull, good[:-2], "[" * 5000, vote.parts.ballot([0, 0, None])):
        body = json.dumps({"session_id": SESSION, "ballots": [good, bad]}).encode()
        problem = (await signed_post(both.cell, both.committee, f"{path}/ballots", body)).json()
        assert problem["code"] == "box_ballot_invalid"
        assert problem["params"]["ballot"] == belenios.digest(bad)

    other = Installation.prepare(tmp_path / "other", "cell", "Chi bộ bản Khác")
    other.services = build_core(other.config)
    await introduce(other, both.committee)
    other.services.database.close()
    for route, fields, code in (
        ("key", {"entries": []}, "headers_missing"),
        ("ballots", {"ballots": [good]}, "box_part_gone"),
        ("count", {"entries": []}, "box_part_gone"),
        ("void", {}, None),
    ):
        body = json.dumps({"session_id": SESSION, **fields}).encode()
        answer = await signed_post(other, both.committee, f"{path}/{route}", body)
        assert answer.json().get("code") == code
    assert await both.has_part()
    assert not await both.committee.services.database.read(ballots.hashes, vote.id)


async def test_trustee_key_is_erased_on_rekey_void_expiry_or_session_end(both: Both):
    await enter_ruling(both.committee)
    services, vote = both.committee.services, both.vote

    async def new_key() -> CommitteeTrustee:
        vote.request()
        await (trustee := await both.trustee()).key()
        await erase_abandoned_parts(services)
        assert await both.has_part()
        return trustee

    first, second = await new_key(), await new_key()
    assert not await both.has_part(first.box)
    assert await refused(first.key()) == "box_over"
    await second.void()
    assert await refused(second.key()) == "box_part_gone"
    await new_key()
    tomorrow = services.clock() + timedelta(hours=25)
    await erase_abandoned_parts(replace(services, clock=lambda: tomorrow))
    assert not await both.has_part()
    await new_key()
    vote.m.give("p01", "abandon", reason="Mất điện")
    ok(await say(both.cell, both.committee, told(vote.m, 0)))
    await erase_abandoned_parts(services)
    assert not await both.has_part()
