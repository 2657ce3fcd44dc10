"""Matches the people of an imported member list to existing accounts.

It sets the `account` of the lines that it is given, and adds errors to the given outcome.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import lru_cache

from server.accounts.people.lists.organisation import Person
from server.base.names import (
    canonical_spelling,
    is_generated_number,
    is_respelling,
    normalise_phone,
)
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.queries.rosters import KnownAccount, Rosters
from server.store.tables.people import CellRow, MemberRow, RoleRow


@dataclass(slots=True)
class Line:
    """An imported person with their cell and matched account, which is None if they are new."""

    person: Person
    cell: CellRow
    account: KnownAccount | None = None


class Directory:
    """Indexes of the existing cells, accounts, memberships and roles."""

    def __init__(self, rosters: Rosters) -> None:
        self.with_content = rosters.with_content
        self.cells = {cell.id: cell for cell in rosters.cells}
        self.accounts = {account.id: account for account in rosters.accounts}
        self.by_phone = {_comparable_phone(account.phone): account for account in rosters.accounts}
        self._memberships = defaultdict[str, list[MemberRow]](list)
        self._rosters = defaultdict[str, list[MemberRow]](list)
        self._roles = defaultdict[str, list[RoleRow]](list)
        self.with_enrolled: set[str] = set()  # ids of cells with a member who has enrolled
        self.stale_numbers: set[tuple[str, str]] = set()  # (cell, phone) that the account lacks
        self.waiting = defaultdict[str, list[MemberRow]](list)  # by the account that they wait for
        for member in rosters.members:
            self._index_member(member)
        self.secretaries = [role for role in rosters.roles if role.role == "secretary"]
        for role in rosters.roles:
            self._roles[role.account_id].append(role)

    def _index_member(self, member: MemberRow) -> None:
        if member.waiting_account_id:
            self.waiting[member.waiting_account_id].append(member)
        account = self.accounts.get(member.account_id or "")
        if account is None or account.phone != member.phone:
            self.stale_numbers.add((member.cell_id, member.phone))
        if account is None:
            return
        self._memberships[account.id].append(member)
        if member.left_at is None:
            self._rosters[member.cell_id].append(member)
            if account.enrolled:
                self.with_enrolled.add(member.cell_id)

    def roster(self, cell_id: str) -> list[MemberRow]:
        return self._rosters.get(cell_id, [])

    def memberships(self, account_id: str) -> list[MemberRow]:
        """Returns the account's current and former memberships."""
        return self._memberships.get(account_id, [])

    def member_in(self, account_id: str, cell_id: str) -> MemberRow | None:
        """Returns the account's current membership of the cell, or else a former one."""
        rows = (row for row in self.memberships(account_id) if row.cell_id == cell_id)
        return min(rows, key=lambda row: row.left_at is not None, default=None)

    def roles(self, account_id: str | None) -> list[RoleRow]:
        return self._roles.get(account_id or "", [])

    def office_of(self, member: MemberRow) -> RoleRow | None:
        roles = (role for role in self.roles(member.account_id) if role.cell_id == member.cell_id)
        return next(roles, None)


def match_people(lines: list[Line], directory: Directory, outcome: Outcome) -> list[Line]:
    """Matches imported people to accounts, and returns the lines that were not refused.

    Tries phone number and name, then name within the cell, then number and a respelt name.
    """
    lines = _without_repeats(lines, outcome)
    claimed_ids: set[str] = set()  # each step adds the accounts that it has matched
    _match_by_number_and_name(lines, directory, claimed_ids)
    ambiguous_lines = _match_by_name_in_cell(lines, directory, claimed_ids)
    for line in ambiguous_lines:
        outcome.add("error", line.person.source, "namesakes")
    _match_by_number_and_respelling(lines, directory, claimed_ids)
    # Two lines can be equal, so they are told apart by identity.
    refused_line_ids = {id(line) for line in ambiguous_lines}
    return [line for line in lines if id(line) not in refused_line_ids]


def _match_by_number_and_name(
    lines: list[Line], directory: Directory, claimed_ids: set[str]
) -> None:
    for line in lines:
        account = directory.by_phone.get(line.person.phone)
        if account and _spelling(account.name) == _spelling(line.person.name):
            line.account = account
            claimed_ids.add(account.id)


