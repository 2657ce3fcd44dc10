"""A point's task before the session, in next month's draft, and after a session of law 5."""

from dataclasses import replace
from typing import Any

from sqlalchemy import insert

from server.meeting.convening.queries import drafts as draft_store
from server.notebook.tasks.listing import tasks_in_trouble
from server.session.law.drafts import circulate
from server.session.log.resolution import DraftTask, Part, ResolutionText
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting import events as event_store
from server.store.tables.meeting import summons
from tests.server.meeting.convening.drafts import DRAFTS
from tests.support.convening import SESSION, Cell
from tests.support.desk import NOW
from tests.support.drafting import adopt, taken
from tests.support.meeting import Meeting, convened


def giving(name: str, day: int) -> str:
    return f"Giao đồng chí {name} lập danh sách trước ngày {day}/01/2027."


def body(words: str, *tasks: dict[str, Any]) -> dict[str, Any]:
    parts = [{"id": "list", "kind": "point", "text": words}]
    return {"text": {"title": "Nghị quyết", "parts": parts, "tasks": list(tasks)}}


async def test_editor_is_told_what_a_point_states(cell: Cell) -> None:
    session = (await cell.draft()).id
    member = cell.members[4]
    path = SESSION + "/draft-points"
    read = await cell.desk("POST", path, body(giving(member.name, 15)), session_id=session)
    assert read.model_dump() == {
        "points": {"list": {"person": member.id, "due": "2027-01-15", "untracked": True}}
    }


async def test_stored_copy_follows_its_point_before_and_after_the_convening(cell: Cell) -> None:
    await cell.authorise()
    session = (await cell.draft()).id
    first, second, third = cell.members[3:6]

    async def save(words: str, task: dict[str, Any]) -> DraftTask:
        saved = await cell.desk("PUT", DRAFTS, body(words, task), session_id=session)
        return saved.drafts[0].text.tasks[0]

    words = giving(first.name, 15)
    copy = {"id": "t", "person": first.id, "text": words, "due": "2027-01-15"}
    item = (await cell.desk("PUT", DRAFTS, body(words), session_id=session)).drafts[0].item_id
    stored = ResolutionText("Nghị quyết", (Part("list", "point", words),), (DraftTask(**copy),))
    await cell.desk.services.database.write(draft_store.put_texts, session, {item: stored})
    task = await save(giving(second.name, 20), copy)
    assert task == DraftTask("t", second.id, "", "2027-01-20", "list")
    await cell.desk("POST", SESSION + "/convene", session_id=session)
    task = await save(giving(third.name, 25), {"id": "t", "person": second.id, "text": ""})
    assert task == DraftTask("t", third.id, "", "2027-01-25", "list")


async def held(cell: Cell, law: int) -> str:
    """Stores a session that gave a point to another member and adopted it."""
    words = giving("Đảng viên 04", 15)
    task = DraftTask("t", "p04", words, "2027-01-15")
    text = ResolutionText("Nghị quyết", (Part("list", "point", words),), (task,))
    m = Meeting(replace(convened(), law=law))
    m.append(circulate(m.state, "p01", "i2", text), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    adopt(taken(m, "change", "list", text=giving("Đảng viên 05", 25)))
    m.give("p01", "abandon", reason="Mất điện")
    row = {"id": m.state.session, "cell_id": cell.id, "title": "Họp", "mode": "hybrid"}

    def write(conn: Connection) -> None:
        store.create_session(conn, row | {"starts_at": NOW, "created_at": NOW, "stage": "convened"})
        for person, member in zip(m.state.members, cell.members, strict=False):
            called = {"session_id": row["id"], "person": person, "member_id": member.id}
            conn.execute(
                insert(summons).values(called | {"sent_at": NOW, "reason": "", "entered_by": ""})
            )
        event_store.append(conn, row["id"], m.entries, "abandoned", NOW, NOW)

    await cell.desk.services.database.write(write)
    return m.state.session


async def test_leaders_are_told_of_an_open_task_that_contradicts_its_resolution(cell: Cell):
    session = await held(cell, law=5)
    shown = await cell.desk("GET", "/api/cells/{cell_id}/tasks", cell_id=cell.id)
    assert "không khớp với điểm 1" in shown.contradictions[f"{session}:t1"]
    alerts = await cell.desk.services.database.read(tasks_in_trouble, cell.id, NOW.date())
    assert [alert.title for alert in alerts] == ["1 việc không khớp với nghị quyết"]


async def test_next_draft_does_not_give_an_adopted_points_task_again(cell: Cell) -> None:
    session = (await cell.draft()).id
    await held(cell, law=6)
    last, _ = (await cell.desk("GET", SESSION + "/draft-sources", session_id=session)).sources
    assert (len(last.text.parts), last.text.tasks) == (1, ())
    shown = await cell.desk("GET", "/api/cells/{cell_id}/tasks", cell_id=cell.id)
    assert ([task.due for task in shown.tasks], shown.contradictions) == (["2027-01-25"], {})
