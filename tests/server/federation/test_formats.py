"""A report in a format too new for the committee waits at the cell, and raises alarms."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import pytest

from server import app
from server.federation.cell.progress import build_live_status, header_of
from server.federation.peers import api as peers_api
from server.federation.protocol.formats import RELEASE_0_2_0, Formats, own_formats
from server.routes import ROUTES
from server.session.log import events
from server.store.federation import outbox
from server.store.federation import peers as store
from tests.support.delivery import closed
from tests.support.installations import (
    SESSION,
    Installation,
    Pair,
    meeting_of,
    ok,
    send_once,
    signed_post,
)
from tests.support.meeting import Meeting
from tests.support.waiting import until
from voting.signing import statement_hash

FORMATS, CHUNKS = "/api/peer/formats", "/api/peer/parcels/"


def ours_but(**changes: Any) -> Formats:
    return own_formats().model_copy(update=changes)


def without_type(kind: type[events.Event]) -> Formats:
    return ours_but(release="0.2.9", entry_types=sorted(set(events.BY_TYPE) - {kind.TYPE}))


@asynccontextmanager
async def without_routes(committee: Installation, *paths: str) -> AsyncIterator[None]:
    """Restarts the committee without these routes, like an older release, until exit."""
    await committee.stop()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(
            app, "ROUTES", [route for route in ROUTES if not route.path.startswith(paths)]
        )
        await committee.start()
    yield
    await committee.stop()
    await committee.start()


async def alarms(side: Installation) -> dict[str, str]:
    async with await side.officer("administrator") as administrator:
        shown = ok(await administrator.get("/api/admin/alarms"))["alarms"]
    codes = ("committee_older", "cell_newer")
    return {alarm["code"]: alarm["title"] for alarm in shown if alarm["code"] in codes}


async def why_it_waits(cell_side: Installation) -> str:
    async def reason() -> str:
        errors = await cell_side.services.database.read(outbox.errors, "report", SESSION)
        return "".join(errors.values())

    return await until(reason)


@pytest.mark.parametrize(
    "older",
    [
        without_type(events.BallotCast),
        ours_but(release="0.2.9", versions={"law": events.LAW, "wording": 0}),
    ],
    ids=["entry type", "wording"],
)
async def test_newer_format_report_is_held_back_until_committee_upgrades(
    pair: Pair, older: Formats
) -> None:
    cell_side, committee = pair
    async with cell_side.worker():
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(peers_api, "own_formats", lambda: older)
            await cell_side.hold(closed(cell_side))
            assert "phiên bản 0.2.9, chưa kiểm tra được báo cáo" in await why_it_waits(cell_side)
            assert "Đảng ủy xã Thử (0.2.9)" in (await alarms(cell_side))["committee_older"]
            assert await until(lambda: cell_side.events("head-witnessed"))
            read = committee.services.database.read
            assert await read(store.inbox_row, "installation1", SESSION) is None
        assert await until(lambda: cell_side.events("report-received"))
    assert await alarms(cell_side) == await alarms(committee) == {}


async def test_compatible_report_is_sent_to_older_committee(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell_side, _ = pair
    monkeypatch.setattr(peers_api, "own_formats", lambda: without_type(events.RecessBegun))
    async with cell_side.worker():
        await cell_side.hold(closed(cell_side))
        assert await until(lambda: cell_side.events("report-received"))
    assert list(await alarms(cell_side)) == ["committee_older"]


@pytest.mark.parametrize(("law", "wording"), [(1, 1), (events.LAW, events.WORDING)])
async def test_committee_without_formats_route_counts_as_release_0_2_0(
    pair: Pair, law: int, wording: int
) -> None:
    cell_side, committee = pair
    m = Meeting(replace(meeting_of(cell_side).state.convened, law=law, wording=wording))
    m.gather().open().roll_call().to_items().to_vote().voted(p01="approve").to_close()
    async with without_routes(committee, FORMATS), cell_side.worker():
        await cell_side.hold(m)
        if law == 1:
            assert await until(lambda: cell_side.events("report-received"))
        else:
            assert "phiên bản 0.2.0" in await why_it_waits(cell_side)
            assert await until(lambda: cell_side.events("head-witnessed"))


async def test_committee_without_chunked_upload_counts_as_release_0_1_0(pair: Pair) -> None:
    cell_side, committee = pair
    async with without_routes(committee, FORMATS, CHUNKS):
        await send_once(cell_side.services, "formats")
        assert "(0.1.0)" in (await alarms(cell_side))["committee_older"]
    await send_once(cell_side.services, "formats")
    assert await alarms(cell_side) == {}


async def test_newer_cell_raises_alarm_until_committee_upgrades(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell_side, committee = pair
    newer = ours_but(release="9.0.0", versions={"law": events.LAW + 1, "wording": events.WORDING})
    answer = await signed_post(cell_side, committee, FORMATS, newer.model_dump_json().encode())
    assert ok(answer) == own_formats().model_dump()
    assert "Chi bộ bản Thử (9.0.0)" in (await alarms(committee))["cell_newer"]
    monkeypatch.setattr(events, "LAW", events.LAW + 1)
    assert await alarms(committee) == {}


async def test_cell_on_older_release_raises_no_alarm(pair: Pair) -> None:
    cell_side, committee = pair
    older = without_type(events.RecessBegun).model_dump_json().encode()
    ok(await signed_post(cell_side, committee, FORMATS, older))
    assert await alarms(committee) == {}


async def test_log_entry_of_unknown_type_is_countersigned(pair: Pair) -> None:
    """A countersignature cannot be added later, so it never waits for an upgrade."""
    cell_side, committee = pair
    m = meeting_of(cell_side)
    first = m.entries[0]
    unknown = replace(first, seq=2, prev=first.hash, type="of-a-later-release")
    unknown = replace(unknown, hash=statement_hash(unknown.header()))
    status = build_live_status(m.state, [header_of(first), header_of(unknown)], [], 0)
    body = status.model_dump_json().encode()
    signed = ok(await signed_post(cell_side, committee, "/api/peer/running", body))
    assert (signed["seq"], signed["head"]) == (2, unknown.hash)


def test_current_release_supports_all_formats_of_0_2_0() -> None:
    assert own_formats().lacks(RELEASE_0_2_0) == []


def test_format_not_listed_by_peer_counts_as_unsupported() -> None:
    assert own_formats().lacks(ours_but(versions={"manifest": 2})) == ["manifest 2"]
