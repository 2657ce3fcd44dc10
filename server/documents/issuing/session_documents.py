"""Loads a session's issued documents at the cell: log, drafts, versions and people."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from server.base.errors import NotFound
from server.base.threads import in_thread_pool
from server.documents.issuing.drafting import source_log_head
from server.documents.issuing.kinds import (
    DISPOSABLE_DOCUMENTS,
    IN_SEALED_REPORT,
    SessionHistory,
    exceeds_authority,
    fold_history,
    issuable_names,
    needs_cell_leader,
    recorded_title,
    signers_of,
)
from server.documents.issuing.queries import issuing
from server.documents.issuing.queries.issuing import RosterSigner
from server.documents.issuing.record import Impediment, Record
from server.documents.issuing.tables import IssuedDraftRow
from server.documents.reports import queries as reports
from server.documents.signatures.messages import Signer
from server.store.accounts import accounts
from server.store.archive import disposals
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox
from server.store.meeting import events
from server.store.tables.documents import IssuedDocumentRow

MAX_CACHED_SESSIONS = 8
# Folded logs by the seq and hash of their last entry, so that not every request replays the log.
_history_cache: dict[tuple[int, str], SessionHistory] = {}


@dataclass(frozen=True, slots=True)
class DocumentVersion:
    record: Record
    row: IssuedDocumentRow | None  # None for an unsigned document of the sealed report
    blobs: Mapping[str, str]  # blob names by file format
    error: str = ""  # why the outbox has not sent it

    @classmethod
    def from_row(cls, row: IssuedDocumentRow, error: str = "") -> DocumentVersion:
        record = Record.from_signed_json(row.sealed)
        blobs = {form: record.blob_name(form) for form in ("pdf", "html", "docx")}
        return cls(record, row, blobs, error)


@dataclass(frozen=True, slots=True)
class SessionDocuments:
    """The drafts and versions of a session's documents, and the people who may sign them."""

    history: SessionHistory
    drafts: Mapping[str, IssuedDraftRow]
    # The versions of each issued or issuable document, oldest first.
    versions: Mapping[str, list[DocumentVersion]]
    # Account ids by pseudonym, including those of former members who may still sign.
    accounts: Mapping[str, str]
    leaders: frozenset[str]  # pseudonyms of those who lead the cell today
    impediments: Mapping[str, Impediment]  # by pseudonym
    former: frozenset[str]  # pseudonyms of those who have left the cell

    @property
    def able_leaders(self) -> frozenset[str]:
        return self.leaders - self.impediments.keys()

    def impediment(self, name: str, person: str) -> Impediment | None:
        """Returns the reason why the person's signature may be reassigned, or None."""
        out_of_office = needs_cell_leader(self.history, name) and person not in self.leaders
        return self.impediments.get(person) or ("out_of_office" if out_of_office else None)

    def impeded_signer(self, record: Record) -> tuple[Signer, Impediment] | None:
        for signer in record.unsigned:
            if reason := self.impediment(record.name, signer.person):
                return signer, reason
        return None

    def may_sign(self, name: str, person: str) -> bool:
        in_office = person in self.leaders or not needs_cell_leader(self.history, name)
        return in_office and person in self.accounts

    def waiting_for(self, person: str) -> list[str]:
        """The documents whose newest version lacks that person's signature."""
        return [
            name
            for name, versions in self.versions.items()
            if versions and any(signer.person == person for signer in versions[-1].record.unsigned)
        ]

    def signable_by(self, person: str) -> list[str]:
        return [name for name in self.waiting_for(person) if self.may_sign(name, person)]

    @property
    def awaits_sealed_report(self) -> bool:
        return any(self.versions.get(name) == [] for name in IN_SEALED_REPORT)

    def may_be_written(self, name: str) -> bool:
        is_offered = name in self.versions and name in _offered_names(self.history)
        return is_offered and name not in IN_SEALED_REPORT and not self.awaits_sealed_report

    def person(self, account_id: str | None) -> str:
        """Returns the account's pseudonym in this session, or "" if it is not in `accounts`."""
        return next(
            (person for person, account in self.accounts.items() if account == account_id), ""
        )

    def version(self, name: str, number: str) -> DocumentVersion:
        for version in self.versions.get(name, ()):
            if str(version.record.version) == number:
                return version
        raise NotFound


