"""A stored verdict is not served after evidence outside its own session has changed."""

from datetime import timedelta

from server.documents.reports.bundle import build_signed_report, pack_report
from server.store.federation import peers, verdicts
from server.store.tables.oversight import followed
from tests.server.recordings.retention.destruction import without_term
from tests.support.countersigning import say, told
from tests.support.installations import SESSION, Pair, ok, review, signed_post
from tests.support.meeting import Meeting, convened
from tests.support.reported import delivered, get_verdict, sentences


async def test_second_session_of_the_day_appears_in_the_first_ones_verdict(pair: Pair):
    first = await delivered(pair)
    await get_verdict(pair[1])
    meeting = Meeting(convened(starts_at=first.state.starts_at), "s2").gather().open()
    second = told(meeting, 0).model_copy(update={"session_id": "s2", "title": "Họp lần hai"})
    ok(await say(*pair, second))
    assert "Họp lần hai" in sentences(await get_verdict(pair[1]), "unchecked")


async def test_late_report_renews_the_verdict_of_the_next_session(pair: Pair):
    meeting = await delivered(pair)
    next_month = followed.update().values(starts_at=meeting.state.starts_at + timedelta(days=30))
    await pair[1].services.database.write(lambda conn: conn.execute(next_month).rowcount)
    before, key = await get_verdict(pair[1]), pair[0].services.keys.seal
    data = pack_report(build_signed_report("s0", meeting.entries, key), key.public.spki)
    ok(await signed_post(*pair, "/api/peer/reports", data))
    assert (await get_verdict(pair[1]))["checked_at"] != before["checked_at"]


async def test_ruling_discards_an_accepted_reports_verdict_without_scheduling_it(pair: Pair):
    await delivered(pair)
    async with await pair[1].officer() as officer:
        ok(await review(officer, True))
    before, read = await get_verdict(pair[1]), pair[1].services.database.read
    await without_term(pair[1])
    assert (await read(verdicts.get, await read(peers.received, SESSION))).due_at > verdicts.AT_ONCE
    assert (await get_verdict(pair[1]))["checked_at"] != before["checked_at"]
