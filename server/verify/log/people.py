"""The verifier's independent check of attendance and device keys."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, finding
from server.verify.log.amendments import names_of
from server.verify.log.telephone import CallChecker
from server.verify.malformed import Known, Malformed
from voting.attendance import Attendee
from voting.electorate import Category, MemberStanding, barred_from_attending
from voting.errors import VotingError
from voting.ruleset import RuleSet
from voting.signing import PublicKey

LONGEST_ISSUER = 200  # characters of an issuer's name that are shown; the cell supplies the name
# The first law versions whose check-ins may record single sign-on, and a passkey without password.
_SSO_LAW = 2
_PASSKEY_LAW = 3
_FACTORS = {
    "local": phrase("check_ins.local_factor"),
    "provider": phrase("check_ins.provider_factor"),
}


@dataclass(slots=True)
class Person:
    """A member's attendance and device keys after the log entries read so far."""

    standing: MemberStanding
    name: str
    connected: bool = False
    cut_off: datetime | None = None
    call_lost: int = 0  # the last entry at which their call failed; not by the chair
    here: bool = False  # checked in, and neither dropped nor gone
    dropped: bool = False
    in_room: bool = False
    by_telephone: bool = False  # the last check-in, so that a browser alone does not count
    attended: bool = False
    excused: bool = False
    gone: bool = False  # marked absent, left or removed
    removed: bool = False
    was_checked_in: bool = False  # when they left or were removed
    barred: bool = False  # by what was noted of their standing
    keys: dict[str, PublicKey] = field(default_factory=dict)
    revoked: dict[str, int] = field(default_factory=dict)  # seq of the revocation, by key
    check_ins: dict[str, int] = field(default_factory=dict)  # last counter by key
    unmarked: "Person | None" = None  # before the secretary entered them in the meeting room

    def as_attendee(self, rules: RuleSet) -> Attendee:
        barred = self.barred or barred_from_attending(self.standing, rules) is not None
        return Attendee(self.standing, self.attended, barred)

    @property
    def needs_call(self) -> bool:
        return not self.in_room and (self.by_telephone or not self.connected)


