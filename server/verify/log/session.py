"""Recomputes a session in one independent pass over its log, reporting inconsistencies."""

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from server.verify.catalogue import phrase
from server.verify.chain import VIETNAM as VIETNAM
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, Level, finding, fingerprint
from server.verify.guard import checking, not_checked
from server.verify.log import tasks
from server.verify.log.amendments import AMENDED, amendment_note
from server.verify.log.drafts import DRAFT_ENTRY_TYPES
from server.verify.log.item_texts import TEXT_ENTRY_TYPES
from server.verify.log.laws import under_law
from server.verify.log.people import AttendanceChecker, report_passkey_alone, report_single_sign_on
from server.verify.log.procedure import ProcedureChecker
from server.verify.log.rules import note_decision_mismatches, note_rule_differences
from server.verify.log.sites import LINK_ENTRY_TYPES
from server.verify.log.telephone import HOLD_ENTRY_TYPES
from server.verify.log.votes import VoteChecker
from server.verify.malformed import REFUSALS, Malformed
from voting.electorate import quorum, voting_base
from voting.kinds import ONE_ROOM, PARTIAL, held_under
from voting.rules import RuleSet, rules_of_log
from voting.signing import PublicKey

# Entry types whose content affects nothing that is recomputed here.
UNCOUNTED = (tasks.WORK_ENTRY_TYPES | DRAFT_ENTRY_TYPES | TEXT_ENTRY_TYPES).union(
    """document-added document-withdrawn waiting-opened secretary-named vouched
    agenda-approved item-started item-finished item-postponed floor-asked floor-withdrawn
    floor-given floor-ended muted note-added vote-extended objection-raised chat-allowed
    slip-shown slip-hidden item-added absence-explained task-shown guest-invited guest-uninvited
    all-muted hand-lowered guest-asked guest-answered guest-entered guest-left
    paper-shown paper-put-away kept-open
    message-said recess-begun resumed concluded chair-asked chair-answered chair-taken chair-handed
    server-restarted recording-gap checkpointed recording-finished transcript-made""".split()  # noqa: SIM905
)
ENDS = ("closed", "adjourned", "abandoned")
AFTER_END = (
    "head-witnessed",
    "recording-finished",
    "transcript-made",
    "documents-numbered",
    "report-sealed",
    "report-received",
    "report-reviewed",
    "report-corrected",
)


@dataclass(frozen=True, slots=True)
class RecomputedSession:
    """The session as recomputed from the log, to compare reports and recordings with."""

    session: str
    installation: str
    seal_key: str
    end: VerifiedEntry | None
    counts: Mapping[str, int]
    sentences: Mapping[str, str]  # of announced motions, by id
    minutes_hash: str
    erased: int  # the first entry whose destroyed content these figures lack, or 0


def uncounted_types(log: Sequence[VerifiedEntry]) -> frozenset[str]:
    """Returns the entry types whose content this log's attendance and votes do not depend on."""
    has_calls = any(entry.type == "call-arrived" for entry in log)
    has_sites = any(entry.type == "site-named" for entry in log)
    uncounted = UNCOUNTED - HOLD_ENTRY_TYPES if has_calls else UNCOUNTED
    keeps_seats = has_calls and under_law(log[0].data or {}, 5)
    return uncounted - LINK_ENTRY_TYPES if has_sites or keeps_seats else uncounted


def read_session(log: Sequence[VerifiedEntry], findings: Findings) -> RecomputedSession | None:
    """Recomputes attendance and votes from the log; None if that is not possible."""
    session = None
    with checking("session", findings):
        session = _recompute(log, findings)
    return session  # noqa: RET504 - it stays None if `checking` has caught an exception


