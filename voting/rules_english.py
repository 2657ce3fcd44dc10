"""The English of the built-in rules' notes, sources and score criteria.

Logs store these words in Vietnamese, so they are looked up by their text. Any others, such as a
ruling's own criteria, stay as they are.
"""

import re
from functools import cache

from voting.points import entries
from voting.rules_data import ENTRIES
from voting.rules_open import BEFORE
from voting.ruleset import Rule
from voting.texts import TEXTS
from voting.translatable import Translatable, transform, translate

# By rule. A decision's four rules share one note.
_NOTES = {
    "eligibility.threshold": (
        "Share of members who cannot meet in one place; exactly half is not enough."
    ),
    "eligibility.counts_probationary": (
        "Do probationary members count in the total for eligibility to meet online?"
    ),
    "eligibility.counts_temporary_here": (
        "Do temporary members from other cells count for eligibility to meet online?"
    ),
    "eligibility.special_nature": "Cases of a special nature.",
    "eligibility.special_circumstances": (
        "Cases of special circumstances; to be checked against the original text."
    ),
    "eligibility.party_group_min_members": (
        "Fewest members for a cell with party groups to meet by group."
    ),
    "eligibility.party_group_max_per_year": (
        "Most times a year that party groups meet instead of the whole cell."
    ),
    "eligibility.student_break_months": (
        "Months in which students on summer break count as unable to meet in one place."
    ),
    "online.authorisation_required": (
        "Does meeting online need a valid authorisation from the upper committee?"
    ),
    "online.barred_by_law": "Matters that the law bars from online sessions.",
    "online.barred_contents": "Matters barred from online sessions.",
    "online.secret_ballot_allowed": (
        "Are secret ballots allowed online? No rule that allows them has been found."
    ),
    "online.remote_vote_equal": "Do ballots online and in the meeting room count equally?",
    "online.paper_only": (
        "Matters that need paper slips even where secret ballots on devices are allowed."
    ),
    "cell.min_official_members": "Fewest official members of a cell.",
    "cell.min_counts_barred": (
        "Do suspended, charged, prosecuted or detained members count towards the official members "
        "that a cell needs in order to decide?"
    ),
    "attendance.barred": "Members who are neither summoned nor in the roll call.",
    "base.exempt_present_counted": "Do exempt members count if they attend and vote?",
    "base.exempt_attends_until_left": (
        "Does an exempt member who checked in still count after losing the connection or being "
        "removed?"
    ),
    "base.clause_e_ordinary": (
        "Does a regular session leave excused official members out of the voting base?"
    ),
    "base.exempt_silent_counted": (
        "Does an exempt member who attends but does not vote stay in the voting base?"
    ),
    "quorum.attendance_floor": (
        "A further minimum attendance set by the committee, such as 2/3; empty for none."
    ),
    "quorum.of_summoned": (
        "Share of those summoned who must attend a regular, thematic or extraordinary session."
    ),
    "quorum.roll_call_half": (
        "Must more than half of the electorate be present to end the roll call?"
    ),
    "decision.ordinary.threshold": (
        "Ordinary decision: more than half of all official members vote for it."
    ),
    "decision.resolution.threshold": (
        "Resolution: more than half of all official members vote for it."
    ),
    "decision.admit_member.threshold": (
        "Proposal to admit a member: at least two thirds of the official members agree."
    ),
    "decision.recognise_official.threshold": (
        "Proposal to recognise an official member: at least two thirds agree."
    ),
    "decision.strike_probationary.threshold": (
        "Proposal to strike off a probationary member: at least two thirds agree."
    ),
    "decision.recognise_progress.threshold": (
        "Recognising the progress of a member under screening: exempt members do not count."
    ),
    "decision.classify_member.threshold": "Yearly grading of members, by ballot.",
    "decision.discipline.threshold": (
        "Reprimand, warning, removal from office: more than half of the official members."
    ),
    "decision.expulsion.threshold": (
        "Proposal to expel: at least two thirds of the official members."
    ),
    "decision.elect_presidium.threshold": (
        "Electing the presidium (or chair), session secretary and counting board: open vote."
    ),
    "decision.elect_committee.threshold": (
        "Electing the cell's committee, secretary, deputy and delegates: secret ballot."
    ),
    "materials.lead_days": "Least time before a session by which papers must be sent.",
    "report.deadline_days": (
        "Deadline for completing, issuing and publishing documents after a session."
    ),
    "report.immediately": "Is the report sent to the upper committee straight after the session?",
    "session.regular_day": "Day of the regular session, or a day in the first week of the month.",
    "session.min_minutes": (
        "Least length of a regular session; the committee sets it for small cells."
    ),
    "session.min_minutes_with_theme": "Least length of a combined regular and thematic session.",
    "session.last_regular_day": (
        "Latest day for the regular session, in case of a day off or a special reason."
    ),
    "session.thematic_per_quarter": "Fewest thematic sessions in a quarter.",
    "session.added_days_off": (
        "Days off that the built-in holiday calendar lacks, such as each year's swapped days."
    ),
    "absence.unbroken_limit": (
        "Number of excused absences in a row that the cell's committee should note."
    ),
    "absence.months_per_year": (
        "Months of unexcused absence in a year at which the cell must review the case."
    ),
    "archive.record_permanent": (
        "Are logs, minutes, reports, resolutions and decisions kept permanently?"
    ),
    "archive.record_years": (
        "Retention of logs, minutes, reports, resolutions and decisions, if not permanent."
    ),
    "archive.documents_permanent": (
        "Are a session's conclusions, notices and other documents kept permanently?"
    ),
    "archive.documents_years": (
        "Retention of a session's conclusions, notices and other documents, if not permanent."
    ),
    "archive.papers_permanent": "Are session papers kept permanently?",
    "archive.papers_years": "Retention of session papers, if not permanent.",
    "archive.papers_handed_over": (
        "Are session papers sent to the upper committee after the report? Papers on personnel, "
        "discipline and elections always stay with the cell."
    ),
    "archive.ballots_months": (
        "Secret ballots cast on devices are kept at least this many months for recounts. Then "
        "those of a classification are destroyed automatically; others only if one person "
        "requests it and a second approves."
    ),
    "archive.election_ballots_years": (
        "Retention of election ballots. Once the committee confirms it, they cannot be destroyed "
        "earlier."
    ),
    "archive.discipline_ballots_years": (
        "Retention of ballots on discipline, confidence and other secret questions. Once the "
        "committee confirms it, they cannot be destroyed earlier."
    ),
    "archive.dossiers_permanent": (
        "Does central guidance keep conference dossiers and a cell's documents permanently?"
    ),
    "archive.recording_in_dossier": "Does the recording belong to a session's electronic dossier?",
    "archive.check_days": "Days between the server's checks of all dossiers for damaged files.",
    "vote.hears_queue": (
        "If a vote opens while members wait to speak, must the minutes give their names and the "
        "reason?"
    ),
    "vote.wording_checked": (
        "Must the chair give a reason for an ordinary vote on a motion that names a person or a "
        "sanction?"
    ),
    "hybrid.paper_contents": (
        "Matters barred online but allowed in a hybrid session, with paper slips in the room."
    ),
    "paper.board_impartial": (
        "Must candidates and members under review stay off the counting board?"
    ),
    "classes.added_downwards": (
        "If no grade gets more than half, are votes added up from the highest grade down?"
    ),
    "election.committee_from": "Fewest official members for a cell to elect a committee.",
    "election.term_months": (
        "Time between a cell's congresses; the upper committee may decide otherwise."
    ),
    "election.term_leeway_months": "Most time by which a congress may be early or late.",
    "election.committee_most": "Most members of a cell's committee, under the earlier rule.",
    "election.surplus_percent": (
        "Largest surplus of candidates over seats, for the cell's committee and delegates."
    ),
    "election.surplus_always": (
        "Surplus that is always allowed, even if the percentage gives less than one person."
    ),
    "election.runoff_needs_majority": (
        "In a run-off between tied candidates, does the winner still need more than half?"
    ),
    "box.fewest_ballots": (
        "Fewest secret ballots on devices for opening the ballot box, besides the number that a "
        "majority needs."
    ),
    "box.most_marks": "Largest secret vote on devices: voters multiplied by boxes on the slip.",
    "kind.congress.quorum": (
        "Share of the summoned members who must attend for a congress to be valid."
    ),
    "kind.committee.quorum": "Share of the cell's committee who must attend its session.",
    "kind.group.quorum": (
        "Share of a party group who must attend its session, besides more than half."
    ),
    "kind.group.votes_added": "Are the party groups' votes on the same text in one round added up?",
    "kind.part_min_members": (
        "Fewest official members for a session of the cell's committee or a party group."
    ),
    "kind.part_decisions": (
        "What the cell's committee or a party group may vote on; the whole cell decides the rest."
    ),
    "score.scale.length": "Score: length against the required length.",
    "score.scale.present": "Score: attendance; any unexcused absence gives the lowest step.",
    "score.scale.papers": "Score: share of papers sent on time.",
    "score.scale.speakers": "Score: share of members who spoke.",
    "score.scale.tasks": "Score: share of due tasks completed.",
    "score.criteria.attendance": "Score: criteria for attendance.",
    "score.criteria.preparation": "Score: criteria for preparation.",
    "score.criteria.conduct": "Score: criteria for conducting the session.",
    "score.criteria.principles": "Score: criteria for organisational principles.",
    "score.criteria.closing": "Score: criteria for closing.",
    "score.grade.good": "Score: fewest points for the grade Good.",
    "score.grade.fair": "Score: fewest points for the grade Fair.",
    "score.grade.average": "Score: fewest points for the grade Average.",
    "waiting.opens_minutes": (
        "How long before the convened time the waiting room opens, for testing devices."
    ),
    "vote.fair_seconds": (
        "A member is recorded as not voting only if they had a link for this long, up to the close."
    ),
    "vote.drop_noticed_seconds": (
        "A link whose loss is noticed within this time after a vote may have been lost before."
    ),
    "floor.seconds": "Length of a turn to speak; the screen only reminds, and cuts nobody off.",
    "record.answer_days": (
        "Deadline for answering a member's request to correct their record. No Party rule has "
        "been found; the cautious default is short."
    ),
    "recording.required": "Is the whole session recorded in audio and video?",
    "recording.handed_over_whole": (
        "Does the upper committee's server receive all video of a recording? If not, it receives "
        "only audio, shared screens, video of the chair and the current speaker, and everybody's "
        "video during roll calls and votes."
    ),
    "recording.listeners_small": (
        "Are listeners recorded only in small video, to save space? The chair, the speaker, the "
        "meeting room, shared screens and everybody during a vote are still recorded large."
    ),
    "recording.kept_months": (
        "Retention of a recording. After it, destruction needs one person's request and another's "
        "approval."
    ),
    "recording.kept_for_term": (
        "Must a recording be kept for its whole retention period once the upper committee has "
        "accepted the report?"
    ),
    "recording.watching_minutes": (
        "How long an opened recording stays viewable, counted from entering that code."
    ),
    "absence.short_losses_minutes": (
        "A member's short losses of connection are stated once they add up to this time."
    ),
    "closing.words_minutes": (
        "After the approval of the minutes, an act that follows a longer pause adds no time."
    ),
    "opening.roll_call_minutes": (
        "Until a quorum is on record, a longer roll call or wait for it adds nothing to the length."
    ),
    "recording.near_seconds": (
        "Sound recorded within this time before or after a roll call or a vote belongs to it."
    ),
    "recording.pause_seconds": (
        "In a discussion, a silence up to this length is only a pause between two speakers."
    ),
    "recording.silent_percent": (
        "If more than this share of the discussion has no sound, the officer should ask why."
    ),
    "hearing.recent_seconds": "Before a vote, the period in which missed speech is counted.",
    "hearing.missed_seconds": (
        "Before a vote, the chair is told of members who missed this much of the others' speech."
    ),
    "recording.confirm_seconds": (
        "A session or a vote opens only if the recorder has confirmed within this time."
    ),
    "numbers.by_term": (
        "Is each kind of document numbered through the committee's term? If not, numbers restart "
        "each year."
    ),
    "numbers.term_year": "Year in which the committee's term begins, for document numbers.",
    "numbers.term_month": "Month in which the committee's term begins, for document numbers.",
    "numbers.term_months": "Length of the committee's term; document numbers then restart.",
    "signature.server_key": (
        "May documents be signed with a personal key held on the server? If not, only with a "
        "certificate from a certification authority."
    ),
    "signature.remind_hours": "Hours between reminders to sign an unsigned document.",
    "factor.passkey_alone": (
        "May people sign in just by unlocking a registered device (fingerprint, face, passcode), "
        "without a password? No rule has been found; the cautious default is no, because a "
        "relative who can unlock the device could sign in too."
    ),
    "factor.fresh_minutes": (
        "How long after entering a sign-in code a member can check in without another."
    ),
    "factor.step_up_minutes": (
        "How long after re-entering a sign-in code a person can open recordings, approve others' "
        "requests, accept new keys and enter rulings."
    ),
    "reading.grant_days": (
        "Most days for which an officer who does not oversee a cell may be given its dossiers."
    ),
    "reading.many_dossiers": (
        "The administrator is told if one person reads at least this many dossiers in a short time."
    ),
    "reading.many_minutes": (
        "The short time over which the dossiers that one person reads are counted."
    ),
    "reading.night_from": (
        "The administrator is told of dossiers read at night: night begins at this hour."
    ),
    "reading.night_to": (
        "The administrator is told of dossiers read at night: night ends at this hour."
    ),
    "guest.officer_allowed": (
        "May an officer who oversees the cell ask to attend online? If so, the chair still admits "
        "them, and the whole cell sees their name."
    ),
    "desk.attendance_percent": "Attendance below this is flagged to officers.",
    "desk.fall_percent": (
        "A larger fall in attendance against the previous half year is flagged to officers."
    ),
    "desk.speakers_percent": "A lower share of attendees who spoke is flagged to officers.",
    "desk.left_percent": "A higher share of attendees who left early is flagged to officers.",
    "desk.length_percent": (
        "Officers should ask about a session shorter than this share of the least length."
    ),
    "register.recent_days": (
        "Roster changes within this time before a session are flagged to officers."
    ),
    "words.recognised": (
        "Does the server transcribe speech, for captions, search and the session secretary? The "
        "transcript is not evidence."
    ),
    "opening.early_minutes": (
        "How early a session may open, so that those who come on time miss nothing."
    ),
    "chair.takeover_seconds": (
        "The deputy may take over once the chair has been disconnected for longer than this."
    ),
    "chair.answer_seconds": (
        "A chair who is asked and does not answer within this time counts as away."
    ),
    "chair.answer_recess_seconds": "During a recess: how long to wait for the chair's answer.",
    "closing.idle_minutes": (
        "If nobody acts for this long after the minutes were approved, the server closes the "
        "session and sends the report."
    ),
    "leaderless.secretary_minutes": (
        "After this time with nobody in the room who may chair, the session secretary may end the "
        "session, without a resolution."
    ),
    "leaderless.secretary_recess_minutes": (
        "During a recess: how long the session secretary waits for somebody who may chair."
    ),
    "leaderless.end_minutes": (
        "After this time with nobody in the room who may chair, the server ends the session, "
        "without a resolution."
    ),
    "leaderless.end_waiting_minutes": (
        "Before opening: how long after the convened time the server waits for somebody who may "
        "chair; the cell's committee can cancel sooner."
    ),
    "leaderless.end_recess_minutes": (
        "During a recess: how long the server waits for somebody who may chair."
    ),
    "probation.months": "Length of probation, from the day of the cell's admission ceremony.",
    "probation.remind_days": (
        "The secretary and deputies are reminded this many days before a probation ends."
    ),
    "telephone.allowed": "May members attend by telephone call, which the carrier can hear?",
    "telephone.barred_contents": (
        "Matters that may not be heard by telephone, besides state secrets and those that need a "
        "secret ballot."
    ),
}

