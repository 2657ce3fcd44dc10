"""The verifier's independent check of attendance and device keys."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, finding
from server.verify.log.amendments import names_of
from server.verify.log.laws import under_law
from server.verify.log.sites import MAIN, Sites
from server.verify.log.telephone import CallChecker
from server.verify.log.waits import Attempts, Links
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
    """A member's attendance and device keys after the log entries read so far.

    A check-in makes the member `here`. Losing the connection or call that they attend through
    makes them `dropped` instead, and its return makes them `here` again. Leaving, removal or a
    bar makes them `gone`. At most one of these three is true at a time.
    """

    standing: MemberStanding
    name: str
    connected: bool = False  # A browser of theirs is online, whether checked in or not.
    disconnected_at: datetime | None = None  # When their browser last went offline.
    call_lost: int = 0  # The last entry at which the system ended their call; 0 if it never did.
    here: bool = False
    dropped: bool = False
    gone: bool = False
    in_room: bool = False  # Their last check-in was in a room, so they drop only with their site.
    sat_in_hall: bool = False  # At some time they sat in a room, and no named site listed them.
    site_lost: int = 0  # The last entry before or after which their site was cut off; else 0.
    unreached: bool = False  # Their site had no link at the roll call, and is still to be called.
    was_unreached_in_vote: bool = False
    by_telephone: bool = False  # Their last check-in was by telephone; a browser does not count.
    attended_otherwise: bool = False  # They checked in at some time, and not by telephone.
    attended: bool = False  # They checked in at some time. Leaving does not reset this.
    excused: bool = False  # They were last marked absent with a reason.
    removed: bool = False  # They were removed from the session and have not been readmitted.
    # They were `here` or `dropped` when they left or were removed. Readmission depends on it.
    was_checked_in: bool = False
    barred: bool = False  # They were noted as suspended or prosecuted after the convening.
    keys: dict[str, PublicKey] = field(default_factory=dict)  # The valid device keys, by key id.
    revoked: dict[str, int] = field(default_factory=dict)  # The revoking entry's seq, by key id.
    check_ins: dict[str, int] = field(default_factory=dict)  # The last counter used, by key id.
    # Their state before the secretary checked them in, kept so that this can be undone.
    unmarked: Person | None = None

    def as_attendee(self, rules: RuleSet) -> Attendee:
        barred = self.barred or barred_from_attending(self.standing, rules) is not None
        return Attendee(self.standing, self.attended, barred)

    @property
    def needs_call(self) -> bool:
        """Whether only a telephone call can make the member count as present."""
        return not self.in_room and (self.by_telephone or not self.connected)


class AttendanceChecker:
    """Checks every entry about attendance, and collects its faults."""

    def __init__(self, first: Mapping[str, Any]) -> None:
        if len({row["id"] for row in first["roster"]}) < len(first["roster"]):
            raise Malformed("a roster that lists somebody twice")
        self.installation = str(first["installation"])
        self.people: dict[str, Person] = Known({row["id"]: _person(row) for row in first["roster"]})
        self.convened = {person_id: person.standing for person_id, person in self.people.items()}
        self.member_ids = {row["id"]: row["member_id"] for row in first["roster"]}
        self.former: dict[str, Person] = {}  # whom an amendment took off the roster
        self.not_back: set[str] = set()  # readmitted after a removal, and not present since
        self.faults: list[Finding] = []
        self.certificates = 0
        self.revocations = 0
        self.signed_check_ins = 0
        self.roll_seq = 0
        self.telephones = CallChecker(first)
        self.sites = Sites()
        self._keeps_seats = under_law(first, 5)
        self.attempts = Attempts(first)

    @property
    def present(self) -> list[str]:
        return [person_id for person_id, person in self.people.items() if person.here]

    @property
    def excused(self) -> list[str]:
        return [
            person_id
            for person_id, person in self.people.items()
            if person.excused and not (person.attended or person.removed)
        ]

    @property
    def unreached(self) -> set[str]:
        return {person_id for person_id, person in self.people.items() if person.unreached}

    @property
    def unreached_in_votes(self) -> set[str]:
        return {key for key, person in self.people.items() if person.was_unreached_in_vote}

    @property
    def came(self) -> list[str]:
        """The members who checked in and have since been disconnected or removed."""
        return [
            person_id
            for person_id, person in self.people.items()
            if person.attended and (person.dropped or person.removed)
        ]

    @property
    def telephone_only(self) -> set[str]:
        """The identified callers who never attended in a browser or in the meeting room."""
        people = ((key, self.people.get(key)) for key in self.telephones.identified)
        return {key for key, person in people if person and not person.attended_otherwise}

    @property
    def callers(self) -> frozenset[str]:
        """The members who are present only through a telephone call."""
        return frozenset(
            person_id for person_id in self.telephones.counted if self.people[person_id].needs_call
        )

    def read(self, entry: VerifiedEntry, heads: list[str]) -> None:
        self._read_attendance(entry, heads)
        self._read_calls(entry)
        self._read_sites(entry)
        if entry.type in ("checked-in", "site-named", "readmitted"):
            self._note_hall_seats()
        self._read_attempts(entry)

    def may_enter_hand(self, teller: str, person_id: str) -> bool:
        """Whether this is the teller of the member's site, and is present there."""
        if not self.sites.is_teller_for(teller, person_id):
            return False
        return self.people[teller].here and self.people[teller].in_room

    def _note_hall_seats(self) -> None:
        for person_id, person in self.people.items():
            is_seated = person.in_room and (person.here or person.dropped)
            person.sat_in_hall |= is_seated and self.sites.of(person_id) == MAIN

    def _read_sites(self, entry: VerifiedEntry) -> None:
        """Makes those who are checked in to a room present exactly if their site is reachable."""
        earlier_sites = {person_id: self.sites.of(person_id) for person_id in self.unreached}
        self.sites.read(entry)
        if entry.type == "call-vouched":  # a check-in online follows
            return
        calls = self.telephones.calls
        if not (self.sites.names or earlier_sites or calls or entry.type == "marked-absent"):
            return
        seated = {
            person_id: person
            for person_id, person in self.people.items()
            if person.in_room and (person.here or person.dropped)
        }
        callers = self.telephones.counted
        connected = [key for key, person in seated.items() if person.connected or key in callers]
        chair = self.people.get(self.sites.chair)
        chair_is_in_room = chair is not None and chair.in_room
        if not self.sites.names:  # those in a single hall stay present without its link
            is_lost = self.sites.lacks_hall_device(bool(seated)) and not (
                connected or chair_is_in_room
            )
            if is_lost and self._keeps_seats:
                for person_id in seated.keys() & calls.keys():
                    calls[person_id].from_seat = True
            self._read_unreached(entry, earlier_sites, set() if is_lost else {MAIN})
            return
        reachable_sites = self.sites.reachable(connected, chair_is_in_room)
        for person_id, person in seated.items():
            is_reachable = self.sites.of(person_id) in reachable_sites
            if person.dropped or not is_reachable:
                person.site_lost = entry.seq
            if person_id in calls and not is_reachable:
                calls[person_id].from_seat = True
            person.here = is_reachable
            person.dropped = not is_reachable
        self._read_unreached(entry, earlier_sites, reachable_sites)

    def _read_unreached(
        self, entry: VerifiedEntry, earlier_sites: Mapping[str, str], reachable_sites: set[str]
    ) -> None:
        data = entry.data or {}
        is_roll_called = entry.type == "checked-in" and data["how"] == "secretary"
        called_site = self.sites.of(data["person"]) if is_roll_called else None
        for person_id, earlier_site in earlier_sites.items():
            person = self.people[person_id]
            site = self.sites.of(person_id)
            is_called = site in reachable_sites and (site == called_site or site != earlier_site)
            if person.attended or person.gone or is_called:
                person.unreached = False
            elif entry.type in ("vote-opened", "vote-closed", "vote-voided"):
                person.was_unreached_in_vote = True
        if entry.type == "marked-absent" and data["person"] in self.people:
            site = self.sites.of(data["person"])
            is_cut_off = site not in reachable_sites
            self.people[data["person"]].unreached = is_cut_off and data.get("site") == site

    def _read_attempts(self, entry: VerifiedEntry) -> None:
        connected_members = [
            person_id
            for person_id, person in self.people.items()
            if person.connected and not person.removed
        ]
        links = Links(
            at=entry.time,
            connected=frozenset(connected_members),
            callers=frozenset(self.telephones.calls),
            present=frozenset(self.present),
            waiting=self._waiting_members(),
        )
        self.attempts.follow(entry, links)

    def _waiting_members(self) -> frozenset[str]:
        """Returns the uncounted who have a page, a waiting call or an uncalled site."""
        callers = {name for name, call in self.telephones.calls.items() if not call.identified}
        callers.difference_update(self.telephones.barred)
        return frozenset(
            name
            for name, person in self.people.items()
            if name in callers or person.unreached or (person.connected and not person.gone)
            if not (person.here or person.removed or person.barred)
        )

    def _read_calls(self, entry: VerifiedEntry) -> None:
        """Updates the attendance of members whose call began or ceased to count at this entry."""
        previous_callers = self.telephones.counted
        if fault := self.telephones.read(entry):
            self._add_fault("check_ins.call_invalid", entry, why=fault)
        for person_id in previous_callers ^ self.telephones.counted:
            person = self.people[person_id]
            if person_id not in previous_callers and person.dropped:
                person.here = True
                person.dropped = False
            elif person_id in previous_callers and person.here and person.needs_call:
                person.here = False
                person.dropped = True
                if entry.actor == "system":
                    person.call_lost = entry.seq
        if self.telephones.turned_away:
            self.telephones.turned_away.difference_update(self.present)
        if self.not_back:
            self.not_back.difference_update(self.present)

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
                person.disconnected_at = entry.time
                is_calling = data["person"] in self.telephones.counted
                if person.here and not person.in_room and not is_calling:
                    person.here = False
                    person.dropped = True
            case "checked-in" if person:
                self._read_check_in(entry, person, data, heads)
            case "call-ended" if person:
                self._return_to_seat(person, data["person"])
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

    def _return_to_seat(self, person: Person, person_id: str) -> None:
        """Puts a caller back into the room that they rang from. `_read_sites` may drop them."""
        call = self.telephones.calls.get(person_id)
        if call and call.from_seat and person.by_telephone:
            person.in_room = person.here = True
            person.by_telephone = person.dropped = False

    def _read_readmission(self, entry: VerifiedEntry, person: Person) -> None:
        if not person.removed or person.barred:
            self._add_fault("check_ins.readmitted", entry)
            return
        person.removed = person.connected = False
        if person.was_checked_in:
            person.here = person.in_room
            person.dropped = not person.in_room
            person.gone = False
            self.not_back.add(person.standing.member)

    def _read_amendment(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        rows = data["roster"]
        roster_ids = {row["id"]: row["member_id"] for row in rows}
        ids = roster_ids | self.member_ids  # For an id in both, the earlier member is kept.
        repeats_id = len(roster_ids) < len(rows)
        gives_member_two_ids = len(set(ids.values())) < len(ids)
        reassigns_id = any(ids[person_id] != member for person_id, member in roster_ids.items())
        if repeats_id or gives_member_two_ids or reassigns_id:
            self._add_fault("check_ins.roster_invalid", entry)
        self.member_ids = ids
        self._replace_roster(rows)

    def _replace_roster(self, rows: Sequence[Mapping[str, Any]]) -> None:
        """Adopts an amended roster. Anybody who was listed before keeps attendance and keys."""
        unlisted_people = self.former | self.people
        self.people = Known()
        for row in rows:
            person_id = row["id"]
            roster_person = _person(row)
            person = unlisted_people.pop(person_id, roster_person)
            person.name = roster_person.name
            person.standing = _amended_standing(person, roster_person.standing)
            self.people[person_id] = person
            self.convened[person_id] = roster_person.standing
        self.former = {
            person_id: replace(person, connected=False)
            for person_id, person in unlisted_people.items()
        }

    def _read_standing(self, person: Person, data: Mapping[str, Any]) -> None:
        person.standing = self.convened[data["person"]]
        person.barred = data["standing"] != "as_convened"
        if person.barred:
            is_suspended = data["standing"] == "suspended"
            person.standing = replace(
                person.standing,
                suspended=person.standing.suspended or is_suspended,
                prosecuted=person.standing.prosecuted or not is_suspended,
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
        if entry.actor != expected_actor or data["key_id"] not in person.keys:
            self._add_fault("check_ins.revocation_invalid", entry)
            return
        del person.keys[data["key_id"]]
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
            # Remember the counter, so that the same statement is refused if it is replayed.
            statement = data["statement"]
            person.check_ins[statement["device"]] = statement["counter"]
            self.signed_check_ins += 1
        person.unmarked = replace(person, unmarked=None) if data["how"] == "secretary" else None
        person.here = person.attended = True
        person.dropped = person.gone = False
        person.in_room = data["place"] == "in_room"
        person.by_telephone = data["how"] == "telephone"
        person.attended_otherwise |= not person.by_telephone

    def _undo_check_in(self, entry: VerifiedEntry, person: Person) -> None:
        """Undoes a check-in that the secretary entered, and restores the state before it."""
        previous_state = person.unmarked
        if previous_state is None or not person.here:
            self._add_fault("check_ins.struck", entry)
            return
        # A member who had dropped out is present again if their browser has reconnected since.
        is_back_online = person.connected and not previous_state.by_telephone
        person.by_telephone = previous_state.by_telephone
        person.here = previous_state.dropped and is_back_online
        person.dropped = previous_state.dropped and not is_back_online
        person.in_room = previous_state.in_room
        person.sat_in_hall = previous_state.sat_in_hall
        person.attended = previous_state.attended
        person.attended_otherwise = previous_state.attended_otherwise
        person.unreached = previous_state.unreached
        person.gone = previous_state.gone
        person.unmarked = None
        if call := self.telephones.calls.get(person.standing.member):
            call.from_seat = False

    def _check_in_fault(
        self, entry: VerifiedEntry, person: Person, data: Mapping[str, Any], heads: list[str]
    ) -> str | None:
        """Verifies a check-in that a device signed. Returns the fault, or None if it is valid."""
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
        return None


def _amended_standing(person: Person, roster_standing: MemberStanding) -> MemberStanding:
    """Returns the standing from an amended roster, keeping a bar that was noted in the session."""
    if not person.barred:
        return roster_standing
    return replace(
        roster_standing,
        suspended=person.standing.suspended,
        prosecuted=person.standing.prosecuted,
    )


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


def _may_record_sign_in(
    log: Sequence[VerifiedEntry], check_in: Mapping[str, Any], first_law: int
) -> bool:
    """Whether a check-in may record a way of signing in that exists from `first_law` on.

    Only a check-in that the member made, with a device key or the room's code, may do so.
    """
    convening = log[0].data or {}
    law = convening.get("law", _SSO_LAW)
    return law >= first_law and check_in["how"] in ("device", "code")


def report_single_sign_on(log: Sequence[VerifiedEntry], findings: Findings) -> None:
    """Reports who checked in after single sign-on, and who checked their second factor."""
    # The keys are (issuer, factor). Each inner dict is an ordered set of person ids.
    people_by_provider = defaultdict[tuple[str, str], dict[str, None]](dict)
    for entry in log:
        data = entry.data or {}
        if entry.type != "checked-in" or (sso := data.get("sso")) is None:
            continue
        is_allowed = _may_record_sign_in(log, data, first_law=_SSO_LAW)
        if is_allowed and isinstance(sso, dict) and str(sso.get("factor")) in _FACTORS:
            issuer = str(sso.get("issuer"))[:LONGEST_ISSUER]
            people = people_by_provider[issuer, sso["factor"]]
            people[str(data["person"])] = None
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
    people: dict[str, None] = {}  # An ordered set of person ids.
    for entry in log:
        data = entry.data or {}
        if entry.type != "checked-in" or "passkey_alone" not in data:
            continue
        is_allowed = _may_record_sign_in(log, data, first_law=_PASSKEY_LAW)
        if is_allowed and data["passkey_alone"] is True and "sso" not in data:
            people[str(data["person"])] = None
        else:
            findings.add("check_ins.sign_in_invalid", entry.seq, seq=entry.seq)
    if people:
        names = names_of(log)
        names_text = ", ".join(names.get(person, person) for person in people)
        findings.add("check_ins.passkey_alone", people=names_text)
