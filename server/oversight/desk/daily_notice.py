"""Tells each officer once a day that reports have arrived. The message says nothing of them."""

from datetime import datetime, time, timedelta

from server.accounts.messages import direct
from server.base.times import VIETNAM, vietnam_day
from server.oversight.desk import queries
from server.store.accounts import accounts
from server.store.accounts.scopes import access_scope
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.tables.accounts import AccountRow

CODE = "reports_arrived"
SEND_TIME = time(8)  # in Vietnam


async def send_daily_notices(services: CoreServices) -> datetime:
    """Notifies the officers for whom new reports wait. Returns when it is next due."""
    now = services.clock()
    send_at = _send_time_on_day_of(now)
    if now < send_at:
        return send_at
    for officer in await services.database.read(accounts.role_holders, ["officer"]):
        if await services.database.read(_has_new_reports, officer.id, send_at):
            await services.database.write(_notify, services, officer, now)
    return send_at + timedelta(days=1)


def _send_time_on_day_of(moment: datetime) -> datetime:
    return datetime.combine(vietnam_day(moment), SEND_TIME, VIETNAM)


def _has_new_reports(conn: Connection, account_id: str, until: datetime) -> bool:
    """Whether a report that the officer should review has arrived since their last notice."""
    notified_at = queries.last_notice_at(conn, account_id, CODE)
    since = _send_time_on_day_of(notified_at) if notified_at else None
    if since is not None and since >= until:
        return False
    scope = access_scope(conn, account_id, vietnam_day(until))
    return queries.has_unreviewed_report(conn, scope, since, until)


def _notify(conn: Connection, services: CoreServices, officer: AccountRow, now: datetime) -> None:
    accounts.replace_notices(conn, CODE, [officer.id], {"link": direct.OFFICER_PAGE}, now)
    if "sms" in direct.channels(services.config):
        direct.enqueue(conn, services.new_id(), "sms", officer.phone, now, now, "reports")
