"""Reports votes that were voided or repeated, or that lack some members' ballots."""

import re
from collections.abc import Iterator, Mapping, Sequence

from server.verify.answers import Ground, ground
from server.verify.catalogue import Text, phrase
from server.verify.chain import VerifiedEntry
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from server.verify.log.laws import under_law
from server.verify.verdict.box_grounds import box_grounds, with_count
from server.verify.verdict.lawful import final_restart, rough_length
from server.verify.verdict.paperless import paperless_grounds
from voting.texts import logged_text
from voting.translatable import join

RESEMBLING = 2 / 3  # share of common words from which two motions count as similar


def vote_grounds(history: History) -> Iterator[Ground]:
    votes = list(history.votes.values())
    for place, vote in enumerate(votes):
        later_votes = [other for other in votes[place + 1 :] if other.state == "announced"]
        if vote.state == "voided":
            repeat = _repeat_of(vote, later_votes, history)
            yield with_count(history, vote, _voided_vote_ground(history, vote, repeat))
        elif vote.state == "announced":
            yield from _repeated_question_grounds(vote, later_votes)
    yield from box_grounds(history)
    yield from _exclusion_grounds(history)
    yield from missing_ballot_grounds(history)


def _repeat_of(
    void: HeldVote, later_votes: Sequence[HeldVote], history: History
) -> HeldVote | None:
    """Returns a void vote's declared repeat, or else the next vote on the same subject."""
    chain = {void.proposal["motion"]}
    for vote in history.votes.values():
        if vote.proposal["repeats"] in chain:
            chain.add(vote.proposal["motion"])
    declared_repeats = (vote for vote in later_votes if vote.proposal["motion"] in chain)
    reworded_repeats = (vote for vote in later_votes if _subject(vote) == _subject(void))
    return next(declared_repeats, None) or next(reworded_repeats, None)


def _subject(vote: HeldVote) -> tuple[object, ...]:
    draft = vote.proposal.get("draft") or {}
    details = draft.get("amendment"), draft.get("part"), vote.proposal.get("matter")
    return vote.proposal["item"], *details


def _outcome_when_voided(vote: HeldVote) -> bool | None:
    """Whether a vote had passed when it was voided; None if the outcome was still open."""
    if vote.secret:
        count = vote.secret_in_favour
        votes_needed = vote.threshold.needed(vote.base.size)
        return None if count is None else count >= votes_needed
    tally = vote.count()
    undecided_count = sum(
        row.choice is None and row.member in vote.there for row in tally.by_member
    )
    return tally.passed if tally.passed or tally.approve + undecided_count < tally.needed else None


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


def void_phrase(history: History, vote: HeldVote) -> Text:
    """Says that a vote was voided, with its figures and the cause."""
    if _was_ended_by_outage(history, vote):
        return phrase("votes.void_by_outage", title=vote.title, figures=_figures(vote))
    reason = str(vote.result["reason"]).rstrip(". ")
    return phrase("votes.void", title=vote.title, figures=_figures(vote), reason=reason)


def _was_ended_by_outage(history: History, vote: HeldVote) -> bool:
    """Whether the vote was pending at the last outage, and was voided with the sitting's end."""
    restart = final_restart(history)
    if restart is None or history.end is None:
        return False
    return vote.opening.seq < restart.seq < vote.last.seq and vote.last.time == history.end.time


def _may_be_continued(history: History) -> bool:
    """Whether a later sitting may repeat this one's votes. Earlier laws keep their verdict."""
    is_broken_off = history.end is not None and history.end.type != "closed"
    return is_broken_off and under_law(history.terms, 5)


def votes_left_to_next_sitting(history: History) -> Iterator[HeldVote]:
    """Yields the voided votes with enough ballots that a sitting stopped without repeating."""
    if not _may_be_continued(history):
        return
    for vote in history.votes.values():
        if vote.state != "voided" or not _outcome_when_voided(vote):
            continue
        later_votes = [other for other in history.announced if other.opening.seq > vote.opening.seq]
        if _repeat_of(vote, later_votes, history) is None:
            yield vote


def repeat_phrase(void: HeldVote, repeat: HeldVote) -> str:
    """Gives a repeat's result, and its text if that is another."""
    result = _result(repeat.result)
    if has_same_words(void, repeat):
        return result
    return phrase("votes.other_text", result=result, title=repeat.title)


