"""The released routes `members/csv`, which import in one request. No page uses them."""

import base64
from typing import NamedTuple

from server.accounts.people.lists.rows import ParsedLine, ParsedList, read_list
from server.accounts.people.models import CsvBody, CsvLine, CsvPreview
from server.accounts.people.roster_writer import RosterWriter
from server.base.errors import Refused
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.store.accounts import people as store
from server.store.caller import Actor
from server.store.database import Connection, Database


async def import_members(
    database: Database, actor: Actor, cell_id: str, body: CsvBody, *, keep: bool
) -> CsvPreview:
    """Imports a member list, or only previews it unless `keep` is set.

    An invalid line cancels the import, unless the request asks to skip such lines. Members are
    matched by phone, so importing the same file again changes nothing.
    """
    cell = await database.read(store.cell_by_id, cell_id)
    reading = await in_thread_pool(_parse_body, body, actor, cell.name if cell else "")
    try:
        return await database.write(_Import(actor, cell_id, reading, body).apply, keep)
    except _RolledBack as rollback:
        return rollback.preview


def _parse_body(body: CsvBody, actor: Actor, cell_name: str) -> ParsedList:
    source: str | bytes = body.text
    if body.file:
        try:
            source = base64.b64decode(body.file, validate=True)
        except ValueError:  # not base64, or not even ASCII
            source = ""
    return read_list(source, actor.today, body.kind, cell_name, body.only_cell)


class _RolledBack(Exception):
    """Rolls back the import's transaction and carries its preview."""

    def __init__(self, preview: CsvPreview) -> None:
        super().__init__()
        self.preview = preview


class _LineOutcome(NamedTuple):
    line: CsvLine
    is_written: bool  # the line changed the roster


class _Import:
    def __init__(self, actor: Actor, cell_id: str, reading: ParsedList, body: CsvBody) -> None:
        self._actor = actor
        self._reading = reading
        self._body = body
        listed_members = [line.member for line in reading.lines if line.member is not None]
        self._writer = RosterWriter(actor, cell_id, listed_members)

    def apply(self, conn: Connection, keep: bool) -> CsvPreview:
        reading = self._reading
        lines: list[CsvLine] = []
        written_count = 0
        for parsed_line in reading.lines:
            outcome = self._write_line(conn, parsed_line, keep)
            written_count += outcome.is_written
            lines.append(outcome.line)
        invalid_count = sum(1 for line in lines if line.errors)
        valid_count = len(lines) - invalid_count
        should_commit = keep and (
            not invalid_count or (self._body.without_wrong and valid_count > 0)
        )
        preview = CsvPreview(
            lines=lines,
            errors=invalid_count,
            written=written_count if should_commit else 0,
            notes=reading.notes,
            guesses=reading.guesses,
            asks_kind=reading.asks_kind,
            cells=reading.party_cells,
        )
        if not should_commit:
            raise _RolledBack(preview)
        audit_text = say("csv.audit", lines=valid_count, written=written_count)
        self._actor.audit(conn, "member.import", audit_text)
        return preview

    def _write_line(self, conn: Connection, parsed_line: ParsedLine, keep: bool) -> _LineOutcome:
        """Writes a line's member to the roster. A refusal becomes an error of that line."""
        is_written = False
        errors: tuple[str, ...] = ()
        notes: tuple[str, ...] = ()
        if not self._body.notes_shown and not parsed_line.errors:
            errors = self._warnings_as_errors(parsed_line)
        if parsed_line.member is not None and not errors:
            try:
                line = self._writer.write(
                    conn, parsed_line.member, shares_phone=bool(parsed_line.shares_with)
                )
                notes = line.notes
                is_written = line.effect != "unchanged"
            except Refused as refusal:
                if refusal.code != "step_up_needed":  # that is no fault of the line
                    errors = (refusal.message,)
                elif keep:
                    raise
        return _LineOutcome(parsed_line.to_csv_line(errors, notes), is_written)

    def _warnings_as_errors(self, parsed_line: ParsedLine) -> tuple[str, ...]:
        """Returns a line's warnings as errors, for a client that does not display warnings."""
        if parsed_line.shares_with:
            return (say("csv.phone_twice", line=parsed_line.shares_with),)
        if parsed_line.member is not None and not parsed_line.member.phone:
            return (say("csv.phone_missing"),)
        return (*self._reading.guesses, *parsed_line.notes)
