"""A session that was witnessed and delivered, and the officer's verdict on it."""

from datetime import timedelta

from server.base.keys import Keyring
from server.documents.reports.bundle import build_signed_report, pack_report
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import sign_dispatch
from server.store.tables.oversight import verdict_summary
from tests.support.countersigning import say, told
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    as_it_ran,
    meeting_of,
    ok,
    signed_post,
)
from tests.support.meeting import Meeting


def closed(cell_side: Installation) -> Meeting:
    m = meeting_of(cell_side).gather().open().roll_call().to_items().to_vote()
    return m.voted(p01="approve", p02="approve", p03="approve").to_close()


async def delivered(
    pair: Pair, m: Meeting | None = None, witnessed: bool = True, live: bool = True
) -> Meeting:
    """Delivers a session's report to the committee and returns the session.

    `witnessed` first sends its log headers; `live` dates them as received during the session.
    """
    cell_side, committee = pair
    m = m or closed(cell_side)
    if witnessed:
        ok(await say(cell_side, committee, told(m, 0)))
    if live:
        await as_it_ran(committee, m)
    key = Keyring.open(cell_side.config.keys_dir).seal
    data = pack_report(build_signed_report(SESSION, m.entries, key), key.public.spki)
    ok(await signed_post(cell_side, committee, "/api/peer/reports", data))
    return m


async def issue_cited_permit(committee: Installation, m: Meeting) -> None:
    """Stores the session's permit at the committee, as issued a month before."""
    services, cited = committee.services, m.state.authorisation
    at = m.state.starts_at - timedelta(days=30)
    to = {"receiver": "installation1", "cell_id": "cell1", "issuer": cited.issuer, "by": ""}
    permit = sign_dispatch(
        services.keys, at, kind="permit", number=cited.number, until=cited.valid_until, **to
    )
    await services.database.write(dispatches.put, "installation1", permit, at)


def sentences(verdict: dict, level: str = "") -> str:
    """Joins the sentences of a verdict's checks, optionally only those of one level."""
    return " ".join(
        check["sentence"] for check in verdict["checks"] if level in ("", check["level"])
    )


async def get_verdict(committee: Installation) -> dict:
    async with await committee.officer() as officer:
        return ok(await officer.get(f"/api/officer/sessions/{SESSION}/verdict"))


async def expire_verdicts(committee: Installation) -> None:
    """Stands in for the scheduled recheck, after a change that bypassed the committee's server."""
    expired = verdict_summary.update().values(verdict="", cell_asked_at=None)
    await committee.services.database.write(lambda conn: conn.execute(expired).rowcount)


async def rechecked_verdict(committee: Installation) -> dict:
    await expire_verdicts(committee)
    return await get_verdict(committee)