def _voided_vote_ground(history: History, vote: HeldVote, repeat: HeldVote | None) -> Ground:
    void = void_phrase(history, vote)
    had_passed = _outcome_when_voided(vote)
    seq = vote.last.seq
    if repeat is None:
        if had_passed and _may_be_continued(history):
            return ground("votes.left_to_next_sitting", seq, void=void)
        return ground("votes.voided_passed" if had_passed else "votes.voided", seq, void=void)
    if had_passed is None and _turned_by_other_choices(vote, repeat):
        outage = vote.cut_off.intersection(vote.base.members) - vote.counted.keys()
        key = "votes.repeated_after_outage" if outage else "votes.chosen_anew"
    else:
        key = (
            "votes.repeated" if had_passed in (None, repeat.result["passed"]) else "votes.reversed"
        )
    return ground(key, seq, void=void, again=repeat_phrase(vote, repeat))


def _turned_by_other_choices(void: HeldVote, repeat: HeldVote) -> bool:
    """Whether a repeated vote's outcome is due to members changing their earlier choices."""
    if void.secret or repeat.secret or not _is_same_question(void, repeat):
        return False
    earlier_ballots = {
        who: cast for who, cast in void.counted.items() if who in repeat.base.members
    }
    return bool(repeat.count(earlier_ballots).passed != repeat.result["passed"])


def _words(vote: HeldVote) -> list[str]:
    return re.findall(r"\w+", str(vote.proposal["text"]).casefold())


def has_same_words(vote: HeldVote, other: HeldVote) -> bool:
    return _words(vote) == _words(other)


def _is_plain(vote: HeldVote) -> bool:
    """Whether the motion is plain text, not about a draft resolution, people or procedure."""
    return not (vote.proposal.get("draft") or vote.proposal.get("matter"))


def _is_same_question(vote: HeldVote, other: HeldVote) -> bool:
    if vote.proposal["item"] == other.proposal["item"] and _is_plain(vote) and _is_plain(other):
        return has_same_words(vote, other)
    return vote.proposal["hash"] == other.proposal["hash"] and _subject(vote) == _subject(other)


def _resembles(vote: HeldVote, other: HeldVote) -> bool:
    words = set(_words(vote))
    other_words = set(_words(other))
    return _is_plain(other) and len(words & other_words) >= RESEMBLING * len(words | other_words)


def _repeated_question_grounds(vote: HeldVote, later_votes: Sequence[HeldVote]) -> Iterator[Ground]:
    """Reports a question that was voted on twice. Further election rounds do not count."""
    if vote.proposal.get("matter"):
        return
    first = {"title": vote.title, "first": _result(vote.result)}
    if repeat := next((other for other in later_votes if _is_same_question(vote, other)), None):
        has_same_outcome = repeat.result["passed"] == vote.result["passed"]
        key = "votes.twice" if has_same_outcome else "votes.twice_reversed"
        yield ground(key, repeat.last.seq, **first, again=_result(repeat.result))
    elif _is_plain(vote) and not vote.result["passed"]:
        similar_passed_votes = (
            other for other in later_votes if other.result["passed"] and _resembles(vote, other)
        )
        if repeat := next(similar_passed_votes, None):
            second = {"other": repeat.title, "again": _result(repeat.result)}
            yield ground("votes.reworded", repeat.last.seq, **first, **second)


def _exclusion_grounds(history: History) -> Iterator[Ground]:
    """Reports members removed or barred from a session, grouped by the votes that they missed."""
    votes_by_absentees: dict[tuple[str, ...], list[HeldVote]] = {}
    for vote in history.announced:
        secret_voters = vote.secret_voters if history.has_fair_time else vote.box_voters
        excluded_members = sorted(vote.put_out - vote.counted.keys() - secret_voters)
        if voters := tuple(
            person for person in excluded_members if history.could_vote(vote, person)
        ):
            votes_by_absentees.setdefault(voters, []).append(vote)
    reported_seqs = set[int]()
    for people, votes in votes_by_absentees.items():
        finding, entries = _missed_votes_ground(history, people, votes)
        reported_seqs.update(entry.seq for entry in entries)
        yield finding
    for entries in history.put_out.values():
        yield from (
            _removal_ground(history, entry) for entry in entries if entry.seq not in reported_seqs
        )


def _removal_ground(history: History, entry: VerifiedEntry) -> Ground:
    data = entry.data or {}
    name = history.names([data["person"]])
    if entry.type != "removed":
        return ground("votes.barred", entry.seq, name=name, document=data["document"])
    return_note = ""
    for step in (step for step in history.corrections if step.seq > entry.seq):
        if step.type == "readmitted" and (step.data or {})["person"] == data["person"]:
            return_note = phrase("votes.back", length=rough_length(step.time - entry.time))
            break
    reason = str(data["reason"]).rstrip(". ")
    return ground("votes.removed", entry.seq, name=name, reason=reason, back=return_note)


