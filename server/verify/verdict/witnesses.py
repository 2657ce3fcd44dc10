"""Assesses whether enough members confirm that a session happened as logged."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence

from server.verify.answers import (
    Answer,
    Fact,
    Ground,
    Outside,
    Statement,
    VoteWitnesses,
    ground,
    worst_first,
)
from server.verify.catalogue import Text, phrase
from server.verify.log.vote_history import History
from server.verify.verdict.box_grounds import pause_grounds
from server.verify.verdict.vote_witnesses import ROOM, Recorded, WeighedVote, weigh_vote
from voting.kinds import ONE_ROOM
from voting.translatable import join

MAX_NAMED = 2  # members in a fact
VOTE_FACTS = 2  # of the four
_OWN_HEADLINE = ("disputed", "dispute_upheld", "alone", "replaced_decided", "hands_decided")
# The codes of the grounds that an answer's sentence repeats.
_UNFOLDED = {
    "open": (
        "result_only",
        "new_key",
        "telephone_decided",
        "confirmed_together",
        "confirmed_shared",
        "confirmed_recovered",
        "confirmed_abridged",
        "confirmed_revoked",
        "confirmed_disowned",
        "confirmed_cell_contact",
        "confirmed_verified_contact",
        "confirmed_call",
        "confirmation_statement_changed",
        "confirmation_contact_changed",
        "confirmation_held_back",
        "confirmation_nobody_enrolled",
        "confirmation_over",
    ),
    "good": ("confirmation_by_card",),
}

# Why a confirmation is not direct, or not in full, and the remedy.
_REMEDIES = {
    "together": "check",
    "shared": "check",
    "recovered": "reach",
    "abridged": "device",
    "revoked": "enrol",
    "disowned": "enrol",
    "verified_contact": "device",
    "cell_contact": "device",
    "call": "device",
}
_WORK_LATE = ("check", "reach")  # the remedies that also work after the time to answer


def _words(name: str, **params: object) -> Text:
    return phrase(f"witnesses.{name}", **params)


def witnesses_answer(
    history: History, recorded: Recorded, outside: Outside | None, more: Sequence[Ground]
) -> tuple[Answer, tuple[VoteWitnesses, ...]]:
    """Judges whether enough members confirmed the session's record, overall and for each vote."""
    statements = outside.statements if outside else {}
    keys = {row.key for row in more}
    direct = {person: said for person, said in statements.items() if said.is_direct}
    earlier = "confirmations.earlier" in keys
    weighed = [weigh_vote(history, vote, recorded, direct, earlier) for vote in history.announced]
    votes = tuple(vote.figures for vote in weighed)
    attended = len(history.attended)
    confirmed = len(direct.keys() & history.attended)
    # As it would be if everybody who still can were to confirm.
    awaited = outside.awaited if outside and outside.awaited is not None else history.roll.people
    in_full = {person: said for person, said in direct.items() if not said.is_abridged}
    hoped = direct | dict.fromkeys(awaited, Statement("confirmed", "device")) | in_full
    best = [weigh_vote(history, v, recorded, hoped, earlier).figures for v in history.announced]
    may_settle = all(vote.confirmable for vote in best) and not _missing(history, best, hoped)
    states = list(_states(outside, votes, _missing(history, votes, direct), may_settle, keys))
    absent = (p for p, person in history.roll.people.items() if not person.attended)
    kept_away = [p for p in absent if p in statements and statements[p].other_votes == "unable"]
    of_votes = [row for vote in weighed for row in vote.grounds]
    explained = {("not_voted", row.seq) for row in of_votes if row.code == "unable_decided"}
    explained |= {("not_voted", vote.seq) for vote in votes if vote.stands_on_confirmed}
    grounds = worst_first(
        [
            *disputes(outside),
            *_presence(history, recorded, direct),
            *of_votes,
            *pause_grounds(history),
            *(row for row in more if (row.code, row.seq) not in explained),
            *states,
            *([ground("witnesses.kept_away", names=history.names(kept_away))] if kept_away else ()),
            *_indirect(outside, "confirmations.over" not in keys),
        ]
    )
    if (tone := grounds[0].tone) in ("bad", "doubt"):
        sentence = grounds[0].sentence
        why = alarmed(grounds).headline
        headline = _words("headline_alarmed", why=why, confirmed=confirmed, attended=attended)
    else:
        tone = states[0].tone
        why = _words("headline_offline")
        sentence = join(_sentences(history, recorded, states, grounds))
        headline = _words("headline", confirmed=confirmed, attended=attended)
        if tone == "open" and any(row.code == "unable_decided" for row in of_votes):
            why = _words("headline_unable_decided")
            headline = _words("headline_alarmed", why=why, confirmed=confirmed, attended=attended)
    if outside is None:  # confirmations are not known here, so no count is stated
        return Answer(tone, why, sentence, grounds), votes
    facts = (
        *_result_facts(history, recorded, weighed, confirmed),
        Fact(_words("fact_silent"), _silent(history, direct)),
        Fact(_words("fact_disputes"), _disputed(outside, keys) or _words("none")),
    )
    return Answer(
        tone=tone, headline=headline, sentence=sentence, grounds=grounds, facts=facts
    ), votes


