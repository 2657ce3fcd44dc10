"""Assesses whether enough members confirm that a session happened as logged."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence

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
from server.verify.log.history import History
from server.verify.verdict.box_grounds import pause_grounds
from server.verify.verdict.vote_witnesses import ROOM, Recorded, WeighedVote, weigh_vote
from voting.kinds import ONE_ROOM
from voting.translatable import join

MAX_NAMED = 2  # a fact names at most this many members; more are only counted
VOTE_FACTS = 2  # how many of the answer's four facts are about results
_OWN_HEADLINE = ("disputed", "dispute_upheld", "alone", "replaced_decided", "hands_decided")
# The codes of the grounds that an answer's sentence repeats.
_REPEATED_CODES = {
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
_LATE_REMEDIES = ("check", "reach")  # the remedies that also work after the time to answer


def _words(name: str, **params: object) -> Text:
    return phrase(f"witnesses.{name}", **params)


def witnesses_answer(
    history: History, recorded: Recorded, outside: Outside | None, more: Sequence[Ground]
) -> tuple[Answer, tuple[VoteWitnesses, ...]]:
    """Judges whether enough members confirmed the session's record, overall and for each vote."""
    statements = outside.statements if outside else {}
    keys = {row.key for row in more}
    direct = {person: statement for person, statement in statements.items() if statement.is_direct}
    is_legacy = "confirmations.earlier" in keys
    weighed_votes = [
        weigh_vote(history, vote, recorded, direct, is_legacy) for vote in history.announced
    ]
    votes = tuple(vote.figures for vote in weighed_votes)
    attendee_count = len(history.attended)
    confirmed_count = len(direct.keys() & history.attended)
    may_settle = _could_be_settled(history, recorded, outside, direct, is_legacy)
    states = list(
        _confirmation_grounds(
            outside, votes, _missing_confirmations(history, votes, direct), may_settle, keys
        )
    )
    vote_grounds = [row for vote in weighed_votes for row in vote.grounds]
    explained_grounds = {
        ("not_voted", row.seq) for row in vote_grounds if row.code == "unable_decided"
    }
    explained_grounds |= {("not_voted", vote.seq) for vote in votes if vote.stands_on_confirmed}
    grounds = worst_first(
        [
            *disputes(outside),
            *_presence_grounds(history, recorded, direct),
            *vote_grounds,
            *pause_grounds(history),
            *(row for row in more if (row.code, row.seq) not in explained_grounds),
            *states,
            *_kept_away_grounds(history, statements),
            *_indirect_grounds(outside, "confirmations.over" not in keys),
        ]
    )
    if (tone := grounds[0].tone) in ("bad", "doubt"):
        sentence = grounds[0].sentence
        cause = alarmed(grounds).headline
        headline = _words(
            "headline_alarmed", why=cause, confirmed=confirmed_count, attended=attendee_count
        )
    else:
        tone = states[0].tone
        cause = _words("headline_offline")
        sentence = join(_sentences(history, recorded, states, grounds))
        headline = _words("headline", confirmed=confirmed_count, attended=attendee_count)
        if tone == "open" and any(row.code == "unable_decided" for row in vote_grounds):
            cause = _words("headline_unable_decided")
            headline = _words(
                "headline_alarmed", why=cause, confirmed=confirmed_count, attended=attendee_count
            )
    if outside is None:  # confirmations are not known here, so no count is stated
        return Answer(tone, cause, sentence, grounds), votes
    facts = (
        *_result_facts(history, recorded, weighed_votes, confirmed_count),
        Fact(_words("fact_silent"), _unconfirmed_summary(history, direct)),
        Fact(_words("fact_disputes"), _disputes_summary(outside, keys) or _words("none")),
    )
    return Answer(
        tone=tone, headline=headline, sentence=sentence, grounds=grounds, facts=facts
    ), votes


def _could_be_settled(
    history: History,
    recorded: Recorded,
    outside: Outside | None,
    direct: dict[str, Statement],
    is_legacy: bool,
) -> bool:
    """Whether every result would be confirmed if everybody who can still answer confirmed."""
    awaited_members = (
        outside.awaited if outside and outside.awaited is not None else history.roll.people
    )
    full_statements = {
        person: statement for person, statement in direct.items() if not statement.is_abridged
    }
    assumed_statements = dict.fromkeys(awaited_members, Statement("confirmed", "device"))
    best_case = direct | assumed_statements | full_statements
    votes = [
        weigh_vote(history, vote, recorded, best_case, is_legacy).figures
        for vote in history.announced
    ]
    return all(vote.confirmable for vote in votes) and not _missing_confirmations(
        history, votes, best_case
    )


