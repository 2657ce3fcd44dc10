"""Uploads of the files that a cell's notice will carry. Nobody reads one before it is sent."""

from datetime import timedelta

from starlette.requests import Request

from server.accounts.messages.queries import notices
from server.base.errors import BadInput, Conflict
from server.base.user_text import distinct_name
from server.http.call import Call
from server.meeting.convening import attachments, previews
from server.notebook.notices import models, queries
from server.store.database import Connection
from server.store.tables.papers import NoticeFileRow

UNSENT_LIFETIME = timedelta(days=1)
MAX_UNSENT = 3 * models.MAX_FILES  # of one leader


async def upload_file(call: Call) -> models.NoticeFile:
    assert isinstance(call.request, Request)
    services = call.services
    file_id = call.services.new_id()
    async with attachments.parse_upload(call.request) as upload:
        if upload.contents:
            raise Conflict("notice_file_personal")
        if len(await services.database.read(_unsent, call)) >= MAX_UNSENT:
            raise Conflict("notice_files_unsent", most=MAX_UNSENT)
        try:
            name, stored = await attachments.store_upload(call, upload, file_id)
            row = NoticeFileRow(
                file_id, name, **stored, uploaded_at=call.now, unsent_by=call.principal.member_id
            )
            await services.database.write(notices.add_file, row)
        except Exception:
            await attachments.delete_blobs(services, file_id)
            raise
    if upload.preview:
        await previews.destroy_confirmed(call, upload.preview)
    return models.NoticeFile.from_row(row)


def chosen_names(conn: Connection, call: Call[models.NoticeBody]) -> dict[str, str]:
    """Returns distinct names for a notice's files, by id. Raises BadInput for an unknown one."""
    unsent = _unsent(conn, call)
    names = dict[str, str]()
    for file_id in dict.fromkeys(call.body.files):
        if file_id not in unsent:
            raise BadInput("notice_file_gone")
        names[file_id] = distinct_name(
            unsent[file_id].name, [*names.values()], attachments.MAX_NAME
        )
    return names


def _unsent(conn: Connection, call: Call) -> dict[str, NoticeFileRow]:
    return queries.unsent_files(conn, call.member_id, call.now - UNSENT_LIFETIME)
