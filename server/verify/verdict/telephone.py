"""Reports who attended by telephone, and what depended on them."""

from collections.abc import Iterator

from server.verify.answers import Ground, ground
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from voting.electorate import quorum
from voting.ruleset import RuleSet


def telephone_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (first_call := history.first("call-arrived")) is None:
        return
    calls = history.roll.telephones
    telephone_only = history.roll.telephone_only
    for key, callers in (
        ("session.telephone", telephone_only),
        ("session.telephone_in_part", calls.identified - telephone_only),
    ):
        if callers:
            names = history.names(sorted(callers))
            source = rules.rule("telephone.allowed").source
            yield ground(key, first_call.seq, count=len(callers), names=names, source=source)
    if calls.unidentified:
        yield ground("session.call_unidentified", first_call.seq, count=calls.unidentified)
    yield from _quorum_grounds(history, rules)
    for vote in history.announced:
        yield from _missed_vote_grounds(
            history, vote, vote.callers_kept_out, "session.callers_kept_out"
        )
        yield from _missed_vote_grounds(
            history, vote, vote.callers_barred, "session.callers_barred"
        )


def _quorum_grounds(history: History, rules: RuleSet) -> Iterator[Ground]:
    if (roll := history.first("roll-call-finished")) and history.roll_without_callers:
        base, present_without_callers = history.roll_without_callers
        count = quorum(base, present_without_callers, rules)
        if not (count.half_met and count.floor_met):
            yield ground("session.telephone_quorum", roll.seq)
    for vote in history.announced:
        count = quorum(vote.base, vote.here_at_opening - vote.callers, rules)
        if vote.callers and not count.can_pass(vote.threshold):
            yield ground("session.telephone_quorum_at_vote", vote.opening.seq, title=vote.title)


def _missed_vote_grounds(
    history: History, vote: HeldVote, callers: frozenset[str], key: str
) -> Iterator[Ground]:
    non_voters = callers - vote.counted.keys() - vote.secret_voters
    people = sorted(person for person in non_voters if history.could_vote(vote, person))
    if people and vote.could_change(people):
        names = history.names(people)
        yield ground(key, vote.last.seq, title=vote.title, count=len(people), names=names)
