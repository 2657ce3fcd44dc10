"""Grounds of the first answer about members who were there, and whose ballot a result lacks."""

from collections.abc import Iterator
from datetime import timedelta

from server.verify.answers import Ground
from server.verify.log.vote_history import HeldVote, History

HASTY = timedelta(seconds=20)  # from opening a vote to closing it


def missing_ballot_grounds(history: History) -> Iterator[Ground]:
    """Reports attendees who did not vote, where their ballots could have changed the result."""
    for vote in history.announced:
        casting = vote.counted.keys() | vote.secret_voters
        marked = sorted(who for who in vote.marked_away - casting if history.could_vote(vote, who))
        if marked and vote.could_change(marked):
            yield _marked_away(history, vote, marked)
        elif _may_lack_votes(vote):
            silent = (vote.came - casting - vote.put_out).intersection(vote.base.members)
            if silent and vote.could_change(silent):
                yield _not_voted(vote, silent)


def _may_lack_votes(vote: HeldVote) -> bool:
    """Whether missing ballots may matter: a failed vote or one on names, but never on paper."""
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
    why = f", trong đó {away} người mất kết nối hoặc đã rời buổi họp" if away else ""
    outcome = "có kết quả" if vote.for_names else "không được thông qua"
    sentence = (
        f"“{vote.title}” {outcome} khi {len(silent)} đồng chí dự họp không biểu "
        f"quyết{why}. {effect}"
    )
    return Ground("info", "not_voted", sentence, vote.last.seq)
