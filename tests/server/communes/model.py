"""A reference model of access rights, replication and restores. Imports nothing of chibo.

Access
1. A member reads their present cells, and an officer the cells of their commune.
2. One cell manages an account. Another gets or shares it only by a transfer or with consent.
3. Only the managing cell hands out links and cards. They open no other cell until that cell has
   agreed, and unused links end when another cell takes over.
4. A reset ends every earlier credential, and a new card or link the one before. So does a
   recovery, which only the managing cell starts and only a second person above it approves.

Replication
5. Once idle and connected, each side holds what either holds, except what it has destroyed.

Restores
6. A restored side is as at its backup, without any cookie or link.
7. Departures, revocations and destructions that the other side knows of are applied again.
8. So is the latest hold, suspension or assignment that either side knows of, or its lifting.

Destruction
9. Nothing on hold is destroyed. A hold on a recording covers the session's attachment, and the
   committee's hold also covers the cell's copy.

Backups
10. Every backup that chibo has called good and not deleted restores whole.
11. It deletes no copy that the operator keeps, and no backup newer than the restored one.
"""

from copy import deepcopy
from dataclasses import dataclass, field
from itertools import count
from typing import Any, NamedTuple

COMMUNES = ("A", "B")
CELLS = ("A1", "B1", "B2")  # the letter is the commune
OFFICERS = (*COMMUNES, "A second", "B second")  # a cell is only ever assigned to the first
FIRST_CELL = {"An": "A1", "Bình": "B1"}
PEOPLE = (*FIRST_CELL, "Chi")  # Chi has no account at first
SIDES = ("cells", "committee")
PARTS = ("report", "recording", "attachment")
Membership = tuple[str, str]  # person, cell


class Session(NamedTuple):
    cell: str
    number: int


class Credential(NamedTuple):
    kind: str  # link, card, cookie, or password (with its authenticator)
    person: str
    number: int


OLD_SESSIONS = (Session("A1", 0), Session("B1", 0))  # their attachments may be destroyed by now


@dataclass
class Disk:
    """The modelled state of one installation, which is also the content of its backup."""

    members: set[Membership] = field(default_factory=set)
    departed: dict[Membership, str] = field(default_factory=dict)  # with the reason
    departures: set[tuple[int, str, str, str]] = field(default_factory=set)  # all, numbered
    home: dict[str, str] = field(default_factory=dict)  # the cell that managed the account last
    refused: set[Membership] = field(default_factory=set)  # ever
    granted: set[Membership] = field(default_factory=set)  # ever
    guests: set[Membership] = field(default_factory=set)
    without_consent: set[Membership] = field(default_factory=set)
    withheld: set[Membership] = field(default_factory=set)  # that cell has yet to agree
    credentials: set[Credential] = field(default_factory=set)
    revoked: set[Credential] = field(default_factory=set)
    held: set[tuple[Session, str]] = field(default_factory=set)  # session, part
    destroyed: set[tuple[str, Session, str]] = field(default_factory=set)  # side, session, part
    merged: bool = False
    # By kind and subject: the number of the latest decision, and whether it restricts.
    decisions: dict[tuple[Any, ...], tuple[int, bool]] = field(default_factory=dict)

    @property
    def files(self) -> set[tuple[Session, str]]:
        return {(session, part) for session, part in self.held if part != "report"}

    def restricted(self, kind: str) -> set[Any]:
        return {key[1] for key, (_, on) in self.decisions.items() if on and key[0] == kind}


