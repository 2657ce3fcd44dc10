"""Reports who attended by telephone, and what depended on them."""

from collections.abc import Iterator

from server.verify.answers import Ground, Tone
from server.verify.log.vote_history import HeldVote, History
from voting.electorate import quorum
from voting.ruleset import RuleSet

_WHY_MISSED = {
    "callers_kept_out": "bị chủ trì ngắt, để chờ hoặc chưa được nhận giọng",
    "callers_barred": "tạm ngắt tiếng vì mục này có nội dung không được nghe qua điện thoại",
}


def telephone_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (first := history.first("call-arrived")) is None:
        return
    calls = history.roll.telephones
    if callers := sorted(calls.identified):
        sentence = (
            f"{len(callers)} đồng chí ({history.names(callers)}) dự qua cuộc gọi điện thoại, do "
            "chủ trì và thư ký nhận giọng. Chi bộ dẫn văn bản cho phép: "
            f"{rules.rule('telephone.allowed').source}."
        )
        yield Ground("info", "telephone", sentence, first.seq)
    if calls.unidentified:
        sentence = f"{calls.unidentified} cuộc gọi được cho vào nghe mà không được xác nhận là ai."
        yield Ground("info", "call_unidentified", sentence, first.seq)
    yield from _quorum(history, rules)
    for vote in history.announced:
        yield from _missed(history, vote, vote.callers_kept_out, "doubt", "callers_kept_out")
        yield from _missed(history, vote, vote.callers_barred, "info", "callers_barred")


def _quorum(history: History, rules: RuleSet) -> Iterator[Ground]:
    lacking = "không tính người dự qua cuộc gọi điện thoại thì chưa đủ người."
    if (roll := history.first("roll-call-finished")) and history.roll_without_callers:
        base, others = history.roll_without_callers
        count = quorum(base, others, rules)
        if not (count.half_met and count.floor_met):
            yield Ground("info", "telephone_quorum", f"Khi điểm danh, {lacking}", roll.seq)
    for vote in history.announced:
        count = quorum(vote.base, vote.here_at_opening - vote.callers, rules)
        if vote.callers and not count.can_pass(vote.threshold):
            sentence = f"Khi biểu quyết “{vote.title}”, {lacking}"
            yield Ground("info", "telephone_quorum", sentence, vote.opening.seq)


def _missed(
    history: History, vote: HeldVote, callers: frozenset[str], tone: Tone, code: str
) -> Iterator[Ground]:
    silent = callers - vote.counted.keys() - vote.secret_voters
    people = sorted(person for person in silent if history.could_vote(vote, person))
    if people and vote.could_change(people):
        sentence = (
            f"Khi biểu quyết “{vote.title}”, cuộc gọi dùng mã của {len(people)} đồng chí "
            f"({history.names(people)}) {_WHY_MISSED[code]}. Số phiếu ấy có thể làm đổi kết quả."
        )
        yield Ground(tone, code, sentence, vote.last.seq)
