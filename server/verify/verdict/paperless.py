"""Reports voters who attended a paper ballot from outside the rooms, and so got no paper."""

from collections.abc import Iterator

from server.verify.answers import Ground, ground
from server.verify.log.vote_history import HeldVote, History


def paperless_grounds(history: History, vote: HeldVote) -> Iterator[Ground]:
    """Names them, callers included, if together they could have changed the result."""
    online_voters = (vote.here - vote.in_room).intersection(vote.base.members)
    people = sorted(online_voters | vote.callers_barred.intersection(vote.base.members))
    # The grounds on telephone calls already report a vote that lacks only callers.
    if online_voters and _could_change(vote, people):
        names = history.names(people)
        yield ground(
            "votes.no_paper", vote.last.seq, title=vote.title, count=len(people), names=names
        )


def _could_change(vote: HeldVote, people: list[str]) -> bool:
    if not vote.for_names:
        return vote.could_change(people)
    if vote.seats:
        return vote.could_elect_another(len(people))
    # Each line of the slip is decided by itself.
    votes_needed = vote.threshold.needed(vote.result["base"])
    return any(max(row) < votes_needed for row in vote.sheet["marks"])
