"""Imports a member list into a cell: all rows or, on request, only the valid ones."""

import base64

from server.accounts.people.lists.rows import ParsedLine, ParsedList, read_list
from server.accounts.people.members import change_member, create_member
from server.accounts.people.models import REQUEST_FIELDS, CsvBody, CsvLine, CsvPreview, MemberBody
from server.accounts.people.party_dates import RECORD_FIELDS
from server.base.errors import Refused
from server.base.names import canonical_spelling, is_generated_number, same_name
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.store.accounts import people as store
from server.store.accounts.people import MemberWithFactor
from server.store.caller import Actor
from server.store.database import Connection, Database
from server.store.tables.people import MemberRow

# Fields that keep their value if the list omits them: all but those with a rule of their own.
KEPT = MemberBody.model_fields.keys() - {
    *REQUEST_FIELDS,
    *("name", "phone", "email", "kind", "left_at", "left_reason", *RECORD_FIELDS),
}


async def import_members(
    database: Database, actor: Actor, cell_id: str, body: CsvBody, *, keep: bool
) -> CsvPreview:
    """Imports a member list, or only previews it unless `keep` is set.

    An invalid line cancels the import, unless the request asks to skip such lines. Members are
    matched by phone, so importing the same file again changes nothing.
    """
    cell = await database.read(store.cell_by_id, cell_id)
    reading = await in_thread_pool(_read, body, actor, cell.name if cell else "")
    try:
        return await database.write(_Import(actor, cell_id, reading, body).apply, keep)
    except _RolledBack as undone:
        return undone.preview


def _read(body: CsvBody, actor: Actor, cell_name: str) -> ParsedList:
    source: str | bytes = body.text
    if body.file:
        try:
            source = base64.b64decode(body.file, validate=True)
        except ValueError:  # not base64, or not even ASCII
            source = ""
    return read_list(source, actor.today, body.kind, cell_name, body.only_cell)


def _reversals(known: MemberRow | None, body: MemberBody) -> tuple[str, ...]:
    """Names the changes of standing that a line undoes, as an outdated list would."""
    notes = []
    if known and known.left_at:
        reason = say(f"left_reason.{known.left_reason}")
        notes.append(say("csv.returns", day=f"{known.left_at:%d/%m/%Y}", reason=reason))
    if known and (known.kind, body.kind) == ("official", "probationary"):
        notes.append(say("csv.probationary_again"))
    return tuple(notes)


class _RolledBack(Exception):
    """Rolls back the import's transaction and carries its preview."""

    def __init__(self, preview: CsvPreview) -> None:
        super().__init__()
        self.preview = preview


class _Import:
    def __init__(self, actor: Actor, cell_id: str, reading: ParsedList, body: CsvBody) -> None:
        self._actor = actor
        self._cell_id = cell_id
        self._reading = reading
        self._body = body
        self._matched: set[str] = set()  # members that a line was about
        self._without = {
            canonical_spelling(line.member.name)
            for line in reading.lines
            if line.member is not None and not line.member.phone
        }

    def apply(self, conn: Connection, keep: bool) -> CsvPreview:
        reading = self._reading
        lines: list[CsvLine] = []
        written = 0
        for parsed in reading.lines:
            errors: tuple[str, ...] = ()
            notes: tuple[str, ...] = ()
            if not self._body.notes_shown and not parsed.errors:
                errors = self._unasked(parsed)
            if parsed.member is not None and not errors:
                try:
                    changed, notes = self._line(conn, parsed, parsed.member)
                    written += changed
                except Refused as refusal:
                    if refusal.code != "step_up_needed":  # that is no fault of the line
                        errors = (refusal.message,)
                    elif keep:
                        raise
            lines.append(parsed.to_csv_line(errors, notes))
        wrong = sum(1 for line in lines if line.errors)
        right = len(lines) - wrong
        done = keep and (not wrong or (self._body.without_wrong and right > 0))
        preview = CsvPreview(
            lines=lines,
            errors=wrong,
            written=written if done else 0,
            notes=reading.notes,
            guesses=reading.guesses,
            asks_kind=reading.asks_kind,
            cells=reading.party_cells,
        )
        if not done:
            raise _RolledBack(preview)
        audited = say("csv.audit", lines=right, written=written)
        self._actor.audit(conn, "member.import", audited)
        return preview

    def _unasked(self, parsed: ParsedLine) -> tuple[str, ...]:
        """Returns a line's warnings as errors, for a client that does not display warnings."""
        if parsed.shares_with:
            return (say("csv.phone_twice", line=parsed.shares_with),)
        if parsed.member is not None and not parsed.member.phone:
            return (say("csv.phone_missing"),)
        return (*self._reading.guesses, *parsed.notes)

    def _line(
        self, conn: Connection, parsed: ParsedLine, body: MemberBody
    ) -> tuple[bool, tuple[str, ...]]:
        """Creates or updates one member. Returns whether anything changed, and notes to show."""
        known = store.member_by_phone(conn, self._cell_id, body.phone) if body.phone else None
        notes: tuple[str, ...] = ()
        if parsed.shares_with and known and not same_name(known.name, body.name):
            notes = (say("csv.phone_shared", name=known.name),)
            body, known = body.model_copy(update={"phone": ""}), None
        elif not body.phone:
            notes = (say("csv.no_phone"),)
        if known is None and (known := self._without_phone(conn, body)) is not None:
            self._matched.add(known.id)
            notes = (say("csv.phone_new", name=known.name),) if body.phone else ()
            body = body.model_copy(update={"phone": body.phone or known.phone})
        elif known is None or known.left_at or not same_name(known.name, body.name):
            former = known or self._former(conn, body)
            self._matched.add(create_member(conn, self._actor, self._cell_id, body))
            return True, notes + _reversals(former, body)
        # Fields without a column in the file stay unchanged.
        unchanged = {
            field: getattr(known, field) for field in KEPT if field not in body.model_fields_set
        }
        stated = body.model_dump(exclude_unset=True)
        merged = MemberBody.model_validate({**stated, **unchanged, "name": known.name})
        changed = change_member(conn, self._actor, known.id, merged)
        return changed, notes + _reversals(known, body)

    def _former(self, conn: Connection, body: MemberBody) -> MemberRow | None:
        """Finds a former member of that name, for a line that has no phone to match by."""
        name = canonical_spelling(body.name)
        rows = () if body.phone else store.members(conn, self._cell_id)
        return next(
            (row for row in rows if row.left_at and canonical_spelling(row.name) == name), None
        )

    def _without_phone(self, conn: Connection, body: MemberBody) -> MemberWithFactor | None:
        """Finds the cell's member of that name who has no phone and matches no other line."""
        name = canonical_spelling(body.name)
        alike = [
            member
            for member in store.current_members(conn, self._cell_id)
            if is_generated_number(member.phone)
            and canonical_spelling(member.name) == name
            and member.id not in self._matched
        ]
        if body.phone and (len(alike) > 1 or name in self._without):
            return None  # two namesakes: the phone could go to the wrong member
        return alike[0] if alike else None