_CRITERIA = {
    "Không ai vắng quá 3 lần liên tiếp": "Nobody absent more than 3 times in a row",
    "Chuẩn bị nội dung": "Content prepared",
    "Định hướng thảo luận, dự thảo nghị quyết": "Discussion points and draft resolution",
    "Chi ủy họp trước, có biên bản": "Cell's committee met beforehand, with minutes",
    "Thông báo triệu tập": "Summons",
    "Đủ nội dung, đúng trình tự": "All content covered, in the right order",
    "Điều hành của chủ trì": "Chairing",
    "Tập trung dân chủ, tự phê bình và phê bình": (
        "Democratic centralism, self-criticism and criticism"
    ),
    "Kết luận rõ": "Clear conclusion",
    "Giao việc, thông qua biên bản": "Tasks assigned, minutes approved",
    "Đăng tải văn bản đúng hạn": "Documents published on time",
}

# The phrases between the document numbers in built-in sources.
_SOURCE_PHRASES = {
    "Điều lệ Đảng": "Party Statutes",
    "Luật Bảo vệ bí mật nhà nước": "Law on the Protection of State Secrets",
    "Bộ luật Lao động": "Labour Code",
    "Chỉ thị": "Directive",
    "điều": "art.",
    "khoản": "clause",
    "mục": "section",
    "phụ lục": "annex",
    "chưa thấy bản gốc": "original not seen",
    "trước đó": "previously",
    "chữ “số đảng viên”": "the words “number of members”",
    "chữ “tuần đầu của tháng”": "the words “first week of the month”",
    "tính ở nơi sinh hoạt chính thức": "counted in their own cell",
    "đoạn chưa có nguyên văn": "a passage whose text is not at hand",
    "chưa có nguyên văn": "text not at hand",
    "chưa thấy nguyên văn": "text not seen",
    "mặc định thận trọng": "cautious default",
    "chưa thấy danh mục": "no list found",
    "chưa thấy hình thức": "no method found",
    "chưa thấy quy định": "no rule found",
    "chưa có quy định riêng cho họp kết hợp": "no separate rule for hybrid sessions",
    "trừ khỏi tổng số": "leaves them out of the total",
    "chưa thấy văn bản nói việc triệu tập": "no document found on summoning",
    "không nói việc triệu tập": "silent on summoning",
    "tài liệu ôn thi về 208-QĐ/TW nói khác": "study material on 208-QĐ/TW differs",
    "trừ người được miễn không dự": "leaves out exempt members who do not attend",
    "chưa thấy nói về mất kết nối": "nothing found on lost connections",
    "không nói về mất kết nối": "silent on lost connections",
    "nói “suốt thời gian đại hội”": "says “throughout the congress”",
    "không thấy quy định cho sinh hoạt thường kỳ": "no rule found for regular sessions",
    "thẻ đảng viên hoặc giơ tay": "membership cards or a show of hands",
    "bỏ phiếu; hiểu là kín": "by ballot; taken to mean secret",
    "chưa thấy văn bản nói mức": "no document found on the threshold",
    "hơn một nửa như": "more than half, as in",
    "tài liệu chuyên đề": "thematic paper",
    "mẫu đánh giá của cấp ủy cơ sở": "a local committee's assessment form",
    "khung của": "framework of",
    "chi tiết theo mẫu của một đảng ủy phường": "details from one ward committee's form",
    "thiết kế của hệ thống": "the product's design",
    "lịch nghỉ do Chính phủ công bố hằng năm": "the Government announces the days off each year",
    "giới hạn kỹ thuật": "technical limit",
    "cách làm khi chưa ghi thành quy định": "practice before this became a rule",
}


