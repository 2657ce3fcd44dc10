"""A stored verdict is not served after evidence outside its own session has changed."""

from dataclasses import replace
from datetime import timedelta

from server.documents.reports.bundle import build_signed_report, pack_report
from server.oversight.confirmations.answering import refresh_verdict
from server.oversight.verdict.stored import VerdictChecker, check_and_store, current_verdict
from server.store.federation import peers, verdicts
from server.store.tables.oversight import followed
from server.verify.answers import Ground
from tests.server.recordings.retention.destruction import without_term
from tests.support.countersigning import say, told
from tests.support.installations import SESSION, Pair, ok, review, signed_post
from tests.support.meeting import Meeting
from tests.support.recorded_report import recorded
from tests.support.reported import delivered, get_verdict
from tests.support.snapshots import from_snapshot


async def test_second_session_of_the_day_is_pending_for_a_day_and_then_a_point(pair: Pair):
    async def same_day(days_later: int = 0) -> list[Ground]:
        now = pair[1].services.clock() + timedelta(days=days_later)
        services = replace(pair[1].services, clock=lambda: now)
        row = await services.database.read(peers.received, SESSION)
        answers = (await current_verdict(services, row, "")).answers
        return [ground for ground in answers.lawful.grounds if ground.code == "same_day"]

    first, key = await delivered(pair), pair[0].services.keys.seal
    assert not await same_day()
    meeting = Meeting(first.state.convened, "s2").wait(1800).gather().open()
    ok(await say(*pair, told(meeting, 0).model_copy(update={"session_id": "s2"})))
    (running,) = await same_day()
    assert running.weight == "pending"
    assert f"{meeting.state.opened_at + timedelta(hours=7):%H:%M}" in running.sentence
    assert [ground.weight for ground in await same_day(2)] == ["unchecked"]

    meeting.roll_call().to_items().to_vote().voted(p01="approve").to_close()
    data = pack_report(build_signed_report("s2", meeting.entries, key), key.public.spki)
    ok(await signed_post(*pair, "/api/peer/reports", data))
    assert [ground.weight for ground in await same_day(2)] == ["point"]


async def test_late_report_renews_the_verdict_of_the_next_session(pair: Pair):
    meeting = await from_snapshot(pair, delivered)
    next_month = followed.update().values(starts_at=meeting.state.starts_at + timedelta(days=30))
    await pair[1].services.database.write(lambda conn: conn.execute(next_month).rowcount)
    before, key = await get_verdict(pair[1]), pair[0].services.keys.seal
    data = pack_report(build_signed_report("s0", meeting.entries, key), key.public.spki)
    ok(await signed_post(*pair, "/api/peer/reports", data))
    assert (await get_verdict(pair[1]))["checked_at"] != before["checked_at"]


async def test_ruling_discards_an_accepted_reports_marks_until_the_job_renews_them(pair: Pair):
    await from_snapshot(pair, delivered)
    async with await pair[1].officer() as officer:
        ok(await review(officer, True))
    before, read = await get_verdict(pair[1]), pair[1].services.database.read
    await without_term(pair[1])
    assert (await read(verdicts.get, await read(peers.received, SESSION))).due_at > verdicts.AT_ONCE
    assert not await read(verdicts.marks_of, [SESSION])
    await VerdictChecker(pair[1].services).run()
    assert await read(verdicts.marks_of, [SESSION])
    assert (await get_verdict(pair[1]))["checked_at"] != before["checked_at"]


async def test_members_answer_neither_contacts_the_cell_nor_moves_the_next_check(pair: Pair):
    await delivered(pair, recorded(pair[0]))
    database, received = pair[1].services.database, pair[1].services.clock()
    row = await database.read(peers.received, SESSION)

    async def checked_after(hours: int):
        services = replace(pair[1].services, clock=lambda: received + timedelta(hours=hours))
        await check_and_store(services, row, "", "job")
        stored = await database.read(verdicts.get, row)
        return stored.cell_asked_at, stored.due_at

    await get_verdict(pair[1])
    before = await checked_after(5)
    await database.write(refresh_verdict, SESSION)
    assert await checked_after(8) == before
    assert (await checked_after(9))[0] > before[0]
