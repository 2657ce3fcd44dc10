"""Ballots of elections and of questions are destroyed only when two people agree."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from typing import Any

import pytest

from server.archive import committee_holds
from server.archive.ballot_periods import ballot_retention, considerations
from server.archive.jobs import destroy_old_ballots
from server.http.language import COOKIE
from server.secret_ballots.queries import ballots
from server.secret_ballots.tables import box_ballot
from tests.server.archive.disposals import do
from tests.server.archive.paths import CHECKS
from tests.server.federation import replicated
from tests.server.federation.destroying import (
    approve_destruction,
    approved,
    created,
    destroy_due,
    ended_days_ago,
    files,
)
from tests.server.recordings.retention.destruction import accepted, ruled
from tests.support.installations import SESSION, Installation, Pair, ok, send_once
from tests.support.replication import settle
from tests.support.retention import peer_client
from tests.support.snapshots import from_snapshot
from voting.rules import rules_at
from voting.translatable import translate

HELD_AT = datetime(2027, 3, 1, 3, tzinfo=UTC)
RULES = rules_at(date(2028, 6, 1))


async def shown_disposal(site: Installation, language: str) -> dict[str, Any]:
    keeper, base = await replicated.reader_of(site)
    async with keeper:
        keeper.cookies.set(COOKIE, language)
        archive = ok(await keeper.get(f"{base}/archive"))
    return next(one for one in archive["disposals"] if one["kind"] == "ballots")


async def run_expiry_after(site: Installation, days: int) -> None:
    later = datetime.now(UTC) + timedelta(days=days)
    async with peer_client(site) as client:
        await destroy_old_ballots(replace(site.services, clock=lambda: later), client)


@pytest.mark.parametrize(
    ("form", "confirmed", "until"),
    [
        ("election", {}, date(2028, 3, 1)),
        ("election", {"archive.election_ballots_years": 10}, date(2037, 12, 31)),
        ("election", {"archive.discipline_ballots_years": 5}, date(2028, 3, 1)),
        ("question", {"archive.discipline_ballots_years": 5}, date(2032, 12, 31)),
        ("", {"archive.discipline_ballots_years": 5}, date(2032, 12, 31)),
        (
            "question",
            {"archive.discipline_ballots_years": 1, "archive.ballots_months": 36},
            date(2030, 3, 1),
        ),
    ],
)
def test_only_a_confirmed_period_binds(form: str, confirmed: dict[str, Any], until: date):
    rules = RULES.adjusted(confirmed, "7-QĐ/ĐU")
    assert ballot_retention(rules, [form], HELD_AT, HELD_AT).until == until


@pytest.mark.parametrize(
    ("form", "period"),
    [
        ("election", "10-year period for election ballots, to the end of 2037"),
        ("question", "5-year period for ballots on discipline and confidence, to the end of 2032"),
    ],
)
def test_approver_is_told_both_sides(form: str, period: str):
    keep, destroy = (translate(text, "en") for text in considerations(RULES, [form], HELD_AT))
    assert f"24-HD/VPTW appears to set a {period}" in keep
    assert "less secret" in destroy


async def test_only_classification_ballots_expire_on_either_side(pair: Pair):
    await from_snapshot(pair, created, "ballots")
    for site in pair:
        write = site.services.database.write
        for form in ("classes", "question", ""):
            await write(ballots.add, SESSION, f"box-{form}", f"of-{form}", "x", datetime.now(UTC))
            await write(ballots.keep_counted, f"box-{form}", [f"of-{form}"], form)
        before = set(await files(site, "ballots"))
        assert len(before) == 7
        await run_expiry_after(site, 20 * 366)
        assert set(await files(site, "ballots")) == before - {"of-classes"}


@pytest.mark.parametrize("side", [0, 1], ids=["cell", "committee"])
async def test_destruction_needs_the_period_no_hold_and_a_second_person(pair: Pair, side: int):
    await from_snapshot(pair, created, "ballots")
    await accepted(pair)
    site = pair[side]
    keeper, base = await replicated.reader_of(site)
    async with keeper, await site.officer("administrator") as administrator:
        assert await do(keeper.request, base, "ask", "ballots") == "disposal_not_due"
        await ended_days_ago(pair, 400)
        assert await do(keeper.request, base, "hold", "papers") == "held"
        assert await do(keeper.request, base, "ask", "ballots") == "disposal_held"
        too_short = {"act": "release", "kind": "papers", "reason": "Xong"}
        assert "ít nhất 5 ký tự" in (await keeper.post(f"{base}/disposal", json=too_short)).text
        await do(keeper.request, base, "release", "papers")
        assert await do(keeper.request, base, "ask", "ballots") == "asked"
        assert await do(keeper.request, base, "approve", "ballots") == "destruction_by_two"
        await destroy_due(pair)
        assert len(await files(site, "ballots")) == 4

        (shown,) = ok(await administrator.get(CHECKS))["disposals"]
        assert "24-HD/VPTW định thời hạn lưu phiếu bầu cử là 10 năm" in shown["sentences"][0]
        assert "gắn với tên người bỏ phiếu" in shown["sentences"][1]
        approval = {"act": "approve", "kind": "ballots"}
        ok(await administrator.post(f"{CHECKS}/{SESSION}", json=approval))
        await destroy_due(pair)
        await settle(pair[0])
        archive = ok(await keeper.get(f"{base}/archive"))
    (record,) = await site.services.database.read(ballots.destructions, SESSION)
    assert not record.automatic
    assert await pair[1 - side].services.database.read(ballots.destructions, SESSION) == []
    assert archive["retention"][-1]["kind"] == "ballots"
    assert [(one["kind"], one["state"]) for one in archive["disposals"]] == [
        ("ballots", "destroyed")
    ]
    assert await files(site, "ballots") == []
    assert len(await files(pair[1 - side], "ballots")) == 4


async def test_committees_hold_stops_a_cells_approved_destruction(pair: Pair):
    await from_snapshot(pair, approved, "cell-ballots")
    officer, base = await replicated.reader_of(pair[1])
    async with officer:
        assert await do(officer.request, base, "hold", "ballots") == "held"
    await destroy_due(pair)
    assert len(await files(pair[0], "ballots")) == 4


@pytest.mark.parametrize(
    ("rule", "value", "ballots_left"),
    [
        ("archive.election_ballots_years", "100", 4),
        ("archive.ballots_months", "24", 4),
        ("archive.discipline_ballots_years", "100", 0),
    ],
)
async def test_cell_keeps_ballots_for_the_period_of_a_ruling_that_was_not_sent_down(
    pair: Pair, rule: str, value: str, ballots_left: int
):
    cell, committee = pair
    await from_snapshot(pair, created, "ballots")
    await ruled(committee, value, rule)
    await approve_destruction(pair, cell, "ballots")
    await destroy_due(pair)
    assert len(await files(cell, "ballots")) == ballots_left
    if ballots_left:
        shown = await shown_disposal(cell, "en")
        assert "approve" not in shown["acts"]
        assert "withdraw" not in shown["acts"]
        assert "the upper committee's rules keep these ballots until" in shown["sentences"][-1]
        assert "has not confirmed" not in " ".join(shown["sentences"])


async def test_cell_keeps_ballots_until_its_committee_can_state_its_periods(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
):
    cell = pair[0]
    await from_snapshot(pair, approved, "cell-ballots")
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(committee_holds, "BALLOTS_OF", "an_unknown_parameter")
        await destroy_due(pair)
    assert len(await files(cell, "ballots")) == 4
    assert "Ask its administrator to upgrade" in (await shown_disposal(cell, "en"))["sentences"][-1]
    await destroy_due(pair)
    assert await files(cell, "ballots") == []


async def test_cell_returns_old_ballots_that_an_earlier_committee_destroyed(pair: Pair):
    cell, committee = pair
    await from_snapshot(pair, created, "ballots")
    long_ago = box_ballot.update().values(received_at=datetime.now(UTC) - timedelta(days=3000))
    await cell.services.database.write(lambda conn: conn.execute(long_ago))
    await committee.services.database.write(ballots.drop_session, SESSION)
    await send_once(cell.services, "lost_ballots")
    assert len(await files(committee, "ballots")) == 4
    assert await committee.services.database.read(ballots.kept_forms, SESSION) == {"election"}


async def test_session_without_such_ballots_offers_no_decision(pair: Pair):
    await replicated.report(pair)
    await settle(pair[0])
    keeper, base = await replicated.reader_of(pair[0])
    async with keeper:
        assert ok(await keeper.get(f"{base}/archive"))["disposals"] == []
        assert await do(keeper.request, base, "ask", "ballots") == "disposal_without_ballots"


@pytest.mark.parametrize("is_ruled", [False, True])
async def test_record_of_a_destruction_names_its_basis_people_and_reason(
    pair: Pair, is_ruled: bool
):
    cell = pair[0]
    if is_ruled:
        await from_snapshot(pair, created, "ballots")
        await ruled(cell, "13", "archive.ballots_months")
        await approve_destruction(pair, cell, "ballots")
    else:
        await from_snapshot(pair, approved, "cell-ballots")
    await destroy_due(pair)
    done, asked, approval, _ = (await shown_disposal(cell, "en"))["sentences"]
    vietnamese = (await shown_disposal(cell, "vi"))["sentences"][0]
    assert done.startswith("Destroyed on ")
    if is_ruled:
        assert "12-QĐ/ĐU" in done
        assert "12-QĐ/ĐU" in vietnamese
    else:
        assert done.endswith(", after the default retention period had ended.")
        assert vietnamese.endswith(", sau khi hết thời hạn lưu mặc định.")
    assert asked.startswith("deputy requested destruction on ")
    assert asked.endswith("Reason: Hết thời hạn.")
    assert " approved on " in approval


async def test_request_that_a_later_ruling_blocks_shows_the_ballots_as_kept(pair: Pair):
    cell = pair[0]
    await from_snapshot(pair, created, "ballots")
    await accepted(pair)
    await ended_days_ago(pair, 400)
    keeper, base = await replicated.reader_of(cell)
    async with keeper:
        assert await do(keeper.request, base, "ask", "ballots") == "asked"
    await ruled(cell, "100", "archive.election_ballots_years")
    shown = await shown_disposal(cell, "en")
    assert shown["state"] == "kept"
    assert shown["sentences"][0].startswith("Kept under ")
    assert "12-QĐ/ĐU" in shown["sentences"][0]
    assert "withdraw" in shown["acts"]
