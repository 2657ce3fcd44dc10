"""Reports voters who attended a paper ballot from outside the rooms, and so got no paper."""

from collections.abc import Iterator, Sequence

from server.verify.answers import Ground, ground
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from voting.paper import class_verdict
from voting.rules import rules_of_log


def paperless_grounds(history: History, vote: HeldVote) -> Iterator[Ground]:
    """Names them, callers included, if together they could have changed the result."""
    # From law 5 on, those whose link is down are named too: it would have brought them no paper.
    online_members = vote.online if history.has_fair_time else vote.online & vote.here
    online_voters = online_members.intersection(vote.base.members)
    people = sorted(online_voters | vote.callers_barred.intersection(vote.base.members))
    # The grounds on telephone calls already report a vote that lacks only callers.
    if online_voters and _could_change(history, vote, people):
        names = history.names(people)
        yield ground(
            "votes.no_paper", vote.last.seq, title=vote.title, count=len(people), names=names
        )


def _could_change(history: History, vote: HeldVote, people: list[str]) -> bool:
    if not vote.for_names:
        return vote.could_change(people)
    if vote.seats:
        return vote.could_elect_another(len(people))
    # Each line of the slip is decided by itself.
    votes_needed = vote.threshold.needed(vote.result["base"])
    adds_downwards = rules_of_log(history.terms["rules"]).flag("classes.added_downwards")
    return any(
        _could_change_class(row, len(people), votes_needed, adds_downwards)
        for row in vote.sheet["marks"]
    )


def _could_change_class(
    marks: Sequence[int], paper_count: int, votes_needed: int, adds_downwards: bool
) -> bool:
    """Whether that many more papers for any one class would give the person another class."""
    logged_class = class_verdict(marks, votes_needed, adds_downwards)
    for column in range(len(marks)):
        more_marks = list(marks)
        more_marks[column] += paper_count
        if class_verdict(more_marks, votes_needed, adds_downwards) != logged_class:
            return True
    return False
