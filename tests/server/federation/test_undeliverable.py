"""A session refuses what it could not report, and its chair is told what holds a report up."""

from unittest.mock import AsyncMock

import pytest

from server.documents.reports import bundle
from server.federation.cell import reports
from server.meeting.live.service import session_service
from server.session.law.refusal import Unlawful
from server.session.log.events import NoteAdded
from server.session.view.context import Viewer
from server.session.view.models import Delivery
from server.store.federation import restores
from tests.server.verify.every_entry import reported
from tests.support.delivery import closed
from tests.support.installations import SESSION, Installation, Pair, meeting_of
from tests.support.meeting import at_vote
from tests.support.waiting import until


async def shown_to_chair(cell_side: Installation) -> Delivery:
    now = cell_side.services.clock()
    return (await session_service(cell_side.services).view(SESSION, Viewer("p01"), now)).delivery


async def test_log_refuses_what_would_not_fit_and_stores_nothing(pair: Pair):
    cell_side, _ = pair
    m = meeting_of(cell_side).gather().open().roll_call().to_items().to_vote()
    await cell_side.hold(m)
    note = NoteAdded("n1", "i2", "p04", "a" * 50_000, "reserved")
    log = session_service(cell_side.services).log
    with pytest.raises(Unlawful, match="full_share"):
        await log.append(SESSION, "p04", "command-x", m.now, lambda *_: [note])
    assert await cell_side.events("note-added") == []


def break_typesetter(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_: object) -> bytes:
        raise RuntimeError("typst")

    monkeypatch.setattr(bundle, "render_pdf", refuse)


def shrink_package(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bundle, "MAX_OTHER_FILE_BYTES", 1000)


def await_numbers(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(restores, "session_numbers_wait", lambda *_: True)


def lose_route(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reports, "committee_for", AsyncMock(return_value=None))


@pytest.mark.parametrize(
    ("hinder", "words"),
    [
        (break_typesetter, "gặp lỗi khi lập báo cáo"),
        (shrink_package, "quá lớn"),
        (await_numbers, "vừa khôi phục"),
        (lose_route, "lên cấp ủy nào"),
    ],
)
async def test_chair_is_told_of_an_obstacle_until_it_is_gone(
    pair: Pair, monkeypatch, hinder, words
):
    cell_side, _ = pair

    async def is_told() -> bool:
        return words in (await shown_to_chair(cell_side)).error

    async def is_received() -> bool:
        delivery = await shown_to_chair(cell_side)
        return (delivery.state, delivery.error) == ("acknowledged", "")

    await cell_side.hold(closed(cell_side))
    with monkeypatch.context() as hindered:
        hinder(hindered)
        async with cell_side.worker():
            await until(is_told)
    async with cell_side.worker():
        await until(is_received)


def test_chair_is_told_when_no_worker_makes_the_report():
    m = at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    assert m.wait(29).view("p01").delivery.error == ""
    assert "lâu hơn thường lệ" in m.wait(2).view("p01").delivery.error


def test_receipt_of_a_returned_report_does_not_stand_for_its_correction():
    m = reported()
    delivery = m.view("p01").delivery
    assert (delivery.state, delivery.receipt, delivery.error) == ("drafting", None, "")
    assert "lâu hơn thường lệ" in m.wait(31).view("p01").delivery.error
