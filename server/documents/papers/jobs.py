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
        self._ocr_results: dict[str, dict[int, tuple[int, str]]] = {}  # by attachment and page
        # Papers whose file is gone are skipped here; the fixity check reports them.
        self._missing_papers: set[str] = set()

    async def run(self) -> datetime | None:
        read = self._services.database.read
        if await read(reports.running):
            return None
        more_to_index = await self._index_stored()
        waiting_papers = await read(queries.without_text, find_tesseract() is not None)
        self._ocr_results = {
            paper: self._ocr_results[paper]
            for paper in waiting_papers
            if paper in self._ocr_results
        }
        document_id = next(
            (paper for paper in waiting_papers if paper not in self._missing_papers), None
        )
        if document_id is None:
            return self._services.clock() if more_to_index else None
        try:
            await self._step(document_id)
        except NotFound:
            self._missing_papers.add(document_id)
        return self._services.clock()

    async def _index_stored(self) -> bool:
        """Indexes texts that came with an upload, a copy or an upgrade. True if more remain."""
        services = self._services
        unindexed_papers = await services.database.read(queries.without_passages)
        waiting_papers = [paper for paper in unindexed_papers if paper not in self._missing_papers]
        for paper in waiting_papers[:INDEXED_PER_RUN]:
            try:
                await index_text(services, paper, await paper_text(services, paper))
            except NotFound:
                self._missing_papers.add(paper)
        return len(waiting_papers) > INDEXED_PER_RUN

    async def _step(self, document_id: str) -> None:
        """Runs OCR on one more page of a paper, and stores the whole text after the last page."""
        services = self._services
        text = await current_text(services, document_id)
        if not text.pending:
            return
        pdf = await paper_file(services, document_id)
        ocr_by_page = self._ocr_results.setdefault(document_id, {})
        if remaining_pages := [page for page in text.unread if page not in ocr_by_page]:
            try:
                ocr_by_page[remaining_pages[0]] = await recognise(
                    services.config.data_dir, pdf, remaining_pages[0]
                )
            except NoIsolation as error:
                log.warning("ocr_without_isolation", reason=str(error))
                remaining_pages = []
        if len(remaining_pages) <= 1:
            new_text = await read_pdf(pdf, recognised=ocr_by_page)
            final_text = new_text if new_text.blocks else text.model_copy(update={"pending": False})
            await keep_text(services, document_id, final_text)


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
