"""HTTP handlers for tasks: a member's own, a cell's, and those that a session reviews."""

from server.base.errors import BadInput, NotFound
from server.base.model import Done
from server.documents.issuing.open_signatures import open_signatures
from server.http.call import Call
from server.meeting.followup.contradicting_tasks import open_contradictions
from server.meeting.followup.open_tasks import list_petitions, open_tasks, tasks_for
from server.notebook.tasks import queries
from server.notebook.tasks.listing import cell_tasks, own_open_tasks
from server.notebook.tasks.models import CellTasks, MyTasks, ReviewedTasks, TaskReportBody
from server.store.accounts import people, permissions
from server.store.database import Connection
from server.store.meeting import convening


async def list_my_tasks(call: Call) -> MyTasks:
    account_id = call.account_id
    database = call.services.database
    tasks = await database.read(own_open_tasks, account_id, call.actor.today)
    signatures = []
    for member_id in await database.read(permissions.former_signers, account_id):
        signatures += await open_signatures(call.services, member_id, signable=True)
    return MyTasks(tasks=tasks, signatures=signatures)


async def report_progress(call: Call[TaskReportBody]) -> Done:
    body = call.body
    member_id = call.member_id
    if not body.text and body.state != "done":
        raise BadInput("task_report_empty")

    def write(conn: Connection) -> None:
        lines = (task.line for task in open_tasks(conn, call.path["cell_id"]))
        if not any((line.id, line.member_id) == (body.task, member_id) for line in lines):
            raise NotFound("task_not_yours")
        report = queries.StoredReport(member_id, body.task, body.state, body.text, call.now)
        queries.add(conn, report)

    await call.services.database.write(write)
    return Done()


async def list_cell_tasks(call: Call) -> CellTasks:
    cell_id = call.path["cell_id"]

    def read(conn: Connection) -> CellTasks:
        tasks = [
            task for task in cell_tasks(conn, cell_id, call.actor.today) if task.outcome == "open"
        ]
        current = {member.id for member in people.current_members(conn, cell_id)}
        return CellTasks(
            tasks=tasks,
            orphaned=[task.id for task in tasks if task.member_id not in current],
            contradictions=open_contradictions(conn, cell_id),
            petitions=[petition for _, petition in reversed(list_petitions(conn, cell_id))],
        )

    return await call.services.database.read(read)


async def list_reviewed_tasks(call: Call) -> ReviewedTasks:
    """Lists the tasks that a session reviews, with the progress reports made before it ended."""
    session_id = call.path["session_id"]
    database = call.services.database
    session = await database.read(convening.session_by_id, session_id)
    if session is None:
        raise NotFound
    if session.stage == "draft":
        lines = await database.read(tasks_for, session, session.participants)
    else:
        lines = (await call.services.session.state(session_id)).convened.tasks
    ids = {line.id for line in lines}
    tasks = await database.read(cell_tasks, session.cell_id, call.actor.today, session.closed_at)
    return ReviewedTasks(tasks=[task for task in tasks if task.id in ids])
