"""Decides whether a session was lawful, is unaltered and is confirmed by its members.

Pure. The committee, the cell's own check, `chibo verify` and the verifier page all call `answer`.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from server.verify.answers import (
    Answer,
    Answers,
    Ground,
    Outside,
    Tone,
    VoteWitnesses,
    worst,
    worst_first,
)
from server.verify.chain import VerifiedEntry
from server.verify.findings import (
    FILES_SAMPLED,
    LAW_REPLAYED,
    SIGNATURE_PASSED,
    SPEECH_LOST,
    Finding,
    Level,
    Topic,
    box_code,
)
from server.verify.log.session import uncounted_types
from server.verify.log.vote_history import History, read_history
from server.verify.verdict.box_grounds import secret_vote
from server.verify.verdict.corrections import correction_grounds
from server.verify.verdict.lawful import attendance, session_grounds
from server.verify.verdict.lawful_votes import vote_grounds
from server.verify.verdict.vote_witnesses import Recorded
from server.verify.verdict.witnesses import alarmed, disputes, witnesses_answer
from voting.errors import VotingError
from voting.kinds import ONE_ROOM

QUESTIONS: Mapping[Topic, str] = {
    "lawful": "Đúng thủ tục?",
    "intact": "Còn nguyên vẹn?",
    "witnesses": "Ai xác nhận?",
}
_TONES: Mapping[Level, Tone] = {
    "ok": "good",
    "note": "info",
    "unchecked": "open",
    "erased": "open",
    "broken": "bad",
}
_MALFORMED = (LookupError, TypeError, ValueError, AttributeError, OverflowError, VotingError)
_UNKNOWN, _IN_PART = "Chưa kết luận được", "Chưa kiểm được hết"
_UNCHANGED = "Không có gì bị sửa sau khi đã ghi."
_SAMPLED = "Không thấy gì bị sửa; hình phụ kiểm theo mẫu."
_UNREADABLE = Ground("open", "unreadable", "Không đọc được nhật ký nên chưa trả lời được.")
_ERASED = Ground("open", "erased", "Nội dung nhật ký đã hủy nên không tính lại được.")
_ALTERED = Ground("open", "altered", "Hồ sơ có chỗ sai lệch nên chưa dựa vào đó được.")
_NO_LAW = Ground("open", "law_unchecked", "Chưa kiểm được từng thao tác có đúng điều kiện không.")
_DOUBT_HEADLINES = {
    "reversed": "Kết quả bị đảo khi làm lại",
    "chosen_anew": "Làm lại thì có người chọn khác",
    "voided_passed": "Có kết quả bị hủy",
    "put_out": "Có người không được dự",
    "callers_kept_out": "Có cuộc gọi không được vào",
    "marked_away": "Có người bị ghi là vắng",
    "closed_early": "Biểu quyết đóng sớm",
    "eligibility_contradicted": "Cần xem điều kiện họp",
    "permit_unchecked": "Cần kiểm giấy phép",
}


def answer(
    log: Sequence[VerifiedEntry],
    findings: Iterable[Finding],
    outside: Outside | None = None,
    manifest: Sequence[Mapping[str, Any]] = (),
) -> Answers:
    """Answers whether a session was lawful, is unaltered, and who confirms it.

    `outside` is given only at the committee. `manifest` holds the recorder's records.
    """
    checks, known = list(findings), outside or Outside()
    of = {q: [row for row in known.grounds if row.question == q] for q in QUESTIONS}
    intact = _intact(checks, [*known.intact, *of["intact"]])
    lawful = [*_grounds(checks, "lawful"), *known.lawful, *of["lawful"]]
    witnesses = [*_grounds(checks, "witnesses"), *known.witnesses, *of["witnesses"]]
    if {entry.type for entry in log if entry.data is None} - uncounted_types(log):
        return _without_history(_ERASED, lawful, intact, witnesses, outside)
    try:
        history = read_history(log)
        first = _lawful(history, lawful, altered=intact.tone == "bad")
        recorded = _recorded(manifest, known)
        third, votes = witnesses_answer(history, recorded, outside, witnesses)
        votes = tuple(_with_box(history, vote, intact) for vote in votes)
    except _MALFORMED:
        return _without_history(_UNREADABLE, lawful, intact, witnesses, outside)
    if third.tone == "good" and intact.tone == "bad":
        third = Answer("open", third.headline, _ALTERED.sentence, (_ALTERED, *third.grounds))
    return Answers(first, intact, third, votes)


def _with_box(history: History, vote: VoteWitnesses, intact: Answer) -> VoteWitnesses:
    checks = [ground for ground in intact.grounds if ground.code == box_code(vote.motion)]
    if intact.tone == "bad":  # its proofs may hold, though the log lists other ballots
        checks = [ground for ground in checks if ground.tone == "bad"] or [_ALTERED]
    return replace(vote, box=secret_vote(history, history.votes[vote.motion], checks))


def vote_sentences(answers: Answers) -> list[str]:
    return [vote_sentence(vote) for vote in answers.votes if vote.box or not vote.secret]


def vote_sentence(vote: VoteWitnesses) -> str:
    """Summarises a vote's counts in one sentence. Not for paper ballots."""
    if box := vote.box:
        return f"“{vote.title}”: {box.sentence}; bỏ phiếu kín trên máy, {box.voted} phiếu."
    outcome = "thông qua" if vote.outcome == "passed" else "không thông qua"
    calls = f", {vote.by_telephone} qua cuộc gọi điện thoại" if vote.by_telephone else ""
    return (
        f"“{vote.title}”: {vote.in_favour}/{vote.base} tán thành, cần {vote.needed}, {outcome}; "
        f"{vote.signed} tự ký trên máy riêng, {vote.by_hand} do thư ký ghi{calls}."
    )