def _match_by_name_in_cell(
    lines: list[Line], directory: Directory, claimed_ids: set[str]
) -> list[Line]:
    """Matches the remaining lines to members of their cell. Returns the ambiguous lines."""
    namesakes = defaultdict[tuple[str, str], list[Line]](list)
    for line in lines:
        if line.account is None and directory.roster(line.cell.id):
            namesakes[line.cell.id, _spelling(line.person.name)].append(line)
    ambiguous_lines = []
    for (cell_id, name), group in namesakes.items():
        free_members = [
            member
            for member in directory.roster(cell_id)
            if member.account_id not in claimed_ids and _spelling(member.name) == name
        ]
        ambiguous_lines += _NamesakeMatcher(group, free_members, directory).match()
        claimed_ids.update(line.account.id for line in group if line.account)
    return ambiguous_lines


def _match_by_number_and_respelling(
    lines: list[Line], directory: Directory, claimed_ids: set[str]
) -> None:
    for line in lines:
        account = directory.by_phone.get(line.person.phone)
        if line.account is None and account and account.id not in claimed_ids:
            membership = directory.member_in(account.id, line.cell.id)
            if membership and is_respelling(account.name, line.person.name):
                line.account = account
                claimed_ids.add(account.id)


def _without_repeats(lines: Iterable[Line], outcome: Outcome) -> list[Line]:
    """Reports and drops duplicate people. Somebody who left one cell may appear in another."""
    first_entries: dict[tuple[str, str], Person] = {}
    unique_lines = []
    for line in lines:
        person = line.person
        if person.phone and not person.has_left:
            first_entry = first_entries.setdefault((person.phone, _spelling(person.name)), person)
            if first_entry is not person:
                outcome.add("error", person.source, "twice", where=str(first_entry.source))
                continue
        unique_lines.append(line)
    return unique_lines


@dataclass(slots=True)
class _NamesakeMatcher:
    """Pairs the imported lines of one name with the cell's unmatched members of that name."""

    lines: list[Line]
    free_members: list[MemberRow]
    directory: Directory

    def match(self) -> list[Line]:
        """Sets the account of each line that a rule can match, and returns the ambiguous lines.

        Each rule is tried on all lines before the next rule, so that a weak match cannot take a
        member from a line that fits better. A line that can be none of the remaining members is
        not ambiguous: it is a new person.
        """
        self._apply_rule(self._agree_in_everything)
        self._apply_rule(_have_same_admission_day)
        self._apply_rule(self._both_lack_number)
        self._apply_rule(self._is_only_possible_pair)
        return [line for line in self.lines if line.account is None and self._candidates(line)]

    def _apply_rule(self, fits: Callable[[Line, MemberRow], bool]) -> None:
        for line in self.lines:
            if line.account is not None:
                continue
            member = next((row for row in self.free_members if fits(line, row)), None)
            if member:
                line.account = self.directory.accounts[member.account_id or ""]
                self.free_members.remove(member)

    def _candidates(self, line: Line) -> list[MemberRow]:
        return [member for member in self.free_members if _may_be_same_person(line, member)]

    def _agree_in_everything(self, line: Line, member: MemberRow) -> bool:
        office = self.directory.office_of(member)
        return (
            self._both_lack_number(line, member)
            and not differences(line.person.details, member)
            and line.person.email in ("", member.email)
            and line.person.office == (office.role if office else "")
        )

    def _both_lack_number(self, line: Line, member: MemberRow) -> bool:
        """Checks if neither has a phone number. A listed number that is taken does not count."""
        line_lacks_number = not line.person.phone or line.person.phone in self.directory.by_phone
        return line_lacks_number and is_generated_number(member.phone)

    def _is_only_possible_pair(self, line: Line, member: MemberRow) -> bool:
        unmatched_lines = [other for other in self.lines if other.account is None]
        possible_lines = [other for other in unmatched_lines if _may_be_same_person(other, member)]
        return possible_lines == [line] and len(self._candidates(line)) == 1


def _have_same_admission_day(line: Line, member: MemberRow) -> bool:
    listed_day = line.person.details.get("admitted_on")
    return member.admitted_on is not None and listed_day == member.admitted_on


def _may_be_same_person(line: Line, member: MemberRow) -> bool:
    """Returns False only if both have a day of admission, and the days differ."""
    listed_day = line.person.details.get("admitted_on")
    return listed_day is None or member.admitted_on is None or listed_day == member.admitted_on


def differences(details: Mapping[str, object], member: MemberRow) -> dict[str, object]:
    return {name: value for name, value in details.items() if getattr(member, name) != value}


@lru_cache(50_000)
def _spelling(name: str) -> str:
    """Returns a normalised key that is equal for names that `same_name` considers equal."""
    return " ".join(sorted(canonical_spelling(name).split()))


def _comparable_phone(phone: str) -> str:
    return (normalise_phone(phone) or phone) if phone.startswith("+") else phone
