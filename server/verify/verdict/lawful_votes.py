"""Reports votes that were voided or repeated, or that lack some members' ballots."""

import re
from collections.abc import Iterator, Sequence
from datetime import timedelta

from server.verify.answers import Ground
from server.verify.log.vote_history import HeldVote, History
from server.verify.verdict.box_grounds import box_grounds, with_count

# Removing this share of the voters raises a doubt even if it cannot change the result.
LARGE_PART = 1 / 4
RESEMBLING = 2 / 3  # share of common words from which two motions count as similar
HASTY = timedelta(seconds=20)  # from opening a vote to closing it


def vote_grounds(history: History) -> Iterator[Ground]:
    votes = list(history.votes.values())
    for place, vote in enumerate(votes):
        later = [other for other in votes[place + 1 :] if other.state == "announced"]
        if vote.state == "voided":
            yield with_count(history, vote, _voided(vote, _repeat_of(vote, later, history)))
        elif vote.state == "announced":
            yield from _asked_again(vote, later)
    yield from box_grounds(history)
    yield from _put_out(history)
    yield from missing_ballot_grounds(history)


def _repeat_of(void: HeldVote, later: Sequence[HeldVote], history: History) -> HeldVote | None:
    """Returns a void vote's declared repeat, or else the next vote on the same subject."""
    chain = {void.proposal["motion"]}
    for vote in history.votes.values():
        if vote.proposal["repeats"] in chain:
            chain.add(vote.proposal["motion"])
    declared = (vote for vote in later if vote.proposal["motion"] in chain)
    reworded = (vote for vote in later if _subject(vote) == _subject(void))
    return next(declared, None) or next(reworded, None)


def _subject(vote: HeldVote) -> tuple[object, ...]:
    draft = vote.proposal.get("draft") or {}
    about = draft.get("amendment"), draft.get("part"), vote.proposal.get("matter")
    return vote.proposal["item"], *about


def _settled(vote: HeldVote) -> bool | None:
    """Whether a vote had passed when it was voided; None if the outcome was still open."""
    if vote.secret:
        count, needed = vote.secret_in_favour, vote.threshold.needed(vote.base.size)
        return None if count is None else count >= needed
    tally = vote.count()
    waiting = sum(row.choice is None and row.member in vote.there for row in tally.by_member)
    return tally.passed if tally.passed or tally.approve + waiting < tally.needed else None


def _figures(vote: HeldVote) -> str:
    if not vote.secret:
        tally = vote.count()
        return (
            f"{tally.approve}/{tally.base} tán thành, {tally.disapprove} không tán thành, "
            f"cần {tally.needed}"
        )
    if vote.secret_in_favour is None:
        return "bỏ phiếu kín"
    return f"{vote.secret_in_favour}/{vote.base.size} tán thành"


def _voided(vote: HeldVote, repeat: HeldVote | None) -> Ground:
    reason = str(vote.result["reason"]).rstrip(". ")
    sentence = f"Biểu quyết “{vote.title}” bị hủy ({_figures(vote)}), lý do: “{reason}”."
    passed, seq = _settled(vote), vote.last.seq
    if repeat is None:
        if passed:
            return Ground(
                "doubt", "voided_passed", f"{sentence} Đã đủ phiếu mà không làm lại.", seq
            )
        return Ground("info", "voided", f"{sentence} Không biểu quyết lại.", seq)
    again = repeat.result["sentence"]
    if passed is None and _turned_by_other_choices(vote, repeat):
        turned = "Làm lại thì có người chọn khác, và điều đó quyết định kết quả"
        if vote.cut_off.intersection(vote.base.members) - vote.counted.keys():
            return Ground("info", "repeated", f"{sentence} {turned}: {again}.", seq)
        return Ground("doubt", "chosen_anew", f"{sentence} {turned}: {again}.", seq)
    if passed is None or passed == repeat.result["passed"]:
        return Ground("info", "repeated", f"{sentence} Biểu quyết lại: {again}.", seq)
    return Ground("doubt", "reversed", f"{sentence} Làm lại thì kết quả đảo ngược: {again}.", seq)


def _turned_by_other_choices(void: HeldVote, repeat: HeldVote) -> bool:
    """Whether a repeated vote's outcome is due to members changing their earlier choices."""
    if void.secret or repeat.secret or not _same_question(void, repeat):
        return False
    earlier = {who: cast for who, cast in void.counted.items() if who in repeat.base.members}
    return bool(repeat.count(earlier).passed != repeat.result["passed"])


def _words(vote: HeldVote) -> list[str]:
    return re.findall(r"\w+", str(vote.proposal["text"]).casefold())


def _is_plain(vote: HeldVote) -> bool:
    """Whether the motion is plain text, not about a draft resolution, people or procedure."""
    return not (vote.proposal.get("draft") or vote.proposal.get("matter"))


def _same_question(vote: HeldVote, other: HeldVote) -> bool:
    if vote.proposal["item"] == other.proposal["item"] and _is_plain(vote) and _is_plain(other):
        return _words(vote) == _words(other)
    return vote.proposal["hash"] == other.proposal["hash"] and _subject(vote) == _subject(other)


def _resembles(vote: HeldVote, other: HeldVote) -> bool:
    words, others = set(_words(vote)), set(_words(other))
    return _is_plain(other) and len(words & others) >= RESEMBLING * len(words | others)