def rule_words(text: str) -> str:
    """Makes a built-in note, source, score line's label or list of criteria translatable."""
    return Translatable.of(text, lambda: _english().get(text) or translate(text, "en"))


def rule_title(rule: Rule) -> str:
    """Returns a rule's note without its full stop."""
    return transform(rule_words(rule.note_vi), lambda note: note.rstrip("."))


def without_remark(note: str) -> str:
    subject, remark, _ = note.partition(";")
    return f"{subject}." if remark else note


@cache
def _english() -> dict[str, str]:
    known = _CRITERIA | dict(pair for code, pair in TEXTS.items() if code.startswith("measure."))
    phrases = re.compile("|".join(map(re.escape, _SOURCE_PHRASES)))
    for rule in (*ENTRIES, *BEFORE):
        known[rule.source] = phrases.sub(lambda match: _SOURCE_PHRASES[match[0]], rule.source)
        if rule.key in _NOTES:
            known[rule.note_vi] = _NOTES[rule.key]
            known.setdefault(without_remark(rule.note_vi), without_remark(_NOTES[rule.key]))
        if rule.key.startswith("score.criteria."):
            criteria = entries(str(rule.value))
            known[str(rule.value)] = "; ".join(f"{_CRITERIA[name]}: {n}" for name, n in criteria)
    return known
