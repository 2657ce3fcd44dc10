"""Officers are told once a day, without content, that reports have arrived."""

from dataclasses import replace
from datetime import datetime, time, timedelta

from server.accounts.messages import direct
from server.base.times import VIETNAM
from server.oversight.desk.daily_notice import send_daily_notices
from server.store.tables.messages import message, notice
from server.store.tables.oversight import inbox
from tests.server.oversight.portal.grants import standing


async def notified_at(side, day, hour):
    """Runs the job on that day after the report's arrival. Returns the notices and messages."""
    database = side.services.database
    arrival = await database.read(lambda conn: conn.execute(inbox.select()).one().received_at)
    date = arrival.astimezone(VIETNAM).date() + timedelta(days=day)
    side.clock = lambda: datetime.combine(date, time(hour), VIETNAM)
    with_sms = replace(side.services, config=replace(side.config, demo=True))
    await send_daily_notices(with_sms)
    notices = notice.select().filter_by(code="reports_arrived")
    messages = message.select().filter_by(kind="reports")
    return await database.read(
        lambda conn: (conn.execute(notices).all(), conn.execute(messages).all())
    )


async def test_officer_is_told_once_and_learns_nothing_of_the_report(pair, reported):
    committee = pair[1]
    await (await committee.officer()).aclose()
    assert await notified_at(committee, 1, 7) == ([], [])
    first = await notified_at(committee, 1, 8)
    (told,), (sms,) = first
    assert told.params == {"link": "/cap-tren"}
    text = direct.sms_text(committee.services, sms)
    assert text.endswith(f": co bao cao moi cho dong chi xem. {committee.url}/cap-tren")
    assert await notified_at(committee, 1, 15) == first
    assert await notified_at(committee, 2, 8) == first


async def test_officer_who_may_not_read_the_cell_is_not_told(pair, reported):
    committee = pair[1]
    await (await committee.officer()).aclose()
    await standing(committee, "another", "none")
    assert await notified_at(committee, 1, 8) == ([], [])


async def test_nobody_is_told_of_a_report_that_was_reviewed(pair, reported):
    committee = pair[1]
    await (await committee.officer()).aclose()
    accepted = inbox.update().values(state="accepted")
    await committee.services.database.write(lambda conn: conn.execute(accepted))
    assert await notified_at(committee, 1, 8) == ([], [])
