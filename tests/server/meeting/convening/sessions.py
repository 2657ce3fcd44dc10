"""Convenes and holds sessions of each kind."""

from datetime import timedelta
from typing import Any

from server.session.log.state import State
from tests.support.convening import SESSION, STARTS, Cell

TALK = {"kind": "discussion", "title": "Nhiệm vụ tháng tới", "minutes": 30}
SECRET = {**TALK, "title": "Phương án phòng thủ", "contents": ["state_secret"]}


async def hold(cell: Cell, month: int, *acts: tuple[str, dict[str, Any]], **more: Any) -> State:
    """Convenes a session and runs it to its close, with member p07 absent."""
    hour = STARTS.replace(year=2027, month=month, day=3)
    state: State = await convened(cell, starts_at=hour.isoformat(), **more)
    cell.desk.now = hour
    return await run_to_close(cell, state, *acts)


async def run_to_close(cell: Cell, state: State, *acts: tuple[str, dict[str, Any]]) -> State:
    async def give(command: str, **body: Any) -> State:
        body["command_id"] = cell.desk.services.new_id()
        await cell.desk("POST", f"{SESSION}/commands/{command}", body, session_id=state.session)
        return await cell.desk.services.session.state(state.session)

    await give("open")
    await give("name-secretary", person="p02")
    await give("start-roll-call")
    for person in list(state.members)[:6]:
        await give("mark-in-room", person=person)
    for command, body in (("finish-roll-call", {}), ("approve-agenda", {}), *acts):
        await give(command, **body)
    cell.desk.now += timedelta(minutes=3)  # nobody is absent from a session that ends at once
    await give("postpone-item", item=next(iter(state.items)), reason="Hết giờ")
    await give("conclude", text="")
    await give("agree-minutes", minutes_hash=(await give("read-minutes")).minutes_hash)
    return await give("close")


async def convened(cell: Cell, **more: Any) -> Any:
    draft = await cell.draft(**{"mode": "in_room", "items": [TALK], **more})
    await cell.desk("POST", f"{SESSION}/convene", session_id=draft.id)
    return await cell.desk.services.session.state(draft.id)
