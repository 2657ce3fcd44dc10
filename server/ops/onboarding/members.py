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

MAX_MISSING = 1 / 3  # of a cell, and of all listed cells; if more are missing, the list is partial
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
        self._taken = set(directory.by_phone)
        self._secretaries: dict[str, Line] = {}  # by cell
        self._with_offices: set[str] = set()  # cells for which the list names an office holder
        self.audit: list[tuple[str, str | None]] = []  # subject and account concerned

    def plan(self, listed: list[Line]) -> None:
        guests = [line for line in listed if line.person.details.get("temporary") == "here"]
        for guest in guests:
            self._outcome.add("skipped", guest.person.source, "guest")
        own = [line for line in listed if line.person.details.get("temporary") != "here"]
        lines = match_people(own, self._directory, self._outcome)
        staying = [line for line in lines if not line.person.has_left]
        for line in staying:
            self._note_office(line)
            if self._changes_number(line) and line.account and not self._is_guarded(line.account):
                self._taken.discard(line.account.phone)
        present = {line.account.id for line in staying if line.account}
        for line in lines:
            before = len(self._outcome.findings), len(self._writes)
            if line.person.has_left:
                self._plan_left(line, present)
            elif line.account is None:
                self._plan_new(line)
            else:
                self._plan_known(line, line.account)
            if before == (len(self._outcome.findings), len(self._writes)):
                self._outcome.counts["unchanged"] += 1
        matched = {line.account.id for line in lines if line.account}
        self._plan_missing(lines, matched)
        self._name_cells_without_secretary(listed)
        entrants = ((line.cell.id, line.person.name) for line in lines)
        self._proposals.withdraw_others(set(filter(self._manages_account, matched)), entrants)

    def _name_cells_without_secretary(self, listed: list[Line]) -> None:
        """Reports each listed or changed cell that has no secretary after the planned writes."""
        known = self._directory
        writes = self._writes
        led = {role["cell_id"] for role in writes.roles if role["role"] == "secretary"}
        cells: dict[str, tuple[CellRow, Source]] = {}
        for role in known.secretaries:
            if role.id not in writes.ended_roles:
                led.add(role.cell_id)
            elif role.cell_id:
                cells[role.cell_id] = known.cells[role.cell_id], Source()
        cells |= {line.cell.id: (line.cell, line.person.source) for line in reversed(listed)}
        leaderless = [pair for cell_id, pair in cells.items() if cell_id not in led]
        for cell, source in leaderless:
            name = f"{cell.name}, {cell.committee}"
            self._outcome.add("note", replace(source, name=""), "no_secretary", cell=name)
        if leaderless:
            self._outcome.notes.insert(0, say("list.no_secretaries", n=len(leaderless)))

    def _is_guarded(self, account: KnownAccount) -> bool:
        """Checks if an import must not change the account: it is in use, or grants some access."""
        known = self._directory
        return (
            account.enrolled
            or account.id in known.waiting
            or not self._manages_account(account.id)
            or any(row.cell_id in known.with_content for row in known.memberships(account.id))
            or any(
                role.cell_id is None or role.cell_id in known.with_enrolled
                for role in known.roles(account.id)
            )
        )

    def _manages_account(self, account_id: str) -> bool:
        """Checks if the importer administers the account. `_is_guarded` deals with its roles."""
        known = self._directory
        rows = [*known.memberships(account_id), *known.waiting.get(account_id, ())]
        account = Account(account_id, as_entries(rows))
        cells = frozenset(row.cell_id for row in rows if self._manages_cell(row.cell_id))
        controls = account.is_released or may(Giver("", cells=cells), "administer", account)
        return controls and account.cells <= cells

    def _current(self, account_id: str) -> list[MemberRow]:
        return [row for row in self._directory.memberships(account_id) if row.left_at is None]

    def _changes_number(self, line: Line) -> bool:
        owner = self._directory.by_phone.get(line.person.phone)
        return bool(line.person.phone) and owner is not line.account

    def _note_office(self, line: Line) -> None:
        person = line.person
        details = line.person.details
        if not _office(line):
            return
        self._with_offices.add(line.cell.id)
        away = details.get("suspended") or details.get("temporary", "none") != "none"
        if details["kind"] != "official" or away:
            self._outcome.add("error", person.source, "leader_unfit")
        elif person.office == "secretary":
            first = self._secretaries.setdefault(line.cell.id, line)
            if first is not line:
                where = str(first.person.source)
                self._outcome.add("error", person.source, "two_secretaries", where=where)

    def _reserve_number(self, line: Line) -> str:
        """Reserves and returns the line's phone number; empty if it is missing or taken."""
        phone = line.person.phone
        if phone in self._taken or (line.cell.id, phone) in self._directory.stale_numbers:
            self._outcome.add("note", line.person.source, "number_shared", phone=phone)
            return ""
        if phone:
            self._taken.add(phone)
        return phone

    def _generate_number(self) -> str:
        while True:
            drawn = int.from_bytes(sha256(self._actor.new_id().encode()).digest())
            number = str(100_000 + drawn % 900_000)
            if number not in self._taken and number not in self._directory.by_phone:
                self._taken.add(number)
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
        self._plan_office(line, account.id, self._enter(line, account, None), guarded=False)

    def _enter(self, line: Line, account: KnownAccount, former: MemberRow | None) -> str:
        """Plans to add or restore the account's membership of the cell; returns the member id."""
        values = {"name": account.name, "phone": account.phone, "created_at": self._actor.now}
        values |= {"email": line.person.email or (former.email if former else "")}
        values |= {"control": "manages"}
        for earlier in self._directory.memberships(account.id):
            self._change(earlier, control="shares")
            self._writes.readdressed.add(account.id)
        if former is not None:
            self._change(former, **values, **_details(line), left_at=None, transferred_to="")
            return former.id
        ids = {"id": self._actor.new_id(), "cell_id": line.cell.id, "account_id": account.id}
        self._writes.members.append({**_NEW_MEMBER, **_details(line), **values, **ids})
        return ids["id"]

    def _change(self, member: MemberRow, **values: Any) -> None:
        self._writes.changed_members.setdefault(member.id, {}).update(values)
        self._writes.unenrolled.add(member.account_id or "")

    def _plan_known(self, line: Line, account: KnownAccount) -> None:
        waiting = self._directory.waiting.get(account.id, ())
        if any(entry.cell_id == line.cell.id and not entry.left_at for entry in waiting):
            self._outcome.add("skipped", line.person.source, "account_waits")
            return
        member = self._directory.member_in(account.id, line.cell.id)
        guarded = self._is_guarded(account)
        current = self._current(account.id)
        others = [row for row in current if row is not member and row.temporary != "here"]
        if not guarded:
            account = self._correct_account(line, account)
        if not self._manages_account(account.id) and member not in current:
            self._outcome.add("skipped", line.person.source, "account_outside")
            return
        if member is not None and member.left_at is None:
            if guarded:
                self._compare_guarded(line, account, member, manages=member.control == "manages")
            else:
                self._correct_member(line, member)
            self._plan_office(line, account.id, member.id, guarded=guarded, member=member)
        elif gone := self._left_the_party(account.id, member):
            reason = say(f"left_reason.{gone.left_reason}")
            self._outcome.add("skipped", line.person.source, "has_left", reason=reason)
            return
        elif line.cell.id in self._directory.with_content:
            self._propose_entry(line, account.id, account.name, account.phone)
        elif not guarded:
            self._plan_office(line, account.id, self._enter(line, account, member), guarded=False)
            self._outcome.add("changed", line.person.source, "entered", cell=line.cell.name)
            self._outcome.counts["moved" if others else "members"] += 1
        elif others:
            self._propose_move(line, account, others.pop(0))
        else:  # whoever leads this cell would come to manage the account
            self._outcome.add("skipped", line.person.source, "has_account")
        for other in others:
            if self._manages_cell(other.cell_id):
                self._plan_leave(line.person.source, other, "transferred", "leave_for", line)

    def _left_the_party(self, account_id: str, listed: MemberRow | None) -> MemberRow | None:
        """Returns the account's membership that ended by death or expulsion, if any.

        It checks the membership `listed`, and all others only if the person now has no cell.
        """
        others = [] if self._current(account_id) else self._directory.memberships(account_id)
        entries = filter(None, (listed, *others))
        return next((row for row in entries if row.left_reason in ("died", "expelled")), None)

    def _correct_account(self, line: Line, account: KnownAccount) -> KnownAccount:
        """Plans corrections of the account's phone number and name, and returns the result."""
        person = line.person
        before = account
        if self._changes_number(line):
            fallback = account.phone if is_generated_number(account.phone) else ""
            phone = self._reserve_number(line) or fallback or self._generate_number()
            self._taken.add(phone)
            account = replace(account, phone=phone)
        if account.name != person.name and not same_name(account.name, person.name):
            account = replace(account, name=person.name)
        for name in ("phone", "name"):
            if (value := getattr(account, name)) != getattr(before, name):
                self._writes.changed_accounts.setdefault(account.id, {})[name] = value
                self._writes.unenrolled.add(account.id)
                for member in self._directory.memberships(account.id):
                    self._change(member, **{name: value})
                self._corrected(line, name, getattr(before, name), value)
        return account

    def _correct_member(self, line: Line, member: MemberRow) -> None:
        if line.person.email not in ("", member.email):
            self._change(member, email=line.person.email)
            self._corrected(line, "email", member.email, line.person.email)
        changed: dict[str, Any] = differences(_details(line), member)
        keeps_office = line.cell.id not in self._with_offices and self._directory.office_of(member)
        if changed and keeps_office and not may_lead(replace(member, **changed)):
            self._outcome.add("error", line.person.source, "leader_unfit")
        elif changed:
            self._change(member, **changed)
            self._outcome.add("changed", line.person.source, "details", fields=_labels(changed))
            self._outcome.counts["corrected"] += 1

    def _corrected(self, line: Line, name: str, before: str, after: str) -> None:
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
        changed = [key for key in differences(person.details, member) if not key.endswith("_on")]
        changed += [] if same_name(member.name, person.name) else ["name"]
        if changed:
            self._outcome.add("skipped", person.source, "cell_keeps", fields=_labels(changed))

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
        wanted = _office(line)
        known = self._directory
        held = known.office_of(member) if member else None
        if line.person.office == "unclear":
            return
        if cell.id not in self._with_offices or wanted == (held.role if held else ""):
            return
        roster = known.roster(cell.id) if wanted == "secretary" else []
        roles = ((other, known.office_of(other)) for other in roster if other is not member)
        outgoing = [(other, role) for other, role in roles if role and role.role == "secretary"]
        code = "office" if wanted else "office_ends"
        role = say(f"role.{wanted or (held and held.role)}")
        words = {"name": line.person.name, "role": role}
        if outgoing:
            code = "office_instead"
            words["outgoing"] = outgoing[0][0].name
        if guarded or cell.id in known.with_content or cell.id in known.with_enrolled:
            if wanted or not (held and held.role == "secretary" and cell.id in self._secretaries):
                change = ListedChange(what="office", member_id=member_id, office=wanted)
                self._proposals.propose(line.person.source, cell, account_id, change, code, **words)
            return
        self._writes.ended_roles.update(row.id for row in (held, *(r for _, r in outgoing)) if row)
        self._writes.unenrolled.update(row.account_id or "" for row in known.roster(cell.id))
        if wanted:
            ids = {"id": self._actor.new_id(), "account_id": account_id, "cell_id": cell.id}
            self._writes.roles.append({**ids, "role": wanted, "granted_at": self._actor.now})
        self._outcome.counts["offices"] += 1
        if cell.id in known.cells:
            subject = say(f"list.proposal.{code}", cell=cell.name, **words)
            self._outcome.add("changed", line.person.source, "done", subject=subject)
            self.audit.append((subject, account_id))

    def _body(self, line: Line, name: str, phone: str) -> MemberBody:
        contact = {"name": name, "phone": phone, "email": line.person.email or None}
        return MemberBody.model_validate({**_details(line), **contact})

    def _propose_entry(self, line: Line, account_id: str, name: str, phone: str) -> None:
        person = self._body(line, name, phone)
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
        person = self._body(line, account.name, account.phone)
        source = line.person.source
        person = person.model_copy(update={"email": member.email})
        change = ListedChange(what="move", member_id=member.id, cell_id=line.cell.id, person=person)
        left = self._directory.cells[member.cell_id]
        words = {"name": member.name, "to": f"{line.cell.name}, {line.cell.committee}"}
        self._proposals.propose(source, left, account.id, change, "move", **words)
        if _office(line):
            self._outcome.add("skipped", source, "office_after_move")

    def _plan_left(self, line: Line, present: set[str]) -> None:
        if line.account and line.account.id not in present:
            member = self._directory.member_in(line.account.id, line.cell.id)
            if member is not None and member.left_at is None:
                self._plan_leave(line.person.source, member, "unknown", "leave")

    def _plan_leave(
        self,
        source: Source,
        member: MemberRow,
        reason: LeftReason,
        code: str,
        to: Line | None = None,
    ) -> None:
        account = self._directory.accounts[member.account_id or ""]
        cell = self._directory.cells[member.cell_id]
        words = {"name": member.name, "to": f"{to.cell.name}, {to.cell.committee}" if to else ""}
        if code == "missing" or self._is_guarded(account):
            change = ListedChange(what="leave", member_id=member.id, reason=reason)
            self._proposals.propose(source, cell, account.id, change, code, **words)
            return
        self._change(member, left_at=self._actor.today, left_reason=reason)
        if held := self._directory.office_of(member):
            self._writes.ended_roles.add(held.id)
        subject = say(f"list.proposal.{code}", cell=cell.name, **words)
        self._outcome.add("changed", source, "done", subject=subject)
        self._outcome.counts["left"] += 1
        self.audit.append((subject, member.account_id))

    def _plan_missing(self, lines: list[Line], matched: set[str]) -> None:
        """Proposes removing members who are missing from the list, unless it looks partial."""
        first: dict[str, Line] = {}
        for line in lines:
            first.setdefault(line.cell.id, line)
        sizes = dict[str, int]()
        missing = defaultdict[str, list[MemberRow]](list)
        for cell_id in first:
            own = [row for row in self._directory.roster(cell_id) if row.temporary != "here"]
            sizes[cell_id] = len(own)
            missing[cell_id] = [row for row in own if row.account_id not in matched]
        complete = sum(map(len, missing.values())) <= MAX_MISSING * sum(sizes.values())
        if not complete:
            self._outcome.notes.append(say("list.partial"))
            return
        for cell_id, members in missing.items():
            source = replace(first[cell_id].person.source, name="")
            if len(members) > MAX_MISSING * sizes[cell_id]:
                name = first[cell_id].cell.name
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