def due_at(history: SessionHistory) -> datetime | None:
    days = timedelta(days=history.state.rules.number("report.deadline_days"))
    return history.facts.ended_at + days if history.facts else None


async def load_session_documents(services: CoreServices, session_id: str) -> SessionDocuments:
    """Loads a session's drafts, versions and signers. Raises NotFound if never convened."""
    read = services.database.read
    head = await read(events.head, session_id)
    if head is None or head[0] == 0:
        raise NotFound
    if (history := _history_cache.get(head)) is None:
        entries = await read(events.entries_after, session_id, 0)
        history = await in_thread_pool(fold_history, entries)
        _history_cache[history.state.seq, history.state.head] = history
        for old_head in list(_history_cache)[:-MAX_CACHED_SESSIONS]:
            del _history_cache[old_head]
    return await read(_read_session_documents, history)


def _offered_names(history: SessionHistory) -> list[str]:
    return [name for name in issuable_names(history) if not exceeds_authority(history, name)]


def _read_session_documents(conn: Connection, history: SessionHistory) -> SessionDocuments:
    session_id = history.state.session
    versions = _read_versions(conn, history)
    roster = issuing.roster_of(conn, session_id)
    people = {row.person: row.account_id for row in roster if row.account_id and row.may_sign}
    former = frozenset(row.person for row in roster if row.left_reason)
    impediments = {row.person: reason for row in roster if (reason := _impediment(row))}
    leader_accounts = accounts.leaders_of(conn, history.state.convened.cell_id)
    leaders = frozenset(person for person, account in people.items() if account in leader_accounts)
    drafts = issuing.drafts(conn, session_id)
    return SessionDocuments(
        history=history,
        drafts=drafts,
        versions=versions,
        accounts=people,
        leaders=leaders - former,
        impediments=impediments,
        former=former,
    )


def _read_versions(conn: Connection, history: SessionHistory) -> dict[str, list[DocumentVersion]]:
    """Returns each document's stored versions, and any unsigned one in the sealed report."""
    session_id = history.state.session
    destroyed_names = (
        DISPOSABLE_DOCUMENTS if disposals.destroyed(conn, session_id, "documents") else ()
    )
    versions: dict[str, list[DocumentVersion]] = {
        name: [] for name in _offered_names(history) if name not in destroyed_names
    }
    errors = outbox.errors(conn, issuing.OUTBOX_KIND, session_id)
    for row in issuing.versions(conn, issuing.OURS, session_id):
        version = DocumentVersion.from_row(row, errors.get(row.sha256, ""))
        if version.record.next_signer and exceeds_authority(history, row.name):
            continue  # left unsigned before release 0.5.0; the archive dossier still has it
        versions.setdefault(row.name, []).append(version)
    for name in versions.keys() & IN_SEALED_REPORT:
        stored_numbers = {version.record.version for version in versions[name]}
        reported_version = _sealed_version(conn, history, name)
        if reported_version and reported_version.record.version not in stored_numbers:
            versions[name].append(reported_version)
    return versions


def _impediment(signer: RosterSigner) -> Impediment | None:
    return signer.left_reason or ("barred" if signer.barred else None)


def _sealed_version(conn: Connection, history: SessionHistory, name: str) -> DocumentVersion | None:
    """Returns the unsigned minutes, report or addendum from the session's report package.

    Returns None until the package is rendered and sealed.
    """
    state = history.state
    pdf, page = (reports.file_row(conn, state.session, name, form) for form in ("pdf", "html"))
    if pdf is None or page is None or not (state.report_sealed or state.corrections):
        return None
    version = 1
    issued_at = history.ended.ended_at
    seq, head = source_log_head(history)
    if name == "addendum":
        correction = state.corrections[-1]
        if state.report_sealed in ("", None, correction.corrects):
            return None
        version = correction.version
        issued_at = correction.at
        seq = correction.seq
        head = correction.head
    record = Record(
        session=state.session,
        name=name,
        version=version,
        title=recorded_title(history, name),
        number=dict(state.numbers).get(name),
        issued_at=issued_at,
        seq=seq,
        head=head,
        texts={},
        reason="",
        signers=signers_of(history, name, ()),
        unsigned_size=pdf.size,
        unsigned_sha256=pdf.sha256,
        sha256=pdf.sha256,
    )
    return DocumentVersion(record, None, {"pdf": pdf.blob, "html": page.blob})
