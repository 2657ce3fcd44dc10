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

MAX_NAME = 120  # characters
_QUOTED_NAME_LENGTH = 60  # characters of an overlong name that the error message repeats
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
    organisation: Organisation,
    bodies: Bodies,
    rosters: Rosters,
    actor: Actor,
    outcome: Outcome,
    writes: RosterWrites,
) -> dict[Place, CellRow]:
    """Maps each valid listed cell to an existing or new one. Never renames or moves a cell."""
    places = [
        place for place in organisation.places if place.cell and _parent_place(place) in bodies.ids
    ]
    existing_cells = _CellMatcher(organisation, bodies, rosters).match(places)
    plan = _CellPlan(organisation, bodies, rosters, actor, outcome, writes)
    for place in places:
        plan.add(place, existing_cells.get(place))
    return plan.cells


class _CellPlan:
    """Plans the listed cells one by one. `cells` collects those that were accepted."""

    def __init__(
        self,
        organisation: Organisation,
        bodies: Bodies,
        rosters: Rosters,
        actor: Actor,
        outcome: Outcome,
        writes: RosterWrites,
    ) -> None:
        self._organisation = organisation
        self._bodies = bodies
        self._actor = actor
        self._outcome = outcome
        self._writes = writes
        self.cells: dict[Place, CellRow] = {}
        # The first listed place of each name, by body id and name key.
        self._first_places: dict[tuple[str, str], Place] = {}
        # Cell names by body id and name without diacritics, to warn of likely typos.
        self._spellings = {
            (bodies.of_cell(cell.id), fold_for_matching(key_of(cell.name))): cell.name
            for cell in rosters.cells
        }

    def add(self, place: Place, existing_cell: CellRow | None) -> None:
        assert place.cell is not None
        source = self._organisation.places[place]
        body_id = self._bodies.ids[_parent_place(place)]
        name = _standard_name(place.cell.name)
        owner_id = self._bodies.of_cell(existing_cell.id) if existing_cell else body_id
        if not self._bodies.manages(owner_id):
            self._outcome.add("error", source, "outside", place=str(place))
            return
        first_place = self._first_places.setdefault((body_id, place.cell.key), place)
        if first_place != place:
            self._outcome.add("error", source, "alike", one=str(first_place), other=str(place))
        elif existing_cell:
            self.cells[place] = existing_cell
            self._compare(place, existing_cell, body_id)
        elif len(name) > MAX_NAME:
            self._outcome.add(
                "error",
                source,
                "cell_name_long",
                name=shorten(name, _QUOTED_NAME_LENGTH),
                most=MAX_NAME,
            )
        else:
            spelling_key = (body_id, fold_for_matching(place.cell.key))
            first_spelling = self._spellings.setdefault(spelling_key, name)
            if first_spelling != name:
                self._outcome.add("note", source, "cell_alike", name=name, other=first_spelling)
            self.cells[place] = self._plan_new_cell(place, name, body_id)

    def _compare(self, place: Place, cell: CellRow, body_id: str) -> None:
        """Reports if the list differs from the existing cell, or else fills in a missing code."""
        assert place.cell is not None
        source = self._organisation.places[place]
        code = self._organisation.codes.get(place, "")
        is_renamed = key_of(cell.name) != place.cell.key
        is_moved = self._bodies.of_cell(cell.id) != body_id
        has_other_code = code and cell.code and code != normalise_code(cell.code)
        if is_renamed or is_moved or has_other_code:
            self._outcome.add(
                "skipped", source, "cell_differs", name=cell.name, body=cell.committee
            )
        elif code and not cell.code:
            self._writes.changed_cells[cell.id] = {"code": code}
            self._outcome.add("changed", source, "code_added", name=cell.name, value=code)
            self._outcome.counts["corrected"] += 1

    def _plan_new_cell(self, place: Place, name: str, body_id: str) -> CellRow:
        code = self._organisation.codes.get(place, "")
        cell_id = self._actor.new_id()
        committee = self._bodies.names[body_id]
        now = self._actor.now
        values = {"name": name, "committee": committee, "code": code, "created_at": now}
        self._writes.cells.append({"id": cell_id, **values})
        if body_id != self._bodies.placements.root:
            key = {"peer_id": "", "cell_id": cell_id}
            self._writes.placements.append({**key, "body_id": body_id, "since": ALWAYS})
        self._outcome.counts["cells"] += 1
        return CellRow(cell_id, name, committee, code, now)


