"""Assesses whether enough members confirm that a session happened as logged."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from server.verify.answers import Answer, Ground, Outside, VoteWitnesses, worst_first
from server.verify.log.vote_history import History
from server.verify.verdict.box_grounds import pause_grounds
from server.verify.verdict.vote_witnesses import ROOM, Recorded, weigh_vote
from voting.kinds import ONE_ROOM

NOT_CONFIRMED = "Chưa xác nhận"
_OFFLINE = "Ở đây không hỏi được đảng viên: lời xác nhận chỉ có ở máy chủ của cấp trên."
_NOT_ASKED = "Cấp trên chưa hỏi được đảng viên; hiện chỉ có lời của máy chủ chi bộ."
_HEADLINES = {
    "disputed": "Báo sai, chờ xét",
    "dispute_upheld": "Báo sai có cơ sở",
    "alone": "Chỉ có lời của chi bộ",
    "replaced_decided": "Có phiếu bị đảo",
    "hands_decided": "Chỉ có lời thư ký",
}
_UNFOLDED = {
    "open": (
        "new_key",
        "telephone_decided",
        "confirmed_cell_contact",
        "confirmation_held_back",
        "confirmation_nobody_enrolled",
    ),
    "good": ("confirmation_by_card",),
}
_INDIRECT: Mapping[str, str] = {
    "verified_contact": "qua số hoặc địa chỉ mà cấp trên đã kiểm",
    "cell_contact": "qua số hoặc địa chỉ chỉ do chi bộ cung cấp",
    "call": "khi cán bộ gọi điện",
}


def witnesses_answer(
    history: History, recorded: Recorded, outside: Outside | None, more: Sequence[Ground]
) -> tuple[Answer, tuple[VoteWitnesses, ...]]:
    """Judges whether enough members confirmed the session's record, overall and for each vote."""
    statements = outside.statements if outside else {}
    direct = {
        person
        for person, statement in statements.items()
        if (statement.answer, statement.way) == ("confirmed", "device")
    }
    weighed = [weigh_vote(history, vote, recorded, direct) for vote in history.announced]
    votes = tuple(vote.figures for vote in weighed)
    attended = history.attended
    confirmed = len(direct.intersection(attended))
    if votes:
        missing = max(vote.missing for vote in votes)
    else:  # a majority of those who attended must vouch that it was held
        missing = max(0, len(attended) // 2 + 1 - confirmed)
    state = _state(outside, votes, missing)
    grounds = worst_first(
        [
            *disputes(outside),
            *_presence(history, recorded, direct),
            *(ground for vote in weighed for ground in vote.grounds),
            *pause_grounds(history),
            *more,
            state,
            *_indirect(outside),
        ]
    )
    if grounds[0].tone in ("bad", "doubt"):
        return alarmed(grounds), votes
    headline = f"{confirmed}/{len(attended)} người dự họp" if confirmed else NOT_CONFIRMED
    sentence = state.sentence
    if state.tone == "open" and any((row.code, row.tone) == ("unseen", "open") for row in grounds):
        shown = sum(recorded.shows(person) for person in attended)
        sentence += f" Bản ghi chỉ có hình hoặc tiếng của {shown}/{len(attended)} người."
    sentence = " ".join([sentence, *_limits(state, grounds)])
    return Answer(state.tone, headline, sentence, grounds), votes


def _limits(state: Ground, grounds: Sequence[Ground]) -> Iterator[str]:
    """Yields the caveats to show in the summary of how far members confirmed a session."""
    for code in _UNFOLDED[state.tone]:
        yield from [ground.sentence for ground in grounds if ground.code == code][:1]
    count = sum(ground.code in ("result_only", "secret") for ground in grounds)
    if count and state.tone == "good":
        yield f"Ở {count} nội dung, họ chỉ xác nhận kết quả đã công bố, không xác nhận từng phiếu."


def alarmed(grounds: tuple[Ground, ...]) -> Answer:
    """Builds the verdict on members' confirmation of a session that is disputed or suspicious."""
    first = grounds[0]
    usual = "Có sai sót" if first.tone == "bad" else "Cần hỏi lại"
    return Answer(first.tone, _HEADLINES.get(first.code, usual), first.sentence, grounds)


def disputes(outside: Outside | None) -> Iterator[Ground]:
    """Weighs members' disputes. Only one that an officer has upheld is a fault."""
    statements = (*outside.statements.values(), *outside.other_disputes) if outside else ()
    disputed = [statement for statement in statements if statement.answer == "disputed"]
    if upheld := sum(statement.upheld for statement in disputed):
        sentence = f"{upheld} đồng chí báo hồ sơ ghi không đúng; cán bộ kết luận là có cơ sở."
        yield Ground("bad", "dispute_upheld", sentence)
    if waiting := len(disputed) - upheld:
        sentence = f"{waiting} đồng chí báo hồ sơ ghi không đúng; chờ xét, chưa tính là sai sót."
        yield Ground("doubt", "disputed", sentence)


def _state(outside: Outside | None, votes: Sequence[VoteWitnesses], missing: int) -> Ground:
    if outside is None:
        return Ground("open", "offline", _OFFLINE)
    if not missing:
        sentence = (
            "Chỉ tính người đã xác nhận trực tiếp với cấp trên, mọi kết quả vẫn giữ nguyên."
            if votes
            else "Quá nửa số người dự họp đã xác nhận trực tiếp với cấp trên."
        )
        return Ground("good", "confirmed", sentence)
    if not outside.asked and not outside.statements:
        return Ground("open", "not_asked", _NOT_ASKED)
    waiting = sum(not vote.stands_on_confirmed for vote in votes)
    what = f"{waiting} kết quả còn chờ" if votes else "còn chờ"
    dismissed = any(ground.code == "confirmation_unfounded" for ground in outside.witnesses)
    calm = "" if dismissed or any(disputes(outside)) else "Chưa ai báo sai; "
    sentence = f"{calm}{what} thêm {missing} đồng chí xác nhận trực tiếp."
    return Ground("open", "waiting", sentence[0].upper() + sentence[1:])


def _indirect(outside: Outside | None) -> Iterator[Ground]:
    statements = outside.statements.values() if outside else ()
    ways = Counter[str](reply.way for reply in statements if reply.answer == "confirmed")
    for way, words in _INDIRECT.items():
        if count := ways[way]:
            sentence = f"{count} đồng chí xác nhận {words}; chưa tính là xác nhận trực tiếp."
            yield Ground("info", f"confirmed_{way}", sentence)


def _presence(history: History, recorded: Recorded, direct: set[str]) -> Iterator[Ground]:
    """Reports how many attendees the recording shows; warns if one person could have faked it."""
    attended = history.attended
    if history.terms["mode"] == ONE_ROOM or not attended:
        return
    if not recorded.known:
        yield Ground("info", "no_recording", "Ở đây chưa có bản ghi để biết ai có hình, có tiếng.")
        return
    seen, heard = (len(who.intersection(attended)) for who in (recorded.seen, recorded.heard))
    sentence = f"{seen}/{len(attended)} người có hình, {heard}/{len(attended)} có tiếng"
    if recorded.shows(ROOM):
        sentence += ", chưa kể máy phòng họp"
    witnesses = {who for who in attended if recorded.shows(who) or who in direct}
    alone = len(witnesses) <= 1 < len(attended) and not recorded.shows(ROOM)
    if not direct:
        sentence += "; mọi khóa máy chỉ do chi bộ chứng nhận"
    yield Ground("doubt" if alone else "info", "alone" if alone else "presence", f"{sentence}.")
    if not recorded.examined:
        sentence = "Số người có hình, có tiếng lấy theo bản kê của máy ghi, chưa xét nội dung tệp."
        yield Ground("info", "manifest_only", sentence)
