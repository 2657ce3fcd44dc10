"""Plans which roster changes an imported list makes, and which it only proposes. Pure.

An import must not give anybody access to session content or to another person's account. So it
changes only unguarded accounts, in cells without content, and proposes the rest to the cell.
"""

from collections import defaultdict
from collections.abc import Callable
from dataclasses import replace
from hashlib import sha256
from typing import Any

from server.accounts.identity.queries.control import as_entries
from server.accounts.people.listed_changes import ListedChange, Office
from server.accounts.people.lists.organisation import Source
from server.accounts.people.members import may_lead
from server.accounts.people.models import MemberBody
from server.base.account_control import Account, Giver, may
from server.base.names import is_generated_number, same_name
from server.base.texts import say
from server.ops.onboarding.matching import Directory, Line, differences, match_people
from server.ops.onboarding.outcome import Outcome
from server.ops.onboarding.proposing import Proposals
from server.ops.onboarding.queries.rosters import KnownAccount, RosterWrites
from server.store.caller import Actor
from server.store.tables.people import CellRow, LeftReason, MemberRow
from voting.translatable import join

# If a larger share of a cell, or of all listed cells, is missing, the list counts as partial.
MAX_MISSING = 1 / 3
_NEW_MEMBER = {
    **dict.fromkeys(("exempt", "suspended"), False),
    **dict.fromkeys(("temporary", "circumstance"), "none"),
    **dict.fromkeys(("admitted_on", "official_on")),
}


