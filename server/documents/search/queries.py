"""The full-text search index: FTS5 on SQLite, a text search vector on PostgreSQL."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import (
    Connection,
    and_,
    delete,
    exists,
    func,
    insert,
    literal,
    select,
    text,
    union_all,
)

from server.base.access_scope import AccessScope
from server.base.search_terms import Passage, Phrase, index_terms
from server.documents.search.tables import PassageRow, passage
from server.store.accounts.scopes import scope_filter
from server.store.rows import fetch_all, one_of
from server.store.tables.meeting import session, summons
from server.store.tables.oversight import summary
from server.store.tables.papers import PaperPassageRow, paper_passage
from server.store.tables.people import cell, member

# The most characters of a passage that are indexed. A PostgreSQL search vector holds a megabyte.
LONGEST = 20_000
# A document's passage counts as quoting a passage of the log if it contains this many of that
# passage's first characters.
QUOTED = 20
# On PostgreSQL, if a user may search at most this many sessions, their passages are scanned
# without the full-text index. The index would first find a common word in the whole province,
# and only then select the user's few sessions.
MAX_SCANNED_SESSIONS = 3000
_PEER = func.coalesce(summary.c.peer_id, "")
_CELL = func.coalesce(summary.c.cell_id, session.c.cell_id)


@dataclass(frozen=True, slots=True)
class SearchScope:
    """The sessions that one user may search."""

    sight: AccessScope | None  # which reported sessions an officer may see
    leads: set[str]  # local cells that the user leads; all their sessions are searched
    summoned: set[str]  # local sessions whose passages open to the whole cell are searched
    shut_out: set[str]  # local sessions that are excluded in either case


def put(conn: Connection, session_id: str, passages: Iterable[Passage]) -> None:
    """Replaces the search index's passages from a session's log."""
    _replace(conn, session_id, passages, passage.c.kind != "document")


def put_documents(
    conn: Connection, session_id: str, passages: Iterable[Passage], title: str | None = None
) -> None:
    """Replaces the indexed passages of a session's documents, or only of those with `title`."""
    title_conditions = [passage.c.name == title] if title else []
    _replace(conn, session_id, passages, passage.c.kind == "document", *title_conditions)


def erase_deleted_words(conn: Connection) -> None:
    """Rewrites SQLite's index, which would otherwise keep the words of deleted passages."""
    if conn.dialect.name == "sqlite":
        conn.execute(text("INSERT INTO passage_words(passage_words) VALUES ('optimize')"))


def _replace(
    conn: Connection, session_id: str, passages: Iterable[Passage], *conditions: Any
) -> None:
    key = {"session_id": session_id}
    conn.execute(delete(passage).filter_by(**key).where(*conditions))
    if rows := [key | row_of(entry) for entry in passages]:
        conn.execute(insert(passage), rows)


def row_of(entry: Passage) -> dict[str, Any]:
    name, body_text = (part[:LONGEST].replace("\0", " ") for part in (entry.name, entry.text))
    words = index_terms(f"{name} {body_text}")
    return {
        "kind": entry.kind,
        "told": entry.told,
        "at": entry.at,
        "name": name,
        "text": body_text,
        "words": words,
    }


def summoned_to(conn: Connection, account_id: str) -> dict[str, str]:
    """Returns {session id: pseudonym} for the sessions that a current member was invited to."""
    query = (
        select(summons.c.session_id, summons.c.person)
        .join(member, member.c.id == summons.c.member_id)
        .where(member.c.account_id == account_id, member.c.left_at.is_(None))
    )
    return {row.session_id: row.person for row in conn.execute(query)}


@dataclass(frozen=True, slots=True)
class FoundPassage(PassageRow):
    """A search hit with its session's cell, title and figures."""

    peer_id: str
    cell_id: str
    cell_name: str
    title: str
    figures: dict[str, Any] | None


def find(
    conn: Connection,
    phrases: Sequence[Phrase],
    scope: SearchScope,
    kind: str | None,
    skip: int,
    limit: int,
) -> Sequence[FoundPassage]:
    """Returns the indexed passages within `scope` that contain all phrases, newest first."""
    if conn.dialect.name != "sqlite":
        conn.execute(text("SET LOCAL jit = off"))  # compiling takes ten times as long as searching
    source: Any = passage
    session_ids = _few_sessions(conn, scope)
    if session_ids is None:
        conditions = [_match_clause(conn, phrases)]
    else:
        # The scan is materialised, because otherwise the planner repeats it for every session.
        scan_conditions = passage.c.session_id.in_(session_ids), _contains(conn, phrases, passage)
        source = select(passage).where(*scan_conditions).cte().prefix_with("MATERIALIZED")
        conditions = []
    conditions.append(source.c.kind == kind if kind else _is_no_quotation(conn, phrases, source))
    query = (
        select(source, _PEER.label("peer_id"), _CELL.label("cell_id"), summary.c.figures)
        .add_columns(func.coalesce(summary.c.cell_name, cell.c.name).label("cell_name"))
        .add_columns(func.coalesce(summary.c.title, session.c.title).label("title"))
        .select_from(source)
        .outerjoin(summary, summary.c.session_id == source.c.session_id)
        .outerjoin(session, session.c.id == source.c.session_id)
        .outerjoin(cell, cell.c.id == session.c.cell_id)
        .where(_CELL.is_not(None), _access_filter(scope, source), *conditions)
        .order_by(source.c.at.desc(), source.c.n)
    )
    return fetch_all(conn, FoundPassage, query.offset(skip).limit(limit))


