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
    votes_needed = vote.threshold.needed(vote.result["base"])
    seats = int((vote.opening.data or {})["slip"].get("seats", 0))
    if not seats:  # each line of the slip is decided by itself
        return any(max(row) < votes_needed for row in vote.sheet["marks"])
    elected_counts = [count for count in vote.for_names[:seats] if count >= votes_needed]
    other_counts = vote.for_names[len(elected_counts) :]
    count_to_reach = elected_counts[-1] if len(elected_counts) == seats else votes_needed
    return any(count + len(people) >= count_to_reach for count in other_counts)