def _recompute(log: Sequence[VerifiedEntry], findings: Findings) -> RecomputedSession | None:
    first = log[0].data
    if first is None:
        findings.add("log.summons_erased", 1)
        return None
    rules = rules_of_log(first["rules"])
    if rules.version != first["rule_version"]:
        findings.add("log.rules_version", 1)
        return None
    reader = SessionChecker(log, rules)
    ignored_types = uncounted_types(log)
    for entry in log:
        if entry.data is None:
            reader.procedure.note_erased(entry.type)
            if entry.type not in ignored_types:
                reader.note_erased(entry)
            continue
        try:
            reader.read(entry)
        except Exception as error:
            # The checkers have missed this entry, so what they found after it would be unfounded.
            reader.report_interruption(error, findings)
            return None
    reader.count.end()
    return reader.report_findings(findings)


class SessionChecker:
    """Checks attendance, votes, procedure and minutes in one pass over the log."""

    def __init__(self, log: Sequence[VerifiedEntry], rules: RuleSet) -> None:
        first = log[0].data or {}
        self.log = log
        self.kind = first.get("kind", "monthly")
        self.mode = first["mode"]
        self.written_rules = rules
        self.rules = rules = held_under(rules, self.kind, self.mode)
        self.heads = [entry.hash for entry in log]
        self.roll = AttendanceChecker(first)
        self.count = VoteChecker(rules, self.roll, log[0].session, self.heads)
        self.procedure = ProcedureChecker(first, self.roll)
        self.minutes_hash = ""
        self.minutes_agreed = False
        self.end: VerifiedEntry | None = None
        self.faults: list[Finding] = []
        self.gaps = 0
        self.noted: list[Finding] = []  # notes on changed standings and amended summonses
        self.summons: Mapping[str, Any] = first  # replaced by each amendment
        self.sealed: list[str] = []  # SHA-256 of each report, as the log states them
        self.returned = ""  # SHA-256 of the report, if the latest review sent it back
        self.corrections = 0
        self.recording = False
        self.erased: list[int] = []  # entries that count, and whose content was destroyed
        self.faults_before: dict[int, int] = {}  # each fault list's length at the first erasure

    def read(self, entry: VerifiedEntry) -> None:
        data = entry.data or {}
        if self.end is not None and entry.type not in AFTER_END:
            self._add_fault("log.after_end", entry)
        try:
            # An amendment's chair is looked up on its own roster.
            if entry.type == AMENDED:
                self.roll.read(entry, self.heads)
            self.procedure.read(entry)
            if entry.type != AMENDED:
                self.roll.read(entry, self.heads)
            self.count.read(entry)
            self._read_own_entry(entry, data)
        except REFUSALS:
            self._add_fault("log.malformed", entry)

    def report_interruption(self, error: Exception, findings: Findings) -> None:
        """Reports the faults that were found before a checker raised, and that it stopped."""
        for faults in filter(None, self._faults()):
            self._report_faults(findings, faults)
        explained = bool(self.erased) or any(self._faults())
        findings.found.append(not_checked("session", error, explained))

    def note_erased(self, entry: VerifiedEntry) -> None:
        """Notes an erased entry, so that later mismatches are not reported as tampering."""
        if not self.erased:
            self.faults_before = {id(faults): len(faults) for faults in self._faults()}
        self.erased.append(entry.seq)
        if entry.type in ENDS:
            self.end = entry

    def _add_fault(self, key: str, entry: VerifiedEntry) -> None:
        self.faults.append(finding(key, entry.seq, seq=entry.seq))

    def _faults(self) -> tuple[list[Finding], ...]:
        return self.roll.faults, self.count.faults, self.faults, self.procedure.faults

    def _report_outcome(self, findings: Findings, faults: list[Finding], success: Finding) -> None:
        self._report_faults(findings, faults)
        if not faults:
            findings.found.append(success)

    def _report_faults(self, findings: Findings, faults: list[Finding]) -> None:
        certain_count = self.faults_before.get(id(faults), len(faults))
        findings.found += faults[:certain_count]
        for fault in faults[certain_count:]:
            findings.add("log.after_erasure", fault.moment, seq=self.erased[0], what=fault.sentence)

    def _read_own_entry(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        match entry.type:
            case "rescheduled" if data.get("rules") is not None:
                self._switch_rules(entry, data)
            case "summons-amended":
                self.noted.append(
                    amendment_note(entry, self.summons, self.procedure.vacancy.starts_at)
                )
                self.summons = data
            case "roll-call-finished":
                self._check_roll_call(entry, data)
            case "minutes-read":
                if hashlib.sha256(data["text"].encode()).hexdigest() != data["hash"]:
                    self._add_fault("log.minutes_hash", entry)
                self.minutes_hash = data["hash"]
                self.minutes_agreed = False
            case "item-reopened":
                self.minutes_hash = ""
                self.minutes_agreed = False
            case "minutes-agreed":
                self.minutes_agreed = data["hash"] == self.minutes_hash
                if data["hash"] != self.minutes_hash:
                    self._add_fault("log.other_minutes_agreed", entry)
            case "standing-noted":
                self._note_standing(entry, data)
            case "opened":
                self.recording = data["recorder"] == "recording"
                self._require_recording(entry, phrase("log.opening"))
            case "recorder-changed":
                self.gaps += data["state"] == "stopped"
                self.recording = data["state"] == "recording"
            case "vote-opened":
                self._require_recording(entry, phrase("log.voting"))
            case "vote-announced" | "count-announced":
                self._require_recording(entry, phrase("log.announcing"))
            case "head-witnessed":
                is_earlier = 1 <= data["seq"] < entry.seq
                if not is_earlier or self.heads[data["seq"] - 1] != data["head"]:
                    self._add_fault("log.other_head", entry)
            case "report-sealed":
                self.sealed.append(data["sha256"])
            case "report-reviewed":
                if data["sha256"] not in self.sealed:
                    self._add_fault("log.review_unknown", entry)
                self.returned = data["sha256"] if data["state"] == "returned" else ""
            case "report-corrected":
                self._check_correction(entry, data)
            case kind if kind in ENDS:
                self.end = entry
                if kind == "closed":
                    self._check_closing(entry, data)
            case _:
                pass

    def _note_standing(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        """Notes a member's suspension or reinstatement; people must check the cited document."""
        person = data["person"]
        document = data["document"]
        name = self.roll.people[person].name
        if data["standing"] == "as_convened":
            self.noted.append(
                finding("log.reinstated", entry.seq, seq=entry.seq, person=name, document=document)
            )
            return
        if data["since"] is None:
            raise Malformed("a suspension without a date")
        ballot_count = sum(
            person in state.ballots or (motion, person) in self.count.ledger.counting
            for motion, state in self.count.motions.items()
        )
        ballots_note = phrase("log.voted_before", count=ballot_count) if ballot_count else ""
        since = date.fromisoformat(data["since"])
        self.noted.append(
            finding(
                "log.barred",
                entry.seq,
                seq=entry.seq,
                person=name,
                standing=_STANDING_NAMES[data["standing"]],
                day=f"{since:%d/%m/%Y}",
                document=document,
                ballots=ballots_note,
            )
        )

    def _switch_rules(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        """Switches to the rules that a rescheduling brought, after checking their version."""
        rules = rules_of_log(data["rules"])
        if rules.version != data["rule_version"]:
            self._add_fault("log.new_rules_version", entry)
        self.written_rules = rules
        rules = held_under(rules, self.kind, self.mode)
        self.rules = self.count.rules = self.procedure.vacancy.rules = rules

    def _check_correction(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        """Checks that a correction is to the latest report, which was sent back, and its number."""
        self.corrections += 1
        newest = self.sealed[-1] if self.sealed else ""
        if data["version"] != self.corrections + 1:
            self._add_fault("log.correction_number", entry)
        if not self.returned or not data["corrects"] == self.returned == newest:
            self._add_fault("log.correction_unasked", entry)

    def _require_recording(self, entry: VerifiedEntry, act: str) -> None:
        if self.rules.flag("recording.required") and not self.recording:
            self.faults.append(finding("log.unrecorded", entry.seq, act=act, seq=entry.seq))

    def _check_roll_call(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        standings = [person.standing for person in self.roll.people.values()]
        present_members = self.roll.present
        base = voting_base(standings, present_members, self.rules, came=self.roll.came)
        count = quorum(base, present_members, self.rules)
        present = count.present
        if self.rules.share("quorum.of_summoned") and not count.floor_met:
            self._add_fault("log.no_quorum", entry)
        if data["present"] != present:
            self.faults.append(
                finding(
                    "log.wrong_present",
                    entry.seq,
                    seq=entry.seq,
                    stated=data["present"],
                    actual=present,
                )
            )

    def _check_closing(self, entry: VerifiedEntry, data: Mapping[str, Any]) -> None:
        counts = self._counts()
        for name, number in counts.items():
            if data[name] != number:
                self.faults.append(
                    finding(
                        "log.wrong_figure",
                        entry.seq,
                        seq=entry.seq,
                        figure=_FIGURE_NAMES[name],
                        stated=data[name],
                        actual=number,
                    )
                )
        if data["minutes_hash"] != self.minutes_hash:
            self.faults.append(finding("log.other_minutes_closed", entry.seq))
        if not self.minutes_agreed:
            self.faults.append(finding("log.minutes_not_agreed", entry.seq))

    def _counts(self) -> dict[str, int]:
        people = self.roll.people.values()
        excused_count = len(self.roll.excused)
        attended_count = sum(person.attended for person in people)
        return {
            "members": len(people),
            "official": sum(person.standing.official for person in people),
            "attended": attended_count,
            "absent_with_reason": excused_count,
            "absent": len(people) - attended_count - excused_count,
        }

    def _guests(self) -> str:
        """Returns a phrase that splits the roster's total into own and temporary members."""
        guests = [person for person in self.roll.people.values() if person.standing.temporary_here]
        if not guests:
            return ""
        own_count = len(self.roll.people) - len(guests)
        return phrase("log.guests", own=own_count, guests=len(guests))

    def report_findings(self, findings: Findings) -> RecomputedSession:
        roll = self.roll
        count = self.count
        if self.erased:
            numbers = ", ".join(map(str, self.erased))
            findings.add("log.erased", self.erased[0], entries=numbers)
        self._report_outcome(
            findings, roll.faults, _signatures_finding(roll.certificates, roll.signed_check_ins)
        )
        report_single_sign_on(self.log, findings)
        report_passkey_alone(self.log, findings)
        self._report_outcome(
            findings, count.faults, _recount_finding(count.ballots, count.announced)
        )
        success = finding("log.recomputed", guests=self._guests())
        self._report_outcome(findings, self.faults, success)
        success = finding("log.in_order", count=self.procedure.entries_read)
        self._report_outcome(findings, self.procedure.faults, success)
        if self.procedure.blind:
            findings.add("log.order_unchecked")
        day = self.procedure.vacancy.starts_at.astimezone(VIETNAM).date()
        first = self.log[0].data or {}
        note_rule_differences(self.written_rules, day, findings, first.get("law", 0))
        if self.mode == ONE_ROOM:
            findings.add("log.one_room")
        if first.get("kind") in PARTIAL:
            part = (
                phrase("log.cell_committee")
                if first["kind"] == "committee"
                else phrase("log.group")
            )
            findings.add("log.partial", body=part, count=len(roll.people))
        note_decision_mismatches(self.log, self.rules, findings)
        findings.found += [*self.noted, *count.notes]
        if self.gaps:
            findings.gap("log.recorder_stopped", count=self.gaps)
        if self.end is None:
            findings.gap("log.not_ended")
        results = {name: state.result for name, state in count.motions.items() if state.result}
        return RecomputedSession(
            session=self.log[0].session,
            installation=roll.installation,
            seal_key=str(first["seal_key"]),
            end=self.end,
            counts=self._counts(),
            sentences=results,
            minutes_hash=self.minutes_hash,
            erased=self.erased[0] if self.erased else 0,
        )


_STANDING_NAMES = {
    "suspended": phrase("summons.suspended"),
    "prosecuted": phrase("summons.prosecuted"),
}
_FIGURE_NAMES = {
    "members": phrase("log.members"),
    "official": phrase("log.official"),
    "attended": phrase("log.attended"),
    "absent_with_reason": phrase("log.absent_with_reason"),
    "absent": phrase("log.absent"),
}


def check_witness(
    log: Sequence[VerifiedEntry],
    keys: Sequence[PublicKey],
    findings: Findings,
    unknown: Level = "note",
) -> None:
    """Verifies the upper committee's countersignatures, receipt and review in the log.

    `unknown` is the finding level for a signature by another key: `broken` at the committee, which
    knows all its keys.
    """
    keys_by_id = {key.key_id: key for key in keys}
    countersigned_count = 0
    countersigned_seq = 0
    unknown_key_seqs = list[int]()
    fingerprints: dict[str, str] = {}
    for entry in log:
        statement = _upper_statement(entry)
        if statement is None or entry.data is None:
            continue
        key = keys_by_id.get(entry.data["key_id"])
        if key is None:
            unknown_key_seqs.append(entry.seq)
        elif not key.verify(statement, entry.data["signature"]):
            findings.add("log.countersignature_invalid", entry.seq, seq=entry.seq)
            return
        elif entry.type == "report-reviewed":
            is_accepted = entry.data["state"] == "accepted"
            decision = phrase("terms.accepted") if is_accepted else phrase("terms.returned")
            findings.add("log.reviewed", entry.seq, decision=decision, seq=entry.seq)
        elif entry.type == "report-received":
            findings.add("enclosed.received", entry.seq, number=entry.data["number"])
        else:
            countersigned_count += 1
            countersigned_seq = entry.data["seq"]
        if key is not None:
            fingerprints[key.key_id] = fingerprint(key)
    # The keys come with the evidence: only the comparison shows whose they are.
    if countersigned_count:
        findings.add(
            "log.countersigned",
            count=countersigned_count,
            seq=countersigned_seq,
            fingerprint=", ".join(fingerprints.values()),
        )
    elif fingerprints:
        findings.add("log.committee_key", fingerprint=", ".join(fingerprints.values()))
    if unknown_key_seqs and unknown == "broken":
        numbers = ", ".join(map(str, unknown_key_seqs))
        findings.add("log.countersignature_forged", unknown_key_seqs[0], entries=numbers)
    elif unknown_key_seqs:
        findings.add(
            "log.key_unknown" if unknown == "note" else "log.key_absent",
            unknown_key_seqs[0],
            count=len(unknown_key_seqs),
        )
    if not countersigned_count and not unknown_key_seqs:
        findings.gap("log.not_countersigned")


def _upper_statement(entry: VerifiedEntry) -> dict[str, Any] | None:
    """Returns the statement that the committee signed, if this entry holds its signature."""
    names = {
        "head-witnessed": ("countersignature", ("seq", "head", "received_at")),
        "report-reviewed": ("report-review", ("sha256", "state", "note", "reviewed_at")),
        "report-received": (
            "report-receipt",
            ("sha256", "number", "committee", "received_at"),
        ),
    }.get(entry.type)
    if names is None or entry.data is None:
        return None
    purpose, fields = names
    signed_fields = {name: entry.data[name] for name in fields}
    return {"purpose": purpose, "session": entry.session, **signed_fields}


def _signatures_finding(keys: int, check_ins: int) -> Finding:
    """Returns the finding on valid device keys and check-ins, avoiding a misleading zero."""
    if not check_ins:
        return finding("log.keys_signed", keys=keys) if keys else finding("log.no_devices")
    return finding("log.check_ins_signed", keys=keys, check_ins=check_ins)


def _recount_finding(ballots: int, results: int) -> Finding:
    ballots_text = phrase("log.ballots", count=ballots) if ballots else phrase("log.no_ballots")
    results_text = phrase("log.results", count=results) if results else phrase("log.no_results")
    return finding("log.recounted", ballots=ballots_text, results=results_text)
