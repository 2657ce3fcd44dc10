"""The verifier's independent check of telephone calls and of when they were on hold."""

from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.laws import under_law
from voting.kinds import ONE_ROOM
from voting.rules import Confidence, RuleSet, rules_of_log
from voting.telephone import barred_from_telephone

Data = Mapping[str, Any]
# These decide the hold, so in a session with calls attendance depends on their content.
HOLD_ENTRY_TYPES = frozenset(
    {"document-added", "document-withdrawn", "concluded"}
    | {"item-added", "item-started", "item-finished", "item-postponed"}
)
_WORK_ON_CURRENT_ITEM = (
    *("floor-given", "vote-opened"),
    *("task-given", "task-reviewed", "petition-made"),
)
_ABOUT_A_CALL = ("call-admitted", "call-vouched", "call-interrupted", "call-ended")


class BarredMatters:
    """Follows the agenda, to tell whether the session is at a matter that callers may not hear."""

    def __init__(self) -> None:
        self.contents: dict[str, list[str]] = {}
        self.decisions = defaultdict[str, set[str]](set)
        self.documents: dict[str, Data] = {}
        self.proposals: dict[str, Data] = {}
        self.secret: set[str] = set()  # items at which the cell chose a secret ballot
        self.started: set[str] = set()
        self.heard: set[str] = set()  # the current item; after the conclusion, those in the minutes
        self.counts_all = True  # even the items of which nothing was recorded
        self.concluded = False
        self.summoned_motions: dict[str, str] = {}  # by item
        self.on_record: set[str] = set()

    def read(self, kind: str, data: Data) -> None:
        self._read_agenda(kind, data)
        self.on_record |= self._recorded_items(kind, data)
        if self.concluded:
            self.heard = set(self.started) if self.counts_all else self.started & self.on_record

    def _recorded_items(self, kind: str, data: Data) -> set[str]:
        """Returns the items to which this entry adds something that the summons lacks."""
        item = str(data.get("item"))
        match kind:
            case "note-added" | "draft-revised" | "text-presented":
                return {item}
            case "item-finished" if data.get("conclusion"):
                return {item}
            case "motion-proposed" if data.get("text") != self.summoned_motions.get(item):
                return {item}
            case _:
                return self.heard if kind in _WORK_ON_CURRENT_ITEM and not self.concluded else set()

    def _read_agenda(self, kind: str, data: Data) -> None:
        match kind:
            case "convened":
                self.documents = {row["id"]: row for row in data["documents"]}
                self.counts_all = not under_law(data, 5)
                for item in data["items"]:
                    self.summoned_motions[item["id"]] = item.get("motion", "")
                    self.contents[item["id"]] = item.get("contents", [])
                    self.decisions[item["id"]].add(item.get("decision", "ordinary"))
            case "item-added":
                self.contents[data["item"]] = data.get("contents", [])
            case "document-added":
                self.documents[data["document"]["id"]] = data["document"]
            case "document-withdrawn":
                self.documents.pop(data["document"]["id"], None)
            case "item-started" | "item-reopened":
                self.heard = {data["item"]}
                self.started.add(data["item"])
                self.concluded = False
            case "item-finished" | "item-postponed":
                self.heard.discard(data["item"])
            case "concluded":
                self.concluded = True
            case "motion-proposed":
                self.proposals[data["motion"]] = data
                self.decisions[data["item"]].add(data["decision"])
            case "vote-announced" if data["passed"]:
                proposal = self.proposals.get(data["motion"], {})
                if (proposal.get("matter") or {}).get("purpose") == "secret":
                    self.secret.add(proposal["item"])
            case _:
                pass

    def barred(self, rules: RuleSet) -> bool:
        return self._any_barred(self.heard, rules)

    def paper_barred(self, document: str, rules: RuleSet) -> bool:
        paper = self.documents.get(document, {})
        if paper.get("item_id") in self.contents:
            return self._any_barred({paper["item_id"]}, rules)
        return barred_from_telephone((), paper.get("contents", ()), rules)

    def _any_barred(self, items: set[str], rules: RuleSet) -> bool:
        attachments = (row for row in self.documents.values() if row["item_id"] in items)
        contents = [name for row in attachments for name in row.get("contents", ())]
        contents += [name for item in items for name in self.contents.get(item, ())]
        decisions = {kind for item in items for kind in self.decisions[item]}
        return bool(items & self.secret) or barred_from_telephone(decisions, contents, rules)


@dataclass(slots=True)
class Call:
    id: str
    admitted: bool = False
    vouchers: set[str] = field(default_factory=set)
    identified: bool = False
    interrupted: bool = False
    from_seat: bool = False  # the caller was checked in at a site that was not reachable


