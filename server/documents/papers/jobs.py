"""Background job that extracts and indexes papers' text, using OCR for scanned pages."""

from datetime import datetime

import structlog

from server.base.confined.runner import NoIsolation
from server.base.errors import NotFound
from server.documents.papers import queries
from server.documents.papers.extraction import read_pdf
from server.documents.papers.ocr import find_tesseract, recognise
from server.documents.papers.stored_text import (
    current_text,
    index_text,
    keep_text,
    paper_file,
    paper_text,
)
from server.documents.reports import queries as reports
from server.jobs.scheduler import Job
from server.store.core import CoreServices

INDEXED_PER_RUN = 50
log = structlog.get_logger()


class PaperTextJob:
    """Extracts attachments' text one step per run, newest first, while no session runs."""

    def __init__(self, services: CoreServices) -> None:
        self._services = services
        self._recognised: dict[str, dict[int, tuple[int, str]]] = {}  # by attachment and page
        self._missing: set[str] = set()  # their file is gone, which the fixity check reports

    async def run(self) -> datetime | None:
        read = self._services.database.read
        if await read(reports.running):
            return None
        more_to_index = await self._index_stored()
        waiting = await read(queries.without_text, find_tesseract() is not None)
        self._recognised = {
            paper: self._recognised[paper] for paper in waiting if paper in self._recognised
        }
        document_id = next((paper for paper in waiting if paper not in self._missing), None)
        if document_id is None:
            return self._services.clock() if more_to_index else None
        try:
            await self._step(document_id)
        except NotFound:
            self._missing.add(document_id)
        return self._services.clock()

    async def _index_stored(self) -> bool:
        """Indexes texts that came with an upload, a copy or an upgrade. True if more remain."""
        services = self._services
        unindexed = await services.database.read(queries.without_passages)
        waiting = [paper for paper in unindexed if paper not in self._missing]
        for paper in waiting[:INDEXED_PER_RUN]:
            try:
                await index_text(services, paper, await paper_text(services, paper))
            except NotFound:
                self._missing.add(paper)
        return len(waiting) > INDEXED_PER_RUN

    async def _step(self, document_id: str) -> None:
        services = self._services
        text = await current_text(services, document_id)
        if not text.pending:
            return
        pdf = await paper_file(services, document_id)
        done = self._recognised.setdefault(document_id, {})
        if left := [page for page in text.unread if page not in done]:
            try:
                done[left[0]] = await recognise(services.config.data_dir, pdf, left[0])
            except NoIsolation as error:
                log.warning("ocr_without_isolation", reason=str(error))
                left = []
        if len(left) <= 1:
            whole = await read_pdf(pdf, recognised=done)
            best = whole if whole.blocks else text.model_copy(update={"pending": False})
            await keep_text(services, document_id, best)


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job(
            "paper_texts",
            PaperTextJob(services).run,
            ["document", "notice_file", "session"],
            300,
            1,
        )
    ]
