"""Reports wait at the cell, with alarms, while either side's release is too old for them."""

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from typing import Any

import pytest

from server import app
from server.base.texts import say
from server.federation.cell import formats as cell_formats
from server.federation.cell.progress import build_live_status, header_of
from server.federation.peers import api as peers_api
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused
from server.federation.protocol.formats import Formats, own_formats
from server.http.routing import Who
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
    outbox_of,
    send_once,
    signed_post,
)
from tests.support.restoring import backed_up, restored
from tests.support.waiting import until
from voting.signing import statement_hash

FORMATS = "/api/peer/formats"
# What two releases announce, apart from their law, wording and entry types.
FEATURES_0_5_0 = [
    *("passed_signatures", "set_apart", "register", "revocation", "offices", "explanation"),
    *("member_notices", "notice_files", "secret_ballot", "tree", "access_revocations", "health"),
    "monthly_summary",
]
FEATURES_0_6_0 = [*FEATURES_0_5_0, "exact_departures", "recoveries"]
REFUSAL = "upgrade_your_chibo_server"


def ours_but(**changes: Any) -> Formats:
    return own_formats().model_copy(update=changes)


def release(name: str, features: list[str]) -> Formats:
    """Has our law and entry types, so that only the release can hold a report back."""
    versions = {"law": events.LAW, "wording": events.WORDING, **dict.fromkeys(features, 1)}
    return ours_but(release=name, versions=versions)


def without_type(kind: type[events.Event]) -> Formats:
    return ours_but(release="0.6.9", entry_types=sorted(set(events.BY_TYPE) - {kind.TYPE}))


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
    codes = ("committee_older", "cell_newer", "cell_older")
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
        ours_but(release="0.6.9", versions=own_formats().versions | {"wording": 0}),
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
            assert "phiên bản 0.6.9, chưa kiểm tra được báo cáo" in await why_it_waits(cell_side)
            assert "Đảng ủy xã Thử (0.6.9)" in (await alarms(cell_side))["committee_older"]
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


def test_every_feature_that_release_0_6_0_asks_for_is_announced() -> None:
    assert own_formats().lacks(release("0.6.0", FEATURES_0_6_0)) == []


async def test_report_of_a_cell_that_is_too_old_is_refused_until_its_upgrade(pair: Pair) -> None:
    cell_side, committee = pair
    async with cell_side.worker():
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(cell_formats, "own_formats", lambda: release("0.5.0", FEATURES_0_5_0))
            await send_once(cell_side.services, "formats")
            await cell_side.hold(closed(cell_side))
            assert await why_it_waits(cell_side) == say("submission.error.refused")
            assert "Chi bộ bản Thử (0.5.0)" in (await alarms(committee))["cell_older"]
            assert await until(lambda: cell_side.events("head-witnessed"))
            read = committee.services.database.read
            assert await read(store.inbox_row, "installation1", SESSION) is None
        assert await until(lambda: cell_side.events("report-received"))
    assert await alarms(committee) == {}


async def test_cell_that_is_too_old_is_refused_at_every_route_outside_a_running_session(
    pair: Pair,
) -> None:
    cell_side, committee = pair
    announced = release("0.5.0", FEATURES_0_5_0).model_dump_json().encode()
    ok(await signed_post(cell_side, committee, FORMATS, announced))
    to = PeerAddress(committee.services.keys.installation_id, committee.url)
    served = []
    async with PeerClient(cell_side.services.keys, cell_side.services.clock) as client:
        for route in ROUTES:
            if route.who not in (Who.PEER, Who.PEER_BELOW):
                continue
            path = re.sub(r"\{\w+\}", "1", route.path)
            with pytest.raises(PeerRefused) as refused:
                await (
                    client.fetch(to, path) if route.method == "GET" else client.push(to, path, b"")
                )
            if refused.value.code != REFUSAL:
                served.append(route.path.removeprefix("/api/peer/"))
    boxes = [f"boxes/{{box}}/{step}" for step in ("ballots", "count", "election", "key", "void")]
    assert sorted(served) == [*boxes, "formats", "running"]


async def test_restored_committee_serves_a_cell_that_upgraded_after_the_backup(pair: Pair) -> None:
    cell_side, committee = pair
    announced = release("0.5.0", FEATURES_0_5_0).model_dump_json().encode()
    ok(await signed_post(cell_side, committee, FORMATS, announced))
    backup = await backed_up(committee)
    await send_once(cell_side.services, "formats")
    await restored(committee, backup)
    ok(await signed_post(*pair, "/api/peer/revocations/digests", b'{"months": {}}'))


async def test_requests_of_a_cell_that_announces_no_release_are_refused(pair: Pair) -> None:
    """Such a cell destroys ballots unless it is refused with a status other than 404."""
    cell_side, committee = pair
    to = PeerAddress(committee.services.keys.installation_id, committee.url)
    async with PeerClient(cell_side.services.keys, cell_side.services.clock) as client:
        with pytest.raises(PeerRefused) as refused:
            await client.fetch(to, "/api/peer/holdings")
    assert (refused.value.status, refused.value.code) == (409, REFUSAL)
    listing = await signed_post(*pair, "/api/peer/dispatches", b'{"cells": {}, "digest": ""}')
    assert listing.json()["code"] == REFUSAL


async def test_report_waits_for_the_upgrade_of_a_committee_that_is_too_old(pair: Pair) -> None:
    cell_side, committee = pair
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(peers_api, "own_formats", lambda: release("0.5.0", FEATURES_0_5_0))
        await send_once(cell_side.services, "formats")
        async with cell_side.worker():
            await cell_side.hold(closed(cell_side))
            assert await why_it_waits(cell_side) == say("outbox.error.too_old", release="0.6.0")
            assert "Đảng ủy xã Thử (0.5.0)" in (await alarms(cell_side))["committee_older"]
            assert await until(lambda: cell_side.events("head-witnessed"))
            read = committee.services.database.read
            assert await read(store.inbox_row, "installation1", SESSION) is None
            patch.undo()
            assert await until(lambda: cell_side.events("report-received"))
    assert await alarms(cell_side) == {}


async def test_only_formats_and_keys_are_sent_to_a_committee_that_is_too_old(pair: Pair) -> None:
    """Without our new key, it would refuse the exchange of formats even after its upgrade."""
    async with outbox_of(pair[0].services) as every_kind:
        exempt = {kind.name for kind in every_kind.kinds if kind.to_any_release}
    assert exempt == {"formats", "key_rotation"}


async def test_committee_without_the_formats_route_is_too_old(pair: Pair) -> None:
    cell_side, committee = pair
    async with without_routes(committee, FORMATS):
        await send_once(cell_side.services, "formats")
        assert "(< 0.3.0)" in (await alarms(cell_side))["committee_older"]


async def test_newer_cell_raises_alarm_until_committee_upgrades(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    cell_side, committee = pair
    newer = ours_but(release="9.0.0", versions=own_formats().versions | {"law": events.LAW + 1})
    answer = await signed_post(cell_side, committee, FORMATS, newer.model_dump_json().encode())
    assert ok(answer) == own_formats().model_dump()
    assert "Chi bộ bản Thử (9.0.0)" in (await alarms(committee))["cell_newer"]
    monkeypatch.setattr(events, "LAW", events.LAW + 1)
    assert await alarms(committee) == {}


async def test_cell_on_older_supported_release_raises_no_alarm(pair: Pair) -> None:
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


def test_format_not_listed_by_peer_counts_as_unsupported() -> None:
    assert own_formats().lacks(ours_but(versions={"manifest": 2})) == ["manifest 2"]