def _missed_votes_ground(
    history: History, people: Sequence[str], votes: Sequence[HeldVote]
) -> tuple[Ground, list[VerifiedEntry]]:
    """Returns the finding, and the entries that kept these members from the vote that it names."""
    affected_votes = [vote for vote in votes if vote.could_change(people)]
    named_vote = (affected_votes or votes)[0]
    entries = []
    for person in people:
        earlier_entries = [
            entry
            for entry in history.put_out[person]
            if entry.seq < named_vote.last.seq and entry.time <= named_vote.ended_at
        ]
        entries.append(earlier_entries[-1])
    ways = {"removed" if entry.type == "removed" else "barred" for entry in entries}
    times = {"before" if entry.seq < named_vote.opening.seq else "during" for entry in entries}
    logged_reasons = (str((entry.data or {}).get("reason", "")).rstrip(". ") for entry in entries)
    reasons = "; ".join(dict.fromkeys(filter(None, logged_reasons)))
    finding = ground(
        "votes.put_out" if affected_votes else "votes.put_out_harmless",
        entries[0].seq,
        count=len(people),
        names=history.names(people),
        how=phrase(f"votes.how_{'_'.join(sorted(ways, reverse=True))}"),
        when=phrase(f"votes.when_{'_'.join(sorted(times))}"),
        title=named_vote.title,
        why=reasons and phrase("votes.why_removed", reasons=reasons),
        more=phrase("votes.more", count=len(votes) - 1) if votes[1:] else "",
    )
    return finding, entries


def missing_ballot_grounds(history: History) -> Iterator[Ground]:
    """Reports attendees who did not vote, where their ballots could have changed the result."""
    for vote in history.announced:
        voters = vote.counted.keys() | vote.secret_voters
        noted_away = vote.marked_away | vote.noted_gone_later
        marked_members = sorted(who for who in noted_away - voters if history.could_vote(vote, who))
        is_marked_away = bool(marked_members) and vote.could_change(marked_members)
        if is_marked_away:
            yield _marked_away_ground(history, vote, marked_members)
        yield from _early_vote_grounds(history, vote)
        if vote.on_paper:
            yield from paperless_grounds(history, vote)
            hindrance = _hindrance_ground(history, vote, marked_members)
            if hindrance and history.has_fair_time:
                yield hindrance
            continue
        non_voters = (vote.came - voters - vote.put_out).intersection(vote.base.members)
        # The grounds on telephone calls already report a vote that lacks only these callers.
        only_callers = non_voters <= vote.callers_barred or non_voters <= vote.callers_kept_out
        is_reported = is_marked_away or only_callers
        are_unreported = not is_reported and _may_lack_votes(vote) and vote.could_change(non_voters)
        if are_unreported and (hasty_close := _hasty_close_ground(history, vote, non_voters)):
            yield hasty_close
        elif hindrance := _hindrance_ground(history, vote, marked_members):
            yield hindrance
        elif are_unreported:
            yield _non_voters_ground(vote, non_voters)


def _early_vote_grounds(history: History, vote: HeldVote) -> Iterator[Ground]:
    """Names the voters who had not come before the summoned time, if they could change a vote."""
    people = sorted(person for person in vote.not_yet_due if history.could_vote(vote, person))
    hindered = _hindered_voters(history, vote)
    # Another ground already doubts a result that hangs on those who tried to take part.
    if hindered and vote.could_change(hindered):
        people = [person for person in people if person not in hindered]
    if people and vote.could_change(people):
        yield ground(
            "votes.before_time",
            vote.last.seq,
            title=vote.title,
            who=_with_causes(history, vote, people, "votes.not_joined"),
        )


def _hindered_voters(history: History, vote: HeldVote) -> list[str]:
    """Returns the voters without a ballot who lacked the fair time with a link."""
    voters = vote.counted.keys() | vote.secret_voters
    # A rule, and no fault, keeps a caller from a barred matter.
    hindered = (vote.hindered | vote.callers_kept_out) - vote.callers_barred - vote.put_out
    if vote.on_paper:  # whoever attends online gets no paper, with a link or without
        hindered -= vote.online
    return sorted(person for person in hindered - voters if history.could_vote(vote, person))


