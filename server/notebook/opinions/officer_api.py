"""HTTP handlers with which the officers assigned to a cell read and answer its members."""

from server.accounts.access.audit_log import log_cross_session_access
from server.base.errors import NotFound
from server.federation.queries import register
from server.http.call import Call
from server.notebook.opinions import exchange, models, queries
from server.notebook.opinions.tables import CommitteeOpinionRow
from server.oversight.enrolment.devices import doubted_devices
from server.store.accounts import assignments
from server.store.database import Connection


async def list_tasks(call: Call) -> models.OpinionTasks:
    """Lists the opinions that members of the officer's assigned cells sent to the committee.

    A mere grant of read access to a cell does not cover its opinions.
    """

    def read(conn: Connection) -> models.OpinionTasks:
        scope = assignments.access_scope(conn, call.account_id, call.actor.today)
        rows = queries.of_cells(conn, scope)
        cells = {(row.peer_id, row.cell_id) for row in rows}
        names = {cell: entry.name for cell in cells if (entry := register.cell(conn, *cell))}
        return models.OpinionTasks(
            opinions=[
                models.OpinionTask.from_row(
                    row, cell_name=names.get((row.peer_id, row.cell_id), "")
                )
                for row in rows
            ]
        )

    return await call.services.database.read(read)


def _find(conn: Connection, call: Call) -> CommitteeOpinionRow:
    for row in queries.at_committee(conn, id=call.path["opinion_id"]):
        member = register.member(conn, row.member_id)
        if member and (member.peer_id, member.cell_id) == _cell(call):
            return row
    raise NotFound


def _cell(call: Call) -> tuple[str, str]:
    return call.path["peer_id"], call.path["cell_id"]


async def open_opinion(call: Call) -> models.OpenedOpinion:
    """Returns an opinion and records this in the officer's access log, which no cell sees."""

    def read(conn: Connection) -> models.OpenedOpinion:
        row = _find(conn, call)
        if row.device_id is None:
            return models.OpenedOpinion.from_row(row, way="verified_contact")
        if row.device_id in doubted_devices(conn, *_cell(call)):
            return models.OpenedOpinion.from_row(row, way="doubted_device", device_doubted=True)
        return models.OpenedOpinion.from_row(row, way="device")

    opened = await call.services.database.read(read)
    await log_cross_session_access(call, "opinion", opened.id)
    return opened


async def answer(call: Call[models.OpinionAnswerBody]) -> models.OpenedOpinion:
    def write(conn: Connection) -> None:
        row = _find(conn, call)
        if exchange.record_answer(conn, call, row):
            exchange.send_link(conn, call.services, row.member_id, "answered", call.now)

    await call.services.database.write(write)
    return await open_opinion(call)
