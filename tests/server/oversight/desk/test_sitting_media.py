"""A session does not become green by being continued, and one sitting opens no other."""

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from server.base.times import to_text
from server.documents.reports.bundle import build_signed_report, pack_report
from server.oversight.desk.indexing import Indexer
from server.session.record.record import SessionRecord
from server.session.record.sittings import sitting_of
from server.store.tables.access import reading_grant
from tests.server.oversight.portal.grants import standing
from tests.server.verify.answering import CAMERA, MICROPHONE, answers
from tests.support.countersigning import say, told
from tests.support.installations import SESSION, Pair, meeting_of, ok, signed_post
from tests.support.meeting import Meeting
from tests.support.reported import delivered, get_verdict, issue_cited_permit

LATER = "/api/officer/sessions/s2"


async def report_two_sittings(pair: Pair, *first_tracks: Any) -> Meeting:
    """Returns the second sitting, which has sound and picture throughout."""
    first = meeting_of(pair[0], mode="online").gather().open().confirm(*first_tracks)
    first.roll_call().wait(60).give("p01", "abandon", reason="Mất điện")
    sitting = sitting_of(SessionRecord(first.state), [])
    starts_at = to_text(first.state.starts_at + timedelta(minutes=30))
    summons = replace(first.state.convened, starts_at=starts_at, sittings=(sitting,))
    later = Meeting(summons, "s2").gather().open().confirm(MICROPHONE, CAMERA).roll_call()
    later.to_items().to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    await issue_cited_permit(pair[1], first)
    await delivered(pair, first)
    ok(await say(*pair, told(later, 0).model_copy(update={"session_id": "s2"})))
    key = pair[0].services.keys.seal
    data = pack_report(build_signed_report("s2", later.entries, key), key.public.spki)
    ok(await signed_post(*pair, "/api/peer/reports", data))
    await Indexer(pair[1].services).index()
    return later


def doubts(verdict: Any) -> list[str]:
    grounds = verdict["answers"]["lawful"]["grounds"]
    return [row["key"] for row in grounds if row["tone"] == "doubt"]


@pytest.mark.parametrize(
    ("tracks", "lacks"),
    [
        ((MICROPHONE, CAMERA), []),
        ((CAMERA,), ["media.roll_call"]),
        ((MICROPHONE,), ["media.picture"]),
    ],
)
async def test_later_sitting_is_in_doubt_if_the_earlier_lacks_sound_or_picture(
    pair: Pair, tracks: tuple[Any, ...], lacks: list[str]
) -> None:
    last_sitting = await report_two_sittings(pair, *tracks)
    from_log_alone = answers(last_sitting, outside=None).points
    assert ("sittings.lacks_media" in [row.key for row in from_log_alone]) == bool(lacks)
    assert doubts(await get_verdict(pair[1])) == lacks
    async with await pair[1].officer() as officer:
        later = ok(await officer.get(f"{LATER}/verdict"))
    assert ("sittings.doubt_lawful" in doubts(later)) == bool(lacks)


async def test_grant_of_the_later_sitting_gives_neither_link_nor_grounds_of_the_earlier(
    pair: Pair,
) -> None:
    await report_two_sittings(pair, CAMERA)
    silence = "có tiếng lúc điểm danh"
    assert silence in str(await get_verdict(pair[1]))
    async with await pair[1].officer() as officer:
        assert len(ok(await officer.get(LATER))["sittings"]) == 2
        await standing(pair[1], "another", "session")
        grant = reading_grant.update().values(session_id="s2")
        await pair[1].services.database.write(lambda conn: conn.execute(grant).rowcount)
        assert ok(await officer.get(LATER))["sittings"] is None
        verdict = ok(await officer.get(f"{LATER}/verdict"))
        assert "committee_sessions.withheld" in doubts(verdict)
        assert silence not in str(verdict)
        assert (await officer.get(f"/api/officer/sessions/{SESSION}/verdict")).status_code == 403
