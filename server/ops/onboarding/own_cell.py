"""A leader's import: the rows of their own cell take effect at once, and nothing else does."""

from server.accounts.people.lists.organisation import Organisation, Person, Source
from server.accounts.people.lists.party_cells import key_of
from server.accounts.people.lists.places import Place, normalise_code
from server.accounts.people.members import is_leader, locked_cell
from server.accounts.people.models import MemberBody
from server.accounts.people.roster_writer import RosterWriter
from server.base.errors import Forbidden, Refused
from server.base.names import same_name
from server.base.texts import say
from server.ops.onboarding.outcome import Outcome
from server.store.caller import Actor
from server.store.database import Connection

MAX_LINES = 300  # three times the largest cells; all are one transaction, of about a second
_COUNT_BY_EFFECT = {"added": "members", "changed": "corrected", "unchanged": "unchanged"}


def write_own_cell(
    conn: Connection, actor: Actor, cell_id: str, organisation: Organisation, outcome: Outcome
) -> None:
    """Writes the cell's rows and reports them. The caller rolls back if there is an error."""
    cell = locked_cell(conn, cell_id)
    if not is_leader(conn, actor, cell_id):  # the office may have ended since the upload
        raise Forbidden
    if not organisation.people:
        return
    places = _places_of(organisation, cell.name, cell.code)
    people = [person for person in organisation.people if person.place in places]
    if not people:
        outcome.add("error", Source(), "own_cell_missing", cell=cell.name)
    elif len(places) > 1:
        outcome.add("error", Source(), "own_cell_twice", cell=cell.name)
    elif len(people) > MAX_LINES:
        outcome.add("error", Source(), "cell_too_large", place=cell.name, most=MAX_LINES)
    else:
        _leave_out_others(organisation, people, outcome)
        _write_people(conn, actor, cell_id, people, outcome)


def _places_of(organisation: Organisation, name: str, code: str) -> set[Place]:
    """Finds the cell in the list by its code, else by its name."""
    cells = [place for place in organisation.places if place.cell]
    code_matches = {
        place for place in cells if code and organisation.codes.get(place) == normalise_code(code)
    }
    return code_matches or {
        place for place in cells if place.cell and place.cell.key == key_of(name)
    }


def _leave_out_others(organisation: Organisation, people: list[Person], outcome: Outcome) -> None:
    """Counts the rows of other cells, and says that offices stay as they are."""
    outcome.counts["passed"] += len(organisation.people) - len(people)
    outcome.unclear_offices.clear()
    if any(person.office for person in people):
        outcome.notes.append(say("list.offices_kept"))


def _write_people(
    conn: Connection, actor: Actor, cell_id: str, people: list[Person], outcome: Outcome
) -> None:
    writer = RosterWriter(actor, cell_id, [_member_body(person) for person in people])
    first_by_phone: dict[str, Person] = {}
    for person in people:
        if person.has_left:
            outcome.add("skipped", person.source, "leaves_by_hand")
            continue
        first_with_phone = (
            first_by_phone.setdefault(person.phone, person) if person.phone else person
        )
        if first_with_phone is not person and same_name(first_with_phone.name, person.name):
            outcome.refuse(person.source, say("csv.phone_twice", line=first_with_phone.source.line))
            continue
        _write_person(conn, writer, person, outcome, shares_phone=first_with_phone is not person)


def _write_person(
    conn: Connection, writer: RosterWriter, person: Person, outcome: Outcome, *, shares_phone: bool
) -> None:
    """Writes one row, and adds its effect or the reason for leaving it out to the outcome."""
    body = _member_body(person)
    if writer.namesake_with_other_number(conn, body):
        outcome.add("skipped", person.source, "other_number_by_hand")
        return
    try:
        result = writer.write(conn, body, shares_phone=shares_phone)
    except Refused as refusal:
        outcome.refuse(person.source, refusal.message)
        return
    outcome.counts[_COUNT_BY_EFFECT[result.effect]] += 1
    if result.effect == "added":
        outcome.add("changed", person.source, "row_added")
    elif result.effect == "changed":
        outcome.add("changed", person.source, "row_changed", changes=result.changes)
    for note in result.notes:
        outcome.remark(person.source, note)


def _member_body(person: Person) -> MemberBody:
    contact = {"name": person.name, "phone": person.phone, "email": person.email or None}
    return MemberBody.model_validate(person.details | contact)
