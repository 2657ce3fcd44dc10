"""Rescheduling or cancelling a convened session, and withdrawing its attachments."""

import json
from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

import pytest

from server.base.errors import BadInput, Conflict, NotFound, Refused
from server.store.accounts import accounts
from server.store.meeting import convening as store
from server.store.tables.federation import outbox
from tests.server.meeting.convening.changes import LATER, cancel, held, log_of, move, told
from tests.support.convening import SESSION, STARTS, Cell
from tests.support.desk import NOW

__all__ = ["held"]

PAPER = SESSION + "/documents/{document_id}"
Make = Callable[..., bytes]


async def to_committee(cell: Cell) -> list[dict[str, Any]]:
    def queued(conn: Any) -> list[str]:
        return list(conn.execute(outbox.select().with_only_columns(outbox.c.body)).scalars())

    return [json.loads(body) for body in await cell.desk.services.database.read(queued)]


async def test_rescheduling_resends_summons_and_resets_replies(cell: Cell, held: str) -> None:
    cell.desk.now = NOW + timedelta(hours=5)
    shown = await move(cell, held)
    assert (shown.starts_at, shown.place, shown.stage) == (LATER, "Trực tuyến", "convened")
    [moved] = shown.rescheduled
    assert (moved.starts_at, moved.reason) == (STARTS, "Bão số 12")
    assert moved.by == cell.members[0].name
    assert {(s.reply, s.seen_at, s.sent_at) for s in shown.summons} == {
        ("none", None, cell.desk.now)
    }
    for n in range(1, 7):
        [text] = await told(cell, n)
        assert "Bão số 12" in text
        assert "12/11/2026" in text
    assert await told(cell, 0) == []  # the actor gets no notice
    assert await log_of(cell, held) == ["convened", "rescheduled"]
    state = await cell.desk.services.session.state(held)
    assert (state.starts_at, state.place) == (LATER, "Trực tuyến")
    first, second = await to_committee(cell)
    assert (first["seq"], second["seq"], second["stage"]) == (1, 2, "convened")
    assert datetime.fromisoformat(second["starts_at"]) == LATER
    cell.become(3)
    [listed] = (await cell.desk("GET", "/api/sessions")).sessions
    assert (listed.starts_at, listed.place) == (LATER, "Trực tuyến")


async def test_rescheduling_to_same_time_and_place_notifies_nobody(cell: Cell, held: str) -> None:
    place = (await cell.desk("GET", SESSION, session_id=held)).place
    assert (await move(cell, held, STARTS, place=place)).rescheduled == []
    assert await told(cell, 3) == []


async def test_reason_in_notice_gets_no_doubled_punctuation(cell: Cell, held: str) -> None:
    await move(cell, held, reason="Bão số 12.")
    [text] = await told(cell, 3)
    assert "Lý do: Bão số 12. Mời đồng chí trả lời lại là có dự hay không." in text
    await cancel(cell, held, "Cầu trôi mất rồi!")
    [text] = await told(cell, 3)
    assert text.endswith("Lý do: Cầu trôi mất rồi!")


async def test_newer_schedule_notice_replaces_unread_one(cell: Cell, held: str) -> None:
    await move(cell, held)
    [text] = await told(cell, 3)
    assert "12/11/2026" in text
    again = LATER + timedelta(days=1)
    await move(cell, held, again)
    for n in range(1, 7):
        [text] = await told(cell, n)
        assert "13/11/2026" in text
    await cancel(cell, held)
    [text] = await told(cell, 3)
    assert "không họp nữa" in text


async def test_schedule_notice_does_not_replace_unrelated_notices(cell: Cell, held: str, pdf: Make):
    paper = await cell.upload(held, pdf(1))
    body = {"reason": "Nhầm tệp"}
    await cell.desk("POST", PAPER + "/withdraw", body, session_id=held, document_id=paper.id)
    other = await cell.draft(title="Sinh hoạt chuyên đề")
    await cell.desk("POST", SESSION + "/convene", session_id=other.id)
    await move(cell, held)
    await move(cell, str(other.id))
    assert len(await told(cell, 3)) == 3


@pytest.mark.parametrize(
    ("to", "more", "code"),
    [
        (NOW - timedelta(hours=1), {}, "rescheduled_to_the_past"),
        (LATER, {"reason": " "}, "bad_reason"),
        (LATER, {"place": ""}, "bad_place"),
        (datetime(2027, 2, 1, 12, tzinfo=STARTS.tzinfo), {}, "cannot_reschedule"),
    ],
)
async def test_reschedule_needs_reason_place_and_future_authorised_date(
    cell: Cell, held: str, to: datetime, more: dict[str, Any], code: str
) -> None:
    with pytest.raises(Refused) as refusal:
        await move(cell, held, to, **more)
    assert refusal.value.code == code
    if code == "cannot_reschedule":  # the authorisation ends with the year
        assert "01/02/2027" in refusal.value.message
    assert await log_of(cell, held) == ["convened"]
    assert await told(cell, 3) == []


