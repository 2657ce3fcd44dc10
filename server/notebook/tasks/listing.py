"""Lists a cell's tasks, each with its assignee's latest progress report."""

from datetime import date, datetime

from server.base.texts import say
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.contradicting_tasks import open_contradictions
from server.meeting.followup.open_tasks import given_tasks
from server.notebook.attention import Attention
from server.notebook.tasks import queries
from server.notebook.tasks.models import TaskReport, TaskShown
from server.store.database import Connection


def cell_tasks(
    conn: Connection, cell_id: str, today: date, until: datetime | None = None
) -> list[TaskShown]:
    """Lists a cell's open and closed tasks by date, ignoring progress reported after `until`."""
    reports = queries.latest(conn, cell_id, until)
    shown = []
    for task in given_tasks(conn, cell_id):
        report = reports.get(task.line.id)
        unfinished = task.outcome == "open" and not (report and report.state == "done")
        shown.append(
            TaskShown.from_row(
                task.line,
                cell_id=cell_id,
                voted=task.voted,
                outcome=task.outcome,
                overdue=unfinished and task.line.due < today.isoformat(),
                report=report and TaskReport.from_row(report),
            )
        )
    return shown


def own_open_tasks(conn: Connection, account_id: str, today: date) -> list[TaskShown]:
    """Lists the account's open tasks in every cell of which it is currently a member."""
    return [
        task
        for member_id, cell_id in followup_queries.memberships(conn, account_id).items()
        for task in cell_tasks(conn, cell_id, today)
        if task.member_id == member_id and task.outcome == "open"
    ]


def tasks_in_trouble(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    """Returns a checklist alert each for blocked, overdue and contradicting tasks."""
    contradictions = open_contradictions(conn, cell_id)
    tasks = [task for task in cell_tasks(conn, cell_id, today) if task.outcome == "open"]
    groups = {
        "blocked": [task for task in tasks if task.report and task.report.state == "blocked"],
        "overdue": [task for task in tasks if task.overdue],
        "contradicting": [task for task in tasks if task.id in contradictions],
    }
    return [
        Attention(
            say(f"tasks.{problem}", n=len(group)),
            say("tasks.first", name=group[0].name, text=group[0].text),
            "/cong-viec",
        )
        for problem, group in groups.items()
        if group
    ]
