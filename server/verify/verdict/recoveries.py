"""States the recoveries of members' accounts, and doubts a result that depends on one.

Two leaders can recover an absent member's account for themselves, and vote with it.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import datetime
from itertools import accumulate

from server.verify.answers import Ground, ground
from server.verify.catalogue import phrase
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from server.verify.log.session import VIETNAM
from voting.ballot import Choice


def recovery_grounds(history: History) -> Iterator[Ground]:
    for entry in history.recoveries:
        data = entry.data or {}
        at = datetime.fromisoformat(data["at"]).astimezone(VIETNAM)
        people = phrase("recoveries.on_host")
        if data["verifier"] and data["approver"]:
            people = phrase(
                "recoveries.two_people",
                verifier=data["verifier"],
                how=phrase(f"recoveries.how_{data['how'] or 'unstated'}"),
                approver=data["approver"],
            )
        yield ground(
            "recoveries.stated",
            entry.seq,
            name=history.names([data["person"]]),
            time=f"{at:%H:%M %d/%m/%Y}",
            people=people,
        )


def recovered_ballot_grounds(
    history: History, vote: HeldVote, confirmed: Collection[str]
) -> Iterator[Ground]:
    """Doubts a result that the unconfirmed ballots of recovered accounts could have decided."""
    unconfirmed_voters = vote.recovered_voters.difference(confirmed)
    if unconfirmed_voters and _depends_on(vote, unconfirmed_voters):
        names = history.names(sorted(unconfirmed_voters))
        yield ground("recoveries.recovered_decided", vote.last.seq, title=vote.title, names=names)


def _depends_on(vote: HeldVote, voters: Collection[str]) -> bool:
    """Returns whether the announced result could differ if these people had voted otherwise."""
    votes_needed = int(vote.result["needed"])
    if vote.secret:
        slip = (vote.opening.data or {})["slip"]
        seats = int(slip.get("seats", 0))
        return sheet_depends_on(len(voters), slip["form"], vote.sheet["marks"], votes_needed, seats)
    choices = [cast.choice for who, cast in vote.counted.items() if who in voters]
    supporting_count = choices.count(Choice.APPROVE)
    in_favour = int(vote.result["approve"])
    if vote.result["passed"]:
        return in_favour - supporting_count < votes_needed
    return in_favour + len(choices) - supporting_count >= votes_needed


def sheet_depends_on(
    ballots: int, form: str, marks: Sequence[Sequence[int]], needed: int, seats: int
) -> bool:
    """Returns whether so many secret ballots, whatever they held, could have decided a result.

    Their choices are unknown, so each count may be off by `ballots` either way. For example, with
    2 such ballots and 7 votes needed, any count from 5 to 8 is in doubt.
    """

    def is_close(count: int) -> bool:
        return count - ballots < needed <= count + ballots

    if form == "classes":  # a ruling may add the higher classes' votes to each class
        return any(is_close(count) for row in marks for count in (*row, *accumulate(row)))
    ranked_counts = sorted((row[0] for row in marks), reverse=True)
    if form == "question":
        return is_close(ranked_counts[0])
    if any(map(is_close, ranked_counts[:seats])):
        return True
    if not 0 < seats < len(ranked_counts):
        return False
    runner_up = ranked_counts[seats] + ballots
    return runner_up >= needed and runner_up >= ranked_counts[seats - 1] - ballots
