"""The verifier's independent check of procedure: each entry's author and order."""

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log import sites, tasks
from server.verify.log.authors import AUTHORS, CONVENER, ITSELF, SYSTEM
from server.verify.log.box_reader import CELL, COMMITTEE
from server.verify.log.drafts import DraftChecker
from server.verify.log.guests import SPEECH_ENTRY_TYPES, GuestList
from server.verify.log.idleness import IdlenessChecker
from server.verify.log.item_texts import TEXT_ENTRY_TYPES
from server.verify.log.laws import under_law
from server.verify.log.people import AttendanceChecker
from server.verify.log.vacancy import BEFORE_OPENING, ChairVacancyChecker
from server.verify.values import parse_log_time
from voting.kinds import ONE_ROOM

_RECESS_FROM = ("agenda", "items", "concluding", "minutes")


class _Move(NamedTuple):
    """The stages in which a type of entry is allowed, and the stage that it leads to."""

    from_stages: tuple[str, ...]
    to_stage: str


_MOVES: Mapping[str, _Move] = {
    "waiting-opened": _Move(("convened",), "waiting"),
    "opened": _Move(("waiting",), "open"),
    "roll-call-started": _Move(("open",), "roll call"),
    "roll-call-finished": _Move(("roll call",), "agenda"),
    "agenda-approved": _Move(("agenda",), "items"),
    "recess-begun": _Move(_RECESS_FROM, "recess"),
    "item-reopened": _Move(("items", "concluding", "minutes"), "items"),
    "concluded": _Move(("items",), "concluding"),
    "minutes-read": _Move(("concluding", "minutes"), "minutes"),
    "closed": _Move(("minutes",), "ended"),
}
_BREAKING_OFF = ("vote-voided", "floor-ended", "abandoned", "closed")
_STAGES: Mapping[str, tuple[str, ...]] = {
    "document-added": BEFORE_OPENING,
    "document-withdrawn": BEFORE_OPENING,
    "rescheduled": ("convened",),
    "summons-amended": BEFORE_OPENING,
    "comments-received": ("waiting",),
    "resumed": ("recess",),
    "item-started": ("items",),
    "item-finished": ("items",),
    "item-postponed": ("items",),
    "item-added": ("agenda", "items"),
    "paper-shown": ("open", "agenda", "items", "concluding"),
    "score-claimed": ("concluding", "minutes"),
    "score-agreed": ("concluding", "minutes"),
    "minutes-agreed": ("minutes",),
    "transcript-made": ("ended",),
    "documents-numbered": ("ended",),
}
_SCORING = ("score-claimed", "score-agreed")  # since law 2 also under an agenda item
_STRANGER = phrase("course.stranger")
_DURING_VOTE = phrase("course.during_vote")
_INELIGIBLE = phrase("course.ineligible")
_EXPOSED = phrase("course.exposed")
_PLACES = {
    "device": "remote",
    "vouch": "remote",
    "telephone": "remote",
    "code": "in_room",
    "secretary": "in_room",
}
_VOTE_STAGES = {
    "vote-opened": "open",
    "vote-closed": "closed",
    "vote-announced": "announced",
    "count-announced": "announced",
    "vote-voided": "void",
}
# The entries that the checks below depend on. If one was erased, they would misjudge later ones.
_FOLLOWED = frozenset(
    """document-added document-withdrawn secretary-named chair-taken chair-handed item-started
    item-finished item-postponed floor-given floor-ended chat-allowed note-added vote-opened
    vote-closed vote-announced vote-voided left removed check-in-struck item-added
    count-announced standing-noted summons-amended box-requested
    site-named""".split()  # noqa: SIM905
)