class AttendanceChecker:
    """Checks every entry about attendance, and collects its faults."""

    def __init__(self, first: Mapping[str, Any]) -> None:
        if len({row["id"] for row in first["roster"]}) < len(first["roster"]):
            raise Malformed("a roster that lists somebody twice")
        self.installation = str(first["installation"])
        self.people: dict[str, Person] = Known({row["id"]: _person(row) for row in first["roster"]})
        self.convened = {name: person.standing for name, person in self.people.items()}
        self.member_ids = {row["id"]: row["member_id"] for row in first["roster"]}
        self.former: dict[str, Person] = {}  # whom an amendment took off the roster
        self.faults: list[Finding] = []
        self.certificates = 0
        self.revocations = 0
        self.signed_check_ins = 0
        self.roll_seq = 0
        self.telephones = CallChecker(first)

    @property
    def present(self) -> list[str]:
        return [name for name, person in self.people.items() if person.here]

    @property
    def excused(self) -> list[str]:
        return [
            name
            for name, person in self.people.items()
            if person.excused and not (person.attended or person.removed)
        ]

    @property
    def came(self) -> list[str]:
        """The members who checked in and have since been disconnected or removed."""
        return [
            name
            for name, person in self.people.items()
            if person.attended and (person.dropped or person.removed)
        ]

    @property
    def callers(self) -> frozenset[str]:
        """The members who are present only through a telephone call."""
        return frozenset(name for name in self.telephones.counted if self.people[name].needs_call)

    def read(self, entry: VerifiedEntry, heads: list[str]) -> None:
        self._read_attendance(entry, heads)
        previous_callers = self.telephones.counted
        if fault := self.telephones.read(entry):
            self._add_fault("check_ins.call_invalid", entry, why=fault)
        for name in previous_callers ^ self.telephones.counted:
            person = self.people[name]
            if name not in previous_callers and person.dropped:
                person.here = True
                person.dropped = False
            elif name in previous_callers and person.here and person.needs_call:
                person.here = False
                person.dropped = True
                if entry.actor == "system":
                    person.call_lost = entry.seq
        if self.telephones.turned_away:
            self.telephones.turned_away.difference_update(self.present)

    def _add_fault(self, key: str, entry: VerifiedEntry, **params: object) -> None:
        self.faults.append(finding(key, entry.seq, seq=entry.seq, **params))

    def _read_attendance(self, entry: VerifiedEntry, heads: list[str]) -> None:
        data = entry.data or {}
        person = self.people.get(str(data.get("person", "")))
        match entry.type:
            case "roll-call-started":
                self.roll_seq = entry.seq
            case "summons-amended":
                self._read_amendment(entry, data)
            case "device-certified" if person:
                self._read_certificate(entry, person, data)
            case "device-key-revoked" if person:
                self._read_revocation(entry, person, data)
            case "connected" if person:
                person.connected = True
                if person.dropped and not person.by_telephone:
                    person.here = True
                    person.dropped = False
            case "disconnected" if person:
                person.connected = False
                person.cut_off = entry.time
                is_calling = data["person"] in self.telephones.counted
                if person.here and not person.in_room and not is_calling:
                    person.here = False
                    person.dropped = True
            case "checked-in" if person:
                self._read_check_in(entry, person, data, heads)
            case "check-in-struck" if person:
                self._undo_check_in(entry, person)
            case "standing-noted" if person:
                self._read_standing(person, data)
            case "marked-absent" if person:
                person.excused = bool(data["with_reason"])
            case "readmitted" if person:
                self._read_readmission(entry, person)
            case "left" | "removed" if person:
                person.was_checked_in = person.here or person.dropped
                person.here = person.dropped = False
                person.gone = True
                person.removed = entry.type == "removed"
            case _:
                pass

    def _read_readmission(self, entry: VerifiedEntry, person: Person) -> None:
        if not person.removed or person.barred:
            self._add_fault("check_ins.readmitted", entry)
            return
        person.removed = person.connected = False
        if person.was_checked_in:
            person.here = person.in_room
            person.dropped = not person.in_room
            person.gone = False

    def _read_amendment(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        rows = data["roster"]
        roster_ids = {row["id"]: row["member_id"] for row in rows}
        # Each row must be a different member, and an id must go on meaning the same member.
        ids = roster_ids | self.member_ids
        has_no_duplicates = len(roster_ids) == len(rows) and len(set(ids.values())) == len(ids)
        if not has_no_duplicates or not roster_ids.items() <= ids.items():
            self._add_fault("check_ins.roster_invalid", entry)
        previous_people = self.former | self.people
        self.member_ids = ids
        self.people = Known()
        for row in rows:
            roster_person = _person(row)
            person = self.people[row["id"]] = previous_people.pop(row["id"], roster_person)
            noted_standing = person.standing
            self.convened[row["id"]] = roster_person.standing
            person.name = roster_person.name
            person.standing = roster_person.standing
            if person.barred:
                person.standing = replace(
                    roster_person.standing,
                    suspended=noted_standing.suspended,
                    prosecuted=noted_standing.prosecuted,
                )
        self.former = {
            name: replace(person, connected=False) for name, person in previous_people.items()
        }

    def _read_standing(self, person: Person, data: Mapping[str, Any]) -> None:
        person.standing = self.convened[data["person"]]
        person.barred = data["standing"] != "as_convened"
        if person.barred:
            suspended = data["standing"] == "suspended"
            person.standing = replace(
                person.standing,
                suspended=person.standing.suspended or suspended,
                prosecuted=person.standing.prosecuted or not suspended,
            )
            person.here = person.dropped = person.connected = False
            person.gone = True

    def _read_certificate(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any]
    ) -> None:
        try:
            key = PublicKey.from_text(data["spki"])
        except VotingError:
            self._add_fault("check_ins.key_unusable", entry)
            return
        if key.key_id != data["key_id"] or entry.actor != data["person"]:
            self._add_fault("check_ins.certificate_invalid", entry)
            return
        if key.key_id in person.revoked:
            self._add_fault("check_ins.certified_again", entry)
            return
        person.keys[key.key_id] = key
        self.certificates += 1

    def _read_revocation(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any]
    ) -> None:
        expected_actor = data["person"] if data["by"] == "member" else "system"
        if entry.actor != expected_actor or person.keys.pop(data["key_id"], None) is None:
            self._add_fault("check_ins.revocation_invalid", entry)
            return
        person.revoked[data["key_id"]] = entry.seq
        self.revocations += 1

    def _read_check_in(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any], heads: list[str]
    ) -> None:
        if person.barred:
            self._add_fault("check_ins.barred", entry)
            return
        if data["how"] == "device":
            fault = self._check_in_fault(entry, person, data, heads)
            if fault:
                self._add_fault("check_ins.invalid", entry, why=fault)
                return
            self.signed_check_ins += 1
        person.unmarked = replace(person, unmarked=None) if data["how"] == "secretary" else None
        person.here = person.attended = True
        person.dropped = person.gone = False
        person.in_room = data["place"] == "in_room"
        person.by_telephone = data["how"] == "telephone"

    def _undo_check_in(self, entry: VerifiedEntry, person: Person) -> None:
        """Undoes a check-in that the secretary entered, and restores the state before it."""
        previous_state = person.unmarked
        if previous_state is None or not person.here:
            self._add_fault("check_ins.struck", entry)
            return
        cut_off = previous_state.dropped and (previous_state.by_telephone or not person.connected)
        person.by_telephone = previous_state.by_telephone
        person.here = previous_state.dropped and not cut_off
        person.dropped = cut_off
        person.in_room = previous_state.in_room
        person.attended = previous_state.attended
        person.gone = previous_state.gone
        person.unmarked = None

    def _check_in_fault(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any], heads: list[str]
    ) -> str:
        """Verifies a check-in that a device signed. Returns the fault, or "" if it is valid."""
        statement = data["statement"] or {}
        key = person.keys.get(statement.get("device", ""))
        if statement.get("device") in person.revoked:
            return phrase("check_ins.key_revoked", seq=person.revoked[statement["device"]])
        if statement.get("purpose") != "check-in":
            return phrase("check_ins.other_purpose")
        if key is None or statement.get("member") != data["person"]:
            return phrase("check_ins.not_certified")
        if not key.verify(statement, data["signature"] or ""):
            return phrase("check_ins.wrong_signature")
        if statement["session"] != entry.session or statement["installation"] != self.installation:
            return phrase("check_ins.other_session")
        seen_seq = statement["seen_seq"]
        if (
            not self.roll_seq <= seen_seq < entry.seq
            or heads[seen_seq - 1] != statement["seen_head"]
        ):
            return phrase("check_ins.other_log")
        if statement["counter"] <= person.check_ins.get(key.key_id, 0):
            return phrase("check_ins.replayed")
        person.check_ins[key.key_id] = statement["counter"]
        return ""


