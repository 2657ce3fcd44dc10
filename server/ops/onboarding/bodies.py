"""Finds or creates the Party bodies of an imported list, and at a committee their officers."""

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from server.accounts.bodies import editing, staff
from server.accounts.identity.queries import approvals
from server.accounts.people.lists.organisation import Organisation, Person, Source
from server.accounts.people.lists.places import Place, Unit, body_key
from server.base.errors import Refused
from server.base.names import fold_for_matching, same_name
from server.base.texts import say
from server.base.tree import Body, Level
from server.base.user_text import shorten
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.queries import rosters
from server.store.accounts import people
from server.store.bodies.administration import StaffRoleHeld, managed_by, staff_in
from server.store.caller import Actor
from server.store.database import Connection

MAX_BODIES = 2000  # each gets the same checks as a manual entry
MAX_OFFICERS = 2000  # each gets the same checks as a manual entry
MAX_ALIKE = 10  # notes about names that differ only in diacritics
_NEW_NAMES_LENGTH = 400  # characters of the note that lists the new bodies


class _OfficerRequest(NamedTuple):
    account_id: str | None
    body_id: str


class BodyImport:
    """Imports the Party bodies and officers named in an uploaded member list.

    `ids` maps each accepted body of the list to its database id.
    """

    def __init__(
        self, conn: Connection, actor: Actor, organisation: Organisation, outcome: Outcome
    ):
        self._conn = conn
        self._actor = actor
        self._organisation = organisation
        self._outcome = outcome
        self.managed = managed_by(conn, actor.account_id, actor.today)
        self.ids: dict[Place, str] = {}
        self._new_ids: set[str] = set()

    def manages(self, body_id: str) -> bool:
        return body_id in self.managed.bodies or body_id in self._new_ids

    def write_bodies(self) -> None:
        places = {
            place: source
            for place, source in self._organisation.places.items()
            if place.cell is None
        }
        if len(places) > MAX_BODIES:
            self._outcome.add("error", Source(), "too_many_bodies", most=MAX_BODIES)
            return
        tops = self.managed.tops
        self.ids[Place()] = tops[0] if len(tops) == 1 else self.managed.tree.root
        communes = [place for place in places if place.base is None]
        for place, source in places.items():
            try:
                self._write_body(place, source, is_only_commune=len(communes) == 1)
            except Refused as refusal:
                self._outcome.refuse(source, refusal.message)
        self._report_new_bodies(places)

    def _report_new_bodies(self, places: Mapping[Place, Source]) -> None:
        """Notes the new Party bodies by name, and warns of near-duplicates that may be typos."""
        tree = self.managed.tree
        names = list[str]()
        warnings = list[str]()
        first_spellings: dict[tuple[str, str], str] = {}
        for body_id in self.managed.bodies & tree.parents.keys():
            name = tree.bodies[body_id].name
            first_spellings[tree.parents[body_id], fold_for_matching(body_key(name))] = name
        for place, source in places.items():
            if (unit := place.base or place.commune) and self.ids.get(place) in self._new_ids:
                names.append(unit.name)
                parent = self.ids[Place(place.commune)] if place.base else tree.root
                first_spelling = first_spellings.setdefault(
                    (parent, fold_for_matching(unit.key)), unit.name
                )
                if first_spelling != unit.name:
                    words = {"name": unit.name, "where": str(source), "other": first_spelling}
                    warnings.append(say("list.body_alike", **words))
        if names:
            summary = say("list.new_bodies", names=shorten("; ".join(names), _NEW_NAMES_LENGTH))
            self._outcome.notes[:0] = [*warnings[:MAX_ALIKE], summary]

    def _write_body(self, place: Place, source: Source, *, is_only_commune: bool) -> None:
        tree = self.managed.tree
        unit = place.base or place.commune
        code = self._code(place)
        level: Level = "base" if place.base else "commune"
        parent = self.ids.get(Place(place.commune)) if place.base else tree.root
        if unit is None or parent is None:
            return
        existing_body = self._find(unit, level, code, parent, is_only_commune=is_only_commune)
        if existing_body and existing_body.id != tree.root and existing_body.id not in tree.parents:
            self._outcome.add("error", source, "body_ended", name=unit.name)
        elif existing_body:
            self.ids[place] = existing_body.id
            if existing_body.id in self.managed.bodies:
                self._compare(existing_body, unit, code, parent, source)
        elif not self.manages(parent):
            self._outcome.add("error", source, "outside", place=str(place))
        else:
            self._create_body(place, unit, level, code, parent)

    def _create_body(self, place: Place, unit: Unit, level: Level, code: str, parent: str) -> None:
        """Creates a Party body. A top body that gets a commune below it becomes a province."""
        tree = self.managed.tree
        if level == "commune" and not self._new_ids and tree.bodies[parent].level == "commune":
            root = tree.bodies[parent]
            editing.rename_body(self._conn, self._actor, parent, "province", root.name, root.code)
            self._outcome.notes.append(say("list.root_raised", name=root.name))
        name = committee_name(unit.name)
        self.ids[place] = editing.create_body(self._conn, self._actor, parent, level, name, code)
        self._new_ids.add(self.ids[place])
        self._outcome.counts["bodies"] += 1

    def _code(self, place: Place) -> str:
        return self._organisation.codes.get(place, "")

    def _find(
        self, unit: Unit, level: Level, code: str, parent: str, *, is_only_commune: bool
    ) -> Body | None:
        """Finds a Party body by code, else by name below its parent. Ended ones are tried last."""
        tree = self.managed.tree
        nearby_ids = [parent, *tree.children(parent)] if parent in tree.bodies else []
        if level == "commune" and not is_only_commune:
            nearby_ids.remove(tree.root)
        active_bodies = [tree.bodies[body_id] for body_id in (tree.root, *tree.parents)]
        ended_bodies = [tree.bodies[body_id] for body_id in sorted(self.managed.ended)]
        nearby_bodies = [tree.bodies[body_id] for body_id in nearby_ids]

        candidates = [body for body in active_bodies if code and body.code == code]
        candidates += [body for body in nearby_bodies if body_key(body.name) == unit.key]
        candidates += [body for body in ended_bodies if code and body.code == code]
        if level == "commune":
            candidates += [body for body in ended_bodies if body_key(body.name) == unit.key]
        if level == "commune" and is_only_commune and self._is_root(unit):
            candidates.append(tree.bodies[tree.root])
        return next((body for body in candidates if body.level == level), None)

    def _is_root(self, unit: Unit) -> bool:
        """Returns whether an imported commune is this installation's top Party body.

        It is if the names match, or if the top body names no area and has nothing else below it.
        """
        tree = self.managed.tree
        name = fold_for_matching(tree.bodies[tree.root].name)
        committees = {body_key(title) for title in rosters.committees_of_cells(self._conn)}
        if f" {body_key(tree.bodies[tree.root].name)}".endswith(f" {unit.key}"):
            return True
        names_area = re.search(r"\b(tinh|thanh pho|thanh uy|xa|phuong|dac khu)\b", name)
        return not names_area and committees <= {unit.key} and not tree.children(tree.root)

    def _compare(self, body: Body, unit: Unit, code: str, parent: str, source: Source) -> None:
        """Compares an existing Party body with its imported entry, and reports differences.

        It only fills in a missing code or the top body's name. Renaming or moving a body needs a
        dated decision, which a list does not have.
        """
        tree = self.managed.tree
        is_moved = body.id not in (parent, tree.root) and tree.parents[body.id] != parent
        is_renamed = body.id != tree.root and body_key(body.name) != unit.key
        if is_moved or is_renamed or (code and body.code and code != body.code):
            self._outcome.add("skipped", source, "body_differs", name=body.name)
        elif body.id == tree.root and body_key(body.name) != unit.key:
            name = committee_name(unit.name)
            code = code or body.code
            editing.rename_body(self._conn, self._actor, body.id, body.level, name, code)
            self._outcome.notes.append(say("list.root_named", name=name))
        elif code and not body.code:
            editing.rename_body(self._conn, self._actor, body.id, body.level, body.name, code)
            self._outcome.add("changed", source, "code_added", name=body.name, value=code)
            self._outcome.counts["corrected"] += 1

    def write_officers(self) -> None:
        officers = self._organisation.people
        outcome = self._outcome
        if len(officers) > MAX_OFFICERS:
            outcome.add("error", Source(), "too_many_officers", most=MAX_OFFICERS)
            return
        roles = [row for row in staff_in(self._conn, self.managed.bodies) if row.role == "officer"]
        requests = self._officer_requests()
        listed_phones = {officer.phone for officer in officers}
        for person in officers:
            if (body_id := self.ids.get(person.place)) is None:
                continue
            colleagues = [role for role in roles if role.body_id == body_id]
            self._write_officer(person, body_id, colleagues, requests, listed_phones)
        if officers:
            self._report_unlisted(roles)

    def _officer_requests(self) -> set[_OfficerRequest]:
        """Returns the appointments of officers that await approval or were refused."""
        return {
            _OfficerRequest(row.account_id, row.change["body_id"])
            for state in ("waiting", "refused")
            for row in approvals.find(self._conn, kind="staff", state=state)
            if row.change["role"] == "officer"
        }

    def _write_officer(
        self,
        person: Person,
        body_id: str,
        colleagues: list[StaffRoleHeld],
        requests: set[_OfficerRequest],
        listed_phones: set[str],
    ) -> None:
        """Adds one listed officer, or records in the outcome why nothing is added."""
        outcome = self._outcome
        namesakes = [role for role in colleagues if same_name(role.name, person.name)]
        account = people.account_by_phone(self._conn, person.phone)
        is_officer = account and any(role.account_id == account.id for role in namesakes)
        is_requested = account and _OfficerRequest(account.id, body_id) in requests
        if not self.manages(body_id):
            outcome.add("error", person.source, "outside", place=str(person.place))
        elif is_officer or is_requested:
            outcome.counts["unchanged"] += 1
        elif any(role.phone not in listed_phones for role in namesakes):
            outcome.add("skipped", person.source, "officer_number")
        elif account and same_name(account.name, person.name) and account.password_hash:
            outcome.add("skipped", person.source, "officer_enrolled")
        else:
            self._add_officer(person, body_id)

    def _report_unlisted(self, officers: Iterable[StaffRoleHeld]) -> None:
        """Reports existing officers who are missing from the list. An import ends no such role."""
        names_by_body: dict[str, list[str]] = {
            self.ids[key]: [] for key in self.ids if key != Place()
        }
        for person in self._organisation.people:
            if person.place in self.ids:
                names_by_body.setdefault(self.ids[person.place], []).append(person.name)
        for officer in officers:
            names = names_by_body.get(officer.body_id)
            if names is not None and not any(same_name(officer.name, name) for name in names):
                body = self.managed.tree.bodies[officer.body_id].name
                self._outcome.add(
                    "skipped", Source(name=officer.name), "officer_unlisted", body=body
                )

    def _add_officer(self, person: Person, body_id: str) -> None:
        if not person.phone:
            self._outcome.refuse(person.source, say("csv.phone_missing"))
            return
        try:
            _, awaits_approval = staff.add_staff(
                self._conn, self._actor, body_id, "officer", person.name, person.phone
            )
        except Refused as refusal:
            self._outcome.refuse(person.source, refusal.message)
            return
        self._outcome.counts["proposals" if awaits_approval else "officers"] += 1
        if awaits_approval:
            self._outcome.add("proposed", person.source, "officer_waits")


def committee_name(area_name: str) -> str:
    """Turns an area's name into its committee's: “Xã Mường Tha” to “Đảng ủy xã Mường Tha”."""
    if re.match(r"(dang (bo|uy)|db|du) ", fold_for_matching(area_name)):
        return area_name
    name = re.sub(r"^(Xã|Phường|Đặc khu|Thị trấn) ", lambda area: area[0].lower(), area_name)
    return say("list.committee", name=name)
