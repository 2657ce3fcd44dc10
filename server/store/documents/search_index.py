"""The full-text search index: FTS5 on SQLite, a text search vector on PostgreSQL."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from sqlalchemy import Connection, delete, insert, select, text

from server.base.access_scope import AccessScope
from server.base.search_passage import Passage
from server.base.search_terms import Phrase, index_terms
from server.store.accounts.assignments import scope_filter
from server.store.documents.rows import FoundPassage
from server.store.rows import fetch_all
from server.store.tables.main import member, summons
from server.store.tables.oversight import passage, summary

LONGEST = 20_000  # characters of a passage; a vector of PostgreSQL holds a megabyte


@dataclass(frozen=True, slots=True)
class SearchScope:
    """What one reader may find."""

    sight: AccessScope | None  # an officer's, over reported sessions
    leads: set[str]  # cells here: all of their sessions
    summoned: set[str]  # sessions here: passages that are open to the whole cell
    shut_out: set[str]


def put(conn: Connection, session_id: str, found: Iterable[Passage], issued: bool = False) -> None:
    """In place of all that the session had from its log, or from what was `issued`."""
    of = {"session_id": session_id}
    theirs = passage.c.kind == "document"
    conn.execute(delete(passage).filter_by(**of).where(theirs if issued else ~theirs))
    if rows := [of | row_of(one) for one in found]:
        conn.execute(insert(passage), rows)


def row_of(one: Passage) -> dict[str, Any]:
    name, body_text = (part[:LONGEST].replace("\0", " ") for part in (one.name, one.text))
    words = index_terms(f"{name} {body_text}")
    return {
        "kind": one.kind,
        "told": one.told,
        "at": one.at,
        "name": name,
        "text": body_text,
        "words": words,
    }


def summoned_to(conn: Connection, account_id: str) -> dict[str, str]:
    """Sessions of the cells that the account is still in, with its pseudonym in each."""
    query = (
        select(summons.c.session_id, summons.c.person)
        .join(member, member.c.id == summons.c.member_id)
        .where(member.c.account_id == account_id, member.c.left_at.is_(None))
    )
    return {row.session_id: row.person for row in conn.execute(query)}


def find(
    conn: Connection,
    phrases: Sequence[Phrase],
    reach: SearchScope,
    kind: str | None,
    skip: int,
    most: int,
) -> Sequence[FoundPassage]:
    """The newest first."""
    query = (
        select(passage, *summary.c["peer_id", "cell_id", "cell_name", "title", "figures"])
        .join(summary, summary.c.session_id == passage.c.session_id)
        .where(_match_clause(conn, phrases), _access_filter(reach))
        .order_by(passage.c.at.desc(), passage.c.n)
    )
    if kind:
        query = query.where(passage.c.kind == kind)
    return fetch_all(conn, FoundPassage, query.offset(skip).limit(most))


def _match_clause(conn: Connection, phrases: Sequence[Phrase]) -> Any:
    if conn.dialect.name == "sqlite":
        asked = " ".join('"' + " ".join(phrase) + '"' for phrase in phrases)
        match = "passage.n IN (SELECT rowid FROM passage_words WHERE passage_words MATCH :asked)"
    else:
        # A rare word and a common one want different plans: do not reuse a cached plan.
        conn.execute(text("SET LOCAL plan_cache_mode = force_custom_plan"))
        asked = " & ".join(" <-> ".join(phrase) for phrase in phrases)
        match = "to_tsvector('simple', passage.words) @@ to_tsquery('simple', :asked)"
    return text(match).bindparams(asked=asked)


def _access_filter(reach: SearchScope) -> Any:
    session_id, here = summary.c.session_id, summary.c.peer_id == ""
    written = session_id.in_(reach.summoned) & passage.c.told
    own = here & (summary.c.cell_id.in_(reach.leads) | written) & session_id.not_in(reach.shut_out)
    return own if reach.sight is None else own | (~here & scope_filter(reach.sight, summary))