class _CellMatcher:
    """Finds the existing cell that each listed cell stands for."""

    def __init__(self, organisation: Organisation, bodies: Bodies, rosters: Rosters) -> None:
        self._codes = organisation.codes
        self._bodies = bodies
        self._cells_by_id = {cell.id: cell for cell in rosters.cells}
        self._cells_by_code = defaultdict[str, list[CellRow]](list)
        self._cells_by_name = defaultdict[str, list[CellRow]](list)
        for cell in rosters.cells:
            self._cells_by_code[normalise_code(cell.code) or ""].append(cell)
            self._cells_by_name[key_of(cell.name)].append(cell)

        cell_of_phone = {row.phone: row.cell_id for row in rosters.members if row.left_at is None}
        # For each person listed at a place, the id of their present cell, or None if unknown.
        self._present_cell_ids = defaultdict[Place, list[str | None]](list)
        for person in organisation.people:
            self._present_cell_ids[person.place].append(cell_of_phone.get(person.phone))
        self._listed_phone_counts = Counter(
            person.place for person in organisation.people if person.phone
        )
        self._stored_phone_counts = Counter(
            cell_id for phone, cell_id in cell_of_phone.items() if not is_generated_number(phone)
        )

    def match(self, places: list[Place]) -> dict[Place, CellRow]:
        """Matches each place to at most one cell, and each cell to at most one place.

        Each rule is tried on all places before the next rule, so that a weak match cannot take a
        cell from a place that fits better.
        """
        rules = (
            self._cells_with_code,
            self._namesakes_in_body_with_people,
            self._namesakes_in_body,
            self._namesakes_under_root,
            self._namesakes_with_people,
            self._renamed_cells,
        )
        matches: dict[Place, CellRow] = {}
        taken_ids: set[str] = set()
        for find_candidates in rules:
            unmatched_places = [place for place in places if place not in matches]
            for place in unmatched_places:
                free_cells = [cell for cell in find_candidates(place) if cell.id not in taken_ids]
                if free_cells:
                    matches[place] = free_cells[0]
                    taken_ids.add(free_cells[0].id)
        return matches

    def _cells_with_code(self, place: Place) -> list[CellRow]:
        return self._cells_by_code[self._codes[place]] if place in self._codes else []

    def _namesakes(self, place: Place) -> list[CellRow]:
        return self._cells_by_name[place.cell.key] if place.cell else []

    def _namesakes_in_body(self, place: Place) -> list[CellRow]:
        body_id = self._bodies.ids[_parent_place(place)]
        return [cell for cell in self._namesakes(place) if self._bodies.of_cell(cell.id) == body_id]

    def _namesakes_under_root(self, place: Place) -> list[CellRow]:
        """Finds cells directly under the top Party body, by name and their committee's name."""
        unit = place.base or place.commune
        root = self._bodies.placements.root
        cells = (cell for cell in self._namesakes(place) if self._bodies.of_cell(cell.id) == root)
        return [cell for cell in cells if unit and body_key(cell.committee) == unit.key]

    def _namesakes_with_people(self, place: Place) -> list[CellRow]:
        """Finds the cell of this name that has more than half of the people listed at the place."""
        cell_ids = self._present_cell_ids[place]
        return [
            cell for cell in self._namesakes(place) if 2 * cell_ids.count(cell.id) > len(cell_ids)
        ]

    def _namesakes_in_body_with_people(self, place: Place) -> list[CellRow]:
        """Matches by name, Party body and members, as a merger can leave two cells of one name."""
        cells_with_people = self._namesakes_with_people(place)
        return [cell for cell in self._namesakes_in_body(place) if cell in cells_with_people]

    def _renamed_cells(self, place: Place) -> list[CellRow]:
        """Finds a renamed cell by its members' phones, so that they keep their sessions."""
        cells = []
        for cell_id, shared_count in Counter(filter(None, self._present_cell_ids[place])).items():
            phone_count = max(self._listed_phone_counts[place], self._stored_phone_counts[cell_id])
            if shared_count < MIN_KEPT or shared_count <= KEPT_SHARE * phone_count:
                continue
            cell = self._cells_by_id[cell_id]
            both_have_codes = place in self._codes and cell.code
            if not both_have_codes:
                cells.append(cell)
        return cells


def _parent_place(place: Place) -> Place:
    return Place(place.commune, place.base)


def _standard_name(written: str) -> str:
    """Gives a cell's name the standard prefix: “CB Nà Lầu” becomes “Chi bộ Nà Lầu”."""
    if re.match(r"chi b[ộo]\b", written, re.I):
        return written
    return say("list.cell", name=re.sub(r"^cb\b[ .:]*", "", written, flags=re.I))
