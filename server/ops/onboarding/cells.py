"""Matches an imported member list's cells to existing ones, and plans the new ones. Pure."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from server.accounts.people.lists.organisation import Organisation
from server.accounts.people.lists.party_cells import key_of
from server.accounts.people.lists.places import Place, body_key, normalise_code
from server.base.names import fold_for_matching, is_generated_number
from server.base.texts import say
from server.base.tree import ALWAYS, Placements
from server.base.user_text import shorten
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.queries.rosters import Rosters, RosterWrites
from server.store.caller import Actor
from server.store.tables.people import CellRow

MAX_NAME = 120
# A cell under another name keeps at least this many members, and more than this share of them.
MIN_KEPT = 3
KEPT_SHARE = 3 / 4


@dataclass(frozen=True, slots=True)
class Bodies:
    """The tree of Party bodies after those of the imported list have been added."""

    ids: Mapping[Place, str]
    names: Mapping[str, str]
    placements: Placements
    manages: Callable[[str], bool]

    def of_cell(self, cell_id: str) -> str:
        return self.placements.body_of(("", cell_id))


def plan_cells(
    listed: Organisation,
    bodies: Bodies,
    rosters: Rosters,
    actor: Actor,
    outcome: Outcome,
    writes: RosterWrites,
) -> dict[Place, CellRow]:
    """Maps each valid listed cell to an existing or new one. Never renames or moves a cell."""
    places = [place for place in listed.places if place.cell and _above(place) in bodies.ids]
    known = _recognise(places, listed, bodies, rosters)
    planned: dict[Place, CellRow] = {}
    by_name: dict[tuple[str, str], Place] = {}
    spellings = {
        (bodies.of_cell(cell.id), fold_for_matching(key_of(cell.name))): cell.name
        for cell in rosters.cells
    }
    for place in places:
        assert place.cell is not None
        source = listed.places[place]
        code = listed.codes.get(place, "")
        body_id = bodies.ids[_above(place)]
        cell = known.get(place)
        name = _name(place.cell.name)
        if not bodies.manages(bodies.of_cell(cell.id) if cell else body_id):
            outcome.add("error", source, "outside", place=str(place))
        elif (other := by_name.setdefault((body_id, place.cell.key), place)) != place:
            outcome.add("error", source, "alike", one=str(other), other=str(place))
        elif cell:
            planned[place] = cell
            differs = key_of(cell.name) != place.cell.key or bodies.of_cell(cell.id) != body_id
            if differs or (code and cell.code and code != normalise_code(cell.code)):
                outcome.add("skipped", source, "cell_differs", name=cell.name, body=cell.committee)
            elif code and not cell.code:
                writes.changed_cells[cell.id] = {"code": code}
                outcome.add("changed", source, "code_added", name=cell.name, value=code)
                outcome.counts["corrected"] += 1
        elif len(name) > MAX_NAME:
            outcome.add("error", source, "cell_name_long", name=shorten(name, 60), most=MAX_NAME)
        else:
            first = spellings.setdefault((body_id, fold_for_matching(place.cell.key)), name)
            if first != name:
                outcome.add("note", source, "cell_alike", name=name, other=first)
            cell_id = actor.new_id()
            committee = bodies.names[body_id]
            planned[place] = CellRow(cell_id, name, committee, code, actor.now)
            values = {"name": name, "committee": committee, "code": code, "created_at": actor.now}
            writes.cells.append({"id": cell_id, **values})
            if body_id != bodies.placements.root:
                key = {"peer_id": "", "cell_id": cell_id}
                writes.placements.append({**key, "body_id": body_id, "since": ALWAYS})
            outcome.counts["cells"] += 1
    return planned


def _recognise(
    places: list[Place], listed: Organisation, bodies: Bodies, rosters: Rosters
) -> dict[Place, CellRow]:
    """Matches listed cells to existing ones.

    Tries the code, then the name with the same Party body, committee or members, then members only.
    """
    by_code = defaultdict[str, list[CellRow]](list)
    by_name = defaultdict[str, list[CellRow]](list)
    for cell in rosters.cells:
        by_code[normalise_code(cell.code) or ""].append(cell)
        by_name[key_of(cell.name)].append(cell)
    cell_of_phone = {row.phone: row.cell_id for row in rosters.members if row.left_at is None}
    homes = defaultdict[Place, list[str]](list)
    for person in listed.people:
        homes[person.place].append(cell_of_phone.get(person.phone, ""))
    by_id = {cell.id: cell for cell in rosters.cells}
    listed_phones = Counter(person.place for person in listed.people if person.phone)
    known_phones = Counter(
        cell_id for phone, cell_id in cell_of_phone.items() if not is_generated_number(phone)
    )

    def coded(place: Place) -> list[CellRow]:
        return by_code[listed.codes[place]] if place in listed.codes else []

    def namesakes(place: Place) -> list[CellRow]:
        return by_name[place.cell.key] if place.cell else []

    def in_body(place: Place) -> list[CellRow]:
        body_id = bodies.ids[_above(place)]
        return [cell for cell in namesakes(place) if bodies.of_cell(cell.id) == body_id]

    def in_root(place: Place) -> list[CellRow]:
        """Finds cells directly under the top Party body, by name and their committee's name."""
        above = place.base or place.commune
        root = bodies.placements.root
        at_root = (cell for cell in namesakes(place) if bodies.of_cell(cell.id) == root)
        return [cell for cell in at_root if above and body_key(cell.committee) == above.key]

    def with_people(place: Place) -> list[CellRow]:
        cell_ids = homes[place]
        return [cell for cell in namesakes(place) if 2 * cell_ids.count(cell.id) > len(cell_ids)]

    def in_body_with_people(place: Place) -> list[CellRow]:
        """Matches by name, Party body and members, as a merger can leave two cells of one name."""
        same_members = with_people(place)
        return [cell for cell in in_body(place) if cell in same_members]

    def renamed(place: Place) -> list[CellRow]:
        """Finds a renamed cell by its members' phones, so that they keep their sessions."""
        return [
            by_id[cell_id]
            for cell_id, n in Counter(filter(None, homes[place])).items()
            if n >= MIN_KEPT
            and n > KEPT_SHARE * max(listed_phones[place], known_phones[cell_id])
            and not (place in listed.codes and by_id[cell_id].code)
        ]

    matched: dict[Place, CellRow] = {}
    taken: set[str] = set()
    for candidates in (coded, in_body_with_people, in_body, in_root, with_people, renamed):
        for place in places:
            free = [] if place in matched else [c for c in candidates(place) if c.id not in taken]
            if free:
                matched[place] = free[0]
                taken.add(free[0].id)
    return matched


def _above(place: Place) -> Place:
    return Place(place.commune, place.base)


def _name(written: str) -> str:
    """Gives a cell's name the standard prefix: “CB Nà Lầu” becomes “Chi bộ Nà Lầu”."""
    if re.match(r"chi b[ộo]\b", written, re.I):
        return written
    return say("list.cell", name=re.sub(r"^cb\b[ .:]*", "", written, flags=re.I))
