"""Convening is refused, with alternative times, when the server is fully booked."""

import asyncio
from collections.abc import Awaitable, Iterable
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from server.base.errors import Conflict
from server.config import Config
from server.meeting.convening.admission import CapacitySlot, alternative_start_times, has_capacity
from tests.support.convening import SESSION, STARTS, Cell, draft_body
from tests.support.desk import NOW
from tests.support.settings import settings

EVENING = NOW.replace(hour=12, minute=30)  # 19:30 in Vietnam
HOUR = timedelta(hours=1)


def test_only_overlapping_sessions_count_against_server_capacity() -> None:
    booked = [
        CapacitySlot.for_session(EVENING, 60),
        CapacitySlot.for_session(EVENING + 2 * HOUR, 60),
    ]
    assert not has_capacity(booked, EVENING, 60, 1)
    assert not has_capacity(booked, EVENING + HOUR, 60, 1), "would last into the next one"
    assert has_capacity(booked, EVENING + HOUR, 60, 2), "the two never run together"
    assert has_capacity(booked, EVENING - 2 * HOUR, 60, 1)
    assert has_capacity(booked, EVENING + 4 * HOUR, 60, 1)


def test_nearest_start_times_with_free_server_capacity_are_suggested() -> None:
    booked = [CapacitySlot.for_session(EVENING, 60)] * 3
    hours = alternative_start_times(booked, EVENING, 60, 3, NOW)
    assert hours == [EVENING - late * HOUR for late in (2.5, 2, 1.5)], "none at nine in the evening"
    assert (
        alternative_start_times(booked, EVENING, 60, 3, EVENING - 2 * HOUR)[0]
        == EVENING - 1.5 * HOUR
    )
    assert (
        alternative_start_times(
            [CapacitySlot(NOW - 99 * HOUR, NOW + 99 * HOUR)], EVENING, 60, 1, NOW
        )
        == []
    )


@pytest.fixture
def one_at_once(cell: Cell) -> None:
    object.__setattr__(cell.desk.services.config, "sessions_at_once", 1)


async def test_fully_booked_time_is_refused_with_alternatives(cell: Cell, one_at_once: None):
    await cell.authorise()
    first = await cell.draft()
    assert first.obstacles == [], "a session does not stand in its own way"
    await cell.desk("POST", f"{SESSION}/convene", session_id=first.id)

    second = await cell.draft(title="Sinh hoạt chuyên đề")
    (obstacle,) = second.obstacles
    assert "1 buổi họp" in obstacle
    with pytest.raises(Conflict, match="cannot_convene") as refused:
        await cell.desk("POST", f"{SESSION}/convene", session_id=second.id)
    assert obstacle in refused.value.message

    free = STARTS + timedelta(hours=1)  # 08:30 is taken; the list begins with the hour nearest
    assert "09:30 ngày 05/11/2026" in obstacle
    body = draft_body(starts_at=free.isoformat())
    assert (await cell.desk("PUT", SESSION, body, session_id=second.id)).obstacles == []
    await cell.desk("POST", f"{SESSION}/convene", session_id=second.id)

    body = {"starts_at": STARTS.isoformat(), "place": "Trực tuyến", "reason": "Bão số 12"}
    with pytest.raises(Conflict, match="cannot_reschedule"):
        await cell.desk("POST", f"{SESSION}/reschedule", body, session_id=second.id)


async def test_changing_only_session_venue_skips_server_capacity_check(cell: Cell) -> None:
    await cell.authorise()
    for _ in range(2):
        draft = await cell.draft()
        await cell.desk("POST", f"{SESSION}/convene", session_id=draft.id)
    object.__setattr__(cell.desk.services.config, "sessions_at_once", 1)  # lowered since
    body = {"starts_at": STARTS.isoformat(), "place": "Trường tiểu học", "reason": "Mất điện"}
    moved = await cell.desk("POST", f"{SESSION}/reschedule", body, session_id=draft.id)
    assert moved.place == "Trường tiểu học"


async def granted(requests: Iterable[Awaitable[Any]]) -> list[Any]:
    """Runs requests concurrently; returns the responses of those not refused for capacity."""
    answers = await asyncio.gather(*requests, return_exceptions=True)
    refused = [answer for answer in answers if isinstance(answer, BaseException)]
    assert all(isinstance(error, Conflict) and "1 buổi họp" in error.message for error in refused)
    return [answer for answer in answers if answer not in refused]


class TestOnEitherDatabase:
    @pytest.fixture
    def desk_url(self, database_url: str) -> str:
        return database_url

    async def test_last_capacity_slot_goes_to_one_concurrent_convening(
        self, cell: Cell, one_at_once: None
    ) -> None:
        await cell.authorise()
        ids = [(await cell.draft()).id for _ in range(4)]
        (first,) = await granted(cell.desk("POST", f"{SESSION}/convene", session_id=s) for s in ids)
        for other in set(ids) - {first.id}:
            shown = await cell.desk("GET", SESSION, session_id=other)
            assert (shown.stage, shown.summons) == ("draft", [])

    async def test_last_capacity_slot_goes_to_one_concurrent_reschedule(
        self, cell: Cell, one_at_once: None
    ) -> None:
        await cell.authorise()
        ids = [
            (await cell.draft(starts_at=(STARTS + n * HOUR).isoformat())).id for n in (2, 4, 6, 8)
        ]
        for session_id in ids:
            await cell.desk("POST", f"{SESSION}/convene", session_id=session_id)
        body = {"starts_at": STARTS.isoformat(), "place": "Trực tuyến", "reason": "Bão số 12"}
        moves = (cell.desk("POST", f"{SESSION}/reschedule", body, session_id=s) for s in ids)
        assert len(await granted(moves)) == 1


@pytest.mark.parametrize(("cores", "sessions"), [(1, 8), (2, 16), (3, 24), (8, 64)])
def test_default_limit_is_eight_sessions_per_core(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, cores: int, sessions: int
) -> None:
    monkeypatch.setattr("os.sched_getaffinity", lambda _pid: set(range(cores)))
    assert Config.load(settings(tmp_path)).sessions_at_once == sessions
