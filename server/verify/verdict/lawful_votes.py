"""Reports votes that were voided or repeated, or that lack some members' ballots."""

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta

from server.verify.answers import Ground, ground
from server.verify.catalogue import Text, phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.vote_history import HeldVote, History
from server.verify.verdict.box_grounds import box_grounds, with_count
from server.verify.verdict.lawful import rough_length
from voting.texts import logged_text
from voting.translatable import join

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
        count = vote.secret_in_favour
        needed = vote.threshold.needed(vote.base.size)
        return None if count is None else count >= needed
    tally = vote.count()
    waiting = sum(row.choice is None and row.member in vote.there for row in tally.by_member)
    return tally.passed if tally.passed or tally.approve + waiting < tally.needed else None


def _result(announced: Mapping[str, object]) -> str:
    return logged_text("result", str(announced["sentence"]))


def _figures(vote: HeldVote) -> Text:
    if not vote.secret:
        tally = vote.count()
        counts = {"approve": tally.approve, "disapprove": tally.disapprove}
        return phrase("votes.figures", **counts, base=tally.base, needed=tally.needed)
    if vote.secret_in_favour is None:
        return phrase("votes.secret")
    return phrase("votes.secret_figures", approve=vote.secret_in_favour, base=vote.base.size)


def _voided(vote: HeldVote, repeat: HeldVote | None) -> Ground:
    reason = str(vote.result["reason"]).rstrip(". ")
    void = phrase("votes.void", title=vote.title, figures=_figures(vote), reason=reason)
    passed = _settled(vote)
    seq = vote.last.seq
    if repeat is None:
        return ground("votes.voided_passed" if passed else "votes.voided", seq, void=void)
    if passed is None and _turned_by_other_choices(vote, repeat):
        outage = vote.cut_off.intersection(vote.base.members) - vote.counted.keys()
        key = "votes.repeated_after_outage" if outage else "votes.chosen_anew"
    else:
        key = "votes.repeated" if passed in (None, repeat.result["passed"]) else "votes.reversed"
    again = _result(repeat.result)
    if _words(vote) != _words(repeat):
        again = phrase("votes.other_text", result=again, title=repeat.title)
    return ground(key, seq, void=void, again=again)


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
    words = set(_words(vote))
    others = set(_words(other))
    return _is_plain(other) and len(words & others) >= RESEMBLING * len(words | others)


def _asked_again(vote: HeldVote, later: Sequence[HeldVote]) -> Iterator[Ground]:
    """Reports a question that was voted on twice. Further election rounds do not count."""
    if vote.proposal.get("matter"):
        return
    first = {"title": vote.title, "first": _result(vote.result)}
    if again := next((other for other in later if _same_question(vote, other)), None):
        same = again.result["passed"] == vote.result["passed"]
        key = "votes.twice" if same else "votes.twice_reversed"
        yield ground(key, again.last.seq, **first, again=_result(again.result))
    elif _is_plain(vote) and not vote.result["passed"]:
        passed = (other for other in later if other.result["passed"] and _resembles(vote, other))
        if again := next(passed, None):
            second = {"other": again.title, "again": _result(again.result)}
            yield ground("votes.reworded", again.last.seq, **first, **second)


def _put_out(history: History) -> Iterator[Ground]:
    """Reports members removed or barred from a session, grouped by the votes that they missed."""
    missed: dict[tuple[str, ...], list[HeldVote]] = {}
    for vote in history.announced:
        out = sorted(vote.put_out - vote.counted.keys() - vote.box_voters)
        if voters := tuple(person for person in out if history.could_vote(vote, person)):
            missed.setdefault(voters, []).append(vote)
    told = set[int]()
    for people, votes in missed.items():
        finding, entries = _missed(history, people, votes)
        told.update(entry.seq for entry in entries)
        yield finding
    for entries in history.put_out.values():
        yield from (_removed(history, entry) for entry in entries if entry.seq not in told)


def _removed(history: History, entry: VerifiedEntry) -> Ground:
    data = entry.data or {}
    name = history.names([data["person"]])
    back = ""
    if entry.type != "removed":
        return ground("votes.barred", entry.seq, name=name, document=data["document"])
    for step in (step for step in history.corrections if step.seq > entry.seq):
        if step.type == "readmitted" and (step.data or {})["person"] == data["person"]:
            back = phrase("votes.back", length=rough_length(step.time - entry.time))
            break
    reason = str(data["reason"]).rstrip(". ")
    return ground("votes.removed", entry.seq, name=name, reason=reason, back=back)


def _missed(
    history: History, people: Sequence[str], votes: Sequence[HeldVote]
) -> tuple[Ground, list[VerifiedEntry]]:
    """Returns the finding, and the entries that kept these members from the vote that it names."""
    changed = [vote for vote in votes if vote.could_change(people)]
    named = (changed or votes)[0]
    entries = [[e for e in history.put_out[p] if e.seq < named.last.seq][-1] for p in people]
    ways = {"removed" if entry.type == "removed" else "barred" for entry in entries}
    noted = (str((entry.data or {}).get("reason", "")).rstrip(". ") for entry in entries)
    reasons = "; ".join(dict.fromkeys(filter(None, noted)))
    finding = ground(
        "votes.put_out" if changed else "votes.put_out_harmless",
        entries[0].seq,
        count=len(people),
        names=history.names(people),
        how=phrase(f"votes.how_{'_'.join(sorted(ways, reverse=True))}"),
        title=named.title,
        why=reasons and phrase("votes.why_removed", reasons=reasons),
        more=phrase("votes.more", count=len(votes) - 1) if votes[1:] else "",
    )
    return finding, entries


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

    def who(these: list[str]) -> dict[str, object]:
        return {"count": len(these), "names": f" ({history.names(these)})" if several else ""}

    parts = []
    if gone := [person for person in people if person in vote.why_gone]:
        reasons = "; ".join(dict.fromkeys(filter(None, (vote.why_gone[person] for person in gone))))
        parts.append(phrase("votes.just_gone", **who(gone), reasons=reasons and f": “{reasons}”"))
    if connected := [person for person in people if person not in gone]:
        parts.append(phrase("votes.not_checked_in", **who(connected)))
    key = "votes.marked_away" if several else "votes.one_marked_away"
    return ground(key, vote.last.seq, title=vote.title, who=join(parts, "; "))


def _not_voted(vote: HeldVote, silent: frozenset[str]) -> Ground:
    """Reports how many attendees did not vote, without names, and flags a hasty close."""
    waiting = silent & vote.here
    seq = vote.last.seq
    if vote.lasted < HASTY and vote.could_change(waiting):
        figures = {"seconds": vote.lasted.seconds, "count": len(waiting)}
        return ground("votes.closed_early", seq, title=vote.title, **figures)
    away = len(silent - waiting)
    held = silent & (vote.callers_barred | vote.callers_kept_out)
    why = phrase("votes.away_or_held" if held else "votes.away", count=away) if away else ""
    outcome = phrase("votes.decided" if vote.for_names else "votes.lost")
    return ground(
        "votes.not_voted", seq, title=vote.title, outcome=outcome, count=len(silent), why=why
    )