def _asked_again(vote: HeldVote, later: Sequence[HeldVote]) -> Iterator[Ground]:
    """Reports a question that was voted on twice. Further election rounds do not count."""
    if vote.proposal.get("matter"):
        return
    first = vote.result["sentence"]
    if again := next((other for other in later if _same_question(vote, other)), None):
        sentence = (
            f"“{vote.title}” được biểu quyết hai lần. Lần đầu {first}; "
            f"lần sau {again.result['sentence']}."
        )
        if again.result["passed"] != vote.result["passed"]:
            yield Ground("doubt", "reversed", sentence, again.last.seq)
        else:
            yield Ground("info", "repeated", sentence, again.last.seq)
    elif _is_plain(vote) and not vote.result["passed"]:
        passed = (other for other in later if other.result["passed"] and _resembles(vote, other))
        if again := next(passed, None):
            sentence = (
                f"Sau “{vote.title}” ({first}), chi bộ biểu quyết một nội dung gần giống: "
                f"“{again.title}” ({again.result['sentence']})."
            )
            yield Ground("info", "reworded", sentence, again.last.seq)


def _put_out(history: History) -> Iterator[Ground]:
    """Reports members removed or barred from a session, grouped by the votes that they missed."""
    missed: dict[tuple[str, ...], list[HeldVote]] = {}
    for vote in history.announced:
        out = sorted(vote.put_out - vote.counted.keys() - vote.box_voters)
        if voters := tuple(person for person in out if history.could_vote(vote, person)):
            missed.setdefault(voters, []).append(vote)
    for people, votes in missed.items():
        yield _missed(history, people, votes)
    named = {person for people in missed for person in people}
    for person, entry in history.put_out.items():
        if entry.type == "removed" and person not in named:
            reason = str((entry.data or {})["reason"]).rstrip(". ")
            sentence = f"Đồng chí {history.names([person])} bị mời ra khỏi buổi họp: “{reason}”."
            yield Ground("info", "removed", sentence, entry.seq)


def _missed(history: History, people: Sequence[str], votes: Sequence[HeldVote]) -> Ground:
    entries = [history.put_out[person] for person in people]
    words = {"removed": "bị mời ra", "standing-noted": "bị ghi là không được dự họp"}
    how = " hoặc ".join(dict.fromkeys(words[entry.type] for entry in entries))
    changed = [vote for vote in votes if vote.could_change(people)]
    vote = (changed or votes)[0]
    more = f" và {len(votes) - 1} nội dung khác" if len(votes) > 1 else ""
    effect = "có thể làm đổi kết quả" if changed else "không đủ làm đổi kết quả"
    sentence = (
        f"{len(people)} đồng chí ({history.names(people)}) {how} trước khi biểu quyết "
        f"“{vote.title}”{more}. Số phiếu ấy {effect}."
    )
    many = len(people) > 1 and len(people) >= vote.base.size * LARGE_PART
    return Ground("doubt" if changed or many else "info", "put_out", sentence, entries[0].seq)


def missing_ballot_grounds(history: History) -> Iterator[Ground]:
    """Reports attendees who did not vote, where their ballots could have changed the result."""
    for vote in history.announced:
        casting = vote.counted.keys() | vote.secret_voters
        marked = sorted(who for who in vote.marked_away - casting if history.could_vote(vote, who))
        if marked and vote.could_change(marked):
            yield _marked_away(history, vote, marked)
        elif _may_lack_votes(vote):
            silent = (vote.came - casting - vote.put_out).intersection(vote.base.members)
            # The grounds on telephone calls already report a vote that lacks only these callers.
            only_callers = silent <= vote.callers_barred or silent <= vote.callers_kept_out
            if not only_callers and vote.could_change(silent):
                yield _not_voted(vote, silent)


def _may_lack_votes(vote: HeldVote) -> bool:
    """Whether uncast ballots may matter: in a failed vote or an election, unless on paper."""
    if vote.secret and not vote.on_devices:
        return False
    return bool(vote.for_names) or not vote.result["passed"]


def _marked_away(history: History, vote: HeldVote, people: list[str]) -> Ground:
    """Reports voters marked as absent during a close vote; named only if there are several."""
    several = len(people) > 1

    def who(these: list[str]) -> str:
        return f"{len(these)} đồng chí" + (f" ({history.names(these)})" if several else "")

    parts = []
    if gone := [person for person in people if person in vote.why_gone]:
        reasons = "; ".join(dict.fromkeys(filter(None, (vote.why_gone[person] for person in gone))))
        parts.append(f"{who(gone)} được ghi là vừa ra về" + (f": “{reasons}”" if reasons else ""))
    if connected := [person for person in people if person not in gone]:
        parts.append(f"{who(connected)} đang kết nối nhưng chưa điểm danh")
    sentence = (
        f"Khi biểu quyết “{vote.title}”, {'; '.join(parts)}. Số phiếu ấy có thể làm đổi kết quả."
    )
    return Ground("doubt" if several else "info", "marked_away", sentence, vote.last.seq)


def _not_voted(vote: HeldVote, silent: frozenset[str]) -> Ground:
    """Reports how many attendees did not vote, without names, and flags a hasty close."""
    waiting, effect = silent & vote.here, "Số phiếu ấy có thể làm đổi kết quả."
    if vote.lasted < HASTY and vote.could_change(waiting):
        sentence = (
            f"Biểu quyết “{vote.title}” đóng sau {vote.lasted.seconds} giây, khi {len(waiting)} "
            f"đồng chí có mặt chưa biểu quyết. {effect}"
        )
        return Ground("doubt", "closed_early", sentence, vote.last.seq)
    away = len(silent - waiting)
    held = ", bị ngắt cuộc gọi" if silent & (vote.callers_barred | vote.callers_kept_out) else ""
    why = f", trong đó {away} người mất kết nối{held} hoặc đã rời buổi họp" if away else ""
    outcome = "có kết quả" if vote.for_names else "không được thông qua"
    sentence = (
        f"“{vote.title}” {outcome} khi {len(silent)} đồng chí dự họp không biểu "
        f"quyết{why}. {effect}"
    )
    return Ground("info", "not_voted", sentence, vote.last.seq)
