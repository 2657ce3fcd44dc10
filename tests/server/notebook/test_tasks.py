"""Members' progress reports on their tasks, as seen by leaders and the next session."""

from datetime import timedelta
from typing import Any

import pytest

from server.base.errors import BadInput, NotFound
from server.notebook.tasks.listing import tasks_in_trouble
from tests.server.meeting.convening.sessions import TALK, hold
from tests.server.notebook.assigned_tasks import with_tasks
from tests.support import convening
from tests.support.convening import SESSION, Cell

cell = convening.cell


async def report(cell: Cell, task: str, state: str, text: str = "") -> None:
    body = {"task": task, "state": state, "text": text}
    await cell.desk("POST", "/api/cells/{cell_id}/task-reports", body, cell_id=cell.id)


async def reviewed(cell: Cell, session_id: str) -> list[Any]:
    shown = await cell.desk("GET", f"{SESSION}/task-reports", session_id=session_id)
    return [task.report and task.report.text for task in shown.tasks]


async def test_leaders_see_latest_task_report_and_overdue_tasks(cell: Cell) -> None:
    desk, first = cell.desk, await with_tasks(cell)
    assert await desk.services.database.read(tasks_in_trouble, cell.id, desk.now.date()) == []
    cell.become(3)
    await report(cell, f"{first}:t1", "ongoing", "Được 1 hộ")
    await report(cell, f"{first}:t1", "blocked", "Được 3 hộ <b>\nThiếu ống")
    await report(cell, f"{first}:t2", "done")
    desk.now += timedelta(days=29)
    cell.become(0)
    shown = await desk("GET", "/api/cells/{cell_id}/tasks", cell_id=cell.id)
    assert [(task.text, task.voted, task.overdue, task.report.text) for task in shown.tasks] == [
        ("A", False, True, "Được 3 hộ <b>\nThiếu ống"),
        ("B", False, False, ""),  # still open: only a session settles it
    ]
    assert [petition.text for petition in shown.petitions] == ["Sửa cầu"]
    lines = await desk.services.database.read(tasks_in_trouble, cell.id, desk.now.date())
    assert [line.title for line in lines] == ["1 việc đang vướng, cần giúp", "1 việc quá hạn"]


async def test_only_assignee_reports_task_progress_and_blank_text_is_refused(cell: Cell) -> None:
    task = f"{await with_tasks(cell)}:t1"
    with pytest.raises(NotFound, match="task_not_yours"):
        await report(cell, task, "done")
    cell.become(3)
    with pytest.raises(BadInput, match="task_report_empty"):
        await report(cell, task, "ongoing", " \n ")
    assert [row.report for row in (await cell.desk("GET", "/api/me/home")).tasks] == [None, None]


async def test_session_shows_progress_reports_of_tasks_under_review(cell: Cell) -> None:
    first = await with_tasks(cell)
    cell.become(3)
    await report(cell, f"{first}:t1", "ongoing", "Được 3 hộ")
    cell.become(0)
    assert await reviewed(cell, (await cell.draft()).id) == ["Được 3 hộ", None]
    assert await reviewed(cell, (await cell.draft(kind="committee", items=[TALK])).id) == []
    second = await hold(cell, 2, ("review-task", {"task": f"{first}:t2", "outcome": "done"}))
    cell.desk.now += timedelta(days=1)
    cell.become(3)
    await report(cell, f"{first}:t1", "done", "Đủ 5 hộ")
    assert await reviewed(cell, second.session) == ["Được 3 hộ", None]
    with pytest.raises(NotFound, match="task_not_yours"):
        await report(cell, f"{first}:t2", "done")
