"""The committee countersigns each log head of a running session that extends the last."""

from datetime import UTC, datetime, timedelta

import pytest

from server.base.keys import Keyring
from server.base.probe_state import ProbeState
from server.federation.cell.countersigning import BadCountersignature
from server.federation.cell.progress import header_of
from server.federation.committee.chain_check import BadHeaders, check_hash_chain
from server.federation.protocol import statements
from server.federation.protocol.models import Countersignature
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.session.log import events
from server.store import key_values
from server.store.database import Connection
from server.store.federation import peers as store
from server.store.tables.oversight import followed, followed_header
from server.worker import Worker
from tests.support.countersigning import say, told
from tests.support.installations import Pair, meeting_of, ok
from tests.support.meeting import at_vote, meeting
from tests.support.waiting import until
from voting.signing import PrivateKey, PublicKey, statement_hash, to_base64url


async def test_cell_logs_countersignature_and_officers_see_session_in_progress(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call().to_items().item("i1")
    await cell_side.hold(m)
    async with cell_side.worker():
        event = (await until(lambda: cell_side.events("head-witnessed")))[0].event
    assert m.state.ledger.head_hash(event.seq) == event.head or event.seq > m.state.seq
    async with await cell_side.officer("administrator") as administrator:
        peers = ok(await administrator.get("/api/admin/peers"))["peers"]
    assert peers[0]["key_id"] == event.key_id
    async with await committee.officer() as officer:
        tile = ok(await officer.get("/api/officer/board"))["tiles"][0]
    assert (tile["state"], tile["item"]) == ("in_session", "1. Kết quả tháng 11")
    assert tile["base"] == 5


async def test_countersigning_catches_up_after_committee_outage(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call()
    ok(await say(cell_side, committee, told(m, 0, 5)))
    await committee.stop()
    await cell_side.hold(m.to_items())

    async def missed() -> bool:
        """Returns whether the cell has recorded the committee as unreachable."""
        return bool(await cell_side.services.database.read(key_values.get, "committee_away"))

    async def back() -> bool:
        return not await missed()

    async with cell_side.worker():
        await until(missed)
        await committee.start()
        assert await until(lambda: cell_side.events("head-witnessed"))
        await until(back)
    async with await committee.officer() as officer:
        assert ok(await officer.get("/api/officer/board"))["tiles"][0]["stage"] == "items"


async def test_diverged_log_raises_history_alarm_not_outage_alarm(pair: Pair):
    """Logs diverge when the cell restores a backup made during the session."""
    cell_side, committee = pair
    ok(await say(cell_side, committee, told(meeting_of(cell_side).gather().open().roll_call(), 0)))
    await cell_side.hold(meeting_of(cell_side).gather().wait(5).open())
    services = cell_side.services

    async def alarms() -> list[str]:
        now = services.clock()
        codes = [
            alarm.code
            for alarm in evaluate_alarms(await check_health(services, ProbeState(), now), now)
        ]
        return codes if "history_differs" in codes else []

    async with cell_side.worker():
        await until(alarms)
        assert await services.database.read(key_values.get, "committee_away") is None


async def test_late_session_status_message_does_not_erase_stored_report_number(pair: Pair):
    """A session's last status message may arrive after its report."""
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call()
    ok(await say(cell_side, committee, told(m, 0, 5)))
    peer_id = cell_side.services.keys.installation_id
    reported = {"opened": True, "number": "Số 01-BC/CB"}
    values = {"peer_id": peer_id, "session_id": "s1", "status": reported}
    await committee.services.database.write(store.put_followed, values)
    ok(await say(cell_side, committee, told(m, 5)))
    row = await committee.services.database.read(store.followed_row, peer_id, "s1")
    assert row is not None
    assert row.seq == m.state.seq
    assert row.status["number"] == "Số 01-BC/CB"


async def test_log_headers_lost_by_committee_are_resent(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call()
    await cell_side.hold(m)
    async with cell_side.worker() as worker:
        await until(lambda: cell_side.events("head-witnessed"))
        await committee.services.database.write(forget)
        refused = await say(cell_side, committee, told(m, 5))
        assert (refused.status_code, refused.json()["code"]) == (409, "headers_missing")
        assert refused.json()["params"]["seq"] == 0
        worker.log_heads.followers["s1"].due_at = None
        worker.scheduler.wake("witness")

        async def all_known() -> bool:
            row = await committee.services.database.read(store.followed_row, "installation1", "s1")
            return row is not None and row.seq >= m.state.seq

        assert await until(all_known)


def forget(conn: Connection) -> None:
    """Deletes the committee's records of running sessions, as a restore would."""
    conn.execute(followed_header.delete())
    conn.execute(followed.delete())


async def test_forked_log_head_is_not_countersigned(pair: Pair):
    cell_side, committee = pair
    first = meeting_of(cell_side).gather().open()
    other = meeting_of(cell_side).gather("p02", "p03").open()
    answer = ok(await say(cell_side, committee, told(first, 0)))
    assert answer["seq"] == first.state.seq
    for body in (told(other, 0), told(other, first.state.seq - 3)):
        refused = await say(cell_side, committee, body)
        assert (refused.status_code, refused.json()["code"]) == (409, "history_differs")
    shorter = told(first, 0, 4)
    assert ok(await say(cell_side, committee, shorter))["seq"] == 4
    extended = told(first.roll_call(), answer["seq"])
    assert ok(await say(cell_side, committee, extended))["seq"] == first.state.seq


async def test_countersignature_covers_session_sequence_head_and_time(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather()
    answer = ok(await say(cell_side, committee, told(m, 0)))
    key = committee.services.keys.seal.public
    assert answer["key_id"] == key.key_id
    at = datetime.fromisoformat(answer["received_at"]).astimezone(UTC)
    statement = {
        "purpose": "countersignature",
        "session": "s1",
        "seq": m.state.seq,
        "head": m.state.head,
        "received_at": at.strftime("%Y-%m-%dT%H:%M:%S.") + f"{at.microsecond // 1000:03d}Z",
    }
    assert PublicKey.from_spki(key.spki).verify(statement, answer["signature"])


async def test_invalid_countersignature_is_not_logged(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather()
    await cell_side.hold(m)
    object.__setattr__(committee.services.keys, "seal", PrivateKey.generate())
    worker = Worker(cell_side.services, lambda: 0.0)
    with pytest.raises(BadCountersignature):
        await worker.log_heads.send("s1")
    keys = committee.services.keys
    object.__setattr__(keys, "seal", Keyring.open(committee.config.keys_dir).seal)
    answer = Countersignature(**ok(await say(cell_side, committee, told(m, 0))))
    elsewhere = statements.countersignature("s1", answer.seq, "0" * 64, answer.received_at)

    async def forged(*_: object) -> Countersignature:
        return answer.model_copy(update={"signature": keys.seal.sign(elsewhere)})

    worker.client.post_model = forged  # type: ignore[method-assign]
    with pytest.raises(BadCountersignature):
        await worker.log_heads.send("s1")
    assert await cell_side.events("head-witnessed") == []
    await worker.client.close()
    await worker.app.close()


def test_hash_chain_check_reports_first_broken_entry(simple_headers: list[dict]):
    check_hash_chain("s1", simple_headers)
    check_hash_chain("s1", simple_headers[3:])
    for change in ({"actor": "p09"}, {"hash": "0" * 64}, {"seq": 9}, {"more": 1}, {"prev": "x"}):
        wrong = [dict(header) for header in simple_headers]
        wrong[4] |= change
        with pytest.raises(BadHeaders) as caught:
            check_hash_chain("s1", wrong)
        assert caught.value.seq == 5
    relinked = [dict(header) for header in simple_headers]
    relinked[4]["actor"] = "p09"
    del relinked[4]["hash"]
    relinked[4]["hash"] = statement_hash(relinked[4])
    with pytest.raises(BadHeaders) as caught:
        check_hash_chain("s1", relinked)
    assert caught.value.seq == 6
    with pytest.raises(BadHeaders):
        check_hash_chain("s2", simple_headers)


@pytest.fixture
def simple_headers() -> list[dict]:
    return [header_of(entry) for entry in meeting().gather().entries]


def test_live_status_sent_to_committee_has_vote_counts_but_no_member_names():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    body = told(m, 0)
    text = body.model_dump_json()
    assert "Đảng viên" not in text
    assert body.results == [
        {
            "title": "Thông qua Nghị quyết tháng 12",
            "arithmetic": m.state.motions["m1"].result.sentence_vi,
            "passed": True,
        }
    ]
    assert (body.seq, body.head) == (m.state.seq, m.state.head)


async def test_log_with_1500_device_keys_is_countersigned_in_two_to_four_messages(pair: Pair):
    cell_side, committee = pair
    m = meeting_of(cell_side).gather()
    spki, label = to_base64url(PrivateKey.generate().public.spki), "Điện thoại " + "ơ" * 69
    m.append(
        [
            events.DeviceCertified("p02", f"{n:016x}", spki, label, "factor", None)
            for n in range(1500)
        ],
        "p02",
    )
    at, messages = 0, 0
    while at < m.state.seq:
        at = ok(await say(cell_side, committee, told(m, at)))["seq"]
        messages += 1
    assert 2 <= messages <= 4


async def test_cell_cannot_hide_opened_session_from_officers_with_later_status(pair: Pair):
    """A cell might try this to hide a failed vote that it never reports."""
    cell_side, committee = pair
    m = at_vote().voted(p01="disapprove", p02="disapprove", p03="disapprove")
    body = told(m, 0)
    ok(await say(cell_side, committee, body))
    last = told(m, m.state.seq - 1)
    for change in (
        {"stage": "abandoned", "opened_at": None, "results": []},
        {"starts_at": body.starts_at + timedelta(days=300)},
    ):
        ok(await say(cell_side, committee, last.model_copy(update=change)))
        async with await committee.officer() as officer:
            [tile] = ok(await officer.get("/api/officer/board"))["tiles"]
        assert tile["state"] in ("in_session", "late")
        assert datetime.fromisoformat(tile["starts_at"]) == body.starts_at


async def test_recording_end_is_sent_to_committee_immediately(pair: Pair, monkeypatch):
    monkeypatch.setattr("server.federation.cell.countersigning.SEND_INTERVAL", timedelta(hours=1))
    cell_side, committee = pair
    m = meeting_of(cell_side).gather().open().roll_call().to_items().to_vote()
    sums = {"manifest_seq": 1, "tracks": 1, "segments": 1, "bytes": 1}
    point = events.Checkpointed(
        hash="0" * 64, key_id="key", manifest_head="0" * 64, nonce="", **sums
    )
    m.append([point], events.RECORDER)
    await cell_side.hold(m.voted(p01="approve").to_close())
    end = {"head": "ab" * 32, "segments": 1, "duration_ms": 1000, "bytes": 10}

    async def recorded():
        rows = await committee.services.database.read(lambda c: c.execute(followed.select()).all())
        return rows[0].status.get("recorded")

    async with cell_side.worker():
        await until(lambda: cell_side.events("head-witnessed"))
        session, now = cell_side.services.session, datetime.now(UTC)
        await session.append_system_event(m.state.session, events.RecordingFinished.TYPE, end, now)
        assert (await until(recorded))["head"] == end["head"]
