"""Background job that renders the files of a committee's notices, and destroys unused files."""

import hashlib
from contextlib import suppress
from datetime import timedelta
from functools import partial

from server.base.errors import BadInput, TooLarge
from server.documents.papers.page_images import render_attachment
from server.jobs.scheduler import Job
from server.meeting.convening.attachments import delete_blobs, store_files
from server.meeting.convening.previews import Paper
from server.notebook.notices import queries
from server.notebook.notices.files import UNSENT_LIFETIME
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.federation.dispatch_envelopes import enclosure_blob
from server.store.tables.papers import NoticeFileRow

MARGIN = timedelta(hours=1)  # so that no upload is destroyed while a request sends it


async def update_files(services: CoreServices) -> None:
    database = services.database
    expired = services.clock() - UNSENT_LIFETIME - MARGIN
    for file_id in await database.read(queries.unused_files, expired):
        await database.write(queries.unlist_file, file_id)
        await delete_blobs(services, file_id)
        await database.write(queries.delete_file, file_id)
    for file in await database.read(queries.unrendered_files):
        with suppress(BlobMissing):
            await _render(services, file)


async def _render(services: CoreServices, file: NoticeFileRow) -> None:
    """Renders an enclosure. A lost or damaged one waits, and the fixity check reports it."""
    pdf = await services.blobs.get(enclosure_blob(file.sha256))
    if hashlib.sha256(pdf).hexdigest() != file.sha256:
        return
    try:
        values = await store_files(services, file.id, Paper("", *await render_attachment([pdf])))
    except BadInput, TooLarge:
        values = {"unreadable": True}
    await services.database.write(queries.change_file, file.id, values)


def jobs(services: CoreServices) -> list[Job]:
    return [Job("notice_files", partial(update_files, services), ["notice_enclosure"], 3600)]
