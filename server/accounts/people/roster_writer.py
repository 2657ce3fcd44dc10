"""Writes the rows of a list into one cell's roster, each as if its leader had typed it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

from server.accounts.people.member_fields import describe_changes
from server.accounts.people.members import change_member, create_member
from server.accounts.people.models import REQUEST_FIELDS, MemberBody
from server.accounts.people.party_dates import RECORD_FIELDS
from server.base.names import canonical_spelling, is_generated_number, same_name
from server.base.texts import say
from server.store.accounts import people as store
from server.store.accounts.people import MemberWithFactor
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import MemberRow

Effect = Literal["added", "changed", "unchanged"]
# Fields that keep their value if the list omits them: all but those with a rule of their own.
KEPT = MemberBody.model_fields.keys() - {
    *REQUEST_FIELDS,
    *("name", "phone", "email", "kind", "left_at", "left_reason", *RECORD_FIELDS),
}


@dataclass(frozen=True, slots=True)
class Written:
    effect: Effect
    notes: tuple[str, ...]
    changes: str = ""  # the changed fields, in words


class RosterWriter:
    """Matches members by phone, so writing the same list again changes nothing."""

    def __init__(self, actor: Actor, cell_id: str, listed: Sequence[MemberBody]) -> None:
        self._actor = actor
        self._cell_id = cell_id
        self._matched: set[str] = set()  # members that a line was about
        self._names_without_phone = {
            canonical_spelling(member.name) for member in listed if not member.phone
        }
        self._phones = {member.phone for member in listed}

    def namesake_with_other_number(self, conn: Connection, body: MemberBody) -> bool:
        """Returns whether this line may be about a member whose number is in no line.

        Only a person can tell a changed number from a newcomer of the same name.
        """
        existing_member = (
            store.member_by_phone(conn, self._cell_id, body.phone) if body.phone else None
        )
        if existing_member and same_name(existing_member.name, body.name):
            return False
        return any(
            canonical_spelling(member.name) == canonical_spelling(body.name)
            and not is_generated_number(member.phone)
            and member.phone not in self._phones
            for member in store.current_members(conn, self._cell_id)
        )

    def write(self, conn: Connection, body: MemberBody, *, shares_phone: bool) -> Written:
        """Creates or updates one member. Raises Refused.

        `shares_phone` says that an earlier line has the same number.
        """
        existing_member = (
            store.member_by_phone(conn, self._cell_id, body.phone) if body.phone else None
        )
        notes: tuple[str, ...] = ()
        if shares_phone and existing_member and not same_name(existing_member.name, body.name):
            notes = (say("csv.phone_shared", name=existing_member.name),)
            body = body.model_copy(update={"phone": ""})
            existing_member = None
        elif not body.phone:
            notes = (say("csv.no_phone"),)
        if (
            existing_member is None
            and (existing_member := self._without_phone(conn, body)) is not None
        ):
            self._matched.add(existing_member.id)
            notes = (say("csv.phone_new", name=existing_member.name),) if body.phone else ()
            body = body.model_copy(update={"phone": body.phone or existing_member.phone})
        elif (
            existing_member is None
            or existing_member.left_at
            or not same_name(existing_member.name, body.name)
        ):
            former = existing_member or self._former(conn, body)
            self._matched.add(create_member(conn, self._actor, self._cell_id, body))
            return Written("added", notes + _reversals(former, body))
        # Fields without a column in the file stay unchanged.
        unchanged_values = {
            field: getattr(existing_member, field)
            for field in KEPT
            if field not in body.model_fields_set
        }
        stated_values = body.model_dump(exclude_unset=True)
        merged_body = MemberBody.model_validate(
            {**stated_values, **unchanged_values, "name": existing_member.name}
        )
        notes += _reversals(existing_member, body)
        if not change_member(conn, self._actor, existing_member.id, merged_body):
            return Written("unchanged", notes)
        return Written("changed", notes, _changes(conn, existing_member))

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
        if body.phone and (len(alike) > 1 or name in self._names_without_phone):
            return None  # two namesakes: the phone could go to the wrong member
        return alike[0] if alike else None


def _changes(conn: Connection, before: MemberRow) -> str:
    after = store.member_by_id(conn, before.id)
    fields = [name for name in MemberBody.model_fields if hasattr(before, name)]
    changed_values = {
        name: getattr(after, name)
        for name in fields
        if getattr(after, name) != getattr(before, name)
    }
    return describe_changes(before, changed_values)


def _reversals(known: MemberRow | None, body: MemberBody) -> tuple[str, ...]:
    """Names the changes of standing that a line undoes, as an outdated list would."""
    notes = []
    if known and known.left_at:
        reason = say(f"left_reason.{known.left_reason}")
        notes.append(say("csv.returns", day=f"{known.left_at:%d/%m/%Y}", reason=reason))
    if known and (known.kind, body.kind) == ("official", "probationary"):
        notes.append(say("csv.probationary_again"))
    return tuple(notes)