class Model:
    def __init__(self) -> None:
        self.disks = {side: Disk() for side in SIDES}
        self.connected = True
        self.numbers = count()
        self.sessions = list(OLD_SESSIONS)
        self.handed_out: list[Credential] = []
        # These may stop working: a link whose issuer has lost the member, and the cards and
        # cookies of an account that was open to a revoked credential.
        self.unreliable: set[Credential] = set()
        self.from_backup: set[Membership] = set()  # until the committee has answered
        self.cells.held = {(session, part) for session in OLD_SESSIONS for part in PARTS}
        for person, cell in FIRST_CELL.items():
            self.join(person, cell, consent=True)
            self.hand_out("password", person)
            self.hand_out("cookie", person)
        self.synchronise()
        self.backups = {side: [deepcopy(disk)] for side, disk in self.disks.items()}
        self.newer_than_restored = dict.fromkeys(SIDES, range(0))

    @property
    def cells(self) -> Disk:
        return self.disks["cells"]

    @property
    def committee(self) -> Disk:
        return self.disks["committee"]

    # Access

    def cells_of(self, person: str) -> set[str]:
        return {cell for member, cell in self.cells.members if member == person}

    def valid(self, person: str, *kinds: str) -> set[Credential]:
        own = {cred for cred in self.cells.credentials if cred.person == person}
        return {cred for cred in own if not kinds or cred.kind in kinds}

    def opens(self, credential: Credential) -> set[str]:
        if credential not in self.cells.credentials:
            return set()
        agreed = self.cells.members - self.cells.without_consent - self.cells.withheld
        return {cell for person, cell in agreed if person == credential.person}

    def officer_reads(self, officer: str, session: Session) -> bool:
        own = self.committee.merged or session.cell[0] == officer[0]
        if session.cell in self.committee.restricted("assigned"):
            own = session.cell[0] == officer
        return own and (session, "report") in self.committee.held

    def manager(self, person: str) -> str | None:
        home = self.cells.home.get(person)
        return home if home in self.cells_of(person) else None

    def withhold_others(self, person: str, agreed: set[str]) -> None:
        self.cells.withheld |= {(person, cell) for cell in self.cells_of(person)}
        self.cells.withheld -= {(person, cell) for cell in (*agreed, self.manager(person))}

    def join(self, person: str, cell: str, consent: bool, guest: bool = False) -> None:
        disk, entry = self.cells, (person, cell)
        home = disk.home.setdefault(person, cell)
        released = disk.departed.get((person, home)) == "transferred"
        consent = consent or home == cell or (released and entry not in disk.refused)
        elsewhere = any(member == person for member, _ in disk.members - disk.without_consent)
        disk.members.add(entry)
        disk.departed.pop(entry, None)
        disk.withheld.discard(entry)
        if guest:
            disk.guests.add(entry)
        if not consent:
            disk.without_consent.add(entry)
            disk.refused.add(entry)
            return
        disk.without_consent.discard(entry)
        disk.granted.add(entry)
        if home != cell and not (guest and elsewhere):
            disk.home[person] = cell
            self.revoke(self.valid(person, "link"))

    def leave(self, person: str, cell: str, reason: str) -> None:
        self.cells.departures.add((next(self.numbers), person, cell, reason))
        self._remove(person, cell, reason)

    def _remove(self, person: str, cell: str, reason: str) -> None:
        disk = self.cells
        for entries in (disk.members, disk.guests, disk.without_consent, disk.withheld):
            entries.discard((person, cell))
        disk.departed[person, cell] = reason
        self.unreliable |= self.valid(person, "link")

    def hand_out(self, kind: str, person: str) -> Credential:
        self.revoke(self.valid(person) if kind == "link" else self.valid(person, kind))
        credential = Credential(kind, person, len(self.handed_out))
        self.handed_out.append(credential)
        self.cells.credentials.add(credential)
        return credential

    def revoke(self, credentials: set[Credential]) -> None:
        self.cells.credentials -= credentials
        self.cells.revoked |= credentials

    # Restrictions

    def toggle(self, side: str, kind: str, subject: Any) -> bool:
        """Places a restriction, or lifts it. Returns whether it is now in place."""
        on = subject not in self.disks[side].restricted(kind)
        self.disks[side].decisions[kind, subject] = next(self.numbers), on
        return on

    def on_hold(self, side: str) -> set[tuple[Session, str]]:
        return self.disks[side].restricted(f"hold of {side}") & self.disks[side].held

    def forbids(self, side: str, session: Session, part: str) -> bool:
        return bool({(session, part), (session, "recording")} & self.on_hold(side))

    # Replication

    def report(self, cell: str) -> Session:
        session = Session(cell, len(self.sessions))
        self.sessions.append(session)
        self.cells.held |= {(session, part) for part in PARTS}
        return session

    def destroy(self, side: str, session: Session, part: str) -> None:
        self.disks[side].held.remove((session, part))
        self.disks[side].destroyed.add((side, session, part))

    def synchronise(self) -> None:
        if not self.connected:
            return
        cells, committee = self.cells, self.committee
        if committee.merged:
            self.unreliable |= {
                available for available in cells.credentials if available.kind == "link"
            }
        for _, person, cell, reason in sorted(committee.departures - cells.departures):
            if (person, cell) in self.from_backup & cells.members:
                self._remove(person, cell, reason)
        self.from_backup = set()
        cells.departures |= committee.departures
        committee.departures |= cells.departures
        committee.members = set(cells.members)
        for revived in committee.revoked - cells.revoked:
            self.unreliable |= self.valid(revived.person, "card", "cookie")
        self.revoke(committee.revoked)
        committee.revoked = set(cells.revoked)
        cred, destroyed = cells.held | committee.held, cells.destroyed | committee.destroyed
        decisions = [*cells.decisions.items(), *committee.decisions.items()]
        for side, disk in self.disks.items():
            disk.decisions = dict(sorted(decisions, key=lambda decision: decision[1]))
            disk.destroyed = set(destroyed)
            disk.held = {item for item in cred if (side, *item) not in destroyed}

    # Restores

    def back_up(self, side: str) -> None:
        self.backups[side].append(deepcopy(self.disks[side]))

    def restore(self, side: str, number: int) -> None:
        self.disks[side] = deepcopy(self.backups[side][number])
        self.newer_than_restored[side] = range(number + 1, len(self.backups[side]))
        if side == "cells":
            self.from_backup = self.cells.members | self.cells.departed.keys()
            for person in PEOPLE:
                self.cells.credentials -= self.valid(person, "cookie", "link")