def _grounds(findings: Iterable[Finding], topic: Topic) -> list[Ground]:
    """Turns a topic's check results into reasons for the verdict; `intact` gets all failures."""
    return [
        Ground(
            "doubt" if check.doubt and check.level != "broken" else _TONES[check.level],
            check.code or check.level,
            check.sentence,
        )
        for check in findings
        if check.topic == topic or (topic == "intact" and check.level == "broken")
    ]


def _recorded(manifest: Sequence[Mapping[str, Any]], known: Outside) -> Recorded:
    try:
        return Recorded(manifest, known.presence)
    except _MALFORMED:  # the checks of the recording say so
        return Recorded((), known.presence)


def _intact(findings: Sequence[Finding], more: Sequence[Ground]) -> Answer:
    grounds = worst_first([*_grounds(findings, "intact"), *more])
    erased = _grounds((check for check in findings if check.level == "erased"), "intact")
    tone = worst(ground.tone for ground in grounds)
    if not grounds:
        return Answer("open", _UNKNOWN, _UNREADABLE.sentence, ())
    if tone == "good":
        lost = [ground.sentence for ground in grounds if ground.code == SPEECH_LOST]
        sampled = any(ground.code == FILES_SAMPLED for ground in grounds)
        sentence = " ".join([_SAMPLED if sampled else _UNCHANGED, *lost])
        return Answer(tone, "Nguyên vẹn", sentence, grounds)
    if tone != "open":
        headline = "Có chỗ sai lệch" if tone == "bad" else "Cần xem lại"
        return Answer(tone, headline, _leading(grounds), grounds)
    unchecked = [
        row for row in grounds if row.tone == "open" and row.code != "erased" and row not in erased
    ]
    if not unchecked:
        sentence = "Có nội dung đã hủy; phần còn lại không thấy chỗ nào bị sửa."
        return Answer(tone, "Đã hủy một phần", sentence, grounds)
    return Answer(tone, _IN_PART, _leading(unchecked), grounds)


def _lawful(history: History, others: Sequence[Ground], altered: bool) -> Answer:
    own = [*vote_grounds(history), *session_grounds(history), *correction_grounds(history)]
    if any(ground.code.startswith("permit") for ground in others):
        own = [ground for ground in own if ground.code != "permit_cited"]
    if altered:
        own = [_ALTERED, *(ground for ground in own if ground.tone != "good")]
    elif count := len(history.announced):
        own.append(Ground("good", "majorities", f"{count} kết quả tính theo đúng mức cần đạt."))
    if not altered and all(ground.code != LAW_REPLAYED for ground in others):
        own.append(_NO_LAW)
    grounds = worst_first([*own, *others])
    if worst(ground.tone for ground in grounds) != "good":
        return _not_plainly_lawful(grounds)
    return Answer("good", _lawful_headline(history, grounds), _summary(history, grounds), grounds)


def _lawful_headline(history: History, grounds: Sequence[Ground]) -> str:
    """Returns the "lawful" headline, noting a reassigned signature or an unchecked permit."""
    if any(ground.code == SIGNATURE_PASSED for ground in grounds):
        return "Đúng, có đổi người ký"
    cited = history.terms["mode"] != ONE_ROOM and history.terms["authorisation"]["number"]
    return "Đúng, chưa kiểm giấy phép" if cited and not _permit_checked(grounds) else "Đúng"


def _permit_checked(grounds: Sequence[Ground]) -> bool:
    return any(ground.code.startswith("permit") and ground.tone == "good" for ground in grounds)


def _not_plainly_lawful(grounds: tuple[Ground, ...]) -> Answer:
    first = grounds[0]
    if first.tone == "bad":
        headline = "Sai thủ tục"
    elif first.tone == "doubt":
        headline = _DOUBT_HEADLINES.get(first.code, "Cần xem lại")
    elif first in (_ALTERED, _ERASED, _UNREADABLE):
        return Answer("open", _UNKNOWN, first.sentence, grounds)
    else:
        headline = "Họp chưa xong" if first.code == "unfinished" else _IN_PART
    return Answer(first.tone, headline, _leading(grounds), grounds)


def _summary(history: History, grounds: Sequence[Ground]) -> str:
    if history.terms["mode"] == ONE_ROOM:
        permit = "Họp tập trung"
    elif _permit_checked(grounds):
        permit = "Được phép họp trực tuyến"
    elif history.terms["authorisation"]["number"]:
        permit = "Có nêu giấy phép"
    else:
        permit = "Họp trực tuyến"
    attended, expected = attendance(history)
    callers = len(history.roll.telephones.identified)
    calls = f", {callers} qua cuộc gọi điện thoại" if callers else ""
    if any(ground.code == "telephone_quorum" for ground in grounds):
        calls += ", nhờ đó mới đủ người"
    return f"{permit}; {attended}/{expected} dự họp{calls}."


def _leading(grounds: Sequence[Ground]) -> str:
    """Returns the text of a verdict's first reason, and how many others are equally severe."""
    more = sum(ground.tone == grounds[0].tone for ground in grounds) - 1
    return grounds[0].sentence + (f" Còn {more} điểm khác." if more else "")


def _without_history(
    why: Ground,
    lawful: Sequence[Ground],
    intact: Answer,
    witnesses: Sequence[Ground],
    outside: Outside | None,
) -> Answers:
    """Builds the verdict for an unreadable or erased log, still showing members' disputes."""
    grounds = worst_first([why, *disputes(outside), *witnesses])
    third = (
        Answer("open", _UNKNOWN, why.sentence, grounds) if grounds[0] == why else alarmed(grounds)
    )
    return Answers(_not_plainly_lawful(worst_first([why, *lawful])), intact, third, ())