def _with_causes(history: History, vote: HeldVote, people: list[str], usual_cause: str) -> str:
    """Names each voter once: with what they waited for, or with the usual cause."""
    locked_out = history.roll.attempts.awaiting_recovery(vote.ended_at) - vote.here
    causes = dict.fromkeys(vote.turned_away_earlier, "votes.turned_away")
    causes |= dict.fromkeys(vote.not_checked_in, "votes.not_checked_in")
    causes |= dict.fromkeys(vote.stopped_waiting, "votes.waited")
    causes |= dict.fromkeys(locked_out - vote.callers_kept_out, "votes.awaiting_recovery")
    causes |= dict.fromkeys(vote.missed_by_roll, "votes.missed_by_roll")
    groups = {
        cause: [person for person in people if causes.get(person, usual_cause) == cause]
        for cause in (
            usual_cause,
            "votes.not_checked_in",
            "votes.waited",
            "votes.turned_away",
            "votes.missed_by_roll",
            "votes.awaiting_recovery",
        )
    }
    parts = [
        phrase(cause, count=len(group), names=f" ({history.names(group)})")
        for cause, group in groups.items()
        if group
    ]
    return join(parts, "; ")


def _may_lack_votes(vote: HeldVote) -> bool:
    """Whether uncast ballots may matter: in a failed vote or an election."""
    return bool(vote.for_names) or not vote.result["passed"]


def _marked_away_ground(history: History, vote: HeldVote, people: list[str]) -> Ground:
    """Reports voters marked as absent during a close vote; named only if there are several."""
    are_several = len(people) > 1

    def who(these: list[str]) -> dict[str, object]:
        return {"count": len(these), "names": f" ({history.names(these)})" if are_several else ""}

    parts = []
    if later_members := [person for person in people if person in vote.noted_gone_later]:
        parts.append(phrase("votes.noted_gone_later", **who(later_members)))
    others = [person for person in people if person not in later_members]
    if departed_members := [person for person in others if person in vote.why_gone]:
        reasons = "; ".join(
            dict.fromkeys(filter(None, (vote.why_gone[person] for person in departed_members)))
        )
        reasons_suffix = f": “{reasons}”" if reasons else ""
        parts.append(phrase("votes.just_gone", **who(departed_members), reasons=reasons_suffix))
    if connected_members := [person for person in others if person not in departed_members]:
        parts.append(phrase("votes.not_checked_in", **who(connected_members)))
    key = "votes.marked_away" if are_several else "votes.one_marked_away"
    return ground(key, vote.last.seq, title=vote.title, who=join(parts, "; "))


def _hasty_close_ground(
    history: History, vote: HeldVote, non_voters: frozenset[str]
) -> Ground | None:
    present_non_voters = non_voters & vote.here
    is_hasty = vote.lasted < history.seconds("vote.fair_seconds")
    if not (is_hasty and vote.could_change(present_non_voters)):
        return None
    figures = {"seconds": vote.lasted.seconds, "count": len(present_non_voters)}
    return ground("votes.closed_early", vote.last.seq, title=vote.title, **figures)


def _hindrance_ground(
    history: History, vote: HeldVote, marked_members: Sequence[str]
) -> Ground | None:
    """Names the voters who lacked the fair time with a link, if they could change the result."""
    people = _hindered_voters(history, vote)
    # Other grounds already doubt a result that hangs on these people alone.
    are_marked = len(marked_members) > 1 and set(people) <= set(marked_members)
    # Nobody knows whose papers came back, and any voter who held one stands for any other.
    paper_count = vote.papers_known_from(people)
    holders = sorted(vote.in_room_at_opening.intersection(people, vote.base.members))
    without_ballot = set(people).difference(holders[:paper_count])
    if set(people) <= vote.callers_kept_out or are_marked or not vote.could_change(without_ballot):
        return None
    is_lost = not (vote.for_names or vote.result["passed"])
    words = {
        "title": vote.title,
        "outcome": phrase("votes.lost" if is_lost else "votes.decided"),
        "who": _with_causes(history, vote, people, "votes.no_link_or_time"),
    }
    if paper_count:
        return ground("votes.hindered_in_part", vote.last.seq, count=len(without_ballot), **words)
    key = "votes.hindered" if history.has_fair_time else "votes.hindered_earlier"
    return ground(key, vote.last.seq, **words)


def _non_voters_ground(vote: HeldVote, non_voters: frozenset[str]) -> Ground:
    """Reports how many attendees cast no ballot, without names."""
    away_count = len(non_voters - (vote.here - vote.hindered))
    blocked_callers = non_voters & (vote.callers_barred | vote.callers_kept_out)
    absence_note = (
        phrase("votes.away_or_held" if blocked_callers else "votes.away", count=away_count)
        if away_count
        else ""
    )
    excluded_attendees = (vote.put_out & vote.came) - vote.counted.keys() - vote.secret_voters
    exclusion_note = phrase("votes.besides_put_out") if excluded_attendees else ""
    outcome = phrase("votes.decided" if vote.for_names else "votes.lost")
    return ground(
        "votes.not_voted",
        vote.last.seq,
        title=vote.title,
        outcome=outcome,
        count=len(non_voters),
        why=join([absence_note, exclusion_note], ""),
    )