def _missing(history: History, votes: Sequence[VoteWitnesses], direct: Collection[str]) -> int:
    missing = [vote.missing for vote in votes if vote.confirmable]
    if all(vote.outcome != "passed" for vote in votes):  # nothing else shows that it was held
        confirmed = sum(person in direct for person in history.attended)
        missing.append(len(history.attended) // 2 + 1 - confirmed)
    return max([0, *missing])


def alarmed(grounds: tuple[Ground, ...]) -> Answer:
    """Builds the verdict on members' confirmation of a session that is disputed or suspicious."""
    first = grounds[0]
    headline = _words(f"headline_{first.code if first.code in _OWN_HEADLINE else first.tone}")
    return Answer(first.tone, headline, first.sentence, grounds)


def disputes(outside: Outside | None) -> Iterator[Ground]:
    """Weighs members' disputes. Only one that an officer has upheld is a fault."""
    statements = (*outside.statements.values(), *outside.other_disputes) if outside else ()
    disputed = [statement for statement in statements if statement.answer == "disputed"]
    if upheld := sum(statement.upheld for statement in disputed):
        yield ground("witnesses.dispute_upheld", count=upheld)
    if waiting := len(disputed) - upheld:
        yield ground("witnesses.disputed", count=waiting)


def _states(
    outside: Outside | None,
    votes: Sequence[VoteWitnesses],
    missing: int,
    may_settle: bool,
    keys: set[str],
) -> Iterator[Ground]:
    """Yields how far the session is confirmed: one ground, or two if both are open."""
    if outside is None or not (outside.asked or outside.statements):
        yield ground("witnesses.not_asked" if outside else "witnesses.offline")
        return
    calm = "" if _disputed(outside, keys) else _words("calm")
    unconfirmable = sum(not vote.confirmable for vote in votes)
    if missing:
        key = "witnesses.waiting" if may_settle and not unconfirmable else "witnesses.lacking"
        yield ground(key, missing=missing, calm=calm)
    if unconfirmable:
        yield ground("witnesses.unconfirmable", count=unconfirmable, calm="" if missing else calm)
    elif not missing:
        key = "witnesses.confirmed" if votes else "witnesses.confirmed_held"
        yield ground(key, count=len(votes), calm=calm)


def _sentences(
    history: History, recorded: Recorded, states: Sequence[Ground], grounds: Sequence[Ground]
) -> Iterator[str]:
    yield from (state.sentence for state in states)
    if states[0].tone == "open" and any(r.key == "vote_witnesses.unseen_decided" for r in grounds):
        shown = sum(map(recorded.shows, history.attended))
        yield _words("few_recorded", shown=shown, attended=len(history.attended))
    for code in _UNFOLDED[states[0].tone]:
        yield from [row.sentence for row in grounds if row.code == code][:1]


def _indirect(outside: Outside | None, can_answer: bool) -> Iterator[Ground]:
    """Yields why confirmations do not count as direct, each reason with its remedy."""
    statements = outside.statements.values() if outside else ()
    confirmed = (reply for reply in statements if reply.answer == "confirmed")
    reasons = Counter[str](
        "abridged" if reply.is_abridged else reply.held or reply.way for reply in confirmed
    )
    for reason, name in _REMEDIES.items():
        if reasons[reason]:
            remedy = _words(f"remedy_{name}") if can_answer or name in _WORK_LATE else ""
            yield ground(f"witnesses.confirmed_{reason}", count=reasons[reason], remedy=remedy)


def _presence(history: History, recorded: Recorded, direct: Collection[str]) -> Iterator[Ground]:
    """Reports how many attendees the recording shows; warns if one person could have faked it."""
    attended = history.attended
    if history.terms["mode"] == ONE_ROOM or not attended:
        return
    if not recorded.known:
        yield ground("witnesses.no_recording")
        return
    witnesses = {who for who in attended if recorded.shows(who) or who in direct}
    alone = len(witnesses) <= 1 < len(attended) and not recorded.shows(ROOM)
    yield ground(
        "witnesses.alone" if alone else "witnesses.presence",
        seen=len(recorded.seen.intersection(attended)),
        heard=len(recorded.heard.intersection(attended)),
        attended=len(attended),
        room=_words("besides_room") if recorded.shows(ROOM) else "",
        real=_words("real_only") if recorded.discounted else "",
        keys="" if direct else _words("cells_keys"),
    )
    if not recorded.examined:
        yield ground("witnesses.manifest_only")


def _result_facts(
    history: History, recorded: Recorded, votes: Sequence[WeighedVote], confirmed: int
) -> list[Fact]:
    """States two votes, or the sum and the weakest of many. Attendance fills what is left."""
    if len(votes) > VOTE_FACTS:
        settled = sum(vote.figures.stands_on_confirmed for vote in votes)
        weakest = max(votes, key=lambda vote: vote.wanted - vote.figures.confirmed)
        total = Fact(_words("fact_results"), f"{settled}/{len(votes)}")
        return [total, _vote_fact(history, weakest)]
    count = len(history.attended)
    shown = sum(map(recorded.shows, history.attended))
    held = _words("share", confirmed=confirmed, of=count, needed=count // 2 + 1)
    facts = [_vote_fact(history, vote) for vote in votes] or [Fact(_words("fact_attended"), held)]
    room = _words("besides_room") if recorded.shows(ROOM) else ""
    seen = join([f"{shown}/{count}", room], "") if recorded.known else _words("not_recorded")
    return [*facts, Fact(_words("fact_recorded"), seen)][:VOTE_FACTS]


def _vote_fact(history: History, weighed: WeighedVote) -> Fact:
    vote = weighed.vote
    figures = weighed.figures
    item = vote.proposal["item"]
    announced = history.announced
    numbers = {line["id"]: line["number"] for line in history.terms["items"]}
    if item in numbers and sum(other.proposal["item"] == item for other in announced) == 1:
        where = _words("item", number=numbers[item])
    else:
        where = _words("vote", number=announced.index(vote) + 1)
    kind = "box" if vote.on_devices else "paper" if vote.secret else figures.outcome
    key = "count" if kind == "rejected" else "share"
    share = _words(key, confirmed=figures.confirmed, of=weighed.carriers, needed=weighed.wanted)
    value = share if figures.confirmable or figures.confirmed else figures.label
    return Fact(_words(f"fact_{kind}", where=where), value)


def _silent(history: History, direct: Collection[str]) -> str:
    silent = [person for person in history.attended if person not in direct]
    if len(silent) > MAX_NAMED:
        return _words("members", count=len(silent))
    return history.names(silent) or _words("none")


def _disputed(outside: Outside, keys: set[str]) -> str:
    """Sums up the disputes in a few words; empty if there never was one."""
    if count := sum(int(row.params["count"]) for row in disputes(outside)):
        return _words("members", count=count)
    return _words("dismissed") if "confirmations.unfounded" in keys else ""
