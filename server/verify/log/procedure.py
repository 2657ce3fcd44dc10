"""The verifier's independent check of procedure: each entry's author and order."""

from collections.abc import Mapping, Sequence
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log import tasks
from server.verify.log.authors import AUTHORS, CONVENER, ITSELF, SYSTEM
from server.verify.log.box_reader import CELL, COMMITTEE
from server.verify.log.drafts import DraftChecker
from server.verify.log.guests import SPEECH_ENTRY_TYPES, GuestList
from server.verify.log.people import AttendanceChecker
from server.verify.log.vacancy import BEFORE_OPENING, ChairVacancyChecker
from server.verify.values import parse_log_time
from voting.kinds import ONE_ROOM

_RECESS_FROM = ("agenda", "items", "concluding", "minutes")
# kind of entry: the stages it may stand in, and the one that it leads to
_MOVES: Mapping[str, tuple[tuple[str, ...], str]] = {
    "waiting-opened": (("convened",), "waiting"),
    "opened": (("waiting",), "open"),
    "roll-call-started": (("open",), "roll call"),
    "roll-call-finished": (("roll call",), "agenda"),
    "agenda-approved": (("agenda",), "items"),
    "recess-begun": (_RECESS_FROM, "recess"),
    "item-reopened": (("items", "concluding", "minutes"), "items"),
    "concluded": (("items",), "concluding"),
    "minutes-read": (("concluding", "minutes"), "minutes"),
    "closed": (("minutes",), "ended"),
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
_VOTE = {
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
    count-announced standing-noted summons-amended box-requested""".split()  # noqa: SIM905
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
        self.work = tasks.WorkChecker(first, roll, self.vacancy)
        self.scores_in_items = first.get("law", 0) >= 2
        self.closes_itself = first.get("law", 0) >= 4
        self.drafts = DraftChecker(first)
        self.guests = GuestList(first)
        self.one_room = first["mode"] == ONE_ROOM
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
        self.blind = False
        self.entries_read = 0

    def note_erased(self, kind: str) -> None:
        self.blind = (
            self.blind or kind in _FOLLOWED or kind in _MOVES or kind in tasks.WORK_ENTRY_TYPES
        )
        self.blind = self.blind or self.drafts.needs(kind)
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
        elif not self._in_its_stage(entry):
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
        if entry.type == "summons-amended":
            self.chair = self.vacancy.chair
            self.deputy = self.vacancy.deputy
            self.convened_chair = self.vacancy.convened
            self.leaders = {*(row["id"] for row in data["roster"]), *self.conveners}

    def _fault(self, entry: VerifiedEntry, why: str) -> None:
        self.faults.append(
            finding("course.invalid", entry.seq, seq=entry.seq, type=entry.type, why=why)
        )

    def _has_valid_author(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> bool:
        person = str(data.get("person") or data.get("ballot", {}).get("member", ""))
        for author in AUTHORS.get(entry.type, ()):
            match author:
                case "chair" | "secretary":
                    allowed = entry.actor == getattr(self, author)
                case "deputy":
                    allowed = entry.actor in (self.deputy, self.convened_chair)
                case "self":
                    # A reserved opinion is the member's own note; other notes are the secretary's.
                    own = entry.type != "note-added" or data["kind"] == "reserved"
                    allowed = own and entry.actor == person
                case "leader":
                    allowed = entry.actor in self.leaders
                case "leader after it":
                    allowed = entry.actor in {
                        *(row["id"] for row in data["roster"]),
                        *self.conveners,
                    }
                case "leader before the opening":
                    early = self.stage in BEFORE_OPENING
                    allowed = early and entry.actor in self.leaders
                case "system as ordered":
                    allowed = entry.actor == SYSTEM and data.get("motion") in self.to_open
                    allowed = allowed and bool(data.get("box"))
                case "trustee":
                    server = data["trustee"] in (CELL, COMMITTEE)
                    allowed = entry.actor == (SYSTEM if server else data["trustee"])
                case "leaderless":
                    allowed = self.vacancy.may_end_session(entry, self.stage, self.secretary)
                    self.breaking_off = self.breaking_off or allowed
                case _:
                    allowed = author in ITSELF and entry.actor == author
            if allowed:
                return True
        return False

    def _in_its_stage(self, entry: VerifiedEntry) -> bool:
        stages = _STAGES.get(entry.type) or _MOVES.get(entry.type, ((self.stage,), ""))[0]
        if entry.type in _SCORING and self.scores_in_items:
            stages = (*stages, "items")
        if entry.type == "closed" and self.breaking_off:
            stages = (*stages, "recess") if self.closes_itself else ()
        return self.stage in stages

    def _contradiction(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> str:
        """How the entry contradicts the entries before it; empty if it does not."""
        checks: Sequence[tuple[bool, str]] = ()
        item = str(data.get("item", ""))
        person = str(data.get("person", ""))
        room = entry.type == "muted" and person == "room"  # the meeting room's own device
        named = data.get("person") is not None  # a note may be of nobody
        guest = entry.type in SPEECH_ENTRY_TYPES and person in self.guests.ever_admitted
        if named and person not in self.roll.people and not (room or guest):
            return _STRANGER
        if entry.type in tasks.WORK_ENTRY_TYPES:
            return self.work.contradiction(entry, data, self.current)
        voting = any(stage in ("open", "closed") for stage in self.votes.values())
        match entry.type:
            case "convened" | "rescheduled" if data.get("eligibility") and not self.one_room:
                checks = [(_ineligible(data["eligibility"]), _INELIGIBLE)]
            case "summons-amended":
                rows = data["roster"]
                reckoned = data["eligibility"]
                presiding = {data["chair"], data["deputy"] or data["chair"]}
                hindered = sum(row["circumstance"] != "none" for row in rows)
                checks = [
                    (not data["reason"].strip(), phrase("course.no_reason")),
                    (not presiding <= {row["id"] for row in rows}, _STRANGER),
                    (not self.one_room and _ineligible(reckoned), _INELIGIBLE),
                    (reckoned["cannot_meet"] > hindered, phrase("course.eligibility")),
                ]
            case "checked-in":
                place = _PLACES.get(data["how"])
                offices = {self.chair, self.secretary}
                vouched = offices <= self.vouchers.get(person, set()) or not self.vouching_known
                checks = [
                    (data["place"] != place, phrase("course.wrong_place")),
                    (self.one_room and place != "in_room", phrase("course.remote")),
                    (
                        data["how"] == "vouch" and not vouched,
                        phrase("course.not_vouched"),
                    ),
                ]
            case "call-vouched" if data["identified"]:
                call = self.roll.telephones.calls.get(person)
                vouchers = {entry.actor, *(call.vouchers if call else ())} - {person}
                alone = len(vouchers & {self.chair, self.secretary}) < 2
                checks = [(alone, phrase("course.voice_not_vouched"))]
            case "document-added":
                checks = [(data["document"]["id"] in self.documents, phrase("course.paper_twice"))]
            case "document-withdrawn":
                gone = data["document"]["id"] not in self.documents
                checks = [(gone, phrase("course.withdraws_unknown"))]
            case "paper-shown":
                unknown = data["document"] not in self.documents
                exposed = self.roll.telephones.exposes_paper(entry.type, data, data["document"])
                checks = [(unknown, phrase("course.shows_unknown")), (exposed, _EXPOSED)]
            case "call-admitted" | "telephones-held" if self.shown:
                exposed = self.roll.telephones.exposes_paper(entry.type, data, self.shown)
                checks = [(exposed, _EXPOSED)]
            case "rescheduled":
                past = parse_log_time(data["starts_at"]) <= entry.time
                checks = [(past, phrase("course.moved_to_past"))]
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
                claimed = data.get("leaderless_since", "")
                differs = (parse_log_time(claimed) if claimed else None) != since
                checks = [(differs, phrase("course.leaderless"))]
            case "chair-taken":
                stranger = person not in (self.deputy, self.convened_chair)
                checks = [
                    (stranger, phrase("course.not_a_leader")),
                    (
                        not self.vacancy.may_take_chair(entry, self.stage),
                        phrase("course.chair_present"),
                    ),
                ]
            case "chair-asked" | "chair-answered":
                checks = [(person != self.chair, phrase("course.not_the_chair"))]
            case "chair-handed":
                unfit = person not in self.roll.people or not self.roll.people[person].connected
                checks = [(unfit, phrase("course.chair_absent"))]
            case "standing-noted":
                early = data["standing"] != "as_convened" and not data["since"]
                checks = [
                    (person == self.chair, phrase("course.chair_barred")),
                    (voting, phrase("course.base_changed")),
                    (early, phrase("course.no_date")),
                ]
            case "item-started":
                free = self.items.get(item) in ("waiting", "postponed")
                busy = self.current is not None
                checks = [(not free or busy, phrase("course.item_not_due"))]
            case "item-finished":
                checks = [(self.current != item, phrase("course.item_not_current"))]
            case "item-postponed":
                late = self.items.get(item) not in ("waiting", "current")
                checks = [(late, phrase("course.item_over"))]
            case "item-reopened":
                over = self.items.get(item) in ("done", "postponed")
                checks = [(not over, phrase("course.item_unfinished")), (voting, _DURING_VOTE)]
            case "item-added":
                checks = [
                    (item in self.items, phrase("course.item_twice")),
                    (data["agreed"] is not True, phrase("course.item_not_agreed")),
                    (voting, _DURING_VOTE),
                ]
            case "floor-asked" | "floor-given":
                known = self.roll.people.get(person)
                absent = not (
                    known.here or known.dropped if known else person in self.guests.inside
                )
                taken = entry.type == "floor-given" and self.floor is not None
                checks = [
                    (absent, phrase("course.speaker_absent")),
                    (taken, phrase("course.floor_taken")),
                ]
            case "floor-ended":
                checks = [(self.floor != person, phrase("course.not_speaking"))]
            case "message-said":
                checks = [(not self.chat, phrase("course.chat_closed"))]
            case "note-added":
                odd = data["id"] != f"n{self.notes + 1}"
                unknown_item = data["item"] is not None and data["item"] not in self.items
                checks = [
                    (odd, phrase("course.note_number")),
                    (unknown_item, phrase("course.item_unknown")),
                ]
            case "vote-extended":
                closed = self.votes.get(data["motion"]) != "open"
                short = parse_log_time(data["closes_at"]) <= entry.time
                checks = [(closed or short, phrase("course.vote_not_open"))]
            case "objection-raised":
                late = self.votes.get(data["motion"]) not in ("open", "closed")
                checks = [(late, phrase("course.vote_over"))]
            case "recording-gap":
                unsorted = data["number"] <= self.gap or data["from_ms"] > data["to_ms"]
                checks = [(unsorted, phrase("course.gap_number"))]
            case "documents-numbered":
                kinds = [kind for kind, _ in data["numbers"]]
                twice = self.numbered or len(set(kinds)) < len(kinds)
                checks = [(twice, phrase("course.numbered_twice"))]
            case _:
                pass
        return next((why for wrong, why in checks if wrong), "")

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
                done = "done" if entry.type == "item-finished" else "postponed"
                self.items[data["item"]] = done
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
            case kind if kind in _VOTE:
                self.votes[data["motion"]] = _VOTE[entry.type]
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
            self.stage = _MOVES[entry.type][1]


def _ineligible(reckoned: Mapping[str, Any]) -> bool:
    return reckoned["eligible"] is not True or reckoned["cannot_meet"] < reckoned["needed"]
