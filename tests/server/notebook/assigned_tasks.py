"""A closed session that assigned tasks."""

from tests.server.meeting.convening.sessions import hold
from tests.support.convening import Cell


async def with_tasks(cell: Cell) -> str:
    """Holds a session that gives member 3 the tasks A and B; returns the session's id."""
    tasks = [("give-task", {"person": "p04", "text": x, "due": "2027-01-31"}) for x in "AB"]
    return (await hold(cell, 1, *tasks, ("petition", {"text": "Sửa cầu"}))).session