class ProcedureChecker:
    """Checks the author and order of every entry, and collects its faults.

    It stops reporting after an entry that it needs but whose content was destroyed.
    """

    def __init__(self, first: Mapping[str, Any], roll: AttendanceChecker) -> None:
        self.roll = roll
        self.faults: list[Finding] = []
        self.chair = str(first["chair"])
        self.deputy = first["deputy"]
        self.convened_chair = self.chair
        self.vacancy = ChairVacancyChecker(first, roll)
        self.idleness = IdlenessChecker(first, roll)
        self.work = tasks.WorkChecker(first, roll, self.vacancy)
        self.scores_in_items = under_law(first, 2)
        self.closes_itself = under_law(first, 4)  # when it is left without a chair
        self.drafts = DraftChecker(first)
        self.guests = GuestList(first)
        self.one_room = first["mode"] == ONE_ROOM
        self.has_sites = first["mode"] == "hybrid" and under_law(first, 5)
        self.conveners = {CONVENER} if first.get("kind") == "group" else set()
        self.leaders = {*roll.people, *self.conveners}
        self.breaking_off = False  # somebody without the chair has begun to end the session
        self.secretary: str | None = None
        self.stage = "convened"
        self.resume_to = "items"
        self.items = {str(row["id"]): "waiting" for row in first["items"]}
        self.current: str | None = None
        self.documents = {str(row["id"]) for row in first["documents"]}
        self.shown: str | None = None  # the attachment on everybody's screen
        self.floor: str | None = None
        self.chat = False
        self.vouchers: dict[str, set[str]] = {}  # who has vouched for each person
        self.vouching_known = True  # False once such an entry was destroyed
        self.notes = 0
        self.gap = 0
        self.votes: dict[str, str] = {}
        self.to_open: set[str] = set()  # motions that open as soon as their box has its key
        self.numbered = False
        self.blind = False  # True once an entry that the checks depend on was found erased
        self.entries_read = 0

    def note_erased(self, kind: str) -> None:
        self.blind = (
            self.blind or kind in _FOLLOWED or kind in _MOVES or kind in tasks.WORK_ENTRY_TYPES
        )
        self.blind = self.blind or self.drafts.needs(kind) or kind in TEXT_ENTRY_TYPES
        self.blind = self.blind or (self.guests.may_speak and kind.startswith("guest-"))
        self.vouching_known = self.vouching_known and kind != "vouched"
        if kind in ("paper-shown", "paper-put-away"):
            self.shown = None

    def read(self, entry: VerifiedEntry) -> None:
        if self.blind:
            return
        self.entries_read += 1
        data = entry.data or {}
        if not self._has_valid_author(entry, data):
            self._fault(entry, phrase("course.wrong_author"))
        elif not self._is_in_allowed_stage(entry):
            self._fault(entry, phrase("course.out_of_order"))
        elif fault := self._contradiction(entry, data) or self.drafts.contradiction(entry, data):
            self._fault(entry, fault)
        if self.breaking_off and entry.type not in _BREAKING_OFF:
            self._fault(entry, phrase("course.interrupts_end"))
        stage = self.stage
        item = self.current
        self._follow(entry, data)
        if item != self.current or (stage != self.stage and "recess" not in (stage, self.stage)):
            self.shown = None
        self.work.follow(entry, data)
        self.drafts.follow(entry, data)
        self.guests.follow(entry)
        self.vacancy.read(entry, data)
        self.idleness.read(entry)
        if entry.type == "summons-amended":
            self.chair = self.vacancy.chair
            self.deputy = self.vacancy.deputy
            self.convened_chair = self.vacancy.convened
            self.leaders = {*(row["id"] for row in data["roster"]), *self.conveners}

    def _fault(self, entry: VerifiedEntry, reason: str) -> None:
        self.faults.append(
            finding("course.invalid", entry.seq, seq=entry.seq, type=entry.type, why=reason)
        )

    def _has_valid_author(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> bool:
        person = str(data.get("person") or data.get("ballot", {}).get("member", ""))
        for author in AUTHORS.get(entry.type, ()):
            match author:
                case "chair" | "secretary":
                    is_allowed = entry.actor == getattr(self, author)
                case "deputy":
                    is_allowed = entry.actor in (self.deputy, self.convened_chair)
                case "self":
                    # A reserved opinion is the member's own note; other notes are the secretary's.
                    may_be_own = entry.type != "note-added" or data["kind"] == "reserved"
                    is_allowed = may_be_own and entry.actor == person
                case "leader":
                    is_allowed = entry.actor in self.leaders
                case "leader after it":
                    is_allowed = entry.actor in {
                        *(row["id"] for row in data["roster"]),
                        *self.conveners,
                    }
                case "leader before the opening":
                    is_before_opening = self.stage in BEFORE_OPENING
                    is_new = entry.type == "amendment-proposed" and not data.get("carried")
                    is_allowed = is_before_opening and entry.actor in self.leaders and not is_new
                case "system as ordered":
                    is_allowed = entry.actor == SYSTEM and data.get("motion") in self.to_open
                    is_allowed = is_allowed and bool(data.get("box"))
                case "teller":
                    is_allowed = self.roll.may_enter_hand(entry.actor, person)
                case "system for a guest":
                    is_allowed = entry.actor == SYSTEM and self.guests.may_be_sent_out(person)
                case "trustee":
                    is_server = data["trustee"] in (CELL, COMMITTEE)
                    is_allowed = entry.actor == (SYSTEM if is_server else data["trustee"])
                case "leaderless":
                    is_allowed = self.vacancy.may_end_session(entry, self.stage, self.secretary)
                    self.breaking_off = self.breaking_off or is_allowed
                case "idle":
                    is_allowed = self.idleness.may_close(entry)
                    self.breaking_off = self.breaking_off or is_allowed
                case _:
                    is_allowed = author in ITSELF and entry.actor == author
            if is_allowed:
                return True
        return False

    def _is_in_allowed_stage(self, entry: VerifiedEntry) -> bool:
        if entry.type in _STAGES:
            stages = _STAGES[entry.type]
        elif entry.type in _MOVES:
            stages = _MOVES[entry.type].from_stages
        else:
            return True
        if entry.type in _SCORING and self.scores_in_items:
            stages = (*stages, "items")
        if entry.type == "closed" and self.breaking_off:
            stages = (*stages, "recess") if self.closes_itself else ()
        return self.stage in stages

    def _contradiction(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> str:
        """Returns how the entry contradicts the entries before it; empty if it does not."""
        # Each check is a condition that shows a fault, and the text for it. The first fault counts.
        checks: Sequence[tuple[bool, str]] = ()
        item = str(data.get("item", ""))
        person = str(data.get("person", ""))
        is_room = entry.type == "muted" and person == "room"  # the meeting room's own device
        names_person = data.get("person") is not None  # a note may be of nobody
        is_guest = entry.type in SPEECH_ENTRY_TYPES and person in self.guests.ever_admitted
        if names_person and person not in self.roll.people and not (is_room or is_guest):
            return _STRANGER
        if entry.type in tasks.WORK_ENTRY_TYPES:
            return self.work.contradiction(entry, data, self.current)
        if entry.type in TEXT_ENTRY_TYPES:
            return self.work.texts.contradiction(entry, data)
        is_voting = any(stage in ("open", "closed") for stage in self.votes.values())
        match entry.type:
            case "convened" | "rescheduled" if data.get("eligibility") and not self.one_room:
                checks = [(_is_ineligible(data["eligibility"]), _INELIGIBLE)]
            case "summons-amended":
                rows = data["roster"]
                eligibility_claim = data["eligibility"]
                leader_ids = {data["chair"], data["deputy"] or data["chair"]}
                hindered_count = sum(row["circumstance"] != "none" for row in rows)
                checks = [
                    (not data["reason"].strip(), phrase("course.no_reason")),
                    (not leader_ids <= {row["id"] for row in rows}, _STRANGER),
                    (not self.one_room and _is_ineligible(eligibility_claim), _INELIGIBLE),
                    (
                        eligibility_claim["cannot_meet"] > hindered_count,
                        phrase("course.eligibility"),
                    ),
                ]
            case "checked-in":
                place = _PLACES.get(data["how"])
                offices = {self.chair, self.secretary}
                enters_hands = person in {*offices, *self.roll.sites.tellers.values()}
                if data["how"] == "device" and self.has_sites and enters_hands:
                    place = data["place"]
                is_vouched = offices <= self.vouchers.get(person, set()) or not self.vouching_known
                checks = [
                    (data["place"] != place, phrase("course.wrong_place")),
                    (self.one_room and place != "in_room", phrase("course.remote")),
                    (
                        data["how"] == "vouch" and not is_vouched,
                        phrase("course.not_vouched"),
                    ),
                ]
            case "site-named":
                is_teller_elsewhere = data["teller"] not in (None, *data["people"])
                checks = [
                    (not self.has_sites or data["site"] == sites.MAIN, phrase("course.no_sites")),
                    (not set(data["people"]) <= set(self.roll.people), _STRANGER),
                    (is_teller_elsewhere, phrase("course.teller_elsewhere")),
                ]
            case "call-vouched" if data["identified"]:
                call = self.roll.telephones.calls.get(person)
                vouchers = {entry.actor, *(call.vouchers if call else ())} - {person}
                lacks_voucher = len(vouchers & {self.chair, self.secretary}) < 2
                checks = [(lacks_voucher, phrase("course.voice_not_vouched"))]
            case "document-added":
                checks = [(data["document"]["id"] in self.documents, phrase("course.paper_twice"))]
            case "document-withdrawn":
                is_unknown_paper = data["document"]["id"] not in self.documents
                checks = [(is_unknown_paper, phrase("course.withdraws_unknown"))]
            case "paper-shown":
                shows_unknown_paper = data["document"] not in self.documents
                is_exposed = self.roll.telephones.exposes_paper(entry.type, data, data["document"])
                checks = [
                    (shows_unknown_paper, phrase("course.shows_unknown")),
                    (is_exposed, _EXPOSED),
                ]
            case "call-admitted" | "telephones-held" if self.shown:
                is_exposed = self.roll.telephones.exposes_paper(entry.type, data, self.shown)
                checks = [(is_exposed, _EXPOSED)]
            case "rescheduled":
                is_past = parse_log_time(data["starts_at"]) <= entry.time
                checks = [(is_past, phrase("course.moved_to_past"))]
            case "server-restarted":
                checks = [(parse_log_time(data["since"]) >= entry.time, phrase("course.no_outage"))]
            case "adjourned":
                checks = [
                    (
                        parse_log_time(data["until"]) <= entry.time,
                        phrase("course.adjourned_to_past"),
                    )
                ]
            case "abandoned" | "closed":
                since = self.vacancy.leaderless_since(self.stage) if self.breaking_off else None
                claimed_since = data.get("leaderless_since", "")
                differs = (parse_log_time(claimed_since) if claimed_since else None) != since
                checks = [(differs, phrase("course.leaderless"))]
            case "chair-taken":
                is_not_leader = person not in (self.deputy, self.convened_chair)
                checks = [
                    (is_not_leader, phrase("course.not_a_leader")),
                    (
                        not self.vacancy.may_take_chair(entry, self.stage),
                        phrase("course.chair_present"),
                    ),
                ]
            case "chair-asked" | "chair-answered":
                checks = [(person != self.chair, phrase("course.not_the_chair"))]
            case "chair-handed":
                is_unavailable = (
                    person not in self.roll.people or not self.roll.people[person].connected
                )
                checks = [(is_unavailable, phrase("course.chair_absent"))]
            case "standing-noted":
                lacks_date = data["standing"] != "as_convened" and not data["since"]
                checks = [
                    (person == self.chair, phrase("course.chair_barred")),
                    (is_voting, phrase("course.base_changed")),
                    (lacks_date, phrase("course.no_date")),
                ]
            case "item-started":
                is_startable = self.items.get(item) in ("waiting", "postponed")
                has_current_item = self.current is not None
                checks = [(not is_startable or has_current_item, phrase("course.item_not_due"))]
            case "item-finished":
                checks = [(self.current != item, phrase("course.item_not_current"))]
            case "item-postponed":
                is_too_late = self.items.get(item) not in ("waiting", "current")
                checks = [(is_too_late, phrase("course.item_over"))]
            case "item-reopened":
                is_over = self.items.get(item) in ("done", "postponed")
                checks = [
                    (not is_over, phrase("course.item_unfinished")),
                    (is_voting, _DURING_VOTE),
                ]
            case "item-added":
                checks = [
                    (item in self.items, phrase("course.item_twice")),
                    (data["agreed"] is not True, phrase("course.item_not_agreed")),
                    (is_voting, _DURING_VOTE),
                ]
            case "floor-asked" | "floor-given":
                roster_person = self.roll.people.get(person)
                is_absent = not (
                    roster_person.here or roster_person.dropped
                    if roster_person
                    else person in self.guests.inside
                )
                is_floor_taken = entry.type == "floor-given" and self.floor is not None
                checks = [
                    (is_absent, phrase("course.speaker_absent")),
                    (is_floor_taken, phrase("course.floor_taken")),
                ]
            case "floor-ended":
                checks = [(self.floor != person, phrase("course.not_speaking"))]
            case "message-said":
                checks = [(not self.chat, phrase("course.chat_closed"))]
            case "note-added":
                is_misnumbered = data["id"] != f"n{self.notes + 1}"
                unknown_item = data["item"] is not None and data["item"] not in self.items
                checks = [
                    (is_misnumbered, phrase("course.note_number")),
                    (unknown_item, phrase("course.item_unknown")),
                ]
            case "vote-extended":
                is_closed = self.votes.get(data["motion"]) != "open"
                closes_in_past = parse_log_time(data["closes_at"]) <= entry.time
                checks = [(is_closed or closes_in_past, phrase("course.vote_not_open"))]
            case "objection-raised":
                is_too_late = self.votes.get(data["motion"]) not in ("open", "closed")
                checks = [(is_too_late, phrase("course.vote_over"))]
            case "recording-gap":
                is_out_of_order = data["number"] <= self.gap or data["from_ms"] > data["to_ms"]
                checks = [(is_out_of_order, phrase("course.gap_number"))]
            case "documents-numbered":
                kinds = [kind for kind, _ in data["numbers"]]
                is_repeated = self.numbered or len(set(kinds)) < len(kinds)
                checks = [(is_repeated, phrase("course.numbered_twice"))]
            case _:
                pass
        return next((reason for is_fault, reason in checks if is_fault), "")

    def _follow(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        match entry.type:
            case "resumed":
                self.stage = self.resume_to
            case "adjourned" | "abandoned" | "closed":
                self.stage = "ended"
                self.breaking_off = False
            case "document-added":
                self.documents.add(data["document"]["id"])
            case "document-withdrawn":
                self.documents.discard(data["document"]["id"])
            case "paper-shown" | "paper-put-away":
                self.shown = data.get("document")
            case "secretary-named":
                self.secretary = data["person"]
            case "vouched":
                self.vouchers.setdefault(data["person"], set()).add(entry.actor)
            case "chair-taken" | "chair-handed":
                self.chair = data["person"]
                if self.secretary == self.chair:
                    self.secretary = None
            case "item-added":
                self.items[data["item"]] = "waiting"
            case "item-started" | "item-reopened":
                if self.current is not None:
                    self.items[self.current] = "waiting"
                self.current = data["item"]
                self.items[data["item"]] = "current"
            case "item-finished" | "item-postponed":
                item_state = "done" if entry.type == "item-finished" else "postponed"
                self.items[data["item"]] = item_state
                self.current = None if self.current == data["item"] else self.current
            case "floor-given":
                self.floor = data["person"]
            case "floor-ended":
                self.floor = None
            case "left" | "removed" | "check-in-struck" | "standing-noted":
                self.floor = None if self.floor == data["person"] else self.floor
            case "chat-allowed":
                self.chat = data["allowed"]
            case "note-added":
                self.notes += 1
            case "box-requested" if data.get("opens") and entry.actor == self.chair:
                self.to_open.add(data["motion"])
            case kind if kind in _VOTE_STAGES:
                self.votes[data["motion"]] = _VOTE_STAGES[entry.type]
            case "recording-gap":
                self.gap = data["number"]
            case "documents-numbered":
                self.numbered = True
            case _:
                pass
        if entry.type == "concluded":
            self.current = None
        if entry.type in _MOVES:
            if entry.type == "recess-begun":
                self.resume_to = self.stage
            self.stage = _MOVES[entry.type].to_stage


def _is_ineligible(claim: Mapping[str, Any]) -> bool:
    return claim["eligible"] is not True or claim["cannot_meet"] < claim["needed"]
