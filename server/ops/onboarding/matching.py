"""Matches the people of an imported member list to existing accounts. Pure."""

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
        self.by_phone = {_tidy(account.phone): account for account in rosters.accounts}
        self._memberships = defaultdict[str, list[MemberRow]](list)
        self._rosters = defaultdict[str, list[MemberRow]](list)
        self._roles = defaultdict[str, list[RoleRow]](list)
        self.with_enrolled: set[str] = set()  # cells
        self.stale_numbers: set[tuple[str, str]] = set()  # (cell, phone) that the account lacks
        self.waiting = defaultdict[str, list[MemberRow]](list)  # by the account that they wait for
        for member in rosters.members:
            if member.waiting_account_id:
                self.waiting[member.waiting_account_id].append(member)
            account = self.accounts.get(member.account_id or "")
            if account is None or account.phone != member.phone:
                self.stale_numbers.add((member.cell_id, member.phone))
            if account is not None:
                self._memberships[account.id].append(member)
            if account is not None and member.left_at is None:
                self._rosters[member.cell_id].append(member)
                if account.enrolled:
                    self.with_enrolled.add(member.cell_id)
        self.secretaries = [role for role in rosters.roles if role.role == "secretary"]
        for role in rosters.roles:
            self._roles[role.account_id].append(role)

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
    claimed: set[str] = set()
    for line in lines:
        account = directory.by_phone.get(line.person.phone)
        if account and _spelling(account.name) == _spelling(line.person.name):
            line.account = account
            claimed.add(account.id)
    namesakes = defaultdict[tuple[str, str], list[Line]](list)
    for line in lines:
        if line.account is None and directory.roster(line.cell.id):
            namesakes[line.cell.id, _spelling(line.person.name)].append(line)
    unclear: set[int] = set()
    for (cell_id, name), group in namesakes.items():
        free = [
            member
            for member in directory.roster(cell_id)
            if member.account_id not in claimed and _spelling(member.name) == name
        ]
        for line in _match_namesakes(group, free, directory):
            outcome.add("error", line.person.source, "namesakes")
            unclear.add(id(line))
        claimed.update(line.account.id for line in group if line.account)
    for line in lines:
        account = directory.by_phone.get(line.person.phone)
        if line.account is None and account and account.id not in claimed:
            known = directory.member_in(account.id, line.cell.id)
            if known and is_respelling(account.name, line.person.name):
                line.account = account
                claimed.add(account.id)
    return [line for line in lines if id(line) not in unclear]


def _without_repeats(lines: Iterable[Line], outcome: Outcome) -> list[Line]:
    """Reports and drops duplicate people. Somebody who left one cell may appear in another."""
    first: dict[tuple[str, str], Person] = {}
    unique = []
    for line in lines:
        person = line.person
        if person.phone and not person.has_left:
            earlier = first.setdefault((person.phone, _spelling(person.name)), person)
            if earlier is not person:
                outcome.add("error", person.source, "twice", where=str(earlier.source))
                continue
        unique.append(line)
    return unique


def _match_namesakes(lines: list[Line], free: list[MemberRow], directory: Directory) -> list[Line]:
    """Matches imported lines to same-named members of a cell. Returns the ambiguous lines."""

    def lacks_number(line: Line) -> bool:
        return not line.person.phone or line.person.phone in directory.by_phone

    def both_lack_number(line: Line, member: MemberRow) -> bool:
        return lacks_number(line) and is_generated_number(member.phone)

    def same_details(line: Line, member: MemberRow) -> bool:
        return not differences(line.person.details, member) and line.person.email in (
            "",
            member.email,
        )

    def same_in_all(line: Line, member: MemberRow) -> bool:
        office = directory.office_of(member)
        same_office = line.person.office == (office.role if office else "")
        return both_lack_number(line, member) and same_details(line, member) and same_office

    def days(line: Line, member: MemberRow) -> set[object]:
        return {line.person.details.get("admitted_on"), member.admitted_on}

    def same_day(line: Line, member: MemberRow) -> bool:
        return member.admitted_on is not None and len(days(line, member)) == 1

    def may_be(line: Line, member: MemberRow) -> bool:
        return len(days(line, member) - {None}) < 2

    def only_one(line: Line, member: MemberRow) -> bool:
        rivals = [other for other in lines if other.account is None and may_be(other, member)]
        return rivals == [line] and sum(may_be(line, other) for other in free) == 1

    rules: tuple[Callable[[Line, MemberRow], bool], ...]
    rules = (same_in_all, same_day, both_lack_number, only_one)
    for fits in rules:
        for line in lines:
            if line.account is None and (member := next((m for m in free if fits(line, m)), None)):
                line.account = directory.accounts[member.account_id or ""]
                free.remove(member)
    return [line for line in lines if line.account is None and any(may_be(line, m) for m in free)]


def differences(details: Mapping[str, object], member: MemberRow) -> dict[str, object]:
    return {name: value for name, value in details.items() if getattr(member, name) != value}


@lru_cache(50_000)
def _spelling(name: str) -> str:
    """Returns a normalised key that is equal for names that `same_name` considers equal."""
    return " ".join(sorted(canonical_spelling(name).split()))


def _tidy(phone: str) -> str:
    return (normalise_phone(phone) or phone) if phone.startswith("+") else phone