async def test_moving_session_to_within_one_day_of_attachment_upload_is_refused(
    cell: Cell, held: str, pdf: Make
) -> None:
    await cell.upload(held, pdf(1))
    with pytest.raises(Conflict) as refusal:
        await move(cell, held, NOW + timedelta(hours=20))
    assert "Dự thảo nghị quyết" in refusal.value.message


async def test_roster_change_blocks_rescheduling_but_not_cancelling(cell: Cell, held: str) -> None:
    await cell.change(4, suspended=True)
    name = cell.members[4].name
    shown = await cell.desk("GET", SESSION, session_id=held)
    assert shown.roster_changed == [name]
    with pytest.raises(Conflict) as refusal:
        await move(cell, held)
    assert name in refusal.value.message
    assert (await cancel(cell, held)).cancelled


async def test_member_list_names_convened_sessions_whose_summons_lacks_new_member(
    cell: Cell, held: str, member: Make
) -> None:
    members = "/api/cells/{cell_id}/members"
    assert (await cell.desk("GET", members, cell_id=cell.id)).sessions_touched == []
    added = await cell.desk("POST", members, member(9), cell_id=cell.id)
    [touched] = (await cell.desk("GET", members, cell_id=cell.id)).sessions_touched
    assert (touched.id, touched.names) == (held, [added.name])
    await cancel(cell, held)
    assert (await cell.desk("GET", members, cell_id=cell.id)).sessions_touched == []


async def test_rescheduled_session_gets_rules_of_new_date(cell: Cell, held: str) -> None:
    session = cell.desk.services.session
    old = (await session.state(held)).rules.version
    ruling = {
        "settings": [{"key": "floor.seconds", "value": "600"}],
        "effective_from": (LATER - timedelta(days=1)).date().isoformat(),
        "issuer": "Đảng ủy xã Mường Tha",
        "number": "12-QĐ/ĐU",
        "date": "2026-11-02",
    }
    await cell.desk("POST", "/api/admin/rulings", ruling)
    assert (await session.state(held)).rules.version == old
    await told(cell, 3)
    shown = await move(cell, held)
    state = await session.state(held)
    assert state.rules.version not in ("", old)
    assert state.rules.number("floor.seconds") == 600
    assert shown.rescheduled[-1].rule_version == state.rules.version
    [text] = await told(cell, 3)
    assert f"áp dụng bộ quy định mới, bản {state.rules.version}" in text
    assert state.eligibility.eligible
    await move(cell, held, LATER + timedelta(days=1))
    again = await session.state(held)
    assert (again.rules, again.moves[-1].rule_version) == (state.rules, "")
    [text] = await told(cell, 3)
    assert "bộ quy định" not in text
    assert await log_of(cell, held) == ["convened", "rescheduled", "rescheduled"]


async def test_reschedule_is_refused_if_new_rules_forbid_agenda(
    cell: Cell, ruled: Callable[..., None], held: str
) -> None:
    ruled(
        decision__resolution__contents=("discipline",), decision__ordinary__contents=("discipline",)
    )
    with pytest.raises(Conflict) as refusal:
        await move(cell, held)
    assert refusal.value.code == "cannot_reschedule"
    assert "Mục 2" in refusal.value.message
    assert await log_of(cell, held) == ["convened"]


async def test_open_waiting_room_blocks_rescheduling_but_not_cancelling(cell: Cell, held: str):
    session = cell.desk.services.session
    cell.desk.now = STARTS - timedelta(minutes=20)
    await session.log.append(
        held, "system", None, cell.desk.now, lambda state, _: system_presence(state, cell.desk.now)
    )
    with pytest.raises(Refused) as refusal:
        await move(cell, held)
    assert refusal.value.code == "gathered_already"
    assert (await cancel(cell, held)).stage == "abandoned"


def system_presence(state: Any, now: datetime) -> Any:
    from server.session.law.system import presence_events

    return presence_events(state, frozenset({"p03"}), now)


async def test_cancelling_ends_session_and_notifies_members_of_reason(cell: Cell, held: str):
    shown = await cancel(cell, held)
    assert (shown.stage, shown.cancelled, shown.end_reason) == ("abandoned", True, "Bão số 12")
    [text] = await told(cell, 6)
    assert "không họp nữa" in text
    assert "Bão số 12" in text
    assert (await to_committee(cell))[-1]["stage"] == "abandoned"
    assert await log_of(cell, held) == ["convened", "abandoned"]
    for again in (cancel(cell, held), move(cell, held)):
        with pytest.raises(Refused) as refusal:
            await again
        assert refusal.value.code == "ended"
    cell.become(3)
    [listed] = (await cell.desk("GET", "/api/sessions")).sessions
    assert listed.cancelled
    with pytest.raises(Conflict):
        await cell.desk("POST", SESSION + "/reply", {"coming": True}, session_id=held)


async def test_draft_session_cannot_be_rescheduled_or_cancelled(cell: Cell) -> None:
    draft = await cell.draft()
    for act in (move(cell, draft.id), cancel(cell, draft.id)):
        with pytest.raises(Conflict) as refusal:
            await act
        assert refusal.value.code == "not_convened"