class CallChecker:
    """Follows every call. `counted` holds the members whose call counts after the last entry."""

    def __init__(self, first: Data) -> None:
        self.first = first
        self.rules = rules_of_log(first["rules"])
        self.matters = BarredMatters()
        self.calls: dict[str, Call] = {}
        self.held = self.held_by_chair = False
        self.counted: set[str] = set()
        self.identified: set[str] = set()  # at any time
        self.turned_away: set[str] = set()  # ended by the chair or unidentified, and not back
        self.unidentified = 0  # calls that were admitted and never identified

    def read(self, entry: VerifiedEntry) -> str:
        """Follows an entry of any type, and returns its fault or ""."""
        data = entry.data or {}
        self.matters.read(entry.type, data)
        self._follow_summons(entry.type, data)
        fault = self._follow(entry, data, str(data.get("person", "")))
        self.held = bool(self.calls) and (self.held_by_chair or self.matters.barred(self.rules))
        self.counted = {
            person
            for person, call in self.calls.items()
            if call.identified and not call.interrupted and not self.held
        }
        return fault

    def _follow_summons(self, kind: str, data: Data) -> None:
        if kind == "rescheduled" and data.get("rules"):
            self.rules = rules_of_log(data["rules"])
        elif kind == "summons-amended":
            roster_ids = {row["id"] for row in data["roster"]}
            self.calls = {who: call for who, call in self.calls.items() if who in roster_ids}
            self.turned_away &= roster_ids

    def _follow(self, entry: VerifiedEntry, data: Data, person: str) -> str:
        match entry.type:
            case "call-arrived":
                self.calls[person] = Call(data["call"])
                return "" if self._are_calls_allowed() else phrase("check_ins.calls_not_allowed")
            case "telephones-held":
                self.held_by_chair = bool(data["held"])
            case kind if kind in _ABOUT_A_CALL:
                call = self.calls.get(person)
                if call is None or call.id != data["call"]:
                    return phrase("check_ins.call_unknown")
                return self._change(entry, data, person, call)
            case kind if kind == "telephone-ballot" or data.get("how") == "telephone":
                if person not in self.counted:
                    return phrase("check_ins.call_not_counted")
            case "left" | "removed":
                self.calls.pop(person, None)
            case "standing-noted" if data["standing"] != "as_convened":
                self.calls.pop(person, None)
            case "checked-in" if data["place"] == "in_room":
                self.calls.pop(person, None)
            case _:
                pass
        return ""

    def _are_calls_allowed(self) -> bool:
        rule = self.rules.rule("telephone.allowed")
        barred = self.first.get("kind") in self.rules.names("telephone.barred_contents")
        ruled = rule.value is True and rule.confidence is Confidence.DECIDED
        return ruled and not barred and self.first["mode"] != ONE_ROOM

    def _change(self, entry: VerifiedEntry, data: Data, person: str, call: Call) -> str:
        if entry.type == "call-ended":
            del self.calls[person]
            if entry.actor != "system" or (call.admitted and not call.identified):
                self.turned_away.add(person)
        elif entry.type == "call-interrupted":
            call.interrupted = bool(data["interrupted"])
        elif self.held:
            return phrase("check_ins.call_on_hold")
        elif entry.type == "call-admitted":
            call.admitted = True
            self.unidentified += 1
        elif not call.admitted or call.interrupted:
            return phrase("check_ins.call_unheard")
        else:
            call.vouchers.add(entry.actor)
            if data["identified"] and not call.identified:
                call.identified = True
                self.unidentified -= 1
                self.identified.add(person)
                self.turned_away.discard(person)
        return ""

    def exposes_paper(self, kind: str, data: Data, shown: str) -> bool:
        """Whether this entry, not yet read, lets a caller listen while a barred paper is shown."""
        admitted = kind == "call-admitted" or any(call.admitted for call in self.calls.values())
        is_held = data["held"] if kind == "telephones-held" else self.held_by_chair
        if not admitted or is_held or self.matters.barred(self.rules):
            return False
        return self.matters.paper_barred(shown, self.rules)

    @property
    def barred(self) -> set[str]:
        """The callers whom a barred matter keeps from voting now."""
        return set(self.calls) if self.held and self.matters.barred(self.rules) else set()

    @property
    def kept_out(self) -> set[str]:
        """The callers whom the chair's choice, and no rule, keeps from voting now."""
        if not (self.calls or self.turned_away) or self.matters.barred(self.rules):
            return set()
        waiting = {who for who, call in self.calls.items() if self.held or not call.identified}
        return waiting | self.turned_away
