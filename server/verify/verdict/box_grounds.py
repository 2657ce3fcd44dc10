"""The remarks and figures on secret votes in a session's verification result. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from server.verify.answers import BoxRow, Ground, PaperCount, SecretVote, ground, worst_first
from server.verify.catalogue import phrase
from server.verify.log.amendments import listed_names
from server.verify.log.held_vote import HeldVote
from server.verify.log.history import History
from server.verify.log.paper_ballots import VERDICT_WORDS, slip_of
from server.verify.log.session_times import format_duration, slip_pauses, total_seconds
from voting.paper import Slip
from voting.texts import logged_text
from voting.translatable import join

LONG_PAUSE = 15 * 60  # seconds: nobody marks a slip for so long


def box_grounds(history: History) -> Iterator[Ground]:
    """Yields lawfulness notes on encrypted votes: unannounced counts, and the collusion risk."""
    votes = [vote for vote in history.votes.values() if vote.on_devices]
    for vote in votes:
        if vote.sheet and vote.state not in ("announced", "voided"):
            count = {"title": vote.title, "figures": _all_figures(history, vote)}
            yield ground("votes.counted_unannounced", vote.last.seq, **count)
    if votes:
        yield ground("votes.one_operator")


def with_count(history: History, vote: HeldVote, void: Ground) -> Ground:
    """Flags a vote voided after its ballots were decrypted as suspicious, adding the counts."""
    if not (vote.on_devices and vote.sheet):
        return void
    figures = _all_figures(history, vote)
    after_count_ground = ground(
        "votes.voided_after_count", void.seq, void=void.sentence, figures=figures
    )
    return (
        replace(after_count_ground, code=void.code) if void.tone == "doubt" else after_count_ground
    )


def pause_grounds(history: History) -> Iterator[Ground]:
    """Yields notes on members whose camera and microphone paused while they voted secretly."""
    for motion, by_person in slip_pauses(history.log).items():
        vote = history.votes[motion]
        longest = max(map(total_seconds, by_person.values()))
        key = "votes.long_slip_pause" if longest > LONG_PAUSE else "votes.slip_pause"
        pauses = {"count": len(by_person), "longest": format_duration(longest)}
        yield ground(key, vote.opening.seq, title=vote.title, **pauses)


def secret_vote(history: History, vote: HeldVote, checks: Sequence[Ground]) -> SecretVote | None:
    """Summarises an encrypted vote's turnout, result and integrity checks; None if uncounted."""
    if not vote.on_devices or not vote.sheet:
        return None
    ballot_names = listed_names(history.log)
    return SecretVote(
        voted=len(vote.box_voters),
        invalid=int(vote.sheet["invalid"]),
        opened_by=", ".join(ballot_names[person] for person in vote.opened_by),
        sentence=logged_text("result", str(vote.result["sentence"])),
        rows=_rows(history, vote),
        checks=worst_first(_without_title(check, vote) for check in checks),
    )


def paper_count(history: History, vote: HeldVote) -> PaperCount | None:
    """Returns each name's result in a paper vote; None for any other vote."""
    if vote.on_devices or not vote.for_names:
        return None
    return PaperCount(logged_text("result", str(vote.result["sentence"])), _rows(history, vote))


def _rows(history: History, vote: HeldVote) -> tuple[BoxRow, ...]:
    slip = slip_of((vote.opening.data or {})["slip"])
    listed = listed_names(history.log)
    names = [listed[person] for person in slip.names] or [""]
    rows = zip(names, vote.sheet["marks"], vote.result["verdicts"], strict=False)
    return tuple(BoxRow(name, _figures(slip, marks, verdict)) for name, marks, verdict in rows)


def _without_title(check: Ground, vote: HeldVote) -> Ground:
    """Strips the vote's title from a finding that is shown under that vote."""
    rest = check.sentence.partition(f"“{vote.title}”: ")[2] or check.sentence
    return replace(check, sentence=rest[0].upper() + rest[1:])


def _all_figures(history: History, vote: HeldVote) -> str:
    slip = slip_of((vote.opening.data or {})["slip"])
    listed = listed_names(history.log)
    names = [f"{listed[person]}: " for person in slip.names] or [""]
    rows = zip(names, vote.sheet["marks"], strict=False)
    return join((join((name, _sums(slip, marks)), "") for name, marks in rows), "; ")


def _figures(slip: Slip, marks: Sequence[int], verdict: str) -> str:
    return f"{_sums(slip, marks)}: {VERDICT_WORDS[verdict]}"


def _sums(slip: Slip, marks: Sequence[int]) -> str:
    sums = zip(slip.columns, marks, strict=False)
    return join((phrase(f"votes.column_{name}", n=int(n)) for name, n in sums), ", ")