async def test_adjournment_sends_members_reason_and_new_date_and_tells_committee(
    cell: Cell, held: str
) -> None:
    body = {"command_id": "a-command-1", "reason": "Mất điện", "until": LATER.isoformat()}
    await cell.desk("POST", SESSION + "/commands/adjourn", body, session_id=held)
    [text] = await told(cell, 5)
    assert "Mất điện" in text
    assert "12/11/2026" in text
    assert (await to_committee(cell))[-1]["stage"] == "adjourned"


async def test_withdrawn_attachment_is_deleted_but_stays_in_log(cell: Cell, held: str, pdf: Make):
    uploaded = await cell.upload(held, pdf(2))
    ids = {"session_id": held, "document_id": uploaded.id}
    with pytest.raises(BadInput):
        await cell.desk("POST", PAPER + "/withdraw", {"reason": ""}, **ids)
    shown = await cell.desk("POST", PAPER + "/withdraw", {"reason": "Nhầm bản"}, **ids)
    assert shown.documents == []
    [gone] = shown.withdrawn
    assert (gone.sha256, gone.reason, gone.replaced_by) == (uploaded.sha256, "Nhầm bản", None)
    assert not list(cell.desk.services.blobs.files.names())  # type: ignore[attr-defined]
    [text] = await told(cell, 4)
    assert "thu hồi" in text
    assert uploaded.name in text
    cell.become(4)
    for path in (PAPER + "/file", PAPER + "/pages/{page}"):
        with pytest.raises(NotFound):
            await cell.desk("GET", path, **ids, page="1")
    [trace] = (await cell.desk("GET", SESSION, session_id=held)).withdrawn
    assert trace == gone
    assert await log_of(cell, held) == ["convened", "document-added", "document-withdrawn"]
    cell.become(0)
    with pytest.raises(NotFound):
        await cell.desk("POST", PAPER + "/withdraw", {"reason": "Nhầm bản"}, **ids)


async def test_late_attachment_replacement_needs_reasons_for_change_and_lateness(
    cell: Cell, held: str, pdf: Make
) -> None:
    old = await cell.upload(held, pdf(1))
    cell.desk.now = STARTS - timedelta(hours=3)
    replacing = {"replaces": old.id, "reason": "Sai số liệu"}
    for fields, code in (
        ({"replaces": old.id}, "bad_reason"),
        (replacing, "late_reason_needed"),
        ({**replacing, "replaces": "khong-co", "late_reason": "Mới có"}, "not_found"),
    ):
        with pytest.raises(Refused) as refusal:
            await cell.upload(held, pdf(3), **fields)
        assert refusal.value.code == code
    new = await cell.upload(held, pdf(3), **replacing, late_reason="Số liệu vừa có")
    shown = await cell.desk("GET", SESSION, session_id=held)
    assert [(d.id, d.late_reason) for d in shown.documents] == [(new.id, "Số liệu vừa có")]
    [gone] = shown.withdrawn
    assert (gone.id, gone.replaced_by, gone.reason) == (old.id, new.id, "Sai số liệu")
    names = set(cell.desk.services.blobs.files.names())  # type: ignore[attr-defined]
    assert names
    assert all(new.id in name for name in names)
    [text] = await told(cell, 2)
    assert "thay bằng bản khác" in text
    state = await cell.desk.services.session.state(held)
    assert [d.id for d in state.documents] == [new.id]
    assert (await log_of(cell, held))[-2:] == ["document-added", "document-withdrawn"]


async def test_opened_session_refuses_reschedule_cancel_and_attachment_withdrawal(
    cell: Cell, held: str, pdf: Make
) -> None:
    """The stage is read from the log, not from the session row's copy of it."""
    uploaded = await cell.upload(held, pdf(1))
    session = cell.desk.services.session
    cell.desk.now = STARTS

    def opened(_state: Any, _now: datetime) -> Any:
        from server.session.log import events as e

        return [e.WaitingOpened(), e.Opened("", 0, "", "")]

    await session.log.append(held, "p01", None, STARTS, opened)
    for act in (
        move(cell, held),
        cancel(cell, held),
        cell.desk(
            "POST",
            PAPER + "/withdraw",
            {"reason": "Nhầm bản"},
            session_id=held,
            document_id=uploaded.id,
        ),
    ):
        with pytest.raises(Refused) as refusal:
            await act
        assert refusal.value.code == "opened_already"


async def test_reschedule_rolls_back_if_notices_fail(
    cell: Cell, held: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    def broken(*_: object, **__: object) -> None:
        raise OSError("disk full")

    monkeypatch.setattr(accounts, "notify", broken)
    with pytest.raises(OSError, match="disk full"):
        await move(cell, held)
    monkeypatch.undo()
    assert await log_of(cell, held) == ["convened"]
    rows = await cell.desk.services.database.read(store.summonses, held)
    assert {row.reply for row in rows} == {"none", "coming"}