class MemberPlan:
    """Plans an import's member changes. `audit` collects changes of contact details or office."""

    def __init__(
        self,
        directory: Directory,
        manages_cell: Callable[[str], bool],
        actor: Actor,
        outcome: Outcome,
        writes: RosterWrites,
        proposals: Proposals,
    ) -> None:
        self._directory = directory
        self._manages_cell = manages_cell
        self._actor = actor
        self._outcome = outcome
        self._writes = writes
        self._proposals = proposals
        self._taken_numbers = set(directory.by_phone)
        self._secretaries: dict[str, Line] = {}  # by cell
        self._cells_with_offices: set[str] = set()  # the list names an office holder there
        self.audit: list[tuple[str, str | None]] = []  # subject and account concerned

    def plan(self, listed_lines: list[Line]) -> None:
        """Plans the changes for every listed person, then for the members whom the list lacks."""
        own_lines = []
        for line in listed_lines:
            if line.person.details.get("temporary") == "here":
                self._outcome.add("skipped", line.person.source, "guest")
            else:
                own_lines.append(line)
        lines = match_people(own_lines, self._directory, self._outcome)
        staying_lines = [line for line in lines if not line.person.has_left]
        for line in staying_lines:
            self._note_office(line)
            if self._changes_number(line) and line.account and not self._is_guarded(line.account):
                self._taken_numbers.discard(line.account.phone)  # another line may take it over
        staying_ids = {line.account.id for line in staying_lines if line.account}
        for line in lines:
            self._plan_line(line, staying_ids)
        matched_ids = {line.account.id for line in lines if line.account}
        self._plan_missing(lines, matched_ids)
        self._report_cells_without_secretary(listed_lines)
        entrants = ((line.cell.id, line.person.name) for line in lines)
        self._proposals.withdraw_others(set(filter(self._manages_account, matched_ids)), entrants)

    def _plan_line(self, line: Line, staying_ids: set[str]) -> None:
        sizes_before = len(self._outcome.findings), len(self._writes)
        if line.person.has_left:
            self._plan_left(line, staying_ids)
        elif line.account is None:
            self._plan_new(line)
        else:
            self._plan_existing(line, line.account)
        if sizes_before == (len(self._outcome.findings), len(self._writes)):
            self._outcome.counts["unchanged"] += 1

    def _report_cells_without_secretary(self, lines: list[Line]) -> None:
        """Reports each listed or changed cell that has no secretary after the planned writes."""
        directory = self._directory
        writes = self._writes
        led_cell_ids = {role["cell_id"] for role in writes.roles if role["role"] == "secretary"}
        cells: dict[str, tuple[CellRow, Source]] = {}
        for role in directory.secretaries:
            if role.id not in writes.ended_roles:
                led_cell_ids.add(role.cell_id)
            elif role.cell_id:
                cells[role.cell_id] = directory.cells[role.cell_id], Source()
        cells |= {line.cell.id: (line.cell, line.person.source) for line in reversed(lines)}
        leaderless_cells = [pair for cell_id, pair in cells.items() if cell_id not in led_cell_ids]
        for cell, source in leaderless_cells:
            name = f"{cell.name}, {cell.committee}"
            self._outcome.add("note", replace(source, name=""), "no_secretary", cell=name)
        if leaderless_cells:
            self._outcome.notes.insert(0, say("list.no_secretaries", n=len(leaderless_cells)))

    def _is_guarded(self, account: KnownAccount) -> bool:
        """Checks if an import must not change the account: it is in use, or grants some access."""
        directory = self._directory
        return (
            account.enrolled
            or account.id in directory.waiting
            or not self._manages_account(account.id)
            or any(
                row.cell_id in directory.with_content for row in directory.memberships(account.id)
            )
            or any(
                role.cell_id is None or role.cell_id in directory.with_enrolled
                for role in directory.roles(account.id)
            )
        )

    def _manages_account(self, account_id: str) -> bool:
        """Checks if the importer administers the account. `_is_guarded` deals with its roles."""
        directory = self._directory
        rows = [*directory.memberships(account_id), *directory.waiting.get(account_id, ())]
        account = Account(account_id, as_entries(rows))
        cells = frozenset(row.cell_id for row in rows if self._manages_cell(row.cell_id))
        has_control = account.is_released or may(Giver("", cells=cells), "administer", account)
        return has_control and account.cells <= cells

    def _current_memberships(self, account_id: str) -> list[MemberRow]:
        return [row for row in self._directory.memberships(account_id) if row.left_at is None]

    def _changes_number(self, line: Line) -> bool:
        owner = self._directory.by_phone.get(line.person.phone)
        return bool(line.person.phone) and owner is not line.account

    def _note_office(self, line: Line) -> None:
        person = line.person
        details = line.person.details
        if not _office(line):
            return
        self._cells_with_offices.add(line.cell.id)
        is_away = details.get("suspended") or details.get("temporary", "none") != "none"
        if details["kind"] != "official" or is_away:
            self._outcome.add("error", person.source, "leader_unfit")
        elif person.office == "secretary":
            first_line = self._secretaries.setdefault(line.cell.id, line)
            if first_line is not line:
                first_source = str(first_line.person.source)
                self._outcome.add("error", person.source, "two_secretaries", where=first_source)

    def _reserve_number(self, line: Line) -> str:
        """Reserves and returns the line's phone number; empty if it is missing or taken."""
        phone = line.person.phone
        if phone in self._taken_numbers or (line.cell.id, phone) in self._directory.stale_numbers:
            self._outcome.add("note", line.person.source, "number_shared", phone=phone)
            return ""
        if phone:
            self._taken_numbers.add(phone)
        return phone

    def _generate_number(self) -> str:
        """Reserves an unused six-digit sign-in number for somebody without a telephone."""
        while True:
            random_value = int.from_bytes(sha256(self._actor.new_id().encode()).digest())
            number = str(100_000 + random_value % 900_000)
            if number not in self._taken_numbers and number not in self._directory.by_phone:
                self._taken_numbers.add(number)
                return number

    def _plan_new(self, line: Line) -> None:
        person = line.person
        phone = self._reserve_number(line)
        if line.cell.id in self._directory.with_content:
            self._propose_entry(line, "", person.name, phone)
            return
        account = KnownAccount(
            self._actor.new_id(), phone or self._generate_number(), person.name, enrolled=False
        )
        values = {"id": account.id, "phone": account.phone, "name": account.name}
        self._writes.accounts.append({**values, "created_at": self._actor.now})
        self._outcome.counts["members"] += 1
        self._plan_office(
            line, account.id, self._plan_membership(line, account, None), guarded=False
        )

    def _plan_membership(
        self, line: Line, account: KnownAccount, former_entry: MemberRow | None
    ) -> str:
        """Plans to add or restore the account's membership of the cell; returns the member id."""
        values = {"name": account.name, "phone": account.phone, "created_at": self._actor.now}
        values |= {"email": line.person.email or (former_entry.email if former_entry else "")}
        values |= {"control": "manages"}
        for membership in self._directory.memberships(account.id):
            self._change(membership, control="shares")
            self._writes.readdressed.add(account.id)
        if former_entry is not None:
            self._change(former_entry, **values, **_details(line), left_at=None, transferred_to="")
            return former_entry.id
        ids = {"id": self._actor.new_id(), "cell_id": line.cell.id, "account_id": account.id}
        self._writes.members.append({**_NEW_MEMBER, **_details(line), **values, **ids})
        return ids["id"]

    def _change(self, member: MemberRow, **values: Any) -> None:
        self._writes.changed_members.setdefault(member.id, {}).update(values)
        self._writes.unenrolled.add(member.account_id or "")

    def _plan_existing(self, line: Line, account: KnownAccount) -> None:
        waiting_entries = self._directory.waiting.get(account.id, ())
        if any(entry.cell_id == line.cell.id and not entry.left_at for entry in waiting_entries):
            self._outcome.add("skipped", line.person.source, "account_waits")
            return
        member = self._directory.member_in(account.id, line.cell.id)
        is_guarded = self._is_guarded(account)
        memberships = self._current_memberships(account.id)
        other_memberships = [
            row for row in memberships if row is not member and row.temporary != "here"
        ]
        if not is_guarded:
            account = self._correct_account(line, account)
        if not self._manages_account(account.id) and member not in memberships:
            self._outcome.add("skipped", line.person.source, "account_outside")
            return
        if member is not None and member.left_at is None:
            if is_guarded:
                self._compare_guarded(line, account, member, manages=member.control == "manages")
            else:
                self._correct_member(line, member)
            self._plan_office(line, account.id, member.id, guarded=is_guarded, member=member)
        elif departure := self._final_departure(account.id, member):
            reason = say(f"left_reason.{departure.left_reason}")
            self._outcome.add("skipped", line.person.source, "has_left", reason=reason)
            return
        elif line.cell.id in self._directory.with_content:
            self._propose_entry(line, account.id, account.name, account.phone)
        elif not is_guarded:
            self._plan_office(
                line, account.id, self._plan_membership(line, account, member), guarded=False
            )
            self._outcome.add("changed", line.person.source, "entered", cell=line.cell.name)
            self._outcome.counts["moved" if other_memberships else "members"] += 1
        elif other_memberships:
            self._propose_move(line, account, other_memberships.pop(0))
        else:  # whoever leads this cell would come to manage the account
            self._outcome.add("skipped", line.person.source, "has_account")
        for other in other_memberships:
            if self._manages_cell(other.cell_id):
                self._plan_leave(line.person.source, other, "transferred", "leave_for", line)

    def _final_departure(self, account_id: str, listed_entry: MemberRow | None) -> MemberRow | None:
        """Returns the account's membership that ended by death or expulsion, if any.

        It checks the listed cell's entry, and all others only if the person now has no cell.
        """
        other_entries = (
            [] if self._current_memberships(account_id) else self._directory.memberships(account_id)
        )
        entries = filter(None, (listed_entry, *other_entries))
        return next((row for row in entries if row.left_reason in ("died", "expelled")), None)

    def _correct_account(self, line: Line, account: KnownAccount) -> KnownAccount:
        """Plans corrections of the account's phone number and name, and returns the result."""
        person = line.person
        old_account = account
        if self._changes_number(line):
            fallback = account.phone if is_generated_number(account.phone) else ""
            phone = self._reserve_number(line) or fallback or self._generate_number()
            self._taken_numbers.add(phone)
            account = replace(account, phone=phone)
        if account.name != person.name and not same_name(account.name, person.name):
            account = replace(account, name=person.name)
        for name in ("phone", "name"):
            if (value := getattr(account, name)) != getattr(old_account, name):
                self._writes.changed_accounts.setdefault(account.id, {})[name] = value
                self._writes.unenrolled.add(account.id)
                for member in self._directory.memberships(account.id):
                    self._change(member, **{name: value})
                self._report_correction(line, name, getattr(old_account, name), value)
        return account

    def _correct_member(self, line: Line, member: MemberRow) -> None:
        if line.person.email not in ("", member.email):
            self._change(member, email=line.person.email)
            self._report_correction(line, "email", member.email, line.person.email)
        changes: dict[str, Any] = differences(_details(line), member)
        keeps_office = line.cell.id not in self._cells_with_offices and self._directory.office_of(
            member
        )
        if changes and keeps_office and not may_lead(replace(member, **changes)):
            self._outcome.add("error", line.person.source, "leader_unfit")
        elif changes:
            self._change(member, **changes)
            self._outcome.add("changed", line.person.source, "details", fields=_labels(changes))
            self._outcome.counts["corrected"] += 1

    def _report_correction(self, line: Line, name: str, before: str, after: str) -> None:
        words = {"field": _labels([name]), "before": before or say("value.empty"), "after": after}
        self._outcome.add("changed", line.person.source, "corrected", **words)
        self._outcome.counts["corrected"] += 1
        subject = f"{line.person.name} ({line.cell.name}): {words['field']}"
        self.audit.append((subject, line.account.id if line.account else None))
        if name != "name" and before and line.account:  # a link may have gone to the wrong one
            self._writes.readdressed.add(line.account.id)

    def _compare_guarded(
        self, line: Line, account: KnownAccount, member: MemberRow, *, manages: bool
    ) -> None:
        """Compares an imported row with an account that the import may not change directly.

        It proposes contact changes to the cell and reports other differences. Dates are not
        compared, because an administrator may not learn them.
        """
        person = line.person
        phone = self._reserve_number(line) if manages and self._changes_number(line) else ""
        email = person.email if person.email != member.email else ""
        if phone or email:
            change = ListedChange(what="contact", member_id=member.id, phone=phone, email=email)
            words = {"name": member.name, "contact": ", ".join(filter(None, (phone, email)))}
            self._proposals.propose(
                person.source, line.cell, account.id, change, "contact", **words
            )
        changed_fields = [
            key for key in differences(person.details, member) if not key.endswith("_on")
        ]
        if not same_name(member.name, person.name):
            changed_fields.append("name")
        if changed_fields:
            self._outcome.add(
                "skipped", person.source, "cell_keeps", fields=_labels(changed_fields)
            )

    def _plan_office(
        self,
        line: Line,
        account_id: str,
        member_id: str,
        *,
        guarded: bool,
        member: MemberRow | None = None,
    ) -> None:
        """Plans or proposes a member's change of office. `member` is None for a new member."""
        cell = line.cell
        directory = self._directory
        new_office = _office(line)
        old_role = directory.office_of(member) if member else None
        old_office = old_role.role if old_role else ""
        if line.person.office == "unclear":
            return
        if cell.id not in self._cells_with_offices or new_office == old_office:
            return
        predecessors = self._other_secretaries(cell.id, member) if new_office == "secretary" else []
        code = "office" if new_office else "office_ends"
        words = {"name": line.person.name, "role": say(f"role.{new_office or old_office}")}
        if predecessors:
            code = "office_instead"
            words["outgoing"] = predecessors[0].name
        if guarded or cell.id in directory.with_content or cell.id in directory.with_enrolled:
            # The proposal of a new secretary already covers the end of the old one's office.
            is_replaced = old_office == "secretary" and cell.id in self._secretaries
            if new_office or not is_replaced:
                change = ListedChange(what="office", member_id=member_id, office=new_office)
                self._proposals.propose(line.person.source, cell, account_id, change, code, **words)
            return
        ending_roles = [old_role, *map(directory.office_of, predecessors)]
        self._writes.ended_roles.update(role.id for role in ending_roles if role)
        self._write_office(cell, account_id, new_office)
        if cell.id in directory.cells:
            subject = say(f"list.proposal.{code}", cell=cell.name, **words)
            self._outcome.add("changed", line.person.source, "done", subject=subject)
            self.audit.append((subject, account_id))

    def _other_secretaries(self, cell_id: str, member: MemberRow | None) -> list[MemberRow]:
        secretaries = []
        for other in self._directory.roster(cell_id):
            role = self._directory.office_of(other)
            if other is not member and role and role.role == "secretary":
                secretaries.append(other)
        return secretaries

    def _write_office(self, cell: CellRow, account_id: str, office: Office) -> None:
        roster = self._directory.roster(cell.id)
        self._writes.unenrolled.update(row.account_id or "" for row in roster)
        if office:
            ids = {"id": self._actor.new_id(), "account_id": account_id, "cell_id": cell.id}
            self._writes.roles.append({**ids, "role": office, "granted_at": self._actor.now})
        self._outcome.counts["offices"] += 1

    def _member_body(self, line: Line, name: str, phone: str) -> MemberBody:
        contact = {"name": name, "phone": phone, "email": line.person.email or None}
        return MemberBody.model_validate({**_details(line), **contact})

    def _propose_entry(self, line: Line, account_id: str, name: str, phone: str) -> None:
        person = self._member_body(line, name, phone)
        office = _office(line)
        change = ListedChange(what="entry", cell_id=line.cell.id, person=person, office=office)
        contact = ", ".join(filter(None, (phone, line.person.email))) or say("list.no_number")
        words = {"name": name, "contact": contact, "role": say(f"role.{office}") if office else ""}
        code = "entry_as" if office else "entry"
        self._proposals.propose(line.person.source, line.cell, account_id, change, code, **words)

    def _propose_move(self, line: Line, account: KnownAccount, member: MemberRow) -> None:
        """Proposes transferring a member to the cell that the imported list names.

        The old cell decides alone, because the new one has no session content to protect.
        """
        person = self._member_body(line, account.name, account.phone)
        source = line.person.source
        person = person.model_copy(update={"email": member.email})
        change = ListedChange(what="move", member_id=member.id, cell_id=line.cell.id, person=person)
        old_cell = self._directory.cells[member.cell_id]
        words = {"name": member.name, "to": f"{line.cell.name}, {line.cell.committee}"}
        self._proposals.propose(source, old_cell, account.id, change, "move", **words)
        if _office(line):
            self._outcome.add("skipped", source, "office_after_move")

    def _plan_left(self, line: Line, staying_ids: set[str]) -> None:
        if line.account and line.account.id not in staying_ids:
            member = self._directory.member_in(line.account.id, line.cell.id)
            if member is not None and member.left_at is None:
                self._plan_leave(line.person.source, member, "unknown", "leave")

    def _plan_leave(
        self,
        source: Source,
        member: MemberRow,
        reason: LeftReason,
        code: str,
        target: Line | None = None,
    ) -> None:
        account = self._directory.accounts[member.account_id or ""]
        cell = self._directory.cells[member.cell_id]
        words = {
            "name": member.name,
            "to": f"{target.cell.name}, {target.cell.committee}" if target else "",
        }
        if code == "missing" or self._is_guarded(account):
            change = ListedChange(what="leave", member_id=member.id, reason=reason)
            self._proposals.propose(source, cell, account.id, change, code, **words)
            return
        self._change(member, left_at=self._actor.today, left_reason=reason)
        if role := self._directory.office_of(member):
            self._writes.ended_roles.add(role.id)
        subject = say(f"list.proposal.{code}", cell=cell.name, **words)
        self._outcome.add("changed", source, "done", subject=subject)
        self._outcome.counts["left"] += 1
        self.audit.append((subject, member.account_id))

    def _plan_missing(self, lines: list[Line], matched_ids: set[str]) -> None:
        """Proposes removing members who are missing from the list, unless it looks partial."""
        first_lines: dict[str, Line] = {}
        for line in lines:
            first_lines.setdefault(line.cell.id, line)
        sizes = dict[str, int]()
        missing_members = defaultdict[str, list[MemberRow]](list)
        for cell_id in first_lines:
            own_members = [
                row for row in self._directory.roster(cell_id) if row.temporary != "here"
            ]
            sizes[cell_id] = len(own_members)
            missing_members[cell_id] = [
                row for row in own_members if row.account_id not in matched_ids
            ]
        is_complete = sum(map(len, missing_members.values())) <= MAX_MISSING * sum(sizes.values())
        if not is_complete:
            self._outcome.notes.append(say("list.partial"))
            return
        for cell_id, members in missing_members.items():
            source = replace(first_lines[cell_id].person.source, name="")
            if len(members) > MAX_MISSING * sizes[cell_id]:
                name = first_lines[cell_id].cell.name
                self._outcome.add("note", source, "cell_partial", cell=name, n=len(members))
                continue
            for member in members:
                self._plan_leave(replace(source, name=member.name), member, "unknown", "missing")


def _details(line: Line) -> dict[str, object]:
    details = line.person.details
    return details if details["kind"] == "official" else {**details, "official_on": None}


def _office(line: Line) -> Office:
    office = line.person.office
    return office if office in ("secretary", "deputy") else ""


def _labels(fields: Any) -> str:
    return join((say(f"member_field.{name}") for name in fields), ", ")