def _person(row: Mapping[str, Any]) -> Person:
    standing = MemberStanding(
        row["id"],
        Category.OFFICIAL if row["official"] else Category.PROBATIONARY,
        exempt=row["exempt"],
        suspended=row["suspended"],
        prosecuted=row["prosecuted"],
        temporary_elsewhere=row["temporary"] == "elsewhere",
        temporary_here=row["temporary"] == "here",
    )
    return Person(standing, row["name"])


def report_single_sign_on(log: Sequence[VerifiedEntry], findings: Findings) -> None:
    """Reports who checked in after single sign-on, and who checked their second factor."""
    people_by_provider: dict[tuple[str, str], dict[str, None]] = {}
    for entry in log:
        data = entry.data or {}
        if entry.type != "checked-in" or (sso := data.get("sso")) is None:
            continue
        is_allowed = (log[0].data or {}).get("law", _SSO_LAW) >= _SSO_LAW and data["how"] in (
            "device",
            "code",
        )
        if is_allowed and isinstance(sso, dict) and str(sso.get("factor")) in _FACTORS:
            issuer = str(sso.get("issuer"))[:LONGEST_ISSUER]
            people_by_provider.setdefault((issuer, sso["factor"]), {})[str(data["person"])] = None
        else:
            findings.add("check_ins.sign_in_invalid", entry.seq, seq=entry.seq)
    names = names_of(log) if people_by_provider else {}
    for (issuer, factor), people in people_by_provider.items():
        names_text = ", ".join(names.get(person, person) for person in people)
        findings.add(
            "check_ins.single_sign_on", issuer=issuer, factor=_FACTORS[factor], people=names_text
        )
        if factor == "provider":
            findings.add("check_ins.no_local_code", count=len(people), issuer=issuer)


def report_passkey_alone(log: Sequence[VerifiedEntry], findings: Findings) -> None:
    """Reports who checked in after signing in with a passkey and no password."""
    people: dict[str, None] = {}
    for entry in log:
        data = entry.data or {}
        if entry.type != "checked-in" or "passkey_alone" not in data:
            continue
        is_allowed = (log[0].data or {}).get("law", _SSO_LAW) >= _PASSKEY_LAW and data["how"] in (
            "device",
            "code",
        )
        if is_allowed and data["passkey_alone"] is True and "sso" not in data:
            people[str(data["person"])] = None
        else:
            findings.add("check_ins.sign_in_invalid", entry.seq, seq=entry.seq)
    if people:
        names = names_of(log)
        names_text = ", ".join(names.get(person, person) for person in people)
        findings.add("check_ins.passkey_alone", people=names_text)