def first_matches(
    conn: Connection, paper_ids: Collection[str], phrases: Sequence[Phrase]
) -> dict[str, PaperPassageRow]:
    """Returns the first passage with all phrases of each of these papers that has one."""
    words, paper_id, number = paper_passage.c["words", "paper_id", "number"]
    first = (
        select(paper_id, func.min(number).label("number"))
        .where(one_of(paper_id, paper_ids))
        .where(*(_position(conn, words, f" {' '.join(phrase)} ") > 0 for phrase in phrases))
        .group_by(paper_id)
        .subquery()
    )
    is_first_match = (paper_id == first.c.paper_id) & (number == first.c.number)
    rows = fetch_all(conn, PaperPassageRow, select(paper_passage).join(first, is_first_match))
    return {row.paper_id: row for row in rows}


def count_without_text(conn: Connection, paper_ids: set[str]) -> int:
    count_with_text = select(func.count()).where(one_of(paper_passage.c.paper_id, paper_ids))
    count_with_text = count_with_text.where(paper_passage.c.number == 0, paper_passage.c.text != "")
    return len(paper_ids) - conn.execute(count_with_text).scalar_one()


def _few_sessions(conn: Connection, scope: SearchScope) -> set[str] | None:
    """Returns a superset of the searchable sessions to scan, or None if the index is faster."""
    if conn.dialect.name == "sqlite":
        return None
    parts = [select(session.c.id).where(session.c.cell_id.in_(scope.leads))]
    if scope.sight:
        parts.append(select(summary.c.session_id).where(scope_filter(scope.sight, summary)))
    ids = conn.scalars(union_all(*parts).limit(MAX_SCANNED_SESSIONS + 1)).all()
    return {*ids, *scope.summoned} if len(ids) <= MAX_SCANNED_SESSIONS else None


def _position(conn: Connection, haystack: Any, needle: Any) -> Any:
    """Returns SQL for the position of a substring, counted from 1; it is 0 if there is none."""
    sql_function = func.instr if conn.dialect.name == "sqlite" else func.strpos
    return sql_function(haystack, needle)


def _contains(conn: Connection, phrases: Sequence[Phrase], table: Any) -> Any:
    """Returns an SQL condition that matches all phrases without the full-text index."""
    words = literal(" ") + table.c.words + " "
    return and_(*(_position(conn, words, f" {' '.join(phrase)} ") > 0 for phrase in phrases))


def _is_no_quotation(conn: Connection, phrases: Sequence[Phrase], source: Any) -> Any:
    """Returns an SQL condition that hides duplicate hits: documents quoting a hit in the log."""
    log_passage = passage.alias("logged")
    return (source.c.kind != "document") | ~exists().where(
        log_passage.c.session_id == source.c.session_id,
        log_passage.c.kind != "document",
        log_passage.c.told | ~source.c.told,
        _position(conn, source.c.text, func.substr(log_passage.c.text, 1, QUOTED)) > 0,
        _contains(conn, phrases, log_passage),
    )


def _match_clause(conn: Connection, phrases: Sequence[Phrase]) -> Any:
    if conn.dialect.name == "sqlite":
        terms = " ".join('"' + " ".join(phrase) + '"' for phrase in phrases)
        match = "passage.n IN (SELECT rowid FROM passage_words WHERE passage_words MATCH :terms)"
    else:
        # A rare word and a common one want different plans: do not reuse a cached plan.
        conn.execute(text("SET LOCAL plan_cache_mode = force_custom_plan"))
        terms = " & ".join(" <-> ".join(phrase) for phrase in phrases)
        match = "to_tsvector('simple', passage.words) @@ to_tsquery('simple', :terms)"
    return text(match).bindparams(terms=terms)


def _access_filter(scope: SearchScope, source: Any) -> Any:
    session_id = source.c.session_id
    is_local = _PEER == ""
    is_open_to_member = session_id.in_(scope.summoned) & source.c.told
    local_access = (
        is_local & (_CELL.in_(scope.leads) | is_open_to_member) & session_id.not_in(scope.shut_out)
    )
    if scope.sight is None:
        return local_access
    return local_access | (~is_local & scope_filter(scope.sight, summary))
