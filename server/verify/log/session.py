"""Recomputes a session in one independent pass over its log, reporting inconsistencies."""

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, Level, fingerprint
from server.verify.log import tasks
from server.verify.log.amendments import AMENDED, amendment_note
from server.verify.log.course import ProcedureChecker
from server.verify.log.drafts import DRAFT_ENTRY_TYPES
from server.verify.log.people import AttendanceChecker, report_passkey_alone, report_single_sign_on
from server.verify.log.rules import note_decision_mismatches, note_rule_differences
from server.verify.log.tasks import VIETNAM as VIETNAM
from server.verify.log.telephone import HOLD_ENTRY_TYPES
from server.verify.log.votes import VoteChecker
from voting.electorate import quorum, voting_base
from voting.errors import VotingError
from voting.kinds import ONE_ROOM, PARTIAL, held_under
from voting.rules import RuleSet, rules_of_log
from voting.signing import PublicKey

# Entry types whose content affects nothing that is recomputed here.
UNCOUNTED = (tasks.WORK_ENTRY_TYPES | DRAFT_ENTRY_TYPES).union(
    """document-added document-withdrawn waiting-opened secretary-named vouched
    agenda-approved item-started item-finished item-postponed floor-asked floor-withdrawn
    floor-given floor-ended muted note-added vote-extended objection-raised chat-allowed
    slip-shown slip-hidden item-added absence-explained task-shown
    all-muted hand-lowered guest-asked guest-answered guest-left paper-shown paper-put-away
    message-said recess-begun resumed concluded chair-asked chair-answered chair-taken chair-handed
    recording-gap checkpointed recording-finished transcript-made""".split()  # noqa: SIM905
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
    calls = any(entry.type == "call-arrived" for entry in log)
    return UNCOUNTED - HOLD_ENTRY_TYPES if calls else UNCOUNTED


def read_session(log: Sequence[VerifiedEntry], findings: Findings) -> RecomputedSession | None:
    """Recomputes attendance and votes from the log; None if its first entry is unusable."""
    first = log[0].data
    if first is None:
        findings.erased("Dòng triệu tập đã hủy nội dung nên không tính lại được người và phiếu.")
        return None
    rules = rules_of_log(first["rules"])
    if rules.version != first["rule_version"]:
        findings.broken("Bộ quy định ghi ở dòng 1 không đúng phiên bản mà nó nêu.")
        return None
    reader, uncounted = SessionChecker(log, rules), uncounted_types(log)
    for entry in log:
        if entry.data is not None:
            reader.read(entry)
            continue
        reader.course.note_erased(entry.type)
        if entry.type not in uncounted:
            reader.note_erased(entry)
    reader.count.end()
    return reader.report_findings(findings)


class SessionChecker:
    """Checks attendance, votes, procedure and minutes in one pass over the log."""

    def __init__(self, log: Sequence[VerifiedEntry], rules: RuleSet) -> None:
        first = log[0].data or {}
        self.log = log
        self.kind, self.mode = first.get("kind", "monthly"), first["mode"]
        self.written_rules = rules
        self.rules = rules = held_under(rules, self.kind, self.mode)
        self.heads = [entry.hash for entry in log]
        self.roll = AttendanceChecker(first)
        self.count = VoteChecker(rules, self.roll, log[0].session, self.heads)
        self.course = ProcedureChecker(first, self.roll)
        self.minutes_hash = ""
        self.minutes_agreed = False
        self.end: VerifiedEntry | None = None
        self.faults: list[str] = []
        self.gaps = 0
        self.noted: list[str] = []  # of standings and amendments, since the convening
        self.summons: Mapping[str, Any] = first  # or its last amendment
        self.sealed: list[str] = []  # SHA-256 of each report, as the log states them
        self.returned = ""  # of the report that was returned last, if nothing came after
        self.corrections = 0
        self.recording = False
        self.erased: list[int] = []  # entries that count, and whose content was destroyed
        self.faults_before: dict[int, int] = {}  # each fault list's length at the first erasure

    def read(self, line: VerifiedEntry) -> None:
        data = line.data or {}
        if self.end is not None and line.type not in AFTER_END:
            self.faults.append(f"Dòng {line.seq} ghi thêm sau khi buổi họp đã kết thúc.")
        try:
            # An amendment's chair is looked up on its own roster.
            if line.type == AMENDED:
                self.roll.read(line, self.heads)
            self.course.read(line)
            if line.type != AMENDED:
                self.roll.read(line, self.heads)
            self.count.read(line)
            self._read(line, data)
        except (KeyError, TypeError, ValueError, VotingError):
            self.faults.append(f"Nội dung dòng {line.seq} không đúng mẫu.")

    def note_erased(self, line: VerifiedEntry) -> None:
        """Notes an erased entry, so that later mismatches are not reported as tampering."""
        if not self.erased:
            self.faults_before = {id(faults): len(faults) for faults in self._faults()}
        self.erased.append(line.seq)
        if line.type in ENDS:
            self.end = line

    def _faults(self) -> tuple[list[str], ...]:
        return self.roll.faults, self.count.faults, self.faults, self.course.faults

    def _verdict(self, findings: Findings, faults: list[str], fine: str) -> None:
        certain = self.faults_before.get(id(faults), len(faults))
        for fault in faults[:certain]:
            findings.broken(fault)
        for fault in faults[certain:]:
            findings.erased(f"Sau khi nội dung dòng {self.erased[0]} đã hủy: {fault}")
        if not faults:
            findings.ok(fine)

    def _read(self, line: VerifiedEntry, data: Mapping[str, Any]) -> None:
        match line.type:
            case "rescheduled" if data.get("rules") is not None:
                self._ruled(line, data)
            case "summons-amended":
                self.noted.append(amendment_note(line, self.summons, self.course.vacancy.starts_at))
                self.summons = data
            case "roll-call-finished":
                self._roll_finished(line, data)
            case "minutes-read":
                if hashlib.sha256(data["text"].encode()).hexdigest() != data["hash"]:
                    self.faults.append(f"Biên bản đọc ở dòng {line.seq} không khớp với mã của nó.")
                self.minutes_hash, self.minutes_agreed = data["hash"], False
            case "item-reopened":
                self.minutes_hash, self.minutes_agreed = "", False
            case "minutes-agreed":
                self.minutes_agreed = data["hash"] == self.minutes_hash
                if data["hash"] != self.minutes_hash:
                    self.faults.append(f"Biên bản thông qua ở dòng {line.seq} không phải bản đọc.")
            case "standing-noted":
                self._noted(line, data)
            case "opened":
                self.recording = data["recorder"] == "recording"
                self._must_record(line, "Khai mạc")
            case "recorder-changed":
                self.gaps += data["state"] == "stopped"
                self.recording = data["state"] == "recording"
            case "vote-opened":
                self._must_record(line, "Bắt đầu biểu quyết")
            case "vote-announced" | "count-announced":
                self._must_record(line, "Công bố kết quả")
            case "head-witnessed":
                if self.heads[data["seq"] - 1] != data["head"]:
                    self.faults.append(f"Cấp trên xác nhận một nhật ký khác ở dòng {line.seq}.")
            case "report-sealed":
                self.sealed.append(data["sha256"])
            case "report-reviewed":
                if data["sha256"] not in self.sealed:
                    self.faults.append(
                        f"Ý kiến ở dòng {line.seq} không về báo cáo nào trong nhật ký."
                    )
                self.returned = data["sha256"] if data["state"] == "returned" else ""
            case "report-corrected":
                self._corrected(line, data)
            case kind if kind in ENDS:
                self.end = line
                if kind == "closed":
                    self._closed(line, data)
            case _:
                pass

    def _noted(self, line: VerifiedEntry, data: Mapping[str, Any]) -> None:
        """Notes a member's suspension or reinstatement; people must check the cited document."""
        person, document = data["person"], data["document"]
        name = self.roll.people[person].name
        if data["standing"] == "as_convened":
            self.noted.append(f"Từ dòng {line.seq}, đồng chí {name} được tính lại: {document}.")
            return
        voted = sum(
            person in put.ballots or (motion, person) in self.count.ledger.counting
            for motion, put in self.count.motions.items()
        )
        before = f" Trước đó {voted} phiếu của đồng chí ấy đã được tính." if voted else ""
        since = date.fromisoformat(data["since"])
        self.noted.append(
            f"Từ dòng {line.seq}, đồng chí {name} không dự và không được tính: "
            f"{_BARRED[data['standing']]} từ ngày {since:%d/%m/%Y}, theo {document}; cần đối chiếu "
            f"văn bản.{before}"
        )

    def _ruled(self, line: VerifiedEntry, data: Mapping[str, Any]) -> None:
        """Switches to the rules that a rescheduling brought, after checking their version."""
        rules = rules_of_log(data["rules"])
        if rules.version != data["rule_version"]:
            self.faults.append(f"Bộ quy định ghi ở dòng {line.seq} không đúng phiên bản nêu ở đó.")
        self.written_rules, rules = rules, held_under(rules, self.kind, self.mode)
        self.rules = self.count.rules = self.course.vacancy.rules = rules

    def _corrected(self, line: VerifiedEntry, data: Mapping[str, Any]) -> None:
        """Checks that a correction is to the latest report, which was sent back, and its number."""
        self.corrections += 1
        newest = self.sealed[-1] if self.sealed else ""
        if data["version"] != self.corrections + 1:
            self.faults.append(f"Phần bổ sung ở dòng {line.seq} đánh số bản không liên tục.")
        if not self.returned or not data["corrects"] == self.returned == newest:
            self.faults.append(f"Phần bổ sung ở dòng {line.seq} không trả lời lần trả lại nào.")

    def _must_record(self, line: VerifiedEntry, act: str) -> None:
        if self.rules.flag("recording.required") and not self.recording:
            self.faults.append(f"{act} ở dòng {line.seq} khi máy ghi đang dừng.")

    def _roll_finished(self, line: VerifiedEntry, data: Mapping[str, Any]) -> None:
        standings = [person.standing for person in self.roll.people.values()]
        here = self.roll.present
        base = voting_base(standings, here, self.rules, came=self.roll.came)
        count = quorum(base, here, self.rules)
        present = count.present
        if self.rules.share("quorum.of_summoned") and not count.floor_met:
            self.faults.append(f"Dòng {line.seq} kết thúc điểm danh khi chưa đủ tỷ lệ dự họp.")
        if data["present"] != present:
            self.faults.append(
                f"Dòng {line.seq} ghi {data['present']} đồng chí được biểu quyết có mặt; "
                f"tính lại từ nhật ký là {present}."
            )

    def _closed(self, line: VerifiedEntry, data: Mapping[str, Any]) -> None:
        counts = self._counts()
        for name, number in counts.items():
            if data[name] != number:
                self.faults.append(
                    f"Số liệu bế mạc ở dòng {line.seq} ghi {_NAMES[name]} {data[name]}; "
                    f"tính lại từ nhật ký là {number}."
                )
        if data["minutes_hash"] != self.minutes_hash:
            self.faults.append("Biên bản khi bế mạc không phải bản đã đọc.")
        if not self.minutes_agreed:
            self.faults.append("Bế mạc khi biên bản đọc lần cuối chưa được thông qua.")

    def _counts(self) -> dict[str, int]:
        people = self.roll.people.values()
        excused = len(self.roll.excused)
        attended = sum(p.attended for p in people)
        return {
            "members": len(people),
            "official": sum(p.standing.official for p in people),
            "attended": attended,
            "absent_with_reason": excused,
            "absent": len(people) - attended - excused,
        }

    def _guests(self) -> str:
        """Returns a phrase that splits the roster's total into own and temporary members."""
        guests = [p for p in self.roll.people.values() if p.standing.temporary_here]
        if not guests:
            return ""
        own = len(self.roll.people) - len(guests)
        return (
            f"; {own} đảng viên của chi bộ, {len(guests)} đảng viên từ nơi khác đến sinh hoạt "
            "tạm thời, không biểu quyết"
        )

    def report_findings(self, findings: Findings) -> RecomputedSession:
        roll, count = self.roll, self.count
        if self.erased:
            lines = ", ".join(map(str, self.erased))
            findings.erased(
                f"Nội dung dòng {lines} đã hủy: số liệu, phiếu và kết quả dựa vào đó không tính "
                "lại được."
            )
        self._verdict(findings, roll.faults, _signed(roll.certificates, roll.signed_check_ins))
        report_single_sign_on(self.log, findings)
        report_passkey_alone(self.log, findings)
        self._verdict(findings, count.faults, _recounted(count.ballots, count.announced))
        fine = f"Số có mặt, biên bản và trình tự khớp với tính lại từ nhật ký{self._guests()}."
        self._verdict(findings, self.faults, fine)
        fine = f"{self.course.read_lines} dòng đều do người có quyền ghi, đúng trình tự buổi họp."
        self._verdict(findings, self.course.faults, fine)
        if self.course.blind:
            findings.note("Các dòng sau chỗ đã hủy nội dung không kiểm được người ghi và trình tự.")
        day = self.course.vacancy.starts_at.astimezone(VIETNAM).date()
        note_rule_differences(self.written_rules, day, findings)
        if self.mode == ONE_ROOM:
            findings.note(
                "Buổi họp tập trung, không ghi âm, ghi hình: ai có mặt chỉ dựa vào điểm danh.",
                "witnesses",
            )
        first = self.log[0].data or {}
        if first.get("kind") in PARTIAL:
            part = "chi ủy" if first["kind"] == "committee" else "tổ đảng"
            findings.note(
                f"Đây là buổi họp của {part}, không phải của cả chi bộ: đa số chỉ tính trong "
                f"{len(roll.people)} đồng chí được triệu tập.",
                "lawful",
            )
        note_decision_mismatches(self.log, self.rules, findings)
        for note in (*self.noted, *count.notes):
            findings.note(note, "lawful")
        if self.gaps:
            findings.gap(f"Máy ghi đã dừng {self.gaps} lần trong buổi họp.")
        if self.end is None:
            findings.gap("Buổi họp chưa kết thúc trong nhật ký này.")
        return RecomputedSession(
            self.log[0].session,
            roll.installation,
            str(first["seal_key"]),
            self.end,
            self._counts(),
            {name: put.result for name, put in count.motions.items() if put.result},
            self.minutes_hash,
            self.erased[0] if self.erased else 0,
        )


_BARRED = {
    "suspended": "bị đình chỉ sinh hoạt",
    "prosecuted": "bị khởi tố, truy tố hoặc tạm giam",
}
_NAMES = {
    "members": "tổng số",
    "official": "đảng viên chính thức",
    "attended": "có mặt",
    "absent_with_reason": "vắng có lý do",
    "absent": "vắng không lý do",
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
    by_id = {key.key_id: key for key in keys}
    good, last, strange = 0, 0, list[int]()
    used: dict[str, str] = {}
    for entry in log:
        statement = _upper_statement(entry)
        if statement is None or entry.data is None:
            continue
        key = by_id.get(entry.data["key_id"])
        if key is None:
            strange.append(entry.seq)
        elif not key.verify(statement, entry.data["signature"]):
            findings.broken(f"Chữ ký của cấp trên ở dòng {entry.seq} không đúng.")
            return
        elif entry.type == "report-reviewed":
            what = "chấp nhận" if entry.data["state"] == "accepted" else "trả lại"
            findings.ok(f"Cấp trên đã ký ý kiến {what} báo cáo, ở dòng {entry.seq}.")
        elif entry.type == "report-received":
            findings.ok(f"Cấp trên đã ký nhận báo cáo số {entry.data['number']}.")
        else:
            good, last = good + 1, entry.data["seq"]
        if key is not None:
            used[key.key_id] = fingerprint(key)
    # The keys come with the evidence: only the comparison shows whose they are.
    prints = f" Mã đối chiếu: {', '.join(used.values())}."
    if good:
        findings.ok(f"Cấp trên đã ký xác nhận {good} lần, lần cuối tới dòng {last}.{prints}")
    elif used:
        findings.note(f"Chữ ký của cấp trên:{prints}")
    if strange and unknown == "broken":
        lines = ", ".join(map(str, strange))
        findings.broken(
            f"Chữ ký ghi là của cấp trên ở dòng {lines} không do khóa nào của cấp trên."
        )
    elif strange:
        message = f"{len(strange)} chữ ký của cấp trên không có khóa trong bản xuất để kiểm."
        findings.found.append(Finding(unknown, message))
    if not good and not strange:
        findings.gap("Nhật ký chưa được cấp trên ký xác nhận.")


def _upper_statement(line: VerifiedEntry) -> dict[str, Any] | None:
    """Returns the statement that the committee signed, if this entry holds its signature."""
    names = {
        "head-witnessed": ("countersignature", ("seq", "head", "received_at")),
        "report-reviewed": ("report-review", ("sha256", "state", "note", "reviewed_at")),
        "report-received": (
            "report-receipt",
            ("sha256", "number", "committee", "received_at"),
        ),
    }.get(line.type)
    if names is None or line.data is None:
        return None
    purpose, fields = names
    signed_fields = {name: line.data[name] for name in fields}
    return {"purpose": purpose, "session": line.session, **signed_fields}


def _signed(keys: int, check_ins: int) -> str:
    """Returns the sentence on valid device keys and check-ins, avoiding a misleading zero."""
    if not check_ins:
        return f"{keys} khóa máy có chữ ký đúng." if keys else "Không ai điểm danh trên máy riêng."
    return f"{keys} khóa máy và {check_ins} điểm danh có chữ ký đúng."


def _recounted(ballots: int, results: int) -> str:
    signed = f"{ballots} phiếu có chữ ký đúng" if ballots else "Không có phiếu ký trên máy"
    again = f"{results} kết quả kiểm lại khớp" if results else "không có kết quả nào phải kiểm lại"
    return f"{signed}; {again}."
