"""Routes for members' tasks."""

from server.http.routing import Route, Who
from server.notebook.tasks import api

ROUTES = [
    Route("GET", "/api/me/tasks", Who.SIGNED_IN, api.list_my_tasks),
    Route("POST", "/api/cells/{cell_id}/task-reports", Who.CELL_MEMBER, api.report_progress),
    Route("GET", "/api/cells/{cell_id}/tasks", Who.CELL_LEADER, api.list_cell_tasks),
    Route("GET", "/api/sessions/{session_id}/task-reports", Who.PARTICIPANT, api.list_reviewed_tasks),
]  # fmt: skip
