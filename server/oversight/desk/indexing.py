"""Worker job that indexes the statistics and search passages of every ended session.

It also backfills older sessions.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

import structlog

from server.base.errors import Unavailable
from server.base.search_terms import Passage
from server.base.threads import in_thread_pool
from server.base.user_text import one_line
from server.documents.issuing.kinds import SessionHistory
from server.documents.issuing.queries import issuing
from server.documents.issuing.search_passages import index_issued
from server.documents.issuing.session_documents import load_session_documents
from server.documents.issuing.signature_status import (
    RequiredDocuments,
    required_documents,
    update_signature_summary,
)
from server.documents.reports import queries as reports
from server.documents.reports.bundle import LOG, PackageUnusable, ReportPackage, unpack_report
from server.documents.search import queries as search_index
from server.documents.search.log_passages import passages_of
from server.federation.committee.index_seals import seal_index
from server.oversight.desk import queries
from server.oversight.desk.figures import compute_figures
from server.oversight.desk.queries import UnsummarisedSession
from server.session.log.chain import Entry
from server.session.log.received import iter_log_entries
from server.session.minutes.facts import fold_ended_entries
from server.store.blobs import BlobMissing
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers, verdicts
from server.store.meeting import events

INDEX_VERSION = 9  # increase when the computation changes, to reindex every session
BATCH_SIZE = 20  # sessions per run, so that other jobs are not starved
RETRY_DELAY = timedelta(minutes=10)  # until a report whose file was unavailable is retried
RECEIPT_PRIORITY = timedelta(seconds=10)  # after a session's end
log = structlog.get_logger()


@dataclass(frozen=True, slots=True)
class IndexEntry:
    figures: Any = None
    passages: list[Passage] = field(default_factory=list)
    petitions: dict[str, str] = field(default_factory=dict)
    owed: RequiredDocuments | None = None
    history: SessionHistory | None = None


class Indexer:
    def __init__(self, services: CoreServices) -> None:
        self.services = services
        self._after = 0  # receipts up to that one were processed
        self._since = services.clock()
        self._summonses_indexed = False

    async def run(self) -> datetime | None:
        """Indexes a batch of sessions and returns `now` while more may be left.

        Pauses while a chair waits for a report's receipt, so as not to compete for the CPU.
        """
        now = self.services.clock()
        awaited = await self.services.database.read(reports.unreported, now - RECEIPT_PRIORITY)
        return now if awaited or await self.index() else None

    async def index(self) -> bool:
        """Indexes a batch of sessions. Returns whether it found any."""
        database = self.services.database
        if not self._summonses_indexed:
            self._summonses_indexed = True  # first: one odd log must not stop the job for good
            await self._index_summonses()
        own = await database.read(queries.own_sessions_without_summary, INDEX_VERSION, BATCH_SIZE)
        for row in own:
            entries = await database.read(events.entries_after, row.session_id, 0)
            entry = await in_thread_pool(_build_index_entry, row.session_id, entries)
            await database.write(store_index_entry, row, entry)
        if self.services.clock() - self._since > RETRY_DELAY:
            self._after = 0
            self._since = self.services.clock()
        last = await database.read(peers.next_number) - 1
        rows = await database.read(
            queries.reports_without_summary, INDEX_VERSION, self._after, BATCH_SIZE
        )
        for row in rows:
            self._after = row.version
            try:
                package = await in_thread_pool(
                    unpack_report, await self.services.blobs.get(row.blob)
                )
            except BlobMissing, PackageUnusable, Unavailable:
                log.warning("report_not_indexed", session=row.session_id)
                continue
            entry = await in_thread_pool(index_report, row.session_id, package)
            await database.write(self._store_and_seal, row, entry, package)
        if not rows:
            self._after = last
        return bool(own or rows)

    def _store_and_seal(
        self, conn: Connection, row: UnsummarisedSession, entry: IndexEntry, package: ReportPackage
    ) -> None:
        passages = store_index_entry(conn, row, entry)
        seal_index(conn, self.services.keys, row.peer_id, package, entry.figures, passages)

    async def _index_summonses(self) -> None:
        """Reindexes the summonses of unopened sessions, as older releases indexed differently."""
        database = self.services.database
        for session_id in await database.read(issuing.unopened_with_documents):
            history = (await load_session_documents(self.services, session_id)).history
            await database.write(index_issued, issuing.OURS, session_id, history)


def store_index_entry(
    conn: Connection, row: UnsummarisedSession, entry: IndexEntry
) -> list[Passage]:
    """Returns all passages that it stored, including those of the session's documents."""
    session_id = row.session_id
    queries.put(conn, row, INDEX_VERSION, entry.figures)
    if row.peer_id and entry.figures and (earlier_ids := entry.figures["sittings"]):
        # The verdicts on all sittings of the session say how it was continued.
        verdicts.mark_stale(conn, row.peer_id, earlier_ids[0])
        for other in queries.sittings_near(conn, row.peer_id, session_id):
            if earlier_ids[0] in (other.earlier_sittings or ()):
                verdicts.mark_stale(conn, row.peer_id, other.session_id)
    queries.put_petitions(conn, session_id, entry.petitions if row.peer_id else {})
    search_index.put(conn, session_id, entry.passages)
    document_passages = index_issued(conn, row.peer_id, session_id, entry.history)
    if row.peer_id and entry.owed:
        issuing.put_owed(conn, session_id, entry.owed.versions, entry.owed.due)
        update_signature_summary(conn, row.peer_id, session_id)
    return [*entry.passages, *document_passages]


def index_report(session_id: str, package: ReportPackage) -> IndexEntry:
    return _build_index_entry(session_id, iter_log_entries(package.files.get(LOG, b"")))


def _build_index_entry(session_id: str, entries: Iterable[Entry]) -> IndexEntry:
    try:
        entries = tuple(entries)
        logged = [entry.logged() for entry in entries]
        folded = fold_ended_entries(session_id, entries)
        state = folded.whole
        history = SessionHistory(folded.whole, folded.ended, folded.read)
        texts = {one_line(row.id)[:40]: one_line(row.text) for row in state.work.petitions.values()}
        figures = compute_figures(state).model_dump(mode="json")
        owed = required_documents(history)
        return IndexEntry(figures, passages_of(state, logged), texts, owed, history)
    except Exception as error:  # another server wrote it; oversight shows it as unreadable
        log.warning("log_not_indexed", session=session_id, reason=type(error).__name__)
        return IndexEntry()
