"""Officers play the cell's recording through their own installation."""

import asyncio
import hashlib
from datetime import UTC, datetime

import httpx
from sqlalchemy import func

from server.accounts.access.audit_models import ReadingRecord
from server.accounts.access.tables import access_line
from server.federation.protocol.client import PeerAddress, PeerClient, parse_response
from server.oversight.verdict.stored import VerdictChecker
from server.recordings.committee import received
from server.recordings.models import Recording, SegmentListed, TrackListed
from server.recordings.playback.committee import rebase_urls
from server.routes import ROUTES
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.tables.accounts import sign_in
from tests.server.oversight.portal.playable import recorded
from tests.support.installations import SESSION, Pair, ok, review
from tests.support.recorded import Recorded, media

PATH = f"/api/officer/sessions/{SESSION}/recording"
__all__ = ["media", "recorded"]


async def test_officer_gets_recording_files_whole_and_by_range(pair: Pair, recorded: Recorded):
    async with await pair[1].officer() as officer:
        shown = ok(await officer.get(PATH))
        urls = [segment["url"] for track in shown["tracks"] for segment in track["segments"]]
        assert len(urls) == 2
        assert all(url.startswith(PATH + "/") for url in urls)
        file = await officer.get(urls[0])
        assert file.status_code == 200
        known = {hashlib.sha256(data).hexdigest() for data in recorded.media.values()}
        assert hashlib.sha256(file.content).hexdigest() in known
        part = await officer.get(urls[0], headers={"range": "bytes=10-19"})
        assert (part.status_code, part.content) == (206, file.content[10:20])
        assert part.headers["content-range"] == f"bytes 10-19/{len(file.content)}"
        assert (await officer.get(f"{PATH}/manifest.jsonl")).status_code == 404


async def test_copy_damaged_after_it_was_played_is_refused_and_outdates_the_verdict(
    pair: Pair, recorded: Recorded
):
    services, url = pair[1].services, f"{PATH}/TR_mic1-0.webm"
    async with await pair[1].officer() as officer:
        ok(await officer.get(PATH))
        digest = hashlib.sha256((await officer.get(url)).content).hexdigest()
        await pair[0].stop()
        assert (await officer.get(url)).status_code == 200
        await VerdictChecker(services).run()
        assert not await services.database.read(verdicts.next_to_check, services.clock())
        await services.blobs.put(f"recording/{SESSION}/{digest}", b"damaged")
        assert (await officer.get(url)).json()["code"] == "recording_file_elsewhere"
    await pair[0].start()
    assert await services.database.read(verdicts.next_to_check, services.clock())


async def test_concurrent_requests_share_one_parsed_manifest(pair: Pair, recorded: Recorded):
    services = pair[1].services
    async with await pair[1].officer() as officer:
        ok(await officer.get(PATH))
    row = await services.database.read(peers.received, SESSION)
    received._index_cache.clear()
    first, second = await asyncio.gather(
        *(received.load_recording_index(services, row) for _ in range(2))
    )
    assert first is not None
    assert first is second


async def test_officer_playback_needs_step_up(pair: Pair, recorded: Recorded):
    committee = pair[1]
    async with await committee.officer() as officer:

        def age(conn: Connection) -> None:
            conn.execute(sign_in.update().values(stepped_up_at=datetime(2026, 1, 1, tzinfo=UTC)))

        await committee.services.database.write(age)
        refused = await officer.get(PATH)
        assert (refused.status_code, refused.json()["code"]) == (403, "step_up_needed")
        assert (await officer.get(f"{PATH}/x")).status_code == 403


async def test_access_log_is_readable_by_cell_and_detects_tampering(pair: Pair, recorded: Recorded):
    cell_side, committee = pair
    session = f"/api/officer/sessions/{SESSION}"
    async with await committee.officer() as officer:
        shown = ok(await officer.get(PATH))
        for segment in (s for track in shown["tracks"] for s in track["segments"]):
            assert (await officer.get(segment["url"])).is_success
        dossier = ok(await review(officer, accept=True))
        acts = [(line["name"], line["act"]) for line in dossier["access"]["lines"]]
        assert acts == [("officer", act) for act in ("looked", "opened", "played", "accepted")]
        assert (dossier["access"]["intact"], dossier["reviewed_by"]) == (True, "officer")
    async with await cell_side.officer("administrator") as somebody:
        assert (await somebody.get(f"/api/sessions/{SESSION}/access")).status_code in (403, 404)
    path = f"/api/peer/reports/{SESSION}/readings"
    client = PeerClient(cell_side.services.keys, cell_side.services.clock)
    to = PeerAddress(committee.services.keys.installation_id, committee.url)
    assert len((await client.get(to, path, ReadingRecord)).lines) == 4
    await client.close()

    def rewrite(conn: Connection) -> None:
        first = access_line.update().where(access_line.c.seq == 1)
        body = func.replace(access_line.c.body, "officer", "nobody")
        conn.execute(first.values(body=body))

    await committee.services.database.write(rewrite)
    async with await committee.officer() as officer:
        assert ok(await officer.get(session))["access"]["intact"] is False


async def test_playback_from_unreachable_cell_returns_503(pair: Pair, recorded: Recorded):
    cell_side, committee = pair
    await cell_side.stop()
    async with await committee.officer() as officer:
        refused = await officer.get(PATH)
        assert (refused.status_code, refused.json()["code"]) == (503, "cell_away")
        assert (await officer.get(f"{PATH}/a.webm")).status_code == 503
    await cell_side.start()


def test_recording_urls_from_cell_are_rebased_to_own_origin():
    segment = SegmentListed(url="https://else.example/a/../b c.webm", start_ms=0, duration_ms=1)
    track = TrackListed(
        id="t", person=None, name="", kind="video", source="camera", segments=[segment]
    )
    recording = Recording(
        session_id="s1",
        title="",
        cell_name="",
        started_at=datetime.now(UTC),
        duration_ms=1,
        thumbnail="javascript:alert(1)",
        tracks=[track],
        marks=[],
        gaps=[],
    )
    own = rebase_urls(recording, "/here")
    assert own.tracks[0].segments[0].url == "/here/b%20c.webm"
    assert own.thumbnail == "/here/javascript%3Aalert%281%29"


def test_peer_recording_response_has_exactly_the_fields_older_releases_know():
    """A committee on an older release refuses unknown fields."""
    known = "session_id title cell_name started_at duration_ms thumbnail tracks marks gaps"
    route = next(row for row in ROUTES if row.path == "/api/peer/sessions/{session_id}/recording")
    assert list(route.answer.model_fields) == known.split()


def test_unknown_fields_in_peer_response_are_ignored():
    answer = httpx.Response(200, content=b'{"lines": [], "intact": true, "newer": 1}')
    assert parse_response(answer, ReadingRecord).intact
