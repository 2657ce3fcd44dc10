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

LONGEST_ISSUER = 200  # characters shown; the cell wrote it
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
        return [n for n, p in self.people.items() if p.excused and not (p.attended or p.removed)]

    @property
    def came(self) -> list[str]:
        """The members who checked in and have since been disconnected or removed."""
        return [n for n, p in self.people.items() if p.attended and (p.dropped or p.removed)]

    @property
    def callers(self) -> frozenset[str]:
        """The members who are present only through a telephone call."""
        return frozenset(name for name in self.telephones.counted if self.people[name].needs_call)

    def read(self, entry: VerifiedEntry, heads: list[str]) -> None:
        self._read(entry, heads)
        before = self.telephones.counted
        if fault := self.telephones.read(entry):
            self.faults.append(
                finding("check_ins.call_invalid", entry.seq, seq=entry.seq, why=fault)
            )
        for name in before ^ self.telephones.counted:
            person = self.people[name]
            if name not in before and person.dropped:
                person.here = True
                person.dropped = False
            elif name in before and person.here and person.needs_call:
                person.here = False
                person.dropped = True
                if entry.actor == "system":
                    person.call_lost = entry.seq
        if self.telephones.turned_away:
            self.telephones.turned_away.difference_update(self.present)

    def _read(self, entry: VerifiedEntry, heads: list[str]) -> None:
        data = entry.data or {}
        person = self.people.get(str(data.get("person", "")))
        match entry.type:
            case "roll-call-started":
                self.roll_seq = entry.seq
            case "summons-amended":
                self._amended(entry, data)
            case "device-certified" if person:
                self._certified(entry, person, data)
            case "device-key-revoked" if person:
                self._revoked(entry, person, data)
            case "connected" if person:
                person.connected = True
                if person.dropped and not person.by_telephone:
                    person.here = True
                    person.dropped = False
            case "disconnected" if person:
                person.connected = False
                person.cut_off = entry.time
                calling = data["person"] in self.telephones.counted
                if person.here and not person.in_room and not calling:
                    person.here = False
                    person.dropped = True
            case "checked-in" if person:
                self._checked_in(entry, person, data, heads)
            case "check-in-struck" if person:
                self._struck(entry, person)
            case "standing-noted" if person:
                self._noted(person, data)
            case "marked-absent" if person:
                person.excused = bool(data["with_reason"])
            case "readmitted" if person:
                self._readmitted(entry, person)
            case "left" | "removed" if person:
                person.was_checked_in = person.here or person.dropped
                person.here = person.dropped = False
                person.gone = True
                person.removed = entry.type == "removed"
            case _:
                pass

    def _readmitted(self, entry: VerifiedEntry, person: Person) -> None:
        if not person.removed or person.barred:
            self.faults.append(finding("check_ins.readmitted", entry.seq, seq=entry.seq))
            return
        person.removed = person.connected = False
        if person.was_checked_in:
            person.here = person.in_room
            person.dropped = not person.in_room
            person.gone = False

    def _amended(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        rows = data["roster"]
        listed = {row["id"]: row["member_id"] for row in rows}
        ids = listed | self.member_ids
        once = len(listed) == len(rows) and len(set(ids.values())) == len(ids)
        if not once or not listed.items() <= ids.items():
            self.faults.append(finding("check_ins.roster_invalid", entry.seq, seq=entry.seq))
        known = self.former | self.people
        self.member_ids = ids
        self.people = Known()
        for row in rows:
            fresh = _person(row)
            person = self.people[row["id"]] = known.pop(row["id"], fresh)
            noted = person.standing
            self.convened[row["id"]] = fresh.standing
            person.name = fresh.name
            person.standing = fresh.standing
            if person.barred:
                person.standing = replace(
                    fresh.standing, suspended=noted.suspended, prosecuted=noted.prosecuted
                )
        self.former = {name: replace(person, connected=False) for name, person in known.items()}

    def _noted(self, person: Person, data: Mapping[str, Any]) -> None:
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

    def _certified(self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any]) -> None:
        try:
            key = PublicKey.from_text(data["spki"])
        except VotingError:
            self.faults.append(finding("check_ins.key_unusable", entry.seq, seq=entry.seq))
            return
        if key.key_id != data["key_id"] or entry.actor != data["person"]:
            self.faults.append(finding("check_ins.certificate_invalid", entry.seq, seq=entry.seq))
            return
        if key.key_id in person.revoked:
            self.faults.append(finding("check_ins.certified_again", entry.seq, seq=entry.seq))
            return
        person.keys[key.key_id] = key
        self.certificates += 1

    def _revoked(self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any]) -> None:
        by = data["person"] if data["by"] == "member" else "system"
        if entry.actor != by or person.keys.pop(data["key_id"], None) is None:
            self.faults.append(finding("check_ins.revocation_invalid", entry.seq, seq=entry.seq))
            return
        person.revoked[data["key_id"]] = entry.seq
        self.revocations += 1

    def _checked_in(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any], heads: list[str]
    ) -> None:
        if person.barred:
            self.faults.append(finding("check_ins.barred", entry.seq, seq=entry.seq))
            return
        if data["how"] == "device":
            fault = self._signed(entry, person, data, heads)
            if fault:
                self.faults.append(
                    finding("check_ins.invalid", entry.seq, seq=entry.seq, why=fault)
                )
                return
            self.signed_check_ins += 1
        person.unmarked = replace(person, unmarked=None) if data["how"] == "secretary" else None
        person.here = person.attended = True
        person.dropped = person.gone = False
        person.in_room = data["place"] == "in_room"
        person.by_telephone = data["how"] == "telephone"

    def _struck(self, entry: VerifiedEntry, person: Person) -> None:
        before = person.unmarked
        if before is None or not person.here:
            self.faults.append(finding("check_ins.struck", entry.seq, seq=entry.seq))
            return
        cut_off = before.dropped and (before.by_telephone or not person.connected)
        person.by_telephone = before.by_telephone
        person.here = before.dropped and not cut_off
        person.dropped = cut_off
        person.in_room = before.in_room
        person.attended = before.attended
        person.gone = before.gone
        person.unmarked = None

    def _signed(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any], heads: list[str]
    ) -> str:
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
        seen = statement["seen_seq"]
        if not self.roll_seq <= seen < entry.seq or heads[seen - 1] != statement["seen_head"]:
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
    ways: dict[tuple[str, str], dict[str, None]] = {}
    for entry in log:
        data = entry.data or {}
        if entry.type != "checked-in" or (sso := data.get("sso")) is None:
            continue
        allowed = (log[0].data or {}).get("law", 2) >= 2 and data["how"] in ("device", "code")
        if allowed and isinstance(sso, dict) and str(sso.get("factor")) in _FACTORS:
            issuer = str(sso.get("issuer"))[:LONGEST_ISSUER]
            ways.setdefault((issuer, sso["factor"]), {})[str(data["person"])] = None
        else:
            findings.add("check_ins.sign_in_invalid", entry.seq, seq=entry.seq)
    names = names_of(log) if ways else {}
    for (issuer, factor), people in ways.items():
        listed = ", ".join(names.get(person, person) for person in people)
        findings.add(
            "check_ins.single_sign_on", issuer=issuer, factor=_FACTORS[factor], people=listed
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
        allowed = (log[0].data or {}).get("law", 2) >= 3 and data["how"] in ("device", "code")
        if allowed and data["passkey_alone"] is True and "sso" not in data:
            people[str(data["person"])] = None
        else:
            findings.add("check_ins.sign_in_invalid", entry.seq, seq=entry.seq)
    if people:
        names = names_of(log)
        listed = ", ".join(names.get(person, person) for person in people)
        findings.add("check_ins.passkey_alone", people=listed)