def _kept_away_grounds(history: History, statements: Mapping[str, Statement]) -> Iterator[Ground]:
    """Reports the absent members who state that they were unable to take part."""
    absentees = (member for member, person in history.roll.people.items() if not person.attended)
    members = [
        member
        for member in absentees
        if member in statements and statements[member].other_votes == "unable"
    ]
    if members:
        yield ground("witnesses.kept_away", names=history.names(members))


def _missing_confirmations(
    history: History, votes: Sequence[VoteWitnesses], direct: Collection[str]
) -> int:
    """Returns how many more confirmations the least confirmed result needs."""
    missing = [vote.missing for vote in votes if vote.confirmable]
    if all(vote.outcome != "passed" for vote in votes):  # nothing else shows that it was held
        confirmed_count = sum(person in direct for person in history.attended)
        missing.append(len(history.attended) // 2 + 1 - confirmed_count)
    return max([0, *missing])


def alarmed(grounds: tuple[Ground, ...]) -> Answer:
    """Builds the verdict on members' confirmation of a session that is disputed or suspicious."""
    first = grounds[0]
    headline = _words(f"headline_{first.code if first.code in _OWN_HEADLINE else first.tone}")
    return Answer(first.tone, headline, first.sentence, grounds)


def disputes(outside: Outside | None) -> Iterator[Ground]:
    """Weighs members' disputes. Only one that an officer has upheld is a fault."""
    statements = (*outside.statements.values(), *outside.other_disputes) if outside else ()
    dispute_statements = [statement for statement in statements if statement.answer == "disputed"]
    if upheld_count := sum(statement.upheld for statement in dispute_statements):
        yield ground("witnesses.dispute_upheld", count=upheld_count)
    if waiting_count := len(dispute_statements) - upheld_count:
        yield ground("witnesses.disputed", count=waiting_count)


def _confirmation_grounds(
    outside: Outside | None,
    votes: Sequence[VoteWitnesses],
    missing: int,
    may_settle: bool,
    keys: set[str],
) -> Iterator[Ground]:
    """Yields how far the session is confirmed.

    There are two grounds if some confirmations are missing and some results cannot be confirmed.
    """
    if outside is None or not (outside.asked or outside.statements):
        yield ground("witnesses.not_asked" if outside else "witnesses.offline")
        return
    no_dispute_note = "" if _disputes_summary(outside, keys) else _words("calm")
    unconfirmable = sum(not vote.confirmable for vote in votes)
    if missing:
        key = "witnesses.waiting" if may_settle and not unconfirmable else "witnesses.lacking"
        yield ground(key, missing=missing, calm=no_dispute_note)
    if unconfirmable:
        yield ground(
            "witnesses.unconfirmable", count=unconfirmable, calm="" if missing else no_dispute_note
        )
    elif not missing:
        key = "witnesses.confirmed" if votes else "witnesses.confirmed_held"
        yield ground(key, count=len(votes), calm=no_dispute_note)


def _sentences(
    history: History, recorded: Recorded, states: Sequence[Ground], grounds: Sequence[Ground]
) -> Iterator[str]:
    yield from (state.sentence for state in states)
    if states[0].tone == "open" and any(r.key == "vote_witnesses.unseen_decided" for r in grounds):
        recorded_count = sum(map(recorded.shows, history.attended))
        yield _words("few_recorded", shown=recorded_count, attended=len(history.attended))
    for code in _REPEATED_CODES[states[0].tone]:
        yield from [row.sentence for row in grounds if row.code == code][:1]


def _indirect_grounds(outside: Outside | None, can_answer: bool) -> Iterator[Ground]:
    """Yields why confirmations do not count as direct, each reason with its remedy."""
    statements = outside.statements.values() if outside else ()
    confirmations = (reply for reply in statements if reply.answer == "confirmed")
    reasons = Counter[str](
        "abridged" if reply.is_abridged else reply.held or reply.way for reply in confirmations
    )
    for reason, name in _REMEDIES.items():
        if reasons[reason]:
            remedy = _words(f"remedy_{name}") if can_answer or name in _LATE_REMEDIES else ""
            yield ground(f"witnesses.confirmed_{reason}", count=reasons[reason], remedy=remedy)


def _presence_grounds(
    history: History, recorded: Recorded, direct: Collection[str]
) -> Iterator[Ground]:
    """Reports how many attendees the recording shows; warns if one person could have faked it."""
    attendees = history.attended
    if history.terms["mode"] == ONE_ROOM or not attendees:
        return
    if not recorded.known:
        yield ground("witnesses.no_recording")
        return
    witnesses = {who for who in attendees if recorded.shows(who) or who in direct}
    is_alone = len(witnesses) <= 1 < len(attendees) and not recorded.shows(ROOM)
    yield ground(
        "witnesses.alone" if is_alone else "witnesses.presence",
        seen=len(recorded.seen.intersection(attendees)),
        heard=len(recorded.heard.intersection(attendees)),
        attended=len(attendees),
        room=_words("besides_room") if recorded.shows(ROOM) else "",
        real=_words("real_only") if recorded.discounted else "",
        keys="" if direct else _words("cells_keys"),
    )
    if not recorded.examined:
        yield ground("witnesses.manifest_only")


def _result_facts(
    history: History, recorded: Recorded, votes: Sequence[WeighedVote], confirmed_count: int
) -> list[Fact]:
    """Returns the facts about the results.

    Up to `VOTE_FACTS` votes get one fact each, and facts about attendance fill any free place.
    More votes are summed up in one fact, followed by the least confirmed vote.
    """
    if len(votes) > VOTE_FACTS:
        settled_count = sum(vote.figures.stands_on_confirmed for vote in votes)
        weakest = max(votes, key=lambda vote: vote.wanted - vote.figures.confirmed)
        total = Fact(_words("fact_results"), f"{settled_count}/{len(votes)}")
        return [total, _vote_fact(history, weakest)]
    count = len(history.attended)
    recorded_count = sum(map(recorded.shows, history.attended))
    attendance_text = _words("share", confirmed=confirmed_count, of=count, needed=count // 2 + 1)
    facts = [_vote_fact(history, vote) for vote in votes] or [
        Fact(_words("fact_attended"), attendance_text)
    ]
    room = _words("besides_room") if recorded.shows(ROOM) else ""
    recorded_text = (
        join([f"{recorded_count}/{count}", room], "") if recorded.known else _words("not_recorded")
    )
    return [*facts, Fact(_words("fact_recorded"), recorded_text)][:VOTE_FACTS]


def _vote_fact(history: History, weighed_vote: WeighedVote) -> Fact:
    vote = weighed_vote.vote
    figures = weighed_vote.figures
    item = vote.proposal["item"]
    announced_votes = history.announced
    numbers = {line["id"]: line["number"] for line in history.terms["items"]}
    if item in numbers and sum(other.proposal["item"] == item for other in announced_votes) == 1:
        vote_name = _words("item", number=numbers[item])
    else:
        vote_name = _words("vote", number=announced_votes.index(vote) + 1)
    if vote.on_devices:
        kind = "box"
    elif vote.secret:
        kind = "paper"
    else:
        kind = figures.outcome
    key = "count" if kind == "rejected" else "share"
    share = _words(
        key, confirmed=figures.confirmed, of=weighed_vote.carriers, needed=weighed_vote.wanted
    )
    value = share if figures.confirmable or figures.confirmed else figures.label
    return Fact(_words(f"fact_{kind}", where=vote_name), value)


def _unconfirmed_summary(history: History, direct: Collection[str]) -> str:
    silent_members = [person for person in history.attended if person not in direct]
    if len(silent_members) > MAX_NAMED:
        return _words("members", count=len(silent_members))
    return history.names(silent_members) or _words("none")


def _disputes_summary(outside: Outside, keys: set[str]) -> str:
    """Sums up the disputes in a few words; empty if there never was one."""
    if count := sum(int(row.params["count"]) for row in disputes(outside)):
        return _words("members", count=count)
    return _words("dismissed") if "confirmations.unfounded" in keys else ""
