"""Background job that checks stored papers, and extracts and indexes their text, with OCR."""

from datetime import datetime

import structlog

from server.base.confined.runner import NoIsolation
from server.base.errors import NotFound
from server.documents.papers import queries
from server.documents.papers.extraction import read_pdf
from server.documents.papers.ocr import find_tesseract, recognise
from server.documents.papers.stored_pdf import check_file, published_pdf
from server.documents.papers.stored_text import current_text, keep_text, paper_text
from server.documents.papers.text_blobs import index_text
from server.documents.reports import queries as reports
from server.jobs.scheduler import Job
from server.store.core import CoreServices

INDEXED_PER_RUN = 50
MIN_SECONDS_BETWEEN_RUNS = 1
MAX_SECONDS_BETWEEN_RUNS = 300
log = structlog.get_logger()


class PaperTextJob:
    """Extracts attachments' text one step per run, newest first, while no session runs."""

    def __init__(self, services: CoreServices) -> None:
        self._services = services
        # The results of `recognise`, by paper id and page number. Each is a pair of the
        # degrees by which the page was turned for reading, and Tesseract's output as TSV.
        self._ocr_results: dict[str, dict[int, tuple[int, str]]] = {}
        # Papers whose file is gone are skipped here; the fixity check reports them.
        self._missing_ids: set[str] = set()
        self._skipped_checks: set[str] = set()

    async def run(self) -> datetime | None:
        read = self._services.database.read
        if await read(reports.running):
            return None
        more_to_check = await self._check_next()
        more_to_index = await self._index_stored()
        waiting_ids = await read(queries.without_text, find_tesseract() is not None)
        self._ocr_results = {
            paper_id: self._ocr_results[paper_id]
            for paper_id in waiting_ids
            if paper_id in self._ocr_results
        }
        paper_id = next(
            (paper_id for paper_id in waiting_ids if paper_id not in self._missing_ids), None
        )
        if paper_id is None:
            return self._services.clock() if more_to_check or more_to_index else None
        try:
            await self._step(paper_id)
        except NotFound:
            self._missing_ids.add(paper_id)
        return self._services.clock()

    async def _check_next(self) -> bool:
        """Checks one stored file for unseen content. True if more remain."""
        read = self._services.database.read
        paper_id = await read(queries.next_unchecked, self._skipped_checks)
        if paper_id is None:
            return False
        self._ocr_results.pop(paper_id, None)
        try:
            await check_file(self._services, paper_id)
        except NotFound:
            self._skipped_checks.add(paper_id)
        return await read(queries.next_unchecked, self._skipped_checks) is not None

    async def _index_stored(self) -> bool:
        """Indexes texts that came with an upload, a copy or an upgrade. True if more remain."""
        services = self._services
        unindexed_ids = await services.database.read(queries.without_passages)
        waiting_ids = [paper_id for paper_id in unindexed_ids if paper_id not in self._missing_ids]
        for paper_id in waiting_ids[:INDEXED_PER_RUN]:
            try:
                await index_text(services, paper_id, await paper_text(services, paper_id))
            except NotFound:
                self._missing_ids.add(paper_id)
        return len(waiting_ids) > INDEXED_PER_RUN

    async def _step(self, paper_id: str) -> None:
        """Runs OCR on one more page of a paper, and stores the whole text after the last page."""
        services = self._services
        text = await current_text(services, paper_id)
        if not text.pending:
            return
        pdf = await published_pdf(services, paper_id)
        ocr_by_page = self._ocr_results.setdefault(paper_id, {})
        unread_pages = [page for page in text.unread if page not in ocr_by_page]
        has_given_up = False
        if unread_pages:
            page = unread_pages.pop(0)
            try:
                ocr_by_page[page] = await recognise(services.config.data_dir, pdf, page)
            except NoIsolation as error:
                log.warning("ocr_without_isolation", reason=str(error))
                has_given_up = True
        if has_given_up or not unread_pages:
            new_text = await read_pdf(pdf, recognised=ocr_by_page)
            final_text = new_text if new_text.blocks else text.model_copy(update={"pending": False})
            await keep_text(services, paper_id, final_text)


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job(
            "paper_texts",
            PaperTextJob(services).run,
            woken_by=["document", "notice_file", "session"],
            max_interval=MAX_SECONDS_BETWEEN_RUNS,
            min_interval=MIN_SECONDS_BETWEEN_RUNS,
        )
    ]
